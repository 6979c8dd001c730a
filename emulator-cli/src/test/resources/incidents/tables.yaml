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
    seeds: [1, 2]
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
  - <<: *storm
    name: fewer nodes
    page: healthcheck-storm.md
    run: healthcheck-storm --duration 12m --set configuration.fifthService=false
    seeds: [1, 2]
    head: registered nodes | checks a second | users' wait (p95), ms | checks that overflow, %
    rows:
      - variant: --set configuration.nodes=10
        text: &nodes "{variant} | {checks} | {p95} | {lost}"
      - variant: --set configuration.nodes=20
        text: *nodes
      - variant: --set configuration.nodes=28
        text: *nodes

torn-classifier:
  - &torn
    name: torn-classifier
    page: README.md
    run: torn-classifier
    seeds: [1, 2, 3, 4, 5]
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
    seeds: [1, 2]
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

version-rollback:
  - &rollback
    name: the race
    page: README.md
    run: version-rollback --duration 20m
    seeds: [1, 2, 3, 4, 5, 6, 7, 8]
    measures:
      broken: {take: violated, of: a-fifth-stays-in-the-ring}
      outOfRing: {take: max, of: 100 - 100 * avg(gauge('spartan_in_ring'))}
      rollbacks: {take: last, of: "orElse(sum(total('sparta_version_decreases_total')), 0)"}
      sessions: {take: max, of: sum(gauge('sparta_sessions')) / count(gauge('spartan_in_ring'))}
      failing:
        take: last
        after: start-services
        to: 90m
        of: 100 * ratio('http_client_requests_failed', 'http_client_requests_total', '1m')
      bad:   # blocked traffic counts as failed
        take: while
        from: 5m
        of: orElse(ratio('http_client_requests_failed', 'http_client_requests_total', '1m'), 1.0) > 0.001
      alarms: {take: clock, of: two-dozen-alarms}
      somePayments: {take: clock, of: payments-with-partial-capacity}
      noDrops: {take: clock, of: no-dropped-messages}
      badAgain: {take: clock, of: bad-again}
      readable: {take: clock, of: visibility-regained}
      capacity: {take: clock, of: back-to-capacity}
      restored: {take: clock, of: payments-restored}
    head: *claims
    rows:
      - variant: first-act
        text: a race is the cause | the ring breaks in {broken = 1} runs | {variant} | holds
        requires: [some broken = 1]
      - variant: compare-and-set
        text: "| without the race in {broken = 1} | {variant} |"
        requires: [all broken = 0, all rollbacks = 0]
  - <<: *rollback
    name: the repairs
    run: version-rollback --duration 140m
    seeds: [4, 5]   # the race must break the ring
    rows:
      - variant: second-act
        text: the patch's loop multiplied sessions by 4 | by up to {sessions} | {variant} | holds
        requires: [all sessions > 3, all sessions < 6]
      - variant: simultaneous-start
        text: not all services can start at once | after 90 min {failing} % of the payments still fail | {variant} | holds
        requires: [all failing > 50]
      - variant: patch-with-retries
        text: it will never recur | after a patch that only drops the loop, up to {outOfRing} % of the services are out of the ring | {variant} | does not hold
        requires: [some broken = 1, all sessions < 2.5]
  - name: the logs
    page: README.md
    run: blind
    seeds: [1, 2]
    measures:
      age: {take: max, of: "orElse(min(gauge('log_newest_visible_age_seconds')), 0) / 60"}
      late: {take: while, of: min(gauge('log_newest_visible_age_seconds')) >= 300}
    head: *claims
    rows:
      - variant: shards-added-during
        text: more shards change little | logs lag by up to {age} min, against {base.age}; but the lag lasts {late} min, not {base.late} | {variant} | holds in part
        requires: [all age > base.age * 0.75, all late < base.late * 0.9]
  - <<: *rollback
    name: timeline
    page: version-rollback.md
    run: version-rollback
    seeds: [7]   # both acts go wrong
    head: *timeline
    rows:
      - text: two dozen alarms | 12:48 | {alarms}
      - text: some payments succeed again | 13:30 | {somePayments}
      - text: no more dropped messages | 14:33 | {noDrops}
      - text: the cluster is bad again | 19:45 | {badAgain}
      - text: logs are readable again | 22:10 | {readable}
      - text: back to capacity | 23:15 | {capacity}
      - text: payments restored | 23:45 | {restored}
      - text: time in which payments fail or are blocked | 342 min | {bad} min

gossip-poisoning:
  - &gossip
    name: the clusters
    page: README.md
    run: >-
      gossip-poisoning --duration 160m
      --set configuration.agents=0% --set configuration.watchers=0 --set configuration.diagnosis=50m
    seeds: [101, 102, 103]
    measures:
      pods: {take: last, of: "orElse(total('scheduler_pods_bound_total'), 0)"}
      productionPods:
        take: last
        of: orElse(sum(total('kubelet_pods_ended_total{service="production"}')), 0)
      metricsLost: {take: last, of: sum(total('shipper_lines_dropped_total')) / 1e6}
      phantoms:
        take: last
        of: orElse(total('gossip_resurrections_total{entry="consul"}'), 0)
      sealed: {take: max, of: sum(gauge('vault_sealed'))}
      failed: {take: last, of: "orElse(sum(total('deployments_failed_total')), 0)"}
      latePhantoms: &late
        take: last
        after: stop-evictions
        to: 90m
        of: orElse(sum(increase('gossip_resurrections_total{entry="consul"}', '1h')), 0)
      lateElections:
        <<: *late
        of: sum(increase('raft_elections_won_total', '1h'))
    head: *claims
    rows:
      - text: the cluster cascades | in {pods > 200} runs, with {pods} new pods | | holds
        requires: &cascades [most pods > 200]
      - variant: small-clusters
        text: smaller clusters do not | {pods} new pods, if packed as densely | {variant} | does not hold
        requires: *cascades
      - variant: sparse
        text: nor do sparsely packed ones | {pods} new pods | {variant} | holds
        requires: &calm [all pods < 200]
      - variant: one-cluster
        text: one cluster would have hurt production | its 16 workloads lose {productionPods} pods, not {base.productionPods} | {variant} | holds
        requires: [most productionPods > base.productionPods]
      - variant: two-daemons
        text: the shared Docker daemon is brittle | {pods} new pods with two for each machine | {variant} | holds
        requires: *calm
      - variant: log-files
        text: "| {pods} if shippers bypass it | {variant} |"
        requires: *calm
      - variant: shared-shippers
        text: shared shippers would be worse | {pods} new pods, but {metricsLost} million metrics are lost, not {base.metricsLost} | {variant} | holds in part
        requires: [all pods < 200, all metricsLost > base.metricsLost]
      - variant: jitter
        text: waking at the same moment did it | {pods} new pods if reconnects spread over a minute | {variant} | does not hold
        requires: *cascades
  - <<: *gossip
    name: the mesh
    run: gossip-poisoning --duration 3h
    seeds: [101, 102, 103]
    head: claim | phantoms | runs that seal all of Vault | failed deployments | variant | verdict
    rows:
      - text: the cascade reaches Consul and Vault | {phantoms} | {sealed = 3} | {failed} | | holds
        requires: [some phantoms > 0, most sealed = 3]
      - variant: agent-last
        text: pods that never started poisoned the mesh | {phantoms} | {sealed = 3} | {failed} | {variant} | holds
        requires: [all phantoms = 0, all failed < base.failed * 0.5]
      - variant: graceful-leave
        text: &further "| {phantoms} | {sealed = 3} | {failed} | {variant} |"
        requires: [most sealed < 3, all failed < base.failed * 0.5]
      - variant: consul-1.2.3
        text: Consul 1.2.3 copes | {phantoms} | {sealed = 3} | {failed} | {variant} | holds in part
        requires: [all phantoms = 0, some sealed = 3]
      - variant: background-snapshot
        text: "| {phantoms} | {sealed = 3} | {failed} | {variant}, one of its changes |"
        requires: [all phantoms = 0]
      - variant: fast-disks
        text: "phantoms made Consul slow | {phantoms} | {sealed = 3} | {failed} | {variant} | not shown: [these watchers](gossip-poisoning.md#watchers) ignore health"
        requires: [all phantoms = 0, some sealed = 3]
      - variant: no-watchers
        text: *further
        requires: [some phantoms > 0, all failed = 0]
      - variant: vault-retries
        text: Vault's seal stopped the deployments | {phantoms} | {sealed = 3} | {failed} | {variant} | holds in part
        requires: [all sealed = 0, most failed < base.failed, most failed > base.failed * 0.25]
  - <<: *gossip
    name: after the evictions
    page: gossip-poisoning.md
    run: gossip-poisoning --values config/values/gossip-poisoning-health.yaml --duration 5h
    seeds: [1, 2]
    head: Consul | phantoms at the servers | elections | sealed Vault servers, in the whole run
    rows:
      - text: 1.2.2 | {latePhantoms} | {lateElections} | {sealed}
        requires: [all latePhantoms > 0, all lateElections > 0]
      - variant: consul-1.2.3
        text: 1.2.3, the mitigation {variant} | {latePhantoms} | {lateElections} | {sealed}
        requires: [all latePhantoms = 0, all lateElections = 0]
