apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: cold-cache
  title: A restarted cache never refills, as all misses of a hot item reach the database at once
  labels: {class: metastable, layer: cache, level: intro}
spec:
  duration: 10m
  warmup: 3m

  topology:
    - name: database          # does 50/s
      model: database
      config: {cores: 1, maxConnections: 200, queries: [{name: item, path: /item, cpu: 20ms}]}
    - {name: items, model: cache, config: {maxMemory: 64Mi}}
    - name: shop
      model: service
      config:
        threads: 500
        queue: {capacity: 1000}
        endpoints:
          - name: item
            path: /item
            cpu: 0.5ms
            # The ttl outlasts the run: the hot item's expiry would start the same outage.
            calls: [{name: item, target: database, path: /item, timeout: 1s, cache: {target: items, ttl: 1h}}]

  # 95 % of all requests are for one of 5,000 items
  load:
    - name: users
      executor: ramping-arrival-rate
      target: shop
      path: /item
      startRate: 3/s
      stages: [{target: 250/s, duration: 2m}]
      timeout: 2s
      keys: {count: 5000, distribution: hotspot, hotspotDataFraction: 0%, hotspotOpnFraction: 95%}

  steadyState:
    title: Nearly all find their item
    probes: [{name: hits, expr: "ratio('cache_gets_total{result=\"hit\"}', 'cache_gets_total', '20s') > 0.9"}]

  method:
    - {name: restart, at: 4m, action: crash, target: items/cache, duration: 5s}

  properties:
    - name: recovers
      when: event('restart')
      within: 5m
      holdsFor: 1m
      eventually: "ratio('http_client_requests_failed', 'http_client_requests_total', '10s') < 0.01"

  measurements:
    database_queries_per_second: "rate('database_queries_total', '60s')"
    hit_ratio: "ratio('cache_gets_total{result=\"hit\"}', 'cache_gets_total', '60s')"

  mitigations:
    - {name: single-flight, set: {topology.shop.endpoints.item.calls.item.cache.coalescing: single-flight}}
    - {name: lease, set: {topology.shop.endpoints.item.calls.item.cache.coalescing: lease}}
    - {name: larger-database, set: {topology.database.cores: 2}}

  expect:
    base: {recovers: violated}
    single-flight: {"*": holds}
    lease: {"*": holds}
    larger-database: {recovers: violated}
