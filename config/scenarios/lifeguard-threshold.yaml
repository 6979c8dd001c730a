apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: lifeguard-threshold
  title: Lifeguard's local health checks do not delay the detection of real failures
  labels: {class: learning, layer: membership, level: intro}
# the threshold experiment of arXiv 1707.00788, section V-D
spec:
  duration: 2m

  network: {default: {latency: 50us, jitter: 10us}}   # loopback: all agents of the paper share one machine

  configuration:
    members: 128
    anomalies: 16
    anomalyDuration: 32768ms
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

  properties:
    - name: the-healthy-trust-each-other
      always: "orElse(total('gossip_false_positives_total{at=\"healthy\"}'), 0) < 1"

  measurements:
    first_detection_seconds_p50: quantile(0.5, 'gossip_first_detection_seconds')
    first_detection_seconds_p99: quantile(0.99, 'gossip_first_detection_seconds')
    first_detection_seconds_p999: quantile(0.999, 'gossip_first_detection_seconds')
    full_dissemination_seconds_p50: quantile(0.5, 'gossip_full_dissemination_seconds')
    full_dissemination_seconds_p99: quantile(0.99, 'gossip_full_dissemination_seconds')
    full_dissemination_seconds_p999: quantile(0.999, 'gossip_full_dissemination_seconds')

  mitigations:
    - {name: swim, set: {configuration.detector: swim}}
