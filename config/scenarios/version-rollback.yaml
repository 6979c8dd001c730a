apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: version-rollback
  title: A race brings back an old allocation, and a cluster leaves its ring
  labels: {class: race, layer: coordination, level: incident}
  description: |
    200 services learn from Sparta, a cluster of three, which of them has which share of the work. Two of them lose their
    sessions within 10 ms and open others. Work on one service is done by one worker at a time, but workers of different
    services change one allocation, and the last one to commit is right: now and then a version falls. Clients
    that knew of a newer one leave the ring and join again, which is more work of the same kind. Hours after a staged
    restart of all, a patch meets the next such moves. After Zeta's INC-3418 (October 2020); the inside of Sparta is a guess.
spec:
  duration: $(duration)
  warmup: 2m
  sampling: 5s
  metricFilesStep: 1h   # ./cascade export gives every tick
  network: {synRetransmits: [1s, 3s, 7s]}   # Linux before 6.5, as all was then

  configuration:
    duration: 11h30m
    unit: 8s              # the pace, a guess: a start every 15 s must not overlap with the one before
    services: [proteus, helios, services]
    count: 200
    rate: 25/s            # of 500: each stands for twenty, and is logged like twenty
    requestLines: 200     # ten lines a request wherever it passes: with what is normal 20 kB/s a service
    dropLines: 1800       # stack traces of 90 lines
    startGap: 15s         # 200 services in 50 minutes
    cores: 2              # of each allocator, a guess
    commit: last-writer-wins
    recovery: none
    onOlder: evict
    rejoin: {min: 0.2, max: 2}
    shards: 10            # 0.4 MB/s each when all is well
    moreShards: false     # while the flood lasts
    fanOut: shared
    patch: tight-loop
    moveAt: 5m            # later than the end of a run: not at all
    patchAt: 5h3m
    patchGap: 44m
    secondMoveAt: 7h7m
    cells: false
    cell: 50
    log: {stream: logs, normal: 4kB/s, agent: {aggregationMaxSize: 50Ki, batchAge: 5s}}

  topology:
    - name: sparta
      model: sparta
      replicas: 3
      config:
        services: $(services)
        unit: $(unit)
        cores: $(cores)
        log: $(log)
        commit: $(commit)
        recovery: $(recovery)
    - name: proteus         # the edge
      model: spartan
      replicas: 2
      config:
        routesTo: helios
        calls: 0
        <<: &client         # settings of all services
          sparta: sparta
          services: $(services)
          unit: $(unit)
          log: $(log)
          requestLines: $(requestLines)
          dropLines: $(dropLines)
          onOlder: $(onOlder)
          rejoin: $(rejoin)
    - name: helios          # the router
      model: spartan
      replicas: 2
      config: {<<: *client, routesTo: services, calls: 0}
    - name: services
      model: spartan
      replicas: $(count)
      config: *client
    - {name: monitor, model: monitor, config: {targets: [services, helios, proteus], interval: 1m}}
    - {name: logs, model: kinesis, config: {shards: $(shards)}}
    - name: indexer
      model: kinesis-consumer
      config: {stream: logs, library: kcl-1, fanOut: $(fanOut), shows: true}
    - {name: metrics, model: kinesis-consumer, config: {stream: logs, library: kcl-1, fanOut: $(fanOut)}}
    - {name: archive, model: kinesis-consumer, config: {stream: logs, library: kcl-1, fanOut: $(fanOut)}}
    - {name: alerting, model: kinesis-consumer, config: {stream: logs, library: kcl-1, fanOut: $(fanOut)}}
    # Three more cells, of which the first knows nothing: a mitigation.
    - name: sparta-b
      model: sparta
      enabled: $(cells)
      replicas: 3
      config: {services: [proteus-b, helios-b, services-b], unit: $(unit), cores: $(cores), log: $(log)}
    - name: proteus-b
      model: spartan
      enabled: $(cells)
      config:
        <<: *client
        sparta: sparta-b
        services: [proteus-b, helios-b, services-b]
        routesTo: helios-b
        calls: 0
    - name: helios-b
      model: spartan
      enabled: $(cells)
      config:
        <<: *client
        sparta: sparta-b
        services: [proteus-b, helios-b, services-b]
        routesTo: services-b
        calls: 0
    - name: services-b
      model: spartan
      enabled: $(cells)
      replicas: $(cell)
      config: {<<: *client, sparta: sparta-b, services: [proteus-b, helios-b, services-b]}
    - name: sparta-c
      model: sparta
      enabled: $(cells)
      replicas: 3
      config: {services: [proteus-c, helios-c, services-c], unit: $(unit), cores: $(cores), log: $(log)}
    - name: proteus-c
      model: spartan
      enabled: $(cells)
      config:
        <<: *client
        sparta: sparta-c
        services: [proteus-c, helios-c, services-c]
        routesTo: helios-c
        calls: 0
    - name: helios-c
      model: spartan
      enabled: $(cells)
      config:
        <<: *client
        sparta: sparta-c
        services: [proteus-c, helios-c, services-c]
        routesTo: services-c
        calls: 0
    - name: services-c
      model: spartan
      enabled: $(cells)
      replicas: $(cell)
      config: {<<: *client, sparta: sparta-c, services: [proteus-c, helios-c, services-c]}
    - name: sparta-d
      model: sparta
      enabled: $(cells)
      replicas: 3
      config: {services: [proteus-d, helios-d, services-d], unit: $(unit), cores: $(cores), log: $(log)}
    - name: proteus-d
      model: spartan
      enabled: $(cells)
      config:
        <<: *client
        sparta: sparta-d
        services: [proteus-d, helios-d, services-d]
        routesTo: helios-d
        calls: 0
    - name: helios-d
      model: spartan
      enabled: $(cells)
      config:
        <<: *client
        sparta: sparta-d
        services: [proteus-d, helios-d, services-d]
        routesTo: services-d
        calls: 0
    - name: services-d
      model: spartan
      enabled: $(cells)
      replicas: $(cell)
      config: {<<: *client, sparta: sparta-d, services: [proteus-d, helios-d, services-d]}

  load:
    - name: payments
      executor: constant-arrival-rate
      target: proteus
      path: /pay
      rate: $(rate)
      timeout: 5s
      keys: {count: 1000000}
    - name: payments-b
      enabled: $(cells)
      executor: constant-arrival-rate
      target: proteus-b
      path: /pay
      rate: $(rate)
      timeout: 5s
      keys: {count: 1000000}
    - name: payments-c
      enabled: $(cells)
      executor: constant-arrival-rate
      target: proteus-c
      path: /pay
      rate: $(rate)
      timeout: 5s
      keys: {count: 1000000}
    - name: payments-d
      enabled: $(cells)
      executor: constant-arrival-rate
      target: proteus-d
      path: /pay
      rate: $(rate)
      timeout: 5s
      keys: {count: 1000000}

  steadyState:
    title: Everybody has what is theirs
    probes:
      - {name: all-allocated, expr: "min(gauge('spartan_allocated')) == 1"}
      - name: payments-succeed
        expr: "ratio('http_client_requests_failed', 'http_client_requests_total', '1m') < 0.001"

  method:
    - name: sessions-move
      at: $(moveAt)
      action: reconnect
      target: services
      hosts: [services-1, services-4]
    # The operators see alarms. How long they take to decide is the post-mortem's clock.
    - name: stop-services
      when: "max(gauge('sparta_deploys')) < 1 && max(gauge('alarms_firing')) >= 24"
      after: 31m
      action: stop
      target: services
    - {name: stop-helios, when: event('stop-services'), after: 1s, action: stop, target: helios}
    - {name: stop-proteus, when: event('stop-services'), after: 1s, action: stop, target: proteus}
    - {name: restart-sparta, when: event('stop-services'), after: 1m, action: restart, target: sparta}
    - name: start-proteus
      when: event('restart-sparta')
      after: 1m
      action: start
      target: proteus
      gap: $(startGap)
    - name: start-helios
      when: event('restart-sparta')
      after: 2m
      action: start
      target: helios
      gap: $(startGap)
    - name: start-services
      when: event('restart-sparta')
      after: 3m
      action: start
      target: services
      gap: $(startGap)
    - name: restart-alarmed
      when: event('start-services')
      after: 55m
      action: restart-unhealthy
      target: services
      gap: 5s
    # Act two: a patch that takes the place of one component, and the next move of two sessions.
    - name: deploy-patch
      at: $(patchAt)
      action: deploy
      target: sparta
      recovery: $(patch)
      gap: $(patchGap)
    - name: sessions-move-again
      at: $(secondMoveAt)
      action: reconnect
      target: services
      hosts: [services-1, services-4]
    # Sessions move now and then, as they did for eleven years: one of four such pairs is enough.
    - name: sessions-move-after-3m
      when: event('sessions-move-again')
      after: 3m
      action: reconnect
      target: services
      hosts: [services-7, services-10]
    - name: sessions-move-after-6m
      when: event('sessions-move-again')
      after: 6m
      action: reconnect
      target: services
      hosts: [services-12, services-15]
    - name: sessions-move-after-9m
      when: event('sessions-move-again')
      after: 9m
      action: reconnect
      target: services
      hosts: [services-22, services-25]
    - name: block-traffic
      when: "min(gauge('sparta_deploys')) >= 1 && ratio('http_client_requests_failed', 'http_client_requests_total', '5m') > 0.5"
      after: 46m
      action: change-rate
      target: payments
      rate: 0/s
    - name: deploy-second-patch
      when: "max(gauge('sparta_deploys')) >= 1 && sum(rate('http_client_requests_total', '10m')) == 0.0 && max(gauge('log_newest_visible_age_seconds')) < 60"
      after: 20m
      action: deploy
      target: sparta
      recovery: retry
      gap: 10m
    - name: stop-services-again
      when: "min(gauge('sparta_deploys')) >= 2"
      after: 1m
      action: stop
      target: services
    - {name: stop-helios-again, when: event('stop-services-again'), after: 1s, action: stop, target: helios}
    - {name: stop-proteus-again, when: event('stop-services-again'), after: 1s, action: stop, target: proteus}
    - name: restart-sparta-again
      when: event('stop-services-again')
      after: 1m
      action: restart
      target: sparta
    - name: start-proteus-again
      when: event('restart-sparta-again')
      after: 1m
      action: start
      target: proteus
      gap: $(startGap)
    - name: start-helios-again
      when: event('restart-sparta-again')
      after: 2m
      action: start
      target: helios
      gap: $(startGap)
    - name: start-services-again
      when: event('restart-sparta-again')
      after: 3m
      action: start
      target: services
      gap: $(startGap)
    - name: restart-alarmed-again
      when: event('start-services-again')
      after: 51m
      action: restart-unhealthy
      target: services
      gap: 5s
    - name: resume-traffic
      when: event('start-services-again')
      after: 53m
      action: change-rate
      target: payments
      rate: $(rate)
    - name: add-shards
      enabled: $(moreShards)
      when: "max(gauge('kinesis_oldest_unread_seconds{consumer=\"indexer\"}')) > 600"
      after: 5m
      action: update-shard-count
      target: logs
      shards: 20

  properties:
    - name: no-version-decreases
      symptom: "Sparta published an older allocation than before"
      description: Sparta never publishes an older allocation than before
      never: event('version-decreased')
    - name: no-client-is-told-an-older-version
      description: no client hears of an older allocation than it knows
      never: event('older-version-seen')
    - name: no-two-dozen-alarms
      symptom: "up to {} alarms fired"
      always: "max(gauge('alarms_firing')) < 24"
    - name: a-fifth-stays-in-the-ring
      symptom: "more than four in five services were out of the ring"
      always: "avg(gauge('spartan_in_ring')) >= 0.2"
    - name: heals-by-itself         # within half an hour of the alarms
      when: "max(gauge('alarms_firing')) >= 24"
      within: 30m
      holdsFor: 1m
      eventually: "avg(gauge('spartan_in_ring')) >= 0.95 && max(gauge('alarms_firing')) < 24"
    - name: a-staged-restart-restores-payments
      when: event('start-services')
      within: 90m
      holdsFor: 5m
      eventually: "ratio('http_client_requests_failed', 'http_client_requests_total', '1m') <= 0.05"
    - name: sessions-do-not-multiply
      always: "sum(gauge('sparta_sessions')) < 2.5 * count(gauge('spartan_in_ring'))"
    - name: sessions-stay-below-six-each
      always: "sum(gauge('sparta_sessions')) < 6 * count(gauge('spartan_in_ring'))"
    - name: logs-come-no-faster-than-they-are-read   # four readers share 2 MB/s of a shard
      always: "rate('kinesis_incoming_bytes_total', '10m') < 1.5 * 500000 * $(shards)"
    - name: people-can-see
      symptom: "logs were up to {} behind"
      always: "orElse(max(gauge('log_newest_visible_age_seconds')), 0) < 1800"
    - name: blocked-traffic-heals-the-sessions
      when: event('block-traffic')
      within: 30m
      holdsFor: 1m
      eventually: "avg(gauge('spartan_in_ring')) >= 0.95 && sum(gauge('sparta_sessions')) < 1.2 * count(gauge('spartan_in_ring'))"
    - name: blocked-traffic-ends-the-flood      # from then on more is read than comes
      when: event('block-traffic')
      within: 10m
      holdsFor: 20m
      eventually: "rate('kinesis_incoming_bytes_total', '5m') < 500000 * $(shards)"
    - name: the-second-restart-restores-payments
      when: event('start-services-again')
      within: 90m
      holdsFor: 5m
      eventually: "orElse(ratio('http_client_requests_failed', 'http_client_requests_total', '1m'), 1.0) <= 0.05"

  timeline:   # the post-mortem's clock, India's; what operators decide is given, what they see is not
    - {name: sessions-move, clock: "12:43:08.850", given: event('sessions-move')}
    - name: two-dozen-alarms
      clock: "12:48"
      tolerance: 2m30s
      emergent: "max(gauge('alarms_firing')) >= 24"
    - name: four-of-five-are-out   # "spreading across the cluster"
      clock: by 13:19
      emergent: "avg(gauge('spartan_in_ring')) < 0.2"
    - {name: recovery-begins, clock: "13:19", given: event('stop-services')}
    - name: payments-with-partial-capacity
      clock: "13:30"
      tolerance: 10m
      follows: recovery-begins
      emergent: "ratio('http_client_requests_failed', 'http_client_requests_total', '1m') < 0.8"
    - name: no-dropped-messages
      clock: "14:33"
      tolerance: 20m
      follows: payments-with-partial-capacity
      for: 5m
      emergent: "ratio('http_client_requests_failed', 'http_client_requests_total', '1m') < 0.001"
    - {name: patch, clock: "17:41", given: event('deploy-patch')}
    - {name: patch-rolled-out, clock: "19:10", given: "min(gauge('sparta_deploys')) >= 1"}
    - {name: sessions-move-again, clock: "19:45", given: event('sessions-move-again')}
    - name: bad-again
      clock: "19:45"
      tolerance: 10m
      follows: sessions-move-again
      emergent: "ratio('http_client_requests_failed', 'http_client_requests_total', '1m') > 0.5"
    - name: sessions-have-multiplied
      clock: "19:45"
      tolerance: 30m
      follows: sessions-move-again
      emergent: "sum(gauge('sparta_sessions')) >= 4 * count(gauge('spartan_in_ring'))"
    - name: visibility-lost   # logs choke at 19:45, so they are ten minutes behind at 19:55 at the earliest
      clock: between 19:55 and 20:35
      follows: sessions-move-again
      emergent: "max(gauge('log_newest_visible_age_seconds')) >= 600"
    - {name: traffic-blocked, clock: "20:35", given: event('block-traffic')}
    - name: visibility-regained
      clock: "22:10"
      tolerance: 35m
      follows: traffic-blocked
      for: 1m
      emergent: "max(gauge('log_newest_visible_age_seconds')) < 60"
    - {name: second-patch-rolled-out, clock: "22:30", given: "min(gauge('sparta_deploys')) >= 2"}
    - name: back-to-capacity
      clock: "23:15"
      tolerance: 45m
      follows: second-patch-rolled-out
      for: 1m
      emergent: "avg(gauge('spartan_allocated')) >= 0.95"
    - {name: traffic-resumed, clock: "23:25", given: event('resume-traffic')}
    - name: payments-restored
      clock: "23:45"
      tolerance: 45m
      follows: traffic-resumed
      for: 5m
      emergent: "orElse(ratio('http_client_requests_failed', 'http_client_requests_total', '1m'), 1.0) < 0.01"

  measurements:
    version_decreases: sum(total('sparta_version_decreases_total'))
    evictions: sum(total('spartan_evictions_total'))
    alarms: total('alarms_fired_total')
    failed_share: ratio('http_client_requests_failed', 'http_client_requests_total')
    without_allocation: count(gauge('spartan_allocated')) - sum(gauge('spartan_allocated'))
    oldest_unread_seconds: max(gauge('kinesis_oldest_unread_seconds{consumer="indexer"}'))

  mitigations:
    - name: first-act
      description: "no patch, and no second move"
      set: {configuration.patchAt: 24h, configuration.secondMoveAt: 24h, configuration.duration: 2h30m}
    - name: second-act
      description: the second act alone, from the patch on
      set:
        configuration.moveAt: 24h
        configuration.patchAt: 3m
        configuration.patchGap: 30s
        configuration.secondMoveAt: 5m
        configuration.duration: 4h30m
    # In the first act.
    - name: compare-and-set
      description: no commit from a stale copy
      recommended: true
      combine: [first-act]
      set: {configuration.commit: compare-and-set}
    - name: single-writer
      description: one worker for all
      combine: [first-act]
      set: {configuration.commit: single-writer}
    - name: client-tolerance
      description: clients go on with what they know
      combine: [first-act]
      set: {configuration.onOlder: keep}
    - name: back-off
      description: who has left waits ten times as long before it joins again
      combine: [first-act]
      set: {configuration.rejoin: {min: 2, max: 20}}
    - name: back-off-with-jitter
      description: and twice as long each time, up to half an hour
      combine: [first-act]
      set:
        configuration.rejoin: {min: 2, max: 20}
        topology.services.rejoinMax: 200
        topology.helios.rejoinMax: 200
        topology.proteus.rejoinMax: 200
    - name: cells
      description: four clusters of 50 services, one of which the sessions move in
      combine: [first-act]
      set:
        configuration.cells: true
        configuration.count: 50
        configuration.rate: 6.25/s
        topology.monitor.targets: [services, helios, proteus, services-b, helios-b, proteus-b, services-c, helios-c, proteus-c, services-d, helios-d, proteus-d]
    - name: simultaneous-start
      description: all services are started at once
      combine: [first-act]
      set: {configuration.startGap: 0s}
    - name: one-session
      description: "the control, a single session moves"
      combine: [first-act]
      set: {method.sessions-move.hosts: [services-1]}
    # In the second act.
    - name: patch-with-retries
      description: the patch looks again once a second
      combine: [second-act]
      set: {configuration.patch: retry}
    - name: log-rate-limit
      description: 100 lines a second of each kind in each process
      combine: [second-act]
      set: {configuration.log.rateLimit: 100/s}
    - {name: more-shards-before, combine: [second-act], set: {configuration.shards: 20}}
    - {name: more-shards-during, combine: [second-act], set: {configuration.moreShards: true}}
    - {name: enhanced-fan-out, combine: [second-act], set: {configuration.fanOut: enhanced}}
    - name: traffic-blocked-early
      description: after ten minutes
      combine: [second-act]
      set: {method.block-traffic.after: 10m}

  # Which runs go wrong is chance. Measured: the first act in 9 of 16 seeds, the second alone in 7 of 8; intervals of 95 % about those.
  # A staged restart has the same race, and failed in 1 of 9. Properties with a trigger are unknown where it does not come.
  expect:
    base:
      no-version-decreases: {violatedIn: [0.4, 0.95]}   # in either act
      no-client-is-told-an-older-version: {violatedIn: [0.4, 0.95]}
      no-two-dozen-alarms: {violatedIn: [0.3, 0.95]}
      a-fifth-stays-in-the-ring: {violatedIn: [0.3, 0.95]}
      logs-come-no-faster-than-they-are-read: {violatedIn: [0.3, 0.95]}
      people-can-see: {violatedIn: [0.3, 0.95]}
      heals-by-itself: &hardly-heals {violatedIn: [0.5, 1], orUnknown: true}
      a-staged-restart-restores-payments: &restart {violatedIn: [0, 0.5], orUnknown: true}
      sessions-do-not-multiply: {violatedIn: [0.05, 0.75]}   # only with the patch
      sessions-stay-below-six-each: {violatedIn: [0, 0.4]}
      blocked-traffic-heals-the-sessions: *hardly-heals
      blocked-traffic-ends-the-flood: holds-or-unknown
      the-second-restart-restores-payments: *restart
      # The timeline. A run has neither act, one or both, so each entry has the rate at which it is missed.
      two-dozen-alarms: &no-first-act {violatedIn: [0.15, 0.75]}
      four-of-five-are-out: *no-first-act
      payments-with-partial-capacity: *no-first-act
      no-dropped-messages: {violatedIn: [0.15, 0.85]}   # or its restart fails
      bad-again: &no-second-act {violatedIn: [0.25, 0.95]}   # or it comes with the last pair of moves
      sessions-have-multiplied: *no-second-act
      visibility-lost: *no-second-act
      visibility-regained: *no-second-act
      back-to-capacity: *no-second-act
      payments-restored: *restart
    first-act: &first-act
      "*": &ring-breaks {violatedIn: [0.25, 0.85]}
      heals-by-itself: violated-or-unknown
      a-staged-restart-restores-payments: *restart
      sessions-do-not-multiply: holds
      sessions-stay-below-six-each: holds
      blocked-traffic-heals-the-sessions: unknown
      blocked-traffic-ends-the-flood: unknown
      the-second-restart-restores-payments: unknown
    second-act: &second-act
      "*": {violatedIn: [0.45, 1]}
      no-two-dozen-alarms: {violatedIn: [0.3, 1]}
      a-fifth-stays-in-the-ring: {violatedIn: [0.3, 1]}
      logs-come-no-faster-than-they-are-read: {violatedIn: [0.3, 1]}
      people-can-see: {violatedIn: [0.3, 1]}
      heals-by-itself: *hardly-heals
      a-staged-restart-restores-payments: unknown
      sessions-stay-below-six-each: {violatedIn: [0, 0.4]}
      blocked-traffic-heals-the-sessions: *hardly-heals
      blocked-traffic-ends-the-flood: holds-or-unknown
      the-second-restart-restores-payments: *restart
    compare-and-set: &no-outage
      "*": holds
      heals-by-itself: unknown
      a-staged-restart-restores-payments: unknown
      blocked-traffic-heals-the-sessions: unknown
      blocked-traffic-ends-the-flood: unknown
      the-second-restart-restores-payments: unknown
    single-writer: *no-outage
    one-session: *no-outage
    # Versions fall as before, and nobody leaves the ring for it.
    client-tolerance:
      <<: *no-outage
      no-version-decreases: *ring-breaks
      no-client-is-told-an-older-version: *ring-breaks
    # Every client leaves before any rejoins, so waiting changes nothing.
    back-off: *first-act
    back-off-with-jitter: *first-act
    # Three quarters know nothing of it.
    cells:
      <<: *first-act
      a-fifth-stays-in-the-ring: holds
      logs-come-no-faster-than-they-are-read: holds
      people-can-see: holds
    # The starts overlap, and break the ring again.
    simultaneous-start: {<<: *first-act, a-staged-restart-restores-payments: violated-or-unknown}
    # The ring breaks as in the first act, but nobody's sessions multiply.
    patch-with-retries: {<<: *second-act, sessions-do-not-multiply: holds, sessions-stay-below-six-each: holds}
    # The ring breaks as it does without them, and people go on seeing.
    log-rate-limit: &no-flood {<<: *second-act, people-can-see: holds, logs-come-no-faster-than-they-are-read: holds}
    more-shards-before: *no-flood
    enhanced-fan-out: &people-see {<<: *second-act, people-can-see: holds}
    more-shards-during: *people-see
    traffic-blocked-early: *people-see
