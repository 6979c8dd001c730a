apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: lost-acknowledgements
  title: A Kafka broker dies while its followers lag, and records that it had acknowledged are lost
  labels: {class: data-loss, layer: broker, level: intro}
spec:
  duration: 8m
  warmup: 1m

  topology:
    - name: kafka
      model: broker
      replicas: 3
      # acks=1: the default before Kafka 3.0
      config:
        topics: [{name: orders, partitions: 3, replicationFactor: 3, acks: 1, minInsyncReplicas: 2}]

  load:
    - name: shop
      executor: constant-arrival-rate
      target: kafka
      path: /orders
      rate: 90/s
      keys: {count: 10000}
      retries: {max: 60, backoff: {base: 100ms, max: 4s}}   # for two minutes, as Kafka's producers do

  method:
    - name: congestion   # followers may lag for 30 s and count as in sync
      at: 3m
      action: latency
      target: kafka-1
      against: kafka
      latency: 800ms
      duration: 30s
    - {name: broker-dies, at: 3m20s, action: crash, target: kafka-1/broker, duration: 3m}

  properties:
    - {name: no-record-is-lost, always: "orElse(sum(total('broker_records_lost_total')), 0) < 1"}
    - {name: producers-see-no-error, never: "rate('http_client_requests_failed', '10s') > 0"}
    - name: writes-go-on
      when: event('broker-fenced')
      within: 30s
      holdsFor: 2m
      eventually: "rate('broker_records_in_total', '10s') > 60"

  measurements: {records_lost: "orElse(sum(total('broker_records_lost_total')), 0)"}

  mitigations:
    - {name: acks-all, set: {topology.kafka.topics.orders.acks: all}}
    - name: every-replica
      description: no record is taken that one broker could miss
      set: {topology.kafka.topics.orders.acks: all, topology.kafka.topics.orders.minInsyncReplicas: 3}

  expect:
    base: {no-record-is-lost: violated, "*": holds}
    acks-all: {"*": holds}
    every-replica: {no-record-is-lost: holds, "*": violated}
