apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: ungraceful-scale-down
  title: A workload scales down without leave messages, and gossip forgets it within a minute, before and after an upgrade
  labels: {class: learning, layer: membership, level: advanced}
  description: |
    One workload grows from 2 pods to 100 and shrinks again. Its agents of Consul
    end without leaving the mesh. After the outage that gossip-poisoning shows,
    operators tried this to see what the upgrade to Consul 1.2.3 had brought. The
    old version passes as well: one workload is too little churn to tell them apart.
spec:
  duration: 10m

  configuration:
    pods: 100
    others: 300
    # Consul before 1.2.3, with a tenth of the room and ten times slower, for a tenth of the members.
    handoff: {capacity: 102, priority: false, newestFirst: false}
    snapshot: {inline: true, capacity: 102, limitBytes: 13107, rewrite: 20ms, lineCpu: 55us, throughput: 1.6MB/s}
    costs: {listQueue: {}}   # both versions

  topology:
    - name: consul
      model: consul
      replicas: 3
      config: {gossip: {joins: [others], handoff: $(handoff), snapshot: $(snapshot), costs: $(costs)}}
    - name: others
      model: consul-agent
      replicas: $(others)
      config: {servers: consul, services: [others], gossip: {handoff: $(handoff), snapshot: $(snapshot), costs: $(costs)}}
    - name: cluster
      model: kubernetes
      replicas: 8
      config:
        deployments:
          - name: shop
            replicas: 2
            cores: 0.01
            sidecars: [{consul: consul, services: [shop/web], gossip: {handoff: $(handoff), snapshot: $(snapshot), costs: $(costs)}}]
            server: {threads: 2, queue: {capacity: 10}, endpoints: [{name: page, path: /, cpu: 5ms}]}

  method:
    - {name: scale-up, at: 2m, action: scale, target: cluster, deployment: shop, replicas: $(pods)}
    - {name: scale-down, at: 6m, action: scale, target: cluster, deployment: shop, replicas: 2}

  properties:
    - name: mesh-forgets
      when: event('scale-down')
      within: 1m
      holdsFor: 2m
      eventually: "max(gauge('gossip_members{entry=\"consul\"}')) <= 5.0 + $(others)"
    - name: catalog-forgets
      when: event('scale-down')
      within: 1m
      holdsFor: 2m
      eventually: "max(gauge('consul_healthy_instances{of=\"shop/web\"}')) <= 2.0"

  mitigations:
    - {name: consul-1.2.3, set: {configuration.handoff: {}, configuration.snapshot: {}}}

  expect:
    base: {"*": holds}
    consul-1.2.3: {"*": holds}
