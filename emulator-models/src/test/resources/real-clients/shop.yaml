apiVersion: cascade/v1alpha1
kind: Scenario
metadata: {name: shop}
spec:
  duration: 10m
  topology:
    - name: api
      model: service
      replicas: 3
      config:
        threads: 2
        queue: {capacity: 100}
        endpoints:
          - name: order
            path: /orders/{id}
            cpu: 5ms
            response:
              status: 201
              headers: {Content-Type: application/json}
              body: '{"item": "café"}'
          - {name: new, path: /orders/new, cpu: 1ms, response: {status: 429, headers: {Retry-After: "3"}}}
    - {name: edge, model: balancer, config: {target: api}}
  load:
    - {name: users, executor: constant-arrival-rate, target: api, path: /orders/1, rate: 0/s}
  mitigations:
    - {name: more, set: {topology.api.replicas: 4}}
