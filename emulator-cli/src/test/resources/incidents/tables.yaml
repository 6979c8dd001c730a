# The measured tables of docs/incidents, by incident. `.ci/long incidents [NAME...]` makes the runs,
# records their values in measured.yaml, and writes each table after <!-- measured: its name -->.
#
#   run        arguments of `cascade run`; tables with the same arguments share their runs
#   measures   numbers to read from a run (Measure.java); a name has one meaning in an incident
#   variant    a mitigation, or further options
#   text       the row's cells. {pods} is a measure's range over the seeds, {base.pods} that without
#              the variant, and {pods > 200} counts seeds
#   requires   when the verdict is right: all, most or some seeds meet `a < b`, `a = b` or `a > b * 2`

healthcheck-storm:
  - &storm
    name: healthcheck-storm
    page: README.md
    run: healthcheck-storm
    seeds: [1]
    measures:   # of the last eight minutes, when the cluster has grown
      checks:
        take: last
        of: sum(rate('lb_health_checks_total{load_balancer="alb-cart"}', '8m'))
      checksOfLargest:
        take: last
        of: sum(rate('lb_health_checks_total{load_balancer="alb-shop"}', '8m'))
      p95:
        take: last
        of: 1000 * quantile(0.95, 'http_server_request_queueing_seconds{service="cart",path="/cart"}', '8m')
      p99:
        take: last
        of: 1000 * quantile(0.99, 'http_server_request_queueing_seconds{service="cart",path="/cart"}', '8m')
      lost:
        take: last
        of: >-
          100 * orElse(increase('service_rejected_total{service="cart",reason="full"}', '8m'), 0)
          / sum(increase('lb_health_checks_total{load_balancer="alb-cart"}', '8m'))
      probesBefore: {take: last, to: 5m, of: "sum(rate('kubelet_probes_total', '3m'))"}
      probes: {take: last, of: "sum(rate('kubelet_probes_total', '8m'))"}
    head: &claims claim | measured | variant | verdict
    rows:
      - text: each service is checked 48 times a second | the smallest {checks} times, the largest {checksOfLargest} | | holds
        requires: [all checks > 47, all checks < 49, all checksOfLargest > 47, all checksOfLargest < 49]
      - text: "users wait 80 ms longer | {p95} ms; {lost} % of the checks overflow | | not shown: tuned"
        requires: [all p95 > 50, all p95 < 150]
      - variant: even-phases
        text: because many checks arrive at once | {p95} ms if spread evenly | {variant} | holds
        requires: [all p95 < base.p95 * 0.25]
      - variant: --set configuration.aligned=false
        text: "| {p95} ms if each zone has its own phase; {lost} % overflow | {variant} |"
        requires: [all p95 < base.p95]
      - variant: larger-fifth-service
        text: "scaling out makes it worse | another service: {p95} ms; {lost} % overflow | {variant} | holds in part"
        requires: [all lost > base.lost * 2, all p95 < base.p95 * 1.5]
      - variant: --set topology.cluster.deployments.cart.replicas=4
        text: "| the affected one: {p95} ms; the 99th percentile is {p99} ms, not {base.p99} | {variant} |"
        requires: [all p95 < base.p95 * 0.25]
      - text: Kubernetes' own checks increased | in the whole cluster, from {probesBefore} a second to {probes} | | holds in part
        requires: [all probes > probesBefore]
      - variant: ingress-group
        text: four registered nodes suffice | {p95} ms | {variant} | holds
        requires: [all p95 < base.p95 * 0.25, all lost = 0]

torn-classifier:
  - &torn
    name: torn-classifier
    page: README.md
    run: torn-classifier
    seeds: [1]
    measures:
      moved: {take: max, of: sum(gauge('vip_away'))}
      back:
        take: until
        after: job
        of: orElse(total('automation_moves_total'), 0) > 1 && sum(gauge('vip_away')) < 1
      paged: {take: until, after: job, of: "orElse(sum(total('monitoring_pages_total')), 0) >= 1"}
      losing:
        take: while
        of: ratio('sender_points_total{result="failed"}', 'sender_points_total{result=~"ok|failed"}', '30s') >= 0.05
      losingHalf:
        take: while
        of: ratio('sender_points_total{result="failed"}', 'sender_points_total{result=~"ok|failed"}', '30s') >= 0.5
      allMoved: {take: until, after: job, of: sum(gauge('vip_away')) >= 7}
      degraded: {take: clock, of: degraded}
      secondCheck: {take: clock, of: second-check}
      recovered: {take: clock, of: good-again}
      message: {take: clock, of: notification}
      alerts: {take: clock, of: alerts}
      investigating: {take: clock, of: investigating}
    head: *claims
    rows:
      - variant: lock
        text: a lock prevents it | {moved} addresses move, not {base.moved} | {variant} | holds
        requires: [all moved = 0, most base.moved > 0]
      - text: no people were needed | all addresses are back after {back} min | | holds
        requires: [most back < 20]
      - text: it lasted ten minutes | 5 % or more of the data fail for {losing} min, half or more for {losingHalf} | | holds in part
        requires: [most losing > 10, all losingHalf < 10]
      - variant: notify-each
        text: feedback during failovers helps | first message after {paged} min, not {base.paged} | {variant} | holds
        requires: [most paged < base.paged * 0.25]
      - variant: parallel-calls
        text: faster failover helps | losses for {losing} min; but all addresses are wrong after {allMoved} min, not {base.allMoved} | {variant} | holds in part
        requires: [most losing < base.losing * 0.5, most allMoved < base.allMoved * 0.5]
  - <<: *torn
    name: timeline
    page: torn-classifier.md
    head: &timeline event | post-mortem | emulated clock
    rows:
      - text: ingestion degraded | 15:55 | {degraded}
      - text: second check begins | 16:02 | {secondCheck}
      - text: ingestion recovered | 16:05 | {recovered}
      - text: message of the automation | 16:08 | {message}
      - text: alerts | 16:09 | {alerts}
      - text: investigation announced | 16:20 | {investigating}

journald-restart:
  - &journald
    name: journald-restart
    page: README.md
    run: journald-restart
    seeds: [1]
    measures:
      down:
        take: while
        of: ratio('front_end_requests_total{status="503"}', 'front_end_requests_total', '1m') >= 0.5
      worst:
        take: max
        of: &failing 100 * orElse(ratio('front_end_requests_total{status="503"}', 'front_end_requests_total', '1m'), 0)
      atEnd: {take: last, of: *failing}
      overall:
        take: last
        of: 100 * orElse(ratio('front_end_requests_total{status="503"}', 'front_end_requests_total'), 0)
      nameTaken: {take: clock, of: name-taken}
      noRegistry: {take: clock, of: registry-cannot-start}
      daemonsDead: {take: clock, of: daemons-dead}
      halfFail: {take: clock, of: down}
      consulBack: {take: clock, of: consul-back}
      registryBack: {take: clock, of: registry-back}
      served: {take: clock, of: back}
    head: *claims
    rows:
      - variant: no-runbook
        text: it could not heal itself | {atEnd} % at the run's end; with operators, half or more for {base.down} min | {variant} | holds
        requires: [all atEnd > 50, all base.atEnd < 5]
      - variant: new-machines
        text: replace machines, do not fix them | {worst} % in the worst minute; {overall} % overall, not {base.overall} | {variant} | holds
        requires: &no-outage [all down = 0, all atEnd < 5]
      - variant: third-party-registry
        text: use a third party's registry | {worst} %; {overall} % | {variant} | holds
        requires: *no-outage
      - variant: forced-removal
        text: remove old containers by force | {worst} %; {overall} % | {variant} | holds
        requires: *no-outage
      - variant: consul-on-the-machine
        text: run Consul without Docker | {worst} %; {overall} % | {variant} | holds
        requires: *no-outage
      - variant: no-runbook --set configuration.consulVolume=true
        text: give Consul a persistent store | {atEnd} % at the run's end | {variant} | does not hold
        requires: [all atEnd > 50]
  - <<: *journald
    name: timeline
    page: journald-restart.md
    head: *timeline
    rows:
      - text: Consul's names are taken | no time | {nameTaken}
      - text: the registry cannot start | no time | {noRegistry}
      - text: ten Docker daemons have died | no time | {daemonsDead}
      - text: half of all requests get 503 | 22:25 | {halfFail}
      - text: Consul is back, without its keys | no time | {consulBack}
      - text: the registry is back | no time | {registryBack}
      - text: requests are served again | 22:58 | {served}

