apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: stale-dns
  title: Proxies that resolve a name once keep calling replicas that were replaced
  labels: {class: failover, layer: network, level: intro}
  description: |
    Three replicas of a shop die one after the other, as spot instances do, and each is
    replaced within a minute. The proxies looked the shop's name up as they started.
spec:
  duration: 10m
  warmup: 30s

  topology:
    - name: shop
      model: service
      replicas: 3
      config: {threads: 20, queue: {capacity: 100}, endpoints: [{name: page, path: /, cpu: 1ms}]}
    - name: scaler
      model: autoscaler
      config:
        target: shop
        minReplicas: 3
        maxReplicas: 3
        averageUtilization: 50%
        syncPeriod: 5s
        unreachableAfter: 10s
        replaceAfter: 0s
        startTime: 20s
    - name: proxy   # nginx with a plain name in proxy_pass
      model: balancer
      replicas: 10
      config: {target: shop, timeout: 1s, dns: {clientCache: forever}}

  load: [{name: users, executor: constant-arrival-rate, target: proxy, path: /, rate: 50/s, timeout: 2s}]

  method:
    - {name: first-dies, at: 1m, action: crash, target: shop-1}
    - {name: second-dies, at: 3m, action: crash, target: shop-2}
    - {name: third-dies, at: 5m, action: crash, target: shop-3}

  properties:
    - name: half-of-the-pages-work
      always: "ratio('http_client_requests_total{outcome=\"success\"}', 'http_client_requests_total', '10s') > 0.5"
    - name: pages-work-again
      when: event('third-dies')
      within: 150s
      holdsFor: 1m
      eventually: "ratio('http_client_requests_failed', 'http_client_requests_total', '10s') < 0.01"

  measurements:
    failed_ratio: ratio('http_client_requests_failed', 'http_client_requests_total', '9m')

  mitigations:
    - name: respect-ttl
      description: proxies ask again when the record has expired
      set: {topology.proxy.dns: {ttl: 60s, clientCache: respect-ttl}}
    - name: own-cache-time
      description: 'clients keep an answer for 30 s, whatever its ttl, as a JVM does'
      set: {topology.proxy.dns: {ttl: 60s, clientCache: fixed, clientCacheTime: 30s}}
    - name: health-checks
      description: proxies avoid the dead while there is anybody else
      set: {topology.proxy.healthCheck: {path: /}}

  expect:
    base: {"*": violated}
    respect-ttl: {"*": holds}
    own-cache-time: {"*": holds}
    health-checks: {"*": violated}
