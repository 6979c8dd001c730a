apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: one-thread
spec:
  duration: 30s
  topology:
    - name: shop
      model: service
      config:
        threads: 1
        cores: 4
        queue: {capacity: 5, overflow: reject}
        endpoints:
          - {path: /, cpu: 100ms}
  load:
    - name: users
      executor: constant-arrival-rate
      arrivals: constant
      target: shop
      path: /
      rate: 25/s
  properties:
    - {name: works, always: success() > 99%}
  mitigations:
    - {name: two-threads, set: {topology.shop.threads: 2}}
    - {name: three-threads, set: {topology.shop.threads: 3}}
    - {name: four-threads, set: {topology.shop.threads: 4}}
    - {name: shorter, set: {duration: 10s}}
