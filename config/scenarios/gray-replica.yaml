apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: gray-replica
  title: One slow replica of ten takes requests from all of them
  labels: {class: gray-failure, layer: balancer, level: intro}
spec:
  duration: 6m
  warmup: 30s

  topology:
    - name: shop                # ten replicas of 100/s each; 500/s are half of that
      model: service
      replicas: 10
      config:
        threads: 40
        queue: {capacity: 200}
        endpoints: [{name: page, path: /, cpu: {distribution: exponential, mean: 40ms}}, {name: health, path: /health}]
    - name: proxy
      model: balancer
      replicas: 2
      config: {target: shop, lbPolicy: round-robin, timeout: 1s, healthCheck: {path: /health}}

  load: [{name: users, executor: constant-arrival-rate, target: proxy, path: /, rate: 500/s, timeout: 2s}]

  steadyState:
    title: Pages come at once
    probes: [{name: pages-are-fast, expr: "quantile(0.99, 'http_client_request_duration_seconds', '10s') < 0.4"}]

  # the host does 10/s of the 50/s that are its share
  method:
    - {name: sick, at: 1m, action: cpu, target: shop-3, percent: 90%, duration: 3m}

  properties:
    - name: pages-work
      always: "ratio('http_client_requests_failed', 'http_client_requests_total', '10s') < 0.03"
    - {name: pages-are-fast, always: "quantile(0.95, 'http_client_request_duration_seconds', '10s') < 0.6"}

  mitigations:
    - name: outlier-detection
      set:
        topology.proxy.outlierDetection: {consecutive5xx: 5, successfulActiveHealthCheckUnejectHost: false}
    - {name: least-request, set: {topology.proxy.lbPolicy: least-request}}

  expect: {base: {"*": violated}, outlier-detection: {"*": holds}, least-request: {"*": holds}}
