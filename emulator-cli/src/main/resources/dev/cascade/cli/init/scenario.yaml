@SCHEMA@# Three services that call each other, and a fault in the last one.
#
#   ./cascade validate @NAME@.yaml     reports errors by line and column
#   ./cascade plan @NAME@.yaml         shows the timeline, and load against capacity
#   ./cascade run @NAME@.yaml          runs it, checks its properties, writes a report
#   ./cascade compare @NAME@.yaml      the base and every mitigation side by side
#   ./cascade explain service.endpoints    what a key means; also: explain faults, explain expressions
apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: @NAME@
  title: A slow database makes pages fail
  labels: {written-by: "@BUILD@"}  # the version to upgrade from
spec:
  seed: 1          # every random draw derives from it: the same seed is the same run
  duration: 6m     # emulated time; it runs as fast as your machine can
  warmup: 30s      # left out of statistics and properties

  configuration:   # values that --set configuration.rate=80/s changes, and sweeps vary
    rate: 50/s
    patience: 2s

  topology:        # the services; ./cascade list models
    - name: frontend
      model: service
      replicas: 2
      config:
        threads: 20                # concurrent requests; more wait in the queue
        queue: {capacity: 50}      # a full queue drops further requests
        endpoints:
          - name: page
            path: /
            cpu: 2ms
            calls: [{name: orders, target: orders, path: /orders, timeout: $(patience)}]
    - name: orders
      model: service
      replicas: 2
      config:
        threads: 20
        queue: {capacity: 50}
        endpoints:
          - name: list
            path: /orders
            cpu: 3ms
            calls: [{name: query, target: database, path: /query, timeout: $(patience)}]
    - name: database
      model: service
      config:
        cores: 1                   # a query takes 10 ms of one: 100 queries a second
        threads: 16
        queue: {capacity: 100}
        endpoints:
          - {name: query, path: /query, cpu: {distribution: exponential, mean: 10ms}}

  load:            # client traffic, in k6's terms
    - name: users
      executor: constant-arrival-rate
      target: frontend
      path: /
      rate: $(rate)
      timeout: 3s
      retries: {max: 2}            # users retry after a failure

  method:          # the timeline of faults; ./cascade list faults
    - {name: database-slows-down, at: 2m, action: cpu, target: database, percent: 60%, duration: 1m}   # 40 queries a second are left

  # To let ./cascade explore draw faults, see docs/reference/run/explore.md:
  # survives: {kinds: [pause, crash, partition]}

  properties:      # what must hold, and when; ./cascade explain properties
    - name: pages-work
      always: success() > 95%            # of the requests in the last 10 s
    - name: recovers
      when: event('database-slows-down')
      eventually: success() > 95%
      within: 2m
      holdsFor: 1m

  thresholds:      # as in k6, over the whole run after the warm-up
    http_client_request_duration_seconds: ['med<100ms', 'p(99)<10s']

  measurements:    # values to report and compare
    requests_per_second: sum(rate('http_client_requests_total'))
    attempts_per_request: sum(rate('http_client_attempts_total')) / sum(rate('http_client_requests_total'))

  mitigations:     # possible fixes: overlays that --mitigation and compare switch on
    - name: no-retries
      description: users do not retry
      set: {load.users.retries.max: 0}
    - name: more-replicas
      description: a second database behind the same name
      set: {topology.database.replicas: 2}

  expect:          # a run passes if its results match these, so an expected outage passes
    base: {pages-work: violated, "*": holds}
    no-retries: {pages-work: violated, "*": holds}
    more-replicas: {"*": holds}
