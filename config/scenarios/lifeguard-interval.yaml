apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: lifeguard-interval
  title: Members that stall repeatedly declare healthy ones dead, unless they track their own health
  labels: {class: gray-failure, layer: membership, level: intro}
# the interval experiment of arXiv 1707.00788, section V-D, at one point of its grid
# lha-probe alone changes little here: it waits 8 s at most. It helps with anomalyDuration 2048ms and normalInterval 1ms.
spec:
  duration: 140s

  network: {default: {latency: 50us, jitter: 10us}}   # loopback: all agents of the paper share one machine

  configuration:
    members: 128
    anomalies: 16
    anomalyDuration: 16384ms
    normalInterval: 64ms
    alpha: 5
    beta: 6
    detector: lifeguard

  topology:
    - name: agents
      model: gossip
      replicas: $(members)
      config:
        detector: $(detector)
        suspicionMult: $(alpha)
        suspicionMaxTimeoutMult: $(beta)
        log: logs
        cores: 1                                        # each agent is pinned to a core (section V-E)
        handoff: {priority: false, newestFirst: false}  # Consul's queues of 2017
        costs: {listQueue: {}}
    - {name: logs, model: gossip-log, config: {pool: [agents]}}

  method:
    - name: anomalies
      at: 15s
      action: stall
      target: {name: agents, mode: fixed, value: $(anomalies)}
      stall: $(anomalyDuration)
      gap: $(normalInterval)
      during: 105s

  properties:
    - name: few-are-taken-for-dead-wrongly
      always: "orElse(sum(total('gossip_false_positives_total')), 0) < 20"

  measurements:
    false_positives: sum(total('gossip_false_positives_total'))
    false_positives_at_healthy: "total('gossip_false_positives_total{at=\"healthy\"}')"
    messages_sent: sum(total('gossip_packets_sent_total'))
    bytes_sent: sum(total('gossip_bytes_sent_total'))

  mitigations:
    - {name: swim, set: {configuration.detector: swim}}

  expect: {base: {"*": holds}, swim: {"*": violated}}
