apiVersion: cascade/v1alpha1
kind: Scenario
metadata: {name: starvation, title: One member of each cluster loses most of its core}
spec:
  duration: 90s
  configuration: {taken: 99.9%}
  topology:
    - {name: agents, model: gossip, replicas: 5, config: {cores: 1}}
    - {name: consul, model: consul, replicas: 3, config: {gossip: {cores: 1}}}
    - {name: etcd, model: machine, replicas: 3, config: {cores: 1, cluster: {etcd: {checkQuorum: true}}}}
  method:                              # a target cannot say "the leader": one step for each member
    - {name: agents-5, at: 30s, action: cpu, target: agents-5, percent: $(taken)}
    - {name: consul-1, after: 0s, action: cpu, target: consul-1, percent: $(taken),
       when: "seconds() == 30.0 && sum(gauge('raft_leader{host=\"consul-1\"}')) == 1.0"}
    - {name: consul-2, after: 0s, action: cpu, target: consul-2, percent: $(taken),
       when: "seconds() == 30.0 && sum(gauge('raft_leader{host=\"consul-2\"}')) == 1.0"}
    - {name: consul-3, after: 0s, action: cpu, target: consul-3, percent: $(taken),
       when: "seconds() == 30.0 && sum(gauge('raft_leader{host=\"consul-3\"}')) == 1.0"}
    - {name: etcd-1, after: 0s, action: cpu, target: etcd-1, percent: $(taken),
       when: "seconds() == 30.0 && sum(gauge('raft_leader{host=\"etcd-1\"}')) == 1.0"}
    - {name: etcd-2, after: 0s, action: cpu, target: etcd-2, percent: $(taken),
       when: "seconds() == 30.0 && sum(gauge('raft_leader{host=\"etcd-2\"}')) == 1.0"}
    - {name: etcd-3, after: 0s, action: cpu, target: etcd-3, percent: $(taken),
       when: "seconds() == 30.0 && sum(gauge('raft_leader{host=\"etcd-3\"}')) == 1.0"}
