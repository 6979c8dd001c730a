apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: blind
  title: A flood of errors delays logs by 45 minutes
  labels: {class: backlog, layer: logs, level: intro}
spec:
  duration: 3h
  warmup: 1m
  sampling: 5s
  metricFilesStep: 30s   # ./cascade export gives every tick

  configuration: {fanOut: shared, split: false}

  topology:
    - name: stock
      model: database
      config: {maxConnections: 100, queries: [{name: read, path: /read, cpu: 1ms}]}
    - name: shop                # writes 0.4 MB/s; an order that fails is 60 kB more
      model: service
      replicas: 20
      config:
        threads: 8
        queue: {capacity: 50}
        endpoints: [{name: order, path: /order, cpu: 1ms, calls: [{name: stock, target: stock, path: /read, timeout: 1s}]}]
        logs: {stream: logs, normal: 20kB/s, lineSize: 1kB, errorLines: 60, agent: {queue: 5}}
    - {name: logs, model: kinesis, config: {shards: 2}}   # take 2 MB/s in, give 4 MB/s out: 1 MB/s to each of four
    - name: indexer
      model: kinesis-consumer
      config: {stream: logs, library: kcl-1, fanOut: $(fanOut), shows: true}
    - {name: metrics, model: kinesis-consumer, config: {stream: logs, library: kcl-1, fanOut: $(fanOut)}}
    - {name: archive, model: kinesis-consumer, config: {stream: logs, library: kcl-1, fanOut: $(fanOut)}}
    - {name: alerting, model: kinesis-consumer, config: {stream: logs, library: kcl-1, fanOut: $(fanOut)}}

  load: [{name: users, executor: constant-arrival-rate, target: shop, path: /order, rate: 27/s}]

  steadyState:
    title: Lines can be read at once
    probes: [{name: fresh, expr: "min(gauge('log_newest_visible_age_seconds')) < 10"}]

  method:
    - {name: stock-fails, at: 10m, action: crash, target: {name: stock, process: database}, duration: 50m}
    - {name: split-shards, at: 58m, enabled: $(split), action: update-shard-count, target: logs, shards: 4}

  properties:
    - {name: people-can-see, always: "min(gauge('log_newest_visible_age_seconds')) < 300"}
    - {name: never-blind-for-45m, always: "min(gauge('log_newest_visible_age_seconds')) < 2700"}

  mitigations:
    - {name: rate-limit, set: {topology.shop.logs.rateLimit: 10/s}}
    - {name: twice-the-shards, set: {topology.logs.shards: 4}}
    - {name: shards-added-during, set: {configuration.split: true}}
    - {name: enhanced-fan-out, set: {configuration.fanOut: enhanced}}

  # The newest line is 38 to 56 minutes old at worst, by the seed.
  expect:
    base: {people-can-see: violated, never-blind-for-45m: {violatedIn: [0.5, 1]}}
    rate-limit: {"*": holds}
    twice-the-shards: {"*": holds}
    shards-added-during: {people-can-see: violated, never-blind-for-45m: {violatedIn: [0.2, 1]}}
    enhanced-fan-out: {"*": holds}
