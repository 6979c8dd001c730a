apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: slow-disk
  title: Disks that take two seconds for a write leave etcd without a leader, though every machine runs
  labels: {class: gray-failure, layer: coordination, level: intro}
spec:
  duration: 15m
  warmup: 1m
  topology:
    - {name: core, model: machine, replicas: 3, config: {cluster: {}}}   # fleet renews a key of each machine every few seconds
  steadyState:
    title: Somebody leads
    probes: [{name: a-leader, expr: "sum(gauge('raft_leader{service=\"core\"}')) >= 1"}]
  method:
    - {name: busy-storage, at: 5m, action: disk, target: core, latency: 2s, duration: 5m}
  properties:
    - {name: somebody-leads, always: "sum(gauge('raft_leader{service=\"core\"}')) >= 1", for: 10s}
    - {name: one-term-is-enough, always: "max(gauge('raft_term{service=\"core\"}')) < 10"}
  measurements: {terms: "max(gauge('raft_term{service=\"core\"}'))"}
  mitigations:
    - {name: longer-election, set: {topology.core.cluster.etcd.electionTimeout: 15s}}
  expect: {base: {"*": violated}, longer-election: {"*": holds}}
