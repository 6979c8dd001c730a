apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: gossip-mesh
  title: A hundred agents learn of a join within a second, and of a crash within fifteen
  labels: {class: learning, layer: membership, level: intro}
spec:
  duration: 6m

  configuration: {members: 100, phases: random, loss: 0%, cut: false}

  network: {default: {latency: 500us, jitter: 100us, loss: $(loss)}}

  topology:
    - {name: agents, model: gossip, replicas: $(members), config: {phases: $(phases), log: logs}}
    - {name: logs, model: gossip-log, config: {pool: [agents]}}

  method:
    - name: cut
      enabled: $(cut)
      at: 30s
      action: partition
      target: {name: agents, mode: percent, value: 30}
      duration: 30s
    - {name: join, at: 150s, action: join, target: agents}
    - {name: new-metadata, at: 3m, action: change-metadata, target: {name: agents, mode: one}}
    - {name: leave, at: 210s, action: leave, target: {name: agents, mode: one}}
    - {name: kill, at: 4m, action: kill, target: {name: agents, mode: one}}

  properties:
    - {name: nobody-is-suspected-wrongly, always: "orElse(sum(total('gossip_refutations_total')), 0) < 1"}
    - name: all-agree
      when: event('kill')
      within: 2m
      holdsFor: 1m
      eventually: "min(gauge('gossip_members')) >= max(gauge('gossip_members'))"

  measurements:
    idle_packets_per_member_second: "sum(rate('gossip_packets_sent_total', '30s')) / count(gauge('gossip_members'))"
    half_know_seconds: "quantile(0.5, 'gossip_news_age_seconds{state=\"alive\"}')"
    nine_of_ten_know_seconds: "quantile(0.9, 'gossip_news_age_seconds{state=\"alive\"}')"
    all_know_seconds: "quantile(1, 'gossip_news_age_seconds{state=\"alive\"}')"
    crash_to_suspicion_seconds: "quantile(0, 'gossip_first_suspicion_seconds')"
    crash_to_death_seconds: "quantile(0, 'gossip_first_detection_seconds')"
    crash_known_to_all_seconds: "quantile(0, 'gossip_full_dissemination_seconds')"

  mitigations:
    - {name: cut-off, set: {configuration.cut: true}}

  expect: {base: {"*": holds}, cut-off: {nobody-is-suspected-wrongly: violated, all-agree: holds}}
