apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: shop-questions
  title: Four questions about one shop
  labels: {class: cascade, layer: service, level: intro}
spec:
  duration: 8m
  warmup: 1m
  topology:
    - name: proxy                    # asks each shop every 5 s, and leaves out those that fail three times
      model: balancer
      config: {target: shop, healthCheck: {path: /health}}
    - name: shop                     # 4 cores do 400 requests/s
      model: service
      replicas: 4
      zones: [a, b]                  # two replicas in each
      config:
        threads: 20
        cores: 1
        queue: {capacity: 100}       # Tomcat's acceptCount
        endpoints:
          - {name: health, path: /health, cpu: 0.1ms}
          - name: item
            path: /item
            cpu: 10ms
            calls:
              - name: item
                target: database
                path: /item
                timeout: 1s
                cache: {target: items, ttl: 5m}
          - name: checkout
            path: /checkout
            cpu: 10ms
            calls:
              - {name: pay, target: provider, path: /pay, timeout: 15s}   # Envoy's default
    - name: items
      model: cache
    - name: database                 # does 100 queries/s
      model: database
      config:
        cores: 1
        maxConnections: 100          # PostgreSQL's default
        queries:
          - {name: item, path: /item, cpu: 10ms}
    - name: provider                 # somebody else's: it answers within 300 ms, however many ask
      model: service
      config:
        threads: 1000
        queue: {capacity: 1000}
        endpoints:
          - {name: pay, path: /pay, hold: 300ms}
  load:
    - name: customers
      executor: constant-arrival-rate
      target: proxy
      rate: 100/s
      timeout: 5s
      keys: {count: 2000, distribution: zipf}
      paths:
        - {path: /item, weight: 90}
        - {path: /checkout, weight: 10}
  properties:
    - name: items-are-shown
      always: "ratio('http_client_requests_total{path=\"/item\",outcome=\"success\"}', 'http_client_requests_total{path=\"/item\"}', '10s') > 0.95"
    - name: customers-can-pay
      always: "ratio('http_client_requests_total{path=\"/checkout\",outcome=\"success\"}', 'http_client_requests_total{path=\"/checkout\"}', '20s') > 0.9"
    - name: cache-fills-again
      when: event('restart-cache')
      eventually: "ratio('cache_gets_total{result=\"hit\"}', 'cache_gets_total', '10s') > 0.7"
      within: 1m
  experiments:
    - name: slow-provider
      title: What if the payment provider takes 10 seconds?
      method:
        - name: delay-payments
          at: 2m
          action: latency
          target: provider
          direction: from
          latency: 10s
          duration: 3m
      expect:                        # 10 checkouts/s hold 100 of 80 threads: no item is shown either
        items-are-shown: violated
        customers-can-pay: violated
    - name: zone-gone
      title: What if a zone is gone?
      method:
        - {name: stop-zone, at: 2m, action: crash, target: {mode: all, zones: [b]}, duration: 3m}
      expect:                        # for 15 s, until the proxy leaves the zone out
        items-are-shown: violated
        customers-can-pay: violated
    - name: cache-restarts
      title: What if the cache restarts?
      method:
        - {name: restart-cache, at: 2m, action: crash, target: items/cache, duration: 5s}
    - name: black-friday
      title: What if five times as many come?
      method:
        - {name: crowd, at: 2m, action: change-rate, target: customers, rate: 500/s, over: 1m}
      expect:                        # 500/s want five cores, and there are four
        items-are-shown: violated
        customers-can-pay: violated
