apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: autoscaler-too-late
  title: A traffic spike arrives faster than replicas start
  labels: {class: overload, layer: autoscaler, level: intro}
spec:
  duration: 12m
  warmup: 1m

  topology:
    - name: shop                # a replica does 50/s
      model: service
      replicas: 3
      config: {threads: 50, cores: 1, queue: {capacity: 250}, endpoints: [{name: page, path: /, cpu: 20ms}]}
    - name: scaler
      model: autoscaler
      config: {target: shop, minReplicas: 2, maxReplicas: 20, averageUtilization: 50%, startTime: 60s}
    - {name: proxy, model: balancer, config: {target: shop, lbPolicy: least-request, timeout: 2s}}

  load: [{name: users, executor: constant-arrival-rate, target: proxy, path: /, rate: 75/s, timeout: 2s}]

  steadyState:
    title: Pages come at once
    probes: [{name: pages-are-fast, expr: "quantile(0.99, 'http_client_request_duration_seconds', '30s') < 0.5"}]

  method:
    - {name: crowd, at: 2m, action: change-rate, target: users, rate: 400/s, over: 30s}

  properties:
    - name: pages-work
      always: "ratio('http_client_requests_failed', 'http_client_requests_total', '10s') < 0.05"
    - name: some-pages
      always: "ratio('http_client_requests_total{outcome=\"success\"}', 'http_client_requests_total', '10s') > 0.2"
    - name: enough-in-the-end
      when: event('crowd')
      within: 9m
      holdsFor: 1m
      eventually: "ratio('http_client_requests_failed', 'http_client_requests_total', '10s') < 0.01"

  measurements:
    replicas: "max(gauge('autoscaler_ready_replicas'))"
    failed: "ratio('http_client_requests_failed', 'http_client_requests_total', '10m')"

  mitigations:
    - {name: more-headroom, set: {topology.scaler.minReplicas: 12, topology.shop.replicas: 12}}
    - {name: limit, set: {topology.shop.concurrencyLimit: {algorithm: aimd, timeout: 500ms}}}
    - {name: fast-start, set: {topology.scaler.startTime: 5s}}

  expect:
    base: {pages-work: violated, some-pages: violated, enough-in-the-end: holds}
    more-headroom: {"*": holds}
    limit: {pages-work: violated, some-pages: holds, enough-in-the-end: holds}
    fast-start: {pages-work: violated, some-pages: violated, enough-in-the-end: holds}
