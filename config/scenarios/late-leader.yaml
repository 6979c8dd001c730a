apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: late-leader
  title: etcd elects its leader seconds after boot, and machines take a minute to register
  labels: {class: circular-dependency, layer: orchestration, level: intro}
  description: |
    A cluster boots. Each fleetd registers its machine in etcd, which has no leader yet, and gives up after a second; etcd
    carries the write out as soon as it has one. fleet 0.13 finds a key there, takes it for another's and waits until it dies.
    Consul starts a minute late, the commands that needed it have failed by then, and no image can be pulled.
spec:
  duration: 4m
  warmup: 10s

  configuration:
    electionTimeout: 2s
    takesOverKey: false   # fleet 0.13

  topology:
    - name: core
      model: machine
      replicas: 6
      config:
        cluster: {etcd: {electionTimeout: $(electionTimeout)}, takesOverKey: $(takesOverKey)}
        units:
          - {name: consul, count: 3, machines: [4, 5, 6], container: consul, consul: {}}
          - name: registry
            machines: [4]
            enabled: true
            registry: {}
            clean: true
            settings: {consul: consul, key: registry/storage}
          - {name: app, count: 6, role: worker, application: {}, from: registry, pull: true, clean: true}
        provision:
          - {after: 30s, commands: [fleetctl start consul]}
          - {after: 60s, commands: [consul kv put registry/storage s3]}
          - {after: 70s, machine: 4, commands: [systemctl restart --failed registry]}
          - {after: 80s, commands: [fleetctl start app]}

  properties:
    - {name: machines-join, always: "seconds() < 45 || orElse(max(gauge('fleet_machines')), 0.0) >= 6.0"}
    - name: applications-run
      always: "seconds() < 150 || orElse(sum(gauge('systemd_units{unit=\"app\",state=\"active\"}')), 0.0) >= 6.0"

  measurements: {failed_pulls: "orElse(sum(total('docker_pulls_total{result=\"failed\"}')), 0.0)"}

  mitigations:
    - name: quick-election
      description: "a shorter time-out; about one boot in eight is still late"
      set: {configuration.electionTimeout: 1250ms}
    - name: fleet-0.12
      description: "a fleetd takes over the key of its machine"
      set: {configuration.takesOverKey: true}

  expect:
    base: {machines-join: {violatedIn: [0.6, 1]}, applications-run: {violatedIn: [0.3, 0.95]}}
    quick-election: {"*": {violatedIn: [0, 0.4]}}
    fleet-0.12: {"*": holds}
