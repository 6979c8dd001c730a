apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: gossip-poisoning
  title: A flapping link to Kafka makes a cluster evict its workloads over and over, until Consul fails and Vault seals itself
  labels: {class: cascade, layer: containers, level: incident}
  description: |
    Each workload on a Kubernetes cluster has a Consul agent and two shippers, which
    send logs and metrics to Kafka. Whenever the network to Kafka returns, the
    shippers read their backlog through the node's container daemon. A node whose
    daemon does not answer loses its workloads, and starting them overloads the next
    daemon. Each new agent joins the gossip mesh, where members with slow disks keep
    the dead alive. Consul's catalog grows, and programs keep asking for it. Consul loses
    its leader, Vault seals itself, and deployments fail until operators encrypt the
    mesh. After "On Infrastructure at Scale: A Cascading Failure of Distributed Systems"
    (Target, January 2019). The default size is scaled to a tenth.
spec:
  # Scaled to a tenth. config/values/gossip-poisoning-full.yaml has the true values and their sources.
  duration: 5h40m
  warmup: 4m
  sampling: 20s
  metricFilesStep: 5m   # ./cascade export gives every tick

  network:
    synRetransmits: [1s, 3s, 7s]   # Linux before 6.5

  configuration:
    # ---- a tenth as many
    nodes: 8
    quiet: 170                # workloads that log 5 lines a second
    chatty: 30                # 400 a second
    others: 2                 # members outside the cluster, on which the deployer starts instances
    slowHosts: 2              # members outside the cluster whose disks are slow
    snapshotEvents: 102
    snapshotBytes: 13107
    handoff: {capacity: 102, priority: false, newestFirst: false}
    fixedHandoff: {capacity: 102, priority: true, newestFirst: true}   # Consul 1.2.3

    # ---- ten times as long, as a tenth of the members make a tenth of the news
    probeInterval: 10s
    gossipInterval: 2s
    pushPullInterval: 5m
    reconnectInterval: 5m
    tcpTimeout: 100s
    timeSlice: 100ms
    packetCpu: 890us
    newsCpu: 330us
    podRewrite: 20ms          # sync of an agent's file of members
    slowRewrite: 10s

    # ---- 100 times as long for each member, as lists are a tenth as long and as frequent
    tableEntry: 1ms
    snapshotLine: 137us
    diskThroughput: 1.6MB/s
    costs: {change: 380us, merge: 1600us, status: 200us, listQueue: {scan: 3600ns, sort: 35us}}
    catalog: {scanCpu: 250us, entryCpu: 100us}

    # ---- a tenth of the watchers for each core of a server, which has one core in place of four
    serverCores: 1
    watcherHosts: 1
    watchers: 35              # programs on each host that watch Consul's catalog

    # ---- chosen for this size
    productionNodes: 2
    production: 16            # workloads
    eviction:                 # so that 8 nodes evict as steadily as 80
      by: pods
      rate: 0.02/s
      secondaryRate: 0.005/s
      unhealthyZoneThreshold: 70%
      largeClusterSizeThreshold: 5
    longFlapping: false
    newPods: 200              # at which operators notice the cascade
    diagnosis: 75m            # from then until they stop it
    research: 20m             # from then until they encrypt the mesh
    # Here watchers ask for the list of services every 1 to 3 s. At the true size they block until
    # a service's health changes; a tenth of the changes would leave pauses in which Vault recovers.
    watched: null
    blockFor: 2s
    chattyService: workload

    # ---- the same at both sizes; values without a source are guesses
    flapping: true
    cores: 16
    readLine: 600us           # CPU time of the daemon for a log line; tuned: one core a node
    pull: 95s                 # and for an image; tuned: 50 pods take 20 minutes ("over 15" in Kubernetes issue 12099)
    shippers: 100%            # of the workloads have their own
    shipperBackoff: 1s        # longest wait before a reconnect, as with Kafka's Java producer
    shipperJitter: 20%
    agents: 100%              # of the workloads have one
    agentWaits: false
    agentLeaves: false
    nameBytes: 40             # of a pod's name
    inlineSnapshot: true      # Consul 1.2.2: an agent writes its file of members while news wait
    maxExchanges: 100000      # Consul 1.2.2: no limit
    raftMultiplier: 5         # Consul's default
    leases: 30000             # that a new active Vault server reads
    encryption: null
    key: second

  topology:
    - name: kafka
      model: broker
      replicas: 3
      config:
        topics:
          - {name: logs, partitions: 3, retentionBytes: 10MB}
          - {name: metrics, partitions: 3, retentionBytes: 10MB}

    - name: others
      model: consul-agent
      replicas: $(others)
      config:
        servers: consul
        services: [others]
        gossip: &mesh
          probeInterval: $(probeInterval)
          gossipInterval: $(gossipInterval)
          pushPullInterval: $(pushPullInterval)
          reconnectInterval: $(reconnectInterval)
          tcpTimeout: $(tcpTimeout)
          encryption: $(encryption)
          handoff: $(handoff)
          maxExchanges: $(maxExchanges)
          nameBytes: $(nameBytes)
          packetCpu: $(packetCpu)
          newsCpu: $(newsCpu)
          entryCpu: $(tableEntry)
          costs: $(costs)
          timeSlice: $(timeSlice)
          snapshot: &snapshot
            inline: $(inlineSnapshot)
            capacity: $(snapshotEvents)
            limitBytes: $(snapshotBytes)
            rewrite: $(podRewrite)
            lineCpu: $(snapshotLine)
            throughput: $(diskThroughput)

    - name: slow
      model: consul-agent
      replicas: $(slowHosts)
      config:
        servers: consul
        gossip:
          <<: *mesh
          snapshot: {<<: *snapshot, rewrite: $(slowRewrite)}

    - name: watchers
      model: consul-agent
      replicas: $(watcherHosts)
      config:
        servers: consul
        watchers: {count: $(watchers), service: $(watched), blockFor: $(blockFor)}
        gossip: *mesh

    - name: consul
      model: consul
      replicas: 3
      config:
        server: {raftMultiplier: $(raftMultiplier), openCalls: 100000}   # Consul 1.2.2: no limit
        catalog: $(catalog)
        gossip: {<<: *mesh, joins: [others, slow, watchers, vault], cores: $(serverCores)}

    - name: vault
      model: vault
      replicas: 3
      config:
        consul: consul
        sealed: true    # until the step open-vault
        leases: $(leases)
        gossip: *mesh

    - name: deployer
      model: deployer
      config:
        consul: consul
        vault: vault
        backends: others
        rate: 4/min
        clusters: [shop/web, shop/cart, search/web, mail/queue]

    - name: development
      model: kubernetes
      replicas: $(nodes)
      config:
        topologySpread: false   # each pod stands for a workload of its own
        control: &control
          nodeMonitorGracePeriod: 40s   # until Kubernetes 1.31
          eviction: $(eviction)
        node: &node
          cores: $(cores)
          allocatableCores: $(cores)
          runtime: {pull: $(pull), readLine: $(readLine)}
        deployments:
          - &workload
            name: quiet
            replicas: $(quiet)
            cores: 0.59   # tuned: a node has room for 27
            startup: {cpu: 40s, threads: 2}
            rollingUpdate: {maxSurge: 0%, maxUnavailable: 10%}
            server:
              threads: 1
              queue: {capacity: 10}
              endpoints:
                - {path: /, cpu: 5ms}
              jobs:
                - {name: work, every: 1m, cpu: 18s}
            sidecars:
              - &agent
                consul: consul
                services: [workload]
                share: $(agents)
                waits: $(agentWaits)
                leaves: $(agentLeaves)
                gossip: *mesh
              - share: $(shippers)
                shipper: &logs
                  broker: kafka
                  topic: logs
                  preset: java-producer
                  lines: 5/s
                  flushInterval: 30s
                  reconnectBackoffMax: $(shipperBackoff)
                  reconnectJitter: $(shipperJitter)
              - &few-metrics
                share: $(shippers)
                shipper: &metrics
                  broker: kafka
                  topic: metrics
                  preset: telegraf
                  lines: 10/s
                  flushInterval: 1m
          - <<: *workload
            name: chatty
            replicas: $(chatty)
            sidecars:
              - <<: *agent
                services: [$(chattyService)]
              - share: $(shippers)
                shipper: {<<: *logs, lines: 400/s}
              - *few-metrics
          - &production   # here only with the mitigation one-cluster
            <<: *workload
            name: production
            replicas: 0
            sidecars:     # its agents are in another mesh
              - shipper: {<<: *logs, lines: 64/s}   # the mean of the others
              - *few-metrics

    - name: production
      model: kubernetes
      replicas: $(productionNodes)
      config:
        control: *control
        node: *node
        deployments:
          - {<<: *production, replicas: $(production)}

    # For the mitigation shared-shippers: the lines of 25 workloads.
    - name: node-logs
      model: shipper
      enabled: false
      config: {<<: *logs, beside: [development], lines: 1600/s}
    - name: node-metrics
      model: shipper
      enabled: false
      config: {<<: *metrics, beside: [development], lines: 250/s}

  method:
    - {name: open-vault, at: 2m, action: unseal, target: vault}   # once the mesh has formed

    # "Intermittent" for "several hours".
    - &flap
      name: network-upgrade
      enabled: $(flapping)
      at: 5m
      action: partition
      target: kafka
      duration: 55m
    - {<<: *flap, name: flap-2, at: 70m}
    - {<<: *flap, name: flap-3, at: 135m, enabled: $(longFlapping)}
    - {<<: *flap, name: flap-4, at: 200m, enabled: $(longFlapping)}
    - {<<: *flap, name: flap-5, at: 265m, enabled: $(longFlapping)}
    - {<<: *flap, name: flap-6, at: 330m, enabled: $(longFlapping)}

    # The post-mortem does not say what ended the evictions.
    - name: stop-evictions
      when: total('scheduler_pods_bound_total') > $(newPods)
      after: $(diagnosis)
      action: pause
      target: development-control/node-lifecycle-controller
    - name: encrypt
      when: event('stop-evictions')
      after: $(research)
      action: configure
      target: consul
      set: {gossip.encryption: {key: $(key)}}
    - &encrypt
      name: encrypt-others
      when: event('encrypt')
      after: 30s
      action: encrypt
      target: others
      key: $(key)
    - {<<: *encrypt, name: encrypt-vault, target: vault}
    - name: unseal
      when: event('encrypt')
      after: 10m
      action: unseal
      target: vault
    # New pods get the key. The control plane restarts for it, and evicts again from then on.
    - name: hand-out-key
      when: event('unseal')
      after: 5m
      action: configure
      target: development-control
      set:
        deployments.quiet.sidecars.0.gossip.encryption: {key: $(key)}
        deployments.chatty.sidecars.0.gossip.encryption: {key: $(key)}
    - {<<: *encrypt, name: encrypt-watchers, when: "event('hand-out-key')", target: watchers}
    - &redeploy
      name: redeploy
      when: event('hand-out-key')
      action: rollout
      target: development
      deployment: quiet
    - {<<: *redeploy, name: redeploy-chatty, deployment: chatty}
    - name: upgrade
      when: event('rollout-completed', 'deployment', 'quiet')
      action: configure
      target: consul
      set:
        gossip.encryption: {key: $(key)}
        gossip.handoff: $(fixedHandoff)
        gossip.snapshot.inline: false
        gossip.maxExchanges: 128

    # For config/values/gossip-poisoning-given.yaml.
    - &given {name: given-churn, enabled: false, at: 5m, action: rollout, target: development, deployment: quiet}
    - {<<: *given, name: given-churn-chatty, deployment: chatty}

  # Warnings are links in the chain; the others are damage.
  properties:
    - name: vault-stays-open
      symptom: "all {} Vault servers were sealed"
      description: At least one of Vault's three servers is unsealed.
      always: sum(gauge('vault_sealed')) < 3
    # Ten times the 2 ms a second that the shippers of a workload usually take.
    - name: shippers-stay-calm
      severity: warn
      always: sum(rate('shipper_cpu_nanoseconds_total', '20s')) < 2e7 * ($(quiet) + $(chatty))
    - name: nodes-stay-ready
      symptom: "development's ready nodes fell, to {} at worst"
      severity: warn
      always: orElse(gauge('kubernetes_nodes_ready{host="development-control"}'), $(nodes)) > 0.85 * $(nodes)
    - name: workloads-stay
      symptom: "Kubernetes kept replacing workloads: {} new pods in all"
      description: Kubernetes replaces each workload at most once on average
      always: total('scheduler_pods_bound_total') <= $(quiet) + $(chatty)
    - name: production-stays
      description: Production loses less than the work of one workload, which is a job a minute.
      always: sum(increase('service_jobs_started_total{service="production"}', '10m')) > 10 * ($(production) - 1)
    - name: mesh-keeps-up
      severity: warn
      always: orElse(sum(increase('gossip_news_dropped_total', '1m')), 0) < $(quiet) + $(chatty)
    - name: dead-stay-dead
      symptom: "gossip brought dead Consul members back to life, {} times in all"
      severity: warn
      always: total('gossip_resurrections_total{entry="consul"}') < 100
    - name: consul-answers
      symptom: "Consul took up to {} to answer Vault"
      always: orElse(quantile(0.99, 'vault_storage_seconds', '1m'), 0) < 10
    - name: deployments-succeed
      symptom: "deployments failed often, up to {}/10m"
      always: orElse(sum(increase('deployments_failed_total', '10m')), 0) < 20   # of some 40
    - name: new-key-cures
      description: The Consul servers know only members with the key.
      when: event('encrypt-others')
      within: 1m
      holdsFor: 5m
      eventually: max(gauge('gossip_members_known{entry="consul"}')) <= 6 + $(others)
    - name: deployments-recover
      when: event('unseal')
      within: 15m
      holdsFor: 10m
      eventually: orElse(sum(increase('deployments_failed_total', '10m')), 0) <= 2
    - name: redeployment-ends
      when: event('redeploy')
      within: 75m
      eventually: event('rollout-completed', 'deployment', 'quiet')
    - name: upgrade-succeeds
      description: The upgraded servers have every workload in their catalog, and deployments work.
      when: event('upgrade')
      within: 15m
      holdsFor: 5m
      eventually: >-
        sum(gauge('consul_healthy_instances{of=~"workload|chatty"}')) >= 3 * ($(quiet) + $(chatty))
        && sum(increase('deployments_succeeded_total', '3m')) > 0

  measurements:
    pods_created: total('scheduler_pods_bound_total')   # with those of the redeployment
    pods_never_started: orElse(sum(total('kubelet_pods_ended_total{started!="program"}')), 0)
    production_pods_lost: orElse(sum(total('kubelet_pods_ended_total{service="production"}')), 0)
    resurrections: total('gossip_resurrections_total{entry="consul"}')
    elections: sum(total('raft_elections_won_total'))
    metrics_lost: sum(total('shipper_lines_dropped_total'))
    deployments_failed: orElse(sum(total('deployments_failed_total')), 0)

  mitigations:
    - name: no-flapping
      description: "Control: the network to Kafka stays up."
      set: {configuration.flapping: false}
    - name: small-clusters
      description: This is one of ten small clusters, which evict nobody while 55 % or more of their nodes are not ready.
      set:
        configuration.eviction: {by: pods}
    - name: sparse
      description: A node has 8 workloads, as in production, not 25.
      set: {configuration.nodes: 25}
    - name: one-cluster
      description: Production runs on the cluster of development, which gets a node more.
      set:
        configuration.nodes: 9
        topology.production.enabled: false
        topology.development.deployments.production.replicas: $(production)
    - name: two-daemons
      description: Nodes are half as large, and development has twice as many, each with its container daemon.
      set: {configuration.nodes: 16, configuration.cores: 8}
    - name: log-files
      description: shippers read log files, without the container daemon.
      recommended: true
      set: {configuration.readLine: 0s}
    - name: shared-shippers
      description: Each node of development has one shipper of metrics, and one that reads all log files.
      set:
        configuration.shippers: 0%
        topology.node-logs.enabled: true
        topology.node-metrics.enabled: true
    - name: jitter
      description: Log shippers wait for 30 to 90 seconds before they reconnect.
      set: {configuration.shipperBackoff: 1m, configuration.shipperJitter: 50%}
    - name: agent-last
      description: Workloads start before their agents.
      set: {configuration.agentWaits: true}
    - name: graceful-leave
      description: Agents tell the mesh that they leave.
      set: {configuration.agentLeaves: true}
    - name: encrypted-before
      description: The mesh has the key from the start, so that operators only restart Consul.
      set:
        configuration.encryption: {key: second}
    - name: fast-disks
      description: No member has a slow disk.
      set: {topology.slow.gossip.snapshot.rewrite: $(podRewrite)}
    - name: no-watchers
      description: No program watches Consul's catalog.
      set: {configuration.watchers: 0}
    - name: alive-first
      description: "Consul 1.2.3: agents apply news of live members first, and the newest first."
      set:
        configuration.handoff.priority: true
        configuration.handoff.newestFirst: true
    - name: background-snapshot
      description: "Consul 1.2.3: news do not wait for the file of members."
      set: {configuration.inlineSnapshot: false}
    - name: exchange-limit
      description: "Consul 1.2.3: servers limit the exchanges of tables at a time."
      set: {configuration.maxExchanges: 128}
    - name: consul-1.2.3
      description: All three changes of Consul 1.2.3.
      combine: [alive-first, background-snapshot, exchange-limit]
    - name: vault-retries
      description: Vault gives back its lock after a failed read, and does not seal itself.
      set: {topology.vault.onReloadError: retry}

  # Chance decides whether 8 nodes cascade; if they do not, operators have nothing to cure.
  expect:
    base: &outage
      shippers-stay-calm: violated
      nodes-stay-ready: violated
      workloads-stay: {violatedIn: [0.6, 1]}
      production-stays: holds
      mesh-keeps-up: {violatedIn: [0.6, 1]}
      dead-stay-dead: {violatedIn: [0.4, 1]}
      consul-answers: {violatedIn: [0.5, 1]}
      vault-stays-open: {violatedIn: [0.4, 1]}
      deployments-succeed: {violatedIn: [0.4, 1]}
      new-key-cures: holds-or-unknown
      deployments-recover: &mostly {violatedIn: [0, 0.3], orUnknown: true}
      redeployment-ends: *mostly
      upgrade-succeeds: *mostly
    no-flapping: &calm
      "*": holds
      new-key-cures: unknown
      deployments-recover: unknown
      redeployment-ends: unknown
      upgrade-succeeds: unknown
    log-files: &no-cascade {<<: *calm, shippers-stay-calm: violated}
    shared-shippers: *no-cascade
    sparse: {<<: *no-cascade, nodes-stay-ready: {violatedIn: [0, 0.7]}}
    # Some nodes fail, but the others can take their workloads.
    two-daemons:
      "*": {violatedIn: [0, 0.3]}
      shippers-stay-calm: violated
      nodes-stay-ready: {violatedIn: [0.3, 1]}
      production-stays: holds
      new-key-cures: holds-or-unknown
      deployments-recover: holds-or-unknown
      redeployment-ends: holds-or-unknown
      upgrade-succeeds: holds-or-unknown
    # Only pods that have started join the mesh; they still make Consul slow.
    agent-last:
      <<: *outage
      mesh-keeps-up: {violatedIn: [0, 0.3]}
      dead-stay-dead: {violatedIn: [0, 0.3]}
      vault-stays-open: {violatedIn: [0, 0.3]}
      deployments-succeed: {violatedIn: [0, 0.3]}
    one-cluster: {<<: *outage, production-stays: {violatedIn: [0.4, 1]}}
    # Evictions pause, so that fewer pods may reach the mesh.
    small-clusters:
      <<: *outage
      workloads-stay: {violatedIn: [0.3, 1]}
      mesh-keeps-up: {violatedIn: [0.3, 1]}
      dead-stay-dead: {violatedIn: [0.1, 1]}
      consul-answers: {violatedIn: [0.1, 1]}
      vault-stays-open: {violatedIn: [0.1, 1]}
      deployments-succeed: {violatedIn: [0.1, 1]}
    jitter: *outage
    # Ghosts come later; they can still seal Vault.
    graceful-leave:
      <<: *outage
      dead-stay-dead: {violatedIn: [0.3, 1]}
      consul-answers: {violatedIn: [0.1, 1]}
      vault-stays-open: {violatedIn: [0, 0.8]}
      deployments-succeed: {violatedIn: [0, 0.8]}
    encrypted-before: {<<: *outage, new-key-cures: violated-or-unknown}
    alive-first: *outage
    exchange-limit: *outage
    # At this size the servers still drop updates.
    background-snapshot: &no-ghosts
      <<: *outage
      dead-stay-dead: {violatedIn: [0, 0.3]}
    consul-1.2.3: *no-ghosts
    fast-disks: *no-ghosts
    no-watchers:
      <<: *outage
      consul-answers: holds
      vault-stays-open: holds
      deployments-succeed: holds
    vault-retries: {<<: *outage, vault-stays-open: holds, deployments-succeed: {violatedIn: [0.1, 1]}}
