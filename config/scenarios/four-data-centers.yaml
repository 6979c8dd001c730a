apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: four-data-centers
  title: A congested ocean link makes servers with LAN timings suspect each other, while 4,000 agents carry on
  labels: {class: learning, layer: membership, level: advanced}
spec:
  duration: 3m
  sampling: 10s
  metricFilesStep: 1m   # ./cascade export gives every tick

  configuration: {agents: 1000, timings: lan}

  # Rounded guesses for one way between cloud regions; the default is for one data center.
  network: {default: {latency: 500us, jitter: 100us}}
  links:
    - {from: "zone:oregon", to: "zone:virginia", latency: 33ms, jitter: 1ms}
    - {from: "zone:dublin", to: "zone:frankfurt", latency: 12ms, jitter: 1ms}
    - {from: "zone:virginia", to: "zone:dublin", latency: 35ms, jitter: 1ms}
    - {from: "zone:virginia", to: "zone:frankfurt", latency: 45ms, jitter: 1ms}
    - {from: "zone:oregon", to: "zone:dublin", latency: 62ms, jitter: 1ms}
    - {from: "zone:oregon", to: "zone:frankfurt", latency: 72ms, jitter: 1ms}

  # As in Consul, each data center has a pool of its own, and one more pool spans the servers of all.
  # A Consul server is a member of both; here it is in the spanning pool only.
  topology:
    - {name: oregon, model: gossip, replicas: $(agents), zones: [oregon]}
    - {name: virginia, model: gossip, replicas: $(agents), zones: [virginia]}
    - {name: dublin, model: gossip, replicas: $(agents), zones: [dublin]}
    - {name: frankfurt, model: gossip, replicas: $(agents), zones: [frankfurt]}
    - name: servers
      model: gossip
      replicas: 20
      zones: [oregon, virginia, dublin, frankfurt]
      config: {preset: $(timings)}

  method:
    # A release changes the tags of every agent: the pools gossip at full rate for minutes.
    - {name: release-oregon, at: 10s, action: change-metadata, target: oregon}
    - {name: release-virginia, at: 10s, action: change-metadata, target: virginia}
    - {name: release-dublin, at: 10s, action: change-metadata, target: dublin}
    - {name: release-frankfurt, at: 10s, action: change-metadata, target: frankfurt}
    - name: congestion
      at: 30s
      action: latency
      target: {zones: [oregon, virginia]}
      against: {zones: [dublin, frankfurt]}
      latency: 700ms
      duration: 1m

  properties:
    - name: servers-are-not-suspected
      always: orElse(sum(rate('gossip_suspicions_total{entry="servers"}', '10s')), 0) <= 0
    - name: agents-keep-their-members
      always: min(gauge('gossip_members{entry!="servers"}')) >= $(agents)

  measurements:
    suspicions_of_servers: orElse(sum(total('gossip_suspicions_total{entry="servers"}')), 0)
    servers_declared_dead: orElse(sum(total('gossip_failures_total{entry="servers"}')), 0)

  mitigations:
    - {name: wan-timings, set: {configuration.timings: wan}}

  expect:
    base: {servers-are-not-suspected: violated, agents-keep-their-members: holds}
    wan-timings: {"*": holds}
