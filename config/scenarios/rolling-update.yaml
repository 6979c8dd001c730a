apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: rolling-update
  title: A new version fails requests, though enough pods are ready all the time
  labels: {class: race, layer: orchestration, level: intro}
  description: |
    A shop on Kubernetes: web calls carts, which asks a cache and a database. An
    operator rolls out carts. A pod that is deleted ends at once, while the rules of
    the nodes lead to it for up to a second more.
spec:
  duration: 3m
  warmup: 30s

  configuration: {onSigterm: exit, preStop: 0s}

  topology:
    - name: cluster
      model: kubernetes
      replicas: 4
      config:
        deployments:
          - name: web
            replicas: 4
            cores: 0.5
            nodePorts: [30080]
            readiness: {path: /health}
            server:
              threads: 50
              queue: {capacity: 100}
              endpoints:
                - {name: health, path: /health}
                - name: cart
                  path: /cart
                  cpu: 1ms
                  calls: [{name: carts, target: carts, path: /cart, timeout: 1s}]
          - name: carts
            replicas: 8
            cores: 0.5
            startup: {cpu: 3s}   # a virtual machine that loads its classes
            startupProbe: {path: /health, period: 2s, failureThreshold: 30}
            readiness: {path: /health}
            onSigterm: $(onSigterm)
            preStop: $(preStop)
            server:
              threads: 20
              queue: {capacity: 100}
              endpoints:
                - {name: health, path: /health}
                - name: cart
                  path: /cart
                  cpu: 2ms
                  hold: 40ms
                  calls:
                    - name: rows
                      target: database
                      path: /query
                      timeout: 500ms
                      cache: {target: memcached, ttl: 60s}
    - {name: memcached, model: cache, config: {}}
    - name: database
      model: service
      config: {threads: 20, queue: {capacity: 100}, endpoints: [{name: query, path: /query, cpu: 2ms}]}

  load:
    - name: users
      executor: constant-arrival-rate
      target: cluster/web
      path: /cart
      rate: 100/s
      timeout: 2s
      keys: {count: 1000}

  method: [{name: new-version, at: 1m, action: rollout, target: cluster, deployment: carts}]

  properties:
    - {name: no-request-fails, always: "orElse(increase('http_client_requests_failed', '10s'), 0) < 1"}
    - name: enough-pods-are-ready   # maxUnavailable is 25 %
      always: "min(gauge('kubernetes_service_endpoints{service=\"carts\"}')) >= 6"
    - name: all-pods-are-replaced
      when: event('new-version')
      within: 1m
      eventually: event('rollout-completed')

  mitigations:
    - name: pre-stop
      description: a hook sleeps until all nodes have heard of it
      set: {configuration.preStop: 5s}
    - name: finish
      description: the program finishes the requests that it has
      set: {configuration.onSigterm: finish}
    - name: retries
      description: web asks again until its node has heard of it
      set:
        topology.cluster.deployments.web.server.endpoints.cart.calls.carts.retries:
          max: 3
          backoff: {base: 200ms, max: 1s, jitter: none}

  expect:
    base: {no-request-fails: violated, "*": holds}
    pre-stop: {"*": holds}
    # The first two pods go at once. A node writes the first update that it gets, and the other 1 s later;
    # with a chance of 1/2 the first has both. No request fails only if that is so on all nodes of web:
    # in about 1/16 of the runs with four nodes, and 1/4 with two.
    finish:
      no-request-fails: {violatedIn: [0.75, 1]}
      "*": holds
    retries: {"*": holds}
