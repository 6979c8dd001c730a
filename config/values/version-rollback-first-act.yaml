# The afternoon of version-rollback: the race, the loop that empties the ring, and the staged restart.
#
#     ./cascade run version-rollback --seed 7 --values config/values/version-rollback-first-act.yaml
#
# Whether workers overlap is chance: about half of the seeds have the outage.
configuration: {duration: 2h20m}

# ---- the scenario's own steps, properties and timeline, without those of the evening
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
  - name: logs-come-no-faster-than-they-are-read   # four readers share 2 MB/s of a shard
    always: "rate('kinesis_incoming_bytes_total', '10m') < 1.5 * 500000 * $(shards)"
  - name: people-can-see
    symptom: "logs were up to {} behind"
    always: "orElse(max(gauge('log_newest_visible_age_seconds')), 0) < 1800"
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

# ---- the post-mortem's lessons for this act
mitigations:
  - name: compare-and-set
    description: no commit from a stale copy
    recommended: true
    set: {configuration.commit: compare-and-set}
  - {name: single-writer, description: one worker for all, set: {configuration.commit: single-writer}}
  - {name: client-tolerance, description: clients go on with what they know, set: {configuration.onOlder: keep}}
  - name: back-off
    description: who has left waits ten times as long before it joins again
    set: {configuration.rejoin: {min: 2, max: 20}}

# The rates are those of the scenario's first-act.
expect: null   # drops those of the whole incident, with which the next key would be merged
spec.expect:
  base:
    "*": &ring-breaks {violatedIn: [0.25, 0.85]}
    heals-by-itself: violated-or-unknown
    a-staged-restart-restores-payments: {violatedIn: [0, 0.5], orUnknown: true}
    two-dozen-alarms: &no-outage {violatedIn: [0.15, 0.75]}
    four-of-five-are-out: *no-outage
    payments-with-partial-capacity: *no-outage
    no-dropped-messages: {violatedIn: [0.15, 0.85]}
  compare-and-set: &calm {"*": holds, heals-by-itself: unknown, a-staged-restart-restores-payments: unknown}
  single-writer: *calm
  client-tolerance: {<<: *calm, no-version-decreases: *ring-breaks, no-client-is-told-an-older-version: *ring-breaks}
  back-off:
    "*": *ring-breaks
    heals-by-itself: violated-or-unknown
    a-staged-restart-restores-payments: {violatedIn: [0, 0.5], orUnknown: true}
