apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: deep-readiness
  title: Readiness probes that check a database take down pages that never need it
  labels: {class: cascade, layer: orchestration, level: intro}
  description: |
    Web answers home pages alone, and asks a database for carts. Its readiness probe
    asks the database, too. When the database stands still for a minute, no pod is
    ready, and the service has nowhere to send anybody.
spec:
  duration: 5m
  warmup: 30s

  configuration:
    ready: {path: /ready}

  topology:
    - name: cluster
      model: kubernetes
      replicas: 2
      config:
        deployments:
          - name: web
            replicas: 4
            cores: 0.5
            nodePorts: [30080]
            readiness: $(ready)
            server:
              threads: 50
              queue: {capacity: 100}
              endpoints:
                - {name: home, path: /, cpu: 2ms}
                - name: cart
                  path: /cart
                  cpu: 2ms
                  calls: [{name: rows, target: database, path: /query, timeout: 500ms}]
                - {name: health, path: /health}
                - name: ready
                  path: /ready
                  calls: [{name: ping, target: database, path: /query, timeout: 500ms}]
    - name: database
      model: service
      config: {threads: 20, queue: {capacity: 100}, endpoints: [{name: query, path: /query, cpu: 5ms}]}

  load:
    - name: users
      executor: constant-arrival-rate
      target: cluster/web
      rate: 50/s
      timeout: 2s
      paths: [{path: /, weight: 80}, {path: /cart, weight: 20}]

  method: [{name: database-stands-still, at: 2m, action: pause, target: database, duration: 1m}]

  properties:
    - name: home-works
      always: "ratio('http_client_requests_total{path=\"/\",outcome=\"success\"}', 'http_client_requests_total{path=\"/\"}', '10s') > 0.95"
    - name: carts-fail
      sometimes: "ratio('http_client_requests_total{path=\"/cart\",outcome=\"success\"}', 'http_client_requests_total{path=\"/cart\"}', '10s') < 0.05"
    - name: pods-come-back
      when: event('database-stands-still')
      within: 80s
      holdsFor: 30s
      eventually: "min(gauge('kubernetes_service_endpoints{service=\"web\"}')) >= 4"

  mitigations:
    - name: own-health
      description: the probe asks the program alone
      set: {configuration.ready: {path: /health}}
    - name: patient
      description: a pod stays ready for longer than the database is away
      set: {configuration.ready: {path: /ready, failureThreshold: 10}}

  expect:
    base: {home-works: violated, "*": holds}
    own-health: {"*": holds}
    patient: {"*": holds}
