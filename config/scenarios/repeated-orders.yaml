apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: repeated-orders
  title: An import lets replicas lag, and customers who do not see their order place it again
  labels: {class: consistency, layer: database, level: intro}
spec:
  duration: 8m
  warmup: 30s

  topology:
    - name: shop
      model: service
      config:
        threads: 200
        queue: {capacity: 100}
        endpoints:
          - name: buy         # writes the order, has it paid, and shows it
            path: /buy
            cpu: 1ms
            calls:
              - {name: order, target: database/writer, path: /order, timeout: 2s}
              - {name: pay, target: bank}
              - {name: show, target: database/reader, path: /my-order, timeout: 2s}
    - name: bank
      model: service
      config: {threads: 100, queue: {capacity: 100}, endpoints: [{name: pay, path: /, hold: 100ms}]}
    - name: database
      model: database
      replicas: 2
      config:
        apply: 6ms            # a replica applies 167 changes/s
        replication: {}
        queries:
          - {name: order, path: /order, cpu: 1ms, hold: 2ms, write: true, table: orders}
          - {name: show, path: /my-order, cpu: 1ms, table: orders, mustExist: true}
          - {name: import, path: /import, cpu: 1ms, hold: 7ms, write: true}

  load:
    - name: customers
      executor: constant-arrival-rate
      target: shop
      path: /buy
      rate: 20/s
      timeout: 5s
      keys: {count: 1000000}
      retries: {max: 3, backoff: {base: 2s, max: 2s}}
    - name: import
      executor: ramping-vus
      target: database/writer
      path: /import
      startVUs: 0
      stages: [{target: 0, duration: 2m}, {target: 2, duration: 1s}, {target: 2, duration: 2m}, {target: 0, duration: 1s}]

  properties:
    - name: orders-come-once
      always: "ratio('database_queries_total{query=\"/order\",outcome=\"success\"}', 'http_client_requests_total{load=\"customers\"}', '30s') < 1.1"
    - name: customers-see-their-orders
      always: "ratio('http_client_requests_total{load=\"customers\",outcome=\"success\"}', 'http_client_requests_total{load=\"customers\"}', '30s') > 0.95"

  measurements:
    orders_per_customer: ratio('database_queries_total{query="/order",outcome="success"}', 'http_client_requests_total{load="customers"}', '7m')
    stale_reads: total('database_stale_reads_total')

  mitigations:
    - {name: read-from-writer, set: {topology.shop.endpoints.buy.calls.show.target: database/writer}}
    - {name: wait-for-replica, set: {topology.database.replication.synchronous: {waitFor: applied}}}
    - {name: fast-replica, set: {topology.database.apply: 2ms}}

  expect:
    base: {"*": violated}
    read-from-writer: {"*": holds}
    wait-for-replica: {"*": holds}
    fast-replica: {"*": holds}
