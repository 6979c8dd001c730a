apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: sealed-vault
  title: Vault seals itself while its network to Consul is bad, and deployments fail until people unseal it
  labels: {class: learning, layer: secrets, level: intro}
spec:
  duration: 43m
  warmup: 90s
  metricFilesStep: 5s   # ./cascade export gives every tick

  # Linux before 6.5, as beneath this Vault of 2018: later ones get through more often
  network:
    synRetransmits: [1s, 3s, 7s]

  configuration: {onReloadError: seal, unsealAt: 35m}

  topology:
    - {name: consul, model: consul, replicas: 3, config: {gossip: {joins: [vault, nodes]}}}
    - {name: vault, model: vault, replicas: 3, config: {consul: consul, leases: 2000, onReloadError: $(onReloadError)}}
    - {name: nodes, model: consul-agent, replicas: 5, config: {servers: consul, services: [docker]}}
    - name: deployer
      model: deployer
      config:
        consul: consul
        vault: vault
        backends: docker
        rate: 4/min
        clusters: [shop/web, shop/cart, search/web, mail/queue]

  method:
    # The active Vault loses its lock. The next one gets it, cannot read all its leases, and seals itself; then the third.
    - {name: packet-loss, at: 3m, action: loss, target: consul, loss: 65%, duration: 20m}
    - {name: unseal, at: $(unsealAt), action: unseal, target: vault}

  # the network is well again at 23m, and people come at 35m
  properties:
    - name: consul-recovers
      when: seconds() >= 1380.0
      within: 1m
      holdsFor: 5m
      eventually: "sum(gauge('raft_leader')) >= 1"
    - name: vault-recovers
      when: seconds() >= 1380.0
      within: 5m
      holdsFor: 5m
      eventually: "sum(gauge('vault_active')) >= 1"
    - name: deployments-succeed-again
      when: seconds() >= 2100.0
      within: 2m
      holdsFor: 5m
      eventually: "orElse(sum(increase('deployments_failed_total', '1m')), 0.0) < 1.0"

  measurements:
    deployments_failed: sum(total('deployments_failed_total'))

  mitigations:
    - {name: retry, set: {configuration.onReloadError: retry}}
    # While the network is bad, a server that is unsealed soon seals itself again.
    - {name: unseal-at-once, set: {configuration.unsealAt: 12m}}
    - {name: patient-lock, set: {topology.vault.lock: {sessionTtl: 2m, monitorRetries: 30}}}

  expect:
    base: {consul-recovers: holds, vault-recovers: {violatedIn: [0.8, 1]}, deployments-succeed-again: holds}
    retry: {"*": holds}
    unseal-at-once:
      consul-recovers: holds
      vault-recovers: {violatedIn: [0.4, 1]}
      deployments-succeed-again: {violatedIn: [0.4, 1]}
    patient-lock:
      consul-recovers: holds
      vault-recovers: {violatedIn: [0, 0.5]}
      deployments-succeed-again: holds
