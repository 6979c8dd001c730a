# The first ten minutes of version-rollback: the race, and the loop that empties the ring.
#
#     ./cascade run version-rollback --seed 7 --values config/values/version-rollback-race.yaml --no-causes --no-why
#
# It expects the outage, so a seed in which the workers do not overlap fails.
configuration: {duration: 10m}
method:   # the operators and the patch come later
  - {name: sessions-move, at: $(moveAt), action: reconnect, target: services, hosts: [services-1, services-4]}
properties:
  - name: no-version-decreases
    symptom: "Sparta published an older allocation than before"
    never: event('version-decreased')
  - name: no-client-is-told-an-older-version
    never: event('older-version-seen')
  - name: no-two-dozen-alarms
    symptom: "up to {} alarms fired"
    always: "max(gauge('alarms_firing')) < 24"
  - name: a-fifth-stays-in-the-ring
    symptom: "more than four in five services were out of the ring"
    always: "avg(gauge('spartan_in_ring')) >= 0.2"
timeline: []
mitigations:
  - name: compare-and-set
    description: no commit from a stale copy
    recommended: true
    set: {configuration.commit: compare-and-set}
expect: null   # drops those of the whole incident, with which the next key would be merged
spec.expect:
  base: {"*": violated}
  compare-and-set: {"*": holds}
