apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: slow-call-in-transaction
  title: A slow payment inside a transaction exhausts the connection pool of all pages
  labels: {class: cascade, layer: service, level: intro}
spec:
  duration: 6m
  warmup: 30s

  configuration: {pool: {name: db, maxConnections: 10, pendingTimeout: 1s}}   # HikariCP has 10, and waits 30 s

  topology:
    - name: shop
      model: service
      config:
        threads: 100
        queue: {capacity: 100}
        endpoints:
          - name: page
            path: /
            cpu: 1ms
            calls: [{name: read, target: database, timeout: 2s, connectionPool: $(pool)}]
          - name: buy                  # reserves, pays and confirms on one connection to the database
            path: /buy
            cpu: 1ms
            transaction: db
            calls:
              - {name: reserve, target: database, timeout: 2s, connectionPool: $(pool)}
              - {name: pay, target: bank}
              - {name: confirm, target: database, timeout: 2s, connectionPool: $(pool)}
    - name: database
      model: service
      config: {threads: 100, queue: {capacity: 100}, endpoints: [{name: query, path: /, cpu: 2ms}]}
    - name: bank
      model: service
      config: {threads: 100, queue: {capacity: 100}, endpoints: [{name: pay, path: /, hold: 100ms}]}

  load:
    - name: users
      executor: constant-arrival-rate
      target: shop
      rate: 100/s
      timeout: 5s
      paths: [{path: /, weight: 90}, {path: /buy, weight: 10}]

  # 10 payments/s then need 20 connections
  method:
    - {name: slow-bank, at: 2m, action: latency, target: bank, latency: 1s, duration: 2m}

  properties:
    - name: pages-work
      always: "ratio('http_client_requests_total{path=\"/\",outcome=\"success\"}', 'http_client_requests_total{path=\"/\"}', '10s') > 0.95"
    - name: payments-work
      always: "ratio('http_client_requests_total{path=\"/buy\",outcome=\"success\"}', 'http_client_requests_total{path=\"/buy\"}', '10s') > 0.95"

  mitigations:
    - {name: pay-outside, set: {topology.shop.endpoints.buy.transaction: null}}
    - {name: larger-pool, set: {configuration.pool.maxConnections: 40}}
    - name: timeout
      set:
        topology.shop.endpoints.buy.calls.pay.timeout: 500ms
        topology.shop.endpoints.buy.calls.pay.totalTimeout: 500ms

  expect:
    base: {"*": violated}
    pay-outside: {"*": holds}
    larger-pool: {"*": holds}
    timeout: {pages-work: holds, payments-work: violated}
