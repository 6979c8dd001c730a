apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: kubernetes-shop
  title: A shop on Kubernetes in three zones
  description: The scenario of docs/cookbook/kubernetes-shop.md. Each experiment is one of its questions.
spec:
  duration: 2m30s
  warmup: 10s

  topology:
    - name: lb   # the cloud's load balancer; without a zone, it survives the loss of any
      model: balancer
      config: {target: cluster/ingress, healthCheck: {path: /health}}

    - name: cluster
      model: kubernetes
      replicas: 3   # nodes
      zones: [a, b, c]
      config:
        warmStart: true   # the pods are ready at time 0
        node: {cores: 4, allocatableCores: 3.8, memory: 8Gi}
        deployments:
          - name: ingress
            replicas: 3
            resources: {requests: {cpu: 100m}}
            nodePorts: [30080]
            preStop: 5s
            ingress: {routes: {/: web}}

          - name: web
            replicas: 3
            resources:
              requests: {cpu: 250m, memory: 256Mi}
              limits: {cpu: 1, memory: 256Mi}
            hpa: {minReplicas: 3, maxReplicas: 6, averageUtilization: 70}
            readiness: {path: /health}
            preStop: 5s
            server:
              threads: 10
              queue: {capacity: 20}
              memory: {base: 150Mi, perRequest: 2Mi}
              endpoints:
                - {name: health, path: /health}
                - name: product
                  path: /product
                  cpu: {p50: 10ms, p99: 40ms}
                  calls: [{name: db, target: db/reader, path: /select, timeout: 1s, cache: {target: redis}}]
                - name: checkout
                  path: /checkout
                  cpu: 20ms
                  calls:
                    - {name: pay, target: payments, path: /charge, timeout: 10s}
                    - {name: order, target: db/writer, path: /insert, timeout: 1s}
                    - {name: mail, target: mails, path: /, await: false}

          - name: payments
            replicas: 2
            resources:
              requests: {cpu: 100m, memory: 256Mi}
              limits: {memory: 256Mi}
            readiness: {path: /health}
            preStop: 5s
            disruptionBudget: {minAvailable: 1}
            server:
              threads: 50
              queue: {capacity: 50}
              memory: {base: 150Mi, perRequest: 1Mi}
              endpoints:
                - {name: health, path: /health}
                - {name: charge, path: /charge, cpu: 5ms, hold: {p50: 150ms, p99: 400ms}}   # waits for a bank

          - name: redis
            replicas: 1
            resources: {requests: {cpu: 100m}, limits: {memory: 128Mi}}
            model: cache
            config: {threads: 1, maxMemory: 100Mi}

          - name: mailer
            replicas: 2
            resources: {requests: {cpu: 100m}}
            onSigterm: finish
            model: worker
            config: {queue: mails, threads: 5, cpu: 10ms}

    - {name: mails, model: work-queue, zones: [a, b, c]}

    - name: db
      model: database
      replicas: 3
      zones: [a, b, c]
      config:
        replication: {failover: {}}
        queries:
          - {name: select, path: /select, cpu: 3ms}
          - {name: insert, path: /insert, cpu: 3ms, hold: 5ms, write: true}

  load:
    - {name: browsers, executor: constant-arrival-rate, target: lb, path: /product, rate: 10/s, timeout: 3s, keys: {count: 500, distribution: zipf}}
    - {name: buyers, executor: constant-arrival-rate, target: lb, path: /checkout, rate: 8/s, timeout: 10s}

  properties:
    - {name: browsing-works, always: success('/product') > 99%}
    - {name: buying-works, always: success('/checkout') > 99%}

  mitigations:
    - name: bulkhead
      description: checkouts may take half of a pod's threads
      set: {topology.cluster.deployments.web.server.endpoints.checkout.calls.pay.connectionPool: {maxConnections: 5, maxPendingRequests: 0}}

  experiments:
    - name: slow-payments
      method: [{name: slow, at: 30s, action: delay, target: cluster/payments, latency: 5s, duration: 1m}]
      expect: {browsing-works: violated, buying-works: violated}
    - name: failing-payments
      method: [{name: errors, at: 30s, action: error, target: cluster/payments, share: 5%, status: 500, duration: 1m}]
      expect: {buying-works: violated}
    - name: drain
      method: [{name: drain, at: 30s, action: drain, target: cluster-1}]
    - name: zone-loss
      method: [{name: lose-zone, at: 30s, action: crash, target: "zone:a"}]
      expect: {browsing-works: violated, buying-works: violated}
    - name: memory-leak
      method: [{name: release, at: 30s, action: rollout, target: cluster/payments, set: {server.memory.leakPerRequest: 500Ki}}]
      expect: {buying-works: violated}
    - name: bad-release
      method:
        - {name: release, at: 30s, action: rollout, target: cluster/payments, set: {server.endpoints.charge.errorRate: 50%}}
        - {name: undo, when: success('/checkout') < 90%, after: 30s, action: rollback, target: cluster/payments}
      expect: {buying-works: violated}
