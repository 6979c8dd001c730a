# gossip-poisoning at its default size, with the watchers of the true size: blocking queries that
# a change of health wakes. Operators wait longer, so that the time after the evictions shows.
#
#     ./cascade run gossip-poisoning --seed 1 --values config/values/gossip-poisoning-health.yaml [--mitigation consul-1.2.3]
#
# Vault seals itself in only some of these runs; docs/incidents/gossip-poisoning.md says why.
duration: 7h
configuration:
  watched: chatty
  chattyService: chatty
  blockFor: 5m                # Consul's default
  catalog:
    entryCpu: 1ms             # 100 times as long, like scanCpu
    watchLimit: 204           # a tenth
  research: 100m
