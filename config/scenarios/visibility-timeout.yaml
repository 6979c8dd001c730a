apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: visibility-timeout
  title: Jobs outlast their visibility time-out and repeat until nothing else gets done
  labels: {class: metastable, layer: broker, level: intro}
spec:
  duration: 2h
  warmup: 1m
  metricFilesStep: 15s   # ./cascade export gives every tick

  topology:
    - {name: jobs, model: work-queue, config: {protocol: sqs, visibilityTimeout: 30s}}
    - {name: failed-jobs, model: work-queue}
    - name: workers            # 400 threads wait for a renderer that does 10 jobs/s: 40 s, once all of them do
      model: worker
      replicas: 4
      config:
        queue: jobs
        threads: 100
        cpu: 1ms
        calls: [{name: render, target: renderer, timeout: 5m, totalTimeout: 5m}]
    - name: renderer
      model: service
      config: {threads: 10, queue: {capacity: 1000}, endpoints: [{name: render, path: /, hold: 1s}]}

  load: [{name: shop, executor: constant-arrival-rate, target: jobs, path: /, rate: 6/s}]

  steadyState:
    title: Jobs do not wait
    probes: [{name: keeps-up, expr: "sum(gauge('queue_messages_visible')) < 10"}]

  method: [{name: renderer-stands-still, at: 10m, action: pause, target: renderer, duration: 2m}]

  properties:
    - name: catches-up
      when: event('renderer-stands-still')
      within: 60m
      holdsFor: 5m
      eventually: "sum(gauge('queue_messages_visible{queue=\"jobs\"}')) < 10"
    - {name: no-job-is-given-up, never: "rate('queue_messages_dead_lettered_total', '1m') > 0"}

  measurements:
    done_per_second: rate('worker_jobs_done_total', '60m')
    deleted_per_second: "rate('queue_messages_deleted_total', '60m')"

  mitigations:
    - {name: longer-timeout, set: {topology.jobs.visibilityTimeout: 5m}}
    - {name: heartbeat, set: {topology.workers.heartbeatInterval: 10s}}
    - {name: fewer-threads, set: {topology.workers.threads: 25}}
    - {name: more-workers, set: {topology.workers.replicas: 8}}
    - name: dead-letter-queue
      set: {topology.jobs.deadLetterQueue: failed-jobs, topology.jobs.maxReceives: 3}
    - name: dead-letters-at-once
      set: {topology.jobs.deadLetterQueue: failed-jobs, topology.jobs.maxReceives: 1}

  expect:
    base: {catches-up: violated, "*": holds}
    longer-timeout: {"*": holds}
    heartbeat: {"*": holds}
    fewer-threads: {"*": holds}
    more-workers: {catches-up: violated, "*": holds}
    dead-letter-queue: {catches-up: violated, "*": holds}
    dead-letters-at-once: {catches-up: holds, "*": violated}
