apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: lost-update
  title: Two workers change one allocation, and the slower one overwrites the faster one's update
  labels: {class: race, layer: coordination, level: intro}
spec:
  duration: 8m
  warmup: 30s

  configuration: {services: [shops], unit: 1s, commit: last-writer-wins}

  topology:
    - name: sparta
      model: sparta
      replicas: 3
      config: {services: $(services), unit: $(unit), commit: $(commit)}
    - name: shops
      model: spartan
      replicas: 20
      config: {sparta: sparta, services: $(services), unit: $(unit)}

  load:
    - {name: users, executor: constant-arrival-rate, target: shops, path: /buy, rate: 10/s, timeout: 2s}

  steadyState:
    title: Everybody has what is theirs
    probes: [{name: all-allocated, expr: "min(gauge('spartan_allocated')) == 1"}]

  method:   # in half of all runs the work on the two overlaps such that a version falls
    - {name: sessions-move, at: 2m, action: reconnect, target: shops, hosts: [shops-1, shops-4]}

  properties:
    - {name: no-version-decreases, never: event('version-decreased')}
    - {name: everybody-stays-in-the-ring, always: "min(gauge('spartan_in_ring')) == 1"}

  measurements:
    version_decreases: sum(total('sparta_version_decreases_total'))
    stale_commits: total('sparta_stale_commits_total')

  mitigations:
    - {name: compare-and-set, set: {configuration.commit: compare-and-set}}
    - {name: single-writer, set: {configuration.commit: single-writer}}
    - {name: one-session, set: {method.sessions-move.hosts: [shops-1]}}

  expect:
    base: {"*": {violatedIn: [0.3, 0.8]}}
    compare-and-set: {"*": holds}
    single-writer: {"*": holds}
    one-session: {"*": holds}
