apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: shipper-wakeup
  title: Log shippers that reconnect together slow the services beside them
  labels: {class: load, layer: logging, level: intro}
spec:
  duration: 13m
  warmup: 1m

  topology:
    - {name: kafka, model: broker, replicas: 3, config: {topics: [{name: logs, partitions: 12}]}}
    - name: shop
      model: service
      replicas: 4
      config: {threads: 100, queue: {capacity: 100}, endpoints: [{name: page, path: /, cpu: 20ms}]}
    - name: shippers          # 30 workloads on each host, each with a sidecar that uses 0.1 % of a core
      model: shipper
      config: {broker: kafka, topic: logs, beside: [shop], perHost: 30, preset: java-producer, lines: 50/s}

  load: [{name: users, executor: constant-arrival-rate, target: shop, path: /, rate: 200/s}]

  # the network to the broker flaps; nobody touches the shop
  method:
    - {name: first-cut, at: 2m, action: partition, target: kafka, cut: refuse, duration: 4m}
    - {name: second-cut, at: 8m, action: partition, target: kafka, cut: refuse, duration: 3m}

  properties:
    - name: pages-are-fast
      always: "orElse(quantile(0.95, 'http_client_request_duration_seconds', '5s'), 0) < 0.1"
    - name: logs-arrive
      when: event('shippers-reconnected')
      within: 3m
      eventually: "sum(gauge('shipper_lines_waiting')) < 10000"

  measurements:
    shipper_cores: sum(rate('shipper_cpu_nanoseconds_total', '12m')) / 1e9

  mitigations:
    - name: jitter
      set: {topology.shippers.reconnectBackoffMax: 60s, topology.shippers.reconnectJitter: 50%}
    - {name: one-per-host, set: {topology.shippers.perHost: 1, topology.shippers.lines: 1500/s}}   # as many lines
    - {name: cpu-limit, set: {topology.shippers.cpuLimit: 0.05}}

  expect:
    base: {pages-are-fast: violated, logs-arrive: holds}
    jitter: {"*": holds}
    one-per-host: {"*": holds}
    cpu-limit: {"*": holds}
