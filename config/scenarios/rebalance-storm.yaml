apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: rebalance-storm
  title: Consumers with a backlog reprocess the same records, as a full batch exceeds the poll interval
  labels: {class: livelock, layer: broker, level: intro}
spec:
  duration: 4h
  warmup: 5m
  metricFilesStep: 15s   # ./cascade export gives every tick

  topology:
    - {name: kafka, model: broker, config: {topics: [{name: orders, partitions: 8}]}}
    - name: billing           # 4 members do a record a second each
      model: consumer
      replicas: 4
      config: {broker: kafka, topic: orders, hold: 1s, maxPollRecords: 500, maxPollInterval: 5m}

  load:
    - name: shop
      executor: constant-arrival-rate
      target: kafka
      path: /orders
      rate: 2.5/s
      keys: {count: 10000}

  steadyState:
    title: Records do not wait
    probes: [{name: keeps-up, expr: "sum(gauge('broker_consumer_lag')) < 100"}]

  method:
    - name: release   # 3,000 records wait then
      at: 15m
      action: crash
      target: {name: billing, process: consumer, mode: all}
      duration: 20m

  properties:
    - name: catches-up
      when: event('release')
      within: 3h
      holdsFor: 20m
      eventually: "sum(gauge('broker_consumer_lag')) < 500"
    - {name: nothing-twice, always: "rate('broker_records_refetched_total', '10m') < 0.5"}

  measurements:
    done_per_second: "rate('consumer_records_consumed_total', '60m')"
    rebalances_per_second: "rate('broker_group_rebalances_total', '60m')"

  mitigations:
    - {name: smaller-batches, set: {topology.billing.maxPollRecords: 100}}
    - {name: longer-interval, set: {topology.billing.maxPollInterval: 15m}}
    - {name: more-members, set: {topology.billing.replicas: 8}}

  expect:
    base: {"*": violated}
    smaller-batches: {"*": holds}
    longer-interval: {"*": holds}
    more-members: {"*": violated}
