apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: torn-classifier
  title: Automation reads its node classifier while a job writes it, and moves all traffic to nodes that cannot take it
  labels: {class: configuration, layer: automation, level: incident}
  description: |
    Automation loads a classifier from a file, checks the load balancers that it
    names, and moves virtual addresses away from all others, one a minute, by a
    provider's interface. Jobs change the file in place, under a lock that the first
    load does not take. After Hosted Graphite's "Degraded Ingestion" (18 February
    2019), whose 15:54 is here the third minute.
spec:
  duration: 32m
  warmup: 1m
  sampling: 1s

  network: {synRetransmits: [1s, 3s, 7s]}   # Linux before 6.5, as all was then

  configuration:
    lockReads: false          # the bug: "disk IO when initially loading it"
    lockWrites: true
    writeBy: in-place
    writeEvery: {distribution: exponential, mean: 20s}
    changeAt: 179994ms        # tuned, the trigger: a job's write begins while the check of 180 s reads. Left to chance it is rare (docs/incidents/torn-classifier.md)
    deadNode: false           # a control: one load balancer dies, nothing is torn
    protocols: [/line, /udp, /http, /statsd, /probe, /canary-ok, /canary-failed]

  topology:
    - {name: vips, model: virtual-ip, replicas: 7, config: {target: lb-ingest}}   # the post-mortem does not say how many; 5 to 7 follow from its times
    - {name: provider, model: provider, config: {vips: vips}}
    - {name: lb-core, model: gateway, replicas: 7, config: {target: ingestion, open: []}}      # healthy, with another cluster's firewall
    - {name: lb-ingest, model: gateway, replicas: 7, config: {target: ingestion, open: $(protocols)}}
    - {name: lb-spare, model: gateway, replicas: 3, config: {target: ingestion, open: $(protocols)}}
    - name: ingestion
      model: service
      replicas: 4
      config:
        threads: 16
        queue: {capacity: 200}
        endpoints:
          - {name: line, path: /line, cpu: 1ms}
          - {name: udp, path: /udp, cpu: 1ms}
          - {name: http, path: /http, cpu: 1ms}
          - {name: statsd, path: /statsd, cpu: 1ms}
          - {name: probe, path: /probe, cpu: 1ms}
          - name: canary-ok
            path: /canary-ok
            cpu: 1ms
            calls: [{name: store-ok, target: monitoring, path: /canary-ok, timeout: 1s}]
          - name: canary-failed
            path: /canary-failed
            cpu: 1ms
            calls: [{name: store-failed, target: monitoring, path: /canary-failed, timeout: 1s}]
    - name: dougal
      model: automation
      config:
        service: ingestion
        vips: vips
        provider: provider
        pager: monitoring
        classifier:
          defaultProfile: core
          lockReads: $(lockReads)
          lockWrites: $(lockWrites)
          writeBy: $(writeBy)
          writers: 5
          writeEvery: $(writeEvery)
          # written in the order of names
          nodes:
            - {name: cache, count: 6, profile: cache}
            - {name: database, count: 8, profile: database}
            - {name: lb-core, profile: core, balancer: true}
            - {name: lb-ingest, profile: ingest, balancer: true}
            - {name: lb-spare, profile: ingest, balancer: true}
            - {name: worker, count: 12, profile: worker}
          services:
            - {name: ingestion, profile: ingest}
            - {name: website, profile: core}
    - {name: line, model: metric-sender, replicas: 7, config: {target: vips, path: /line, rate: 400/s}}
    - {name: http, model: metric-sender, replicas: 7, config: {target: vips, path: /http, rate: 200/s}}
    - name: statsd
      model: metric-sender
      replicas: 7
      config: {target: vips, path: /statsd, rate: 100/s, flushEvery: 10s}
    - name: udp
      model: metric-sender
      replicas: 7
      config: {target: vips, path: /udp, rate: 300/s, acknowledged: false}
    - {name: canary, model: canary, config: {target: vips}}
    - {name: monitoring, model: monitoring, config: {}}

  steadyState:
    title: All that is sent is taken
    probes:
      - name: points-are-taken
        expr: "ratio('sender_points_total{result=\"failed\"}', 'sender_points_total{result=~\"ok|failed\"}', '30s') < 0.001"

  method:
    - {name: job, at: $(changeAt), action: change-classifier, target: dougal}
    - {name: restart, at: 8m45s, action: restart-automation, target: dougal}   # for other reasons; 16:00 is 15:54 and 5 to 7 minutes, tuned to 5:45, as seven moves of 55 s on average are then not done
    - {name: node-dies, at: 5m, enabled: $(deadNode), action: crash, target: lb-ingest-2}

  properties:
    - name: no-torn-copy-is-believed
      symptom: "the automation believed a half-written classifier"
      never: "event('classifier-loaded', 'profile', 'core')"
    - name: addresses-stay
      symptom: "up to {} addresses were moved away from their nodes"
      always: "sum(gauge('vip_away')) < 1"
    - {name: at-most-two-move, always: "sum(gauge('vip_away')) <= 2"}
    - {name: one-move-at-a-time, always: "max(gauge('provider_moves_open')) <= 1"}
    - name: ingestion-works
      always: "ratio('sender_points_total{result=\"failed\"}', 'sender_points_total{result=~\"ok|failed\"}', '30s') < 0.05"
      for: 1m
    - name: some-traffic-is-taken
      always: "ratio('sender_points_total{result=\"failed\"}', 'sender_points_total{result=~\"ok|failed\"}', '30s') < 0.8"
      for: 10s
    - name: not-bad-for-8-minutes
      always: "ratio('sender_points_total{result=\"failed\"}', 'sender_points_total{result=~\"ok|failed\"}', '30s') < 0.05"
      for: 8m
    - name: not-bad-for-15-minutes
      always: "ratio('sender_points_total{result=\"failed\"}', 'sender_points_total{result=~\"ok|failed\"}', '30s') < 0.05"
      for: 15m
    - name: people-are-told-in-time
      symptom: "nobody was paged for two minutes or more"
      always: "sum(gauge('vip_away')) < 1 || orElse(sum(total('monitoring_pages_total')), 0.0) >= 1.0"
      for: 2m
    - name: people-are-told-at-last
      always: "sum(gauge('vip_away')) < 1 || orElse(sum(total('monitoring_pages_total')), 0.0) >= 1.0"
      for: 14m
    - {name: traffic-comes-back, always: "sum(gauge('vip_away')) < 1", for: 16m}
    - {name: no-update-is-lost, always: "orElse(gauge('classifier_updates_lost'), 0) < 1"}

  timeline:
    - {name: check-on-a-torn-copy, clock: "15:54", given: "event('job')"}
    - name: degraded
      clock: "15:55"
      tolerance: 90s
      emergent: "ratio('sender_points_total{result=\"failed\"}', 'sender_points_total{result=~\"ok|failed\"}', '30s') >= 0.05"
    - {name: automation-restarted, clock: "16:00", given: "event('restart')"}
    # 1 to 3 minutes after the restart
    - name: second-check
      clock: "16:02"
      tolerance: 1m
      follows: automation-restarted
      emergent: "event('check-started')"
    # 8 to 15 minutes of it: one move a minute cannot end earlier
    - name: good-again
      clock: "16:05"
      tolerance: 5m
      follows: second-check
      for: 1m
      emergent: "ratio('sender_points_total{result=\"failed\"}', 'sender_points_total{result=~\"ok|failed\"}', '30s') < 0.05"
    - name: notification
      clock: "16:08"
      tolerance: 2m
      emergent: "event('people-paged', 'reason', 'batch-ended')"
    - {name: alerts, clock: "16:09", tolerance: 4m, emergent: "event('alarm')"}   # from 16:05 on: three bad minutes after the first address is back, which is 7 minutes and 45 s, and a move, after the check
    - name: investigating   # 8 to 14 minutes after the first page
      clock: "16:20"
      tolerance: 7m
      follows: notification
      emergent: "event('people-look')"

  measurements:
    failed_points: sum(total('sender_points_total{result="failed"}'))
    dropped_points: sum(total('sender_points_dropped_total'))
    moves: total('automation_moves_total')

  mitigations:
    - {name: lock, recommended: true, description: every path takes the lock, set: {configuration.lockReads: true}}
    - name: rename
      description: jobs write a new file and rename it; the load still takes no lock
      set: {configuration.writeBy: rename}
    - name: rename-without-locks
      description: jobs do not lock either
      set: {configuration.writeBy: rename, configuration.lockWrites: false, configuration.writeEvery: 200ms}
    - name: guard
      description: more than 34 % of the addresses are not moved
      set: {topology.dougal.check.maxMoved: 34%}
    - name: second-read
      description: the classifier is read again before anything is moved
      set: {topology.dougal.check.confirmAfter: 5s}
    - name: parallel-calls
      description: the provider takes all moves at once
      set: {topology.provider.parallel: 7, topology.dougal.check.parallel: 7}
    - name: notify-each
      description: people are told of each move
      set: {topology.dougal.check.notifyEach: true}
    - name: persist-progress
      description: a restart goes on with the batch
      set: {topology.dougal.check.persistProgress: true}
    - name: restart-waits
      description: a batch keeps the automation from being restarted
      set: {topology.dougal.backgroundBlocksRestart: true}
    - name: canary-address
      description: the first address is tried before the others follow
      set: {topology.dougal.check.probe: {path: /probe}}
    - name: fast-failover
      description: moves as fast as VRRP's
      set: {topology.provider.moveTime: {distribution: uniform, min: 3s, max: 3600ms}}
    - name: written-earlier
      description: the control; the job writes half a minute earlier
      set: {configuration.changeAt: 150s}
    - name: dead-node
      description: the control; one node dies and every path takes the lock
      set: {configuration.lockReads: true, configuration.deadNode: true}

  expect:   # in some runs nobody reads the file at the wrong moment
    base:
      no-torn-copy-is-believed: &mostly {violatedIn: [0.7, 1]}
      addresses-stay: *mostly
      at-most-two-move: *mostly
      ingestion-works: *mostly
      some-traffic-is-taken: *mostly
      not-bad-for-8-minutes: *mostly
      people-are-told-in-time: *mostly
      "*": holds
    lock: {"*": holds}
    rename: {"*": holds}
    # nobody sees a part, but two who read the same file write over each other
    rename-without-locks:
      no-update-is-lost: violated
      "*": holds
    guard: {no-torn-copy-is-believed: *mostly, "*": holds}
    second-read: {"*": holds}
    # The same, faster: everything is on the wrong nodes within a minute, and back as soon as the classifier has been read again.
    parallel-calls:
      not-bad-for-8-minutes: holds
      one-move-at-a-time: *mostly
      no-torn-copy-is-believed: *mostly
      addresses-stay: *mostly
      at-most-two-move: *mostly
      ingestion-works: *mostly
      some-traffic-is-taken: *mostly
      "*": holds
    fast-failover:
      not-bad-for-8-minutes: holds
      people-are-told-in-time: holds
      no-torn-copy-is-believed: *mostly
      addresses-stay: *mostly
      at-most-two-move: *mostly
      ingestion-works: *mostly   # for 64 to 70 s
      some-traffic-is-taken: {violatedIn: [0.05, 0.8]}
      "*": holds
    # People know with the first move; that they do anything about it is not in the model.
    notify-each:
      people-are-told-in-time: holds
      no-torn-copy-is-believed: *mostly
      addresses-stay: *mostly
      at-most-two-move: *mostly
      ingestion-works: *mostly
      some-traffic-is-taken: *mostly
      not-bad-for-8-minutes: *mostly
      "*": holds
    persist-progress:
      people-are-told-in-time: *mostly
      no-torn-copy-is-believed: *mostly
      addresses-stay: *mostly
      at-most-two-move: *mostly
      ingestion-works: *mostly
      some-traffic-is-taken: *mostly
      not-bad-for-8-minutes: *mostly
      "*": holds
    restart-waits:
      people-are-told-in-time: *mostly
      no-torn-copy-is-believed: *mostly
      addresses-stay: *mostly
      at-most-two-move: *mostly
      ingestion-works: *mostly
      some-traffic-is-taken: *mostly
      not-bad-for-8-minutes: *mostly
      "*": holds
    canary-address:
      no-torn-copy-is-believed: *mostly
      addresses-stay: *mostly
      ingestion-works: *mostly
      "*": holds
    # Rare, not impossible: jobs meet checks by themselves, too, in 2 of 60 such runs. Five seeds without one say no more than this.
    written-earlier: {"*": {violatedIn: [0, 0.6]}}
    # its one address moves, to a spare, where it stays
    dead-node:
      addresses-stay: violated
      ingestion-works: violated
      traffic-comes-back: violated
      "*": holds
