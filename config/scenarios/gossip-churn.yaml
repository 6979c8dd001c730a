apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: gossip-churn
  title: Workloads start and die faster than gossip can spread the news, and the dead keep returning
  labels: {class: learning, layer: membership, level: advanced}
spec:
  duration: 20m
  metricFilesStep: 10s   # ./cascade export gives every tick

  configuration:
    platform: 20
    services: 5
    workloads: 1000
    gap: 40ms
    lifetime: 20s
    forgetsDead: true
    redeploy: false
    key: ''

  topology:
    - name: platform
      model: gossip
      replicas: $(platform)
      config: {joins: [workloads], forgetsDead: $(forgetsDead)}
    - name: workloads
      model: gossip
      replicas: $(services)
      config: {joins: [platform], forgetsDead: $(forgetsDead)}

  method:
    - name: churn
      at: 10s
      action: join
      target: workloads
      members: $(workloads)
      gap: $(gap)
      lifetime: $(lifetime)
    - {name: redeploy, enabled: $(redeploy), at: 5m, action: redeploy, target: platform, key: $(key)}

  properties:
    - name: the-dead-are-forgotten
      when: event('churn')
      within: 8m
      holdsFor: 3m
      eventually: "max(gauge('gossip_members{entry=\"platform\"}')) <= $(platform) + $(services)"

  measurements:
    # Members that an agent has taken up in the last ten minutes, all of them long dead.
    returned_to_an_agent: "sum(rate('gossip_news_total{entry=\"platform\",state=\"alive\"}', '10m')) * 600.0 / $(platform)"

  mitigations:
    - {name: slower-churn, set: {configuration.gap: 400ms}}
    - {name: fewer-workloads, set: {configuration.workloads: 100}}
    - {name: tombstones, set: {configuration.forgetsDead: false}}
    - {name: redeployed, set: {configuration.redeploy: true}}
    - {name: redeployed-with-new-key, set: {configuration.redeploy: true, configuration.key: second}}

  expect:
    base: {the-dead-are-forgotten: violated}
    slower-churn: {the-dead-are-forgotten: holds}
    fewer-workloads: {the-dead-are-forgotten: holds}
    tombstones: {the-dead-are-forgotten: violated}
    redeployed: {the-dead-are-forgotten: violated}
    redeployed-with-new-key: {the-dead-are-forgotten: holds}
