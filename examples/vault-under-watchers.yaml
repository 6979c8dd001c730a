apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: vault-under-watchers
  title: Watchers of a large catalog keep deposing Consul's leader, and Vault keeps its lock until a leader lasts
  description: |
    Consul's servers, the watchers and Vault of gossip-poisoning at their true size,
    without the mesh. Failed members are given, and endless rollouts of a small
    deployment change the health of the watched service.
    docs/incidents/models/vault.md has the results.
spec:
  duration: 48m
  warmup: 4m
  sampling: 2s   # the next rollout waits for a tick

  network:
    synRetransmits: [1s, 3s, 7s]   # Linux before 6.5

  configuration:
    watched: 5850      # failed members with the watched service: 15 % of 39,000
    unwatched: 33150
    pause: 0s          # between two rollouts, which take some 25 s each

  topology:
    - name: consul
      model: consul
      replicas: 3
      config:
        server: {openCalls: 100000}   # Consul 1.2.2: no limit
        gossip: {joins: [watchers, vault], cores: 4, timeSlice: 10ms}
        givenFailed: [{service: chatty, count: $(watched)}, {service: workload, count: $(unwatched)}]
    - name: watchers
      model: consul-agent
      replicas: 10
      config:
        servers: consul
        watchers: {count: 140, service: chatty, blockFor: 5m}
    - {name: vault, model: vault, replicas: 3, config: {consul: consul, leases: 30000}}
    # Some 0.6 new pods a second, about 15 % of 39,000 in three hours.
    - name: cluster
      model: kubernetes
      config:
        node: {podStart: 500ms}
        deployments:
          - name: chatty
            replicas: 16
            cores: 0.01
            rollingUpdate: {maxSurge: 0%, maxUnavailable: 2}
            sidecars: [{consul: consul, services: [chatty]}]
            server: {threads: 1, queue: {capacity: 10}, endpoints: [{path: /, cpu: 5ms}]}

  method:
    # All watchers have started by then.
    - {name: churn, at: 8m, action: rollout, target: cluster, deployment: chatty}
    - name: more-churn
      when: event('rollout-completed', 'deployment', 'chatty')
      after: $(pause)
      times: 1000
      action: rollout
      target: cluster
      deployment: chatty

  properties:
    - name: vault-stays-open
      description: At least one of the three Vault servers is unsealed.
      always: sum(gauge('vault_sealed')) < 3

  measurements:
    pods_created: total('scheduler_pods_bound_total')
    registered: orElse(sum(total('consul_agent_repairs_total')), 0)
    elections: sum(total('raft_elections_won_total'))
    takeovers: orElse(sum(total('vault_leadership_changes_total{change="gained"}')), 0)
    sealed: sum(gauge('vault_sealed'))
