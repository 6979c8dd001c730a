apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: three-services
  title: A slow database takes down pages that never ask it
  labels: {class: cascade, layer: service, level: intro}
spec:
  duration: 7m
  warmup: 30s

  topology:
    - name: frontend
      model: service
      config:
        threads: 20
        queue: {capacity: 100}
        endpoints:
          - {name: home, path: /, cpu: 2ms}
          - name: cart
            path: /cart
            cpu: 2ms
            calls: [{name: orders, target: orders, path: /orders, timeout: 10s}]
    - name: orders
      model: service
      config:
        threads: 20
        queue: {capacity: 100}
        endpoints:
          - name: list
            path: /orders
            cpu: 3ms
            calls: [{name: query, target: database, path: /query, timeout: 10s}]
    - name: database
      model: service
      config:
        threads: 20
        queue: {capacity: 100}
        endpoints:
          - {name: query, path: /query, cpu: {distribution: exponential, mean: 40ms}}

  load:
    - name: users
      executor: constant-arrival-rate
      target: frontend
      rate: 100/s
      timeout: 2s
      paths: [{path: /, weight: 60}, {path: /cart, weight: 40}]

  method:
    # The database then does 20 of the 40 queries a second.
    - {name: slow, at: 2m, action: cpu, target: database, percent: 80%, duration: 2m}

  properties:
    - {name: home-works, always: success('/') > 95%}
    - {name: some-carts, always: "success('/cart', '20s') > 25%"}

  mitigations:
    - name: timeout
      set: {topology.frontend.endpoints.cart.calls.orders.timeout: 1s}
    - name: short-timeout
      set: {topology.frontend.endpoints.cart.calls.orders.timeout: 300ms}
    - name: circuit-breaker
      combine: [timeout]
      set:
        topology.frontend.endpoints.cart.calls.orders.circuitBreaker:
          slidingWindowSize: 20
          minimumNumberOfCalls: 20
          waitDurationInOpenState: 10s
    - name: deadlines
      set:
        topology.frontend.deadlines: true
        topology.orders.deadlines: true
        topology.database.deadlines: true
    - name: bulkhead
      set: {topology.frontend.endpoints.cart.maxConcurrency: 10}
    - name: bulkhead-newest-first
      combine: [bulkhead]
      set: {topology.frontend.queue.discipline: lifo}
    - name: event-loops
      set: {topology.frontend.style: async, topology.orders.style: async}

  expect:
    base: {home-works: violated, some-carts: violated}
    timeout: {home-works: violated, some-carts: violated}
    short-timeout: {home-works: holds, some-carts: violated}
    circuit-breaker: {home-works: holds, some-carts: violated}
    deadlines: {home-works: violated, some-carts: violated}
    bulkhead: {home-works: holds, some-carts: violated}
    bulkhead-newest-first: {"*": holds}
    event-loops: {home-works: holds, some-carts: violated}
