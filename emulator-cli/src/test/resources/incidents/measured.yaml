# Written by .ci/long incidents.
healthcheck-storm --mitigation even-phases --seed 1: {p95: 6.348799}
healthcheck-storm --mitigation ingress-group --seed 1: {lost: 0.0, p95: 1.185791}
healthcheck-storm --mitigation larger-fifth-service --seed 1: {lost: 35.582682291666664, p95: 116.785151}
healthcheck-storm --seed 1: {checks: 48.0, checksOfLargest: 48.0, lost: 14.322916666666668, p95: 119.275519, p99: 324.796415, probes: 13.6, probesBefore: 1.6}
healthcheck-storm --set configuration.aligned=false --seed 1: {lost: 0.0, p95: 48.431103}
healthcheck-storm --set topology.cluster.deployments.cart.replicas=4 --seed 1: {p95: 1.162239, p99: 99.024895}
journald-restart --mitigation consul-on-the-machine --seed 1: {atEnd: 0.0, down: 0.0, overall: 0.12494143370295174, worst: 5.607476635514018}
journald-restart --mitigation forced-removal --seed 1: {atEnd: 0.0, down: 0.0, overall: 0.11973554063199543, worst: 5.607476635514018}
journald-restart --mitigation new-machines --seed 1: {atEnd: 0.0, down: 0.0, overall: 0.24988286740590349, worst: 6.074766355140187}
journald-restart --mitigation no-runbook --seed 1: {atEnd: 100.0}
journald-restart --mitigation no-runbook --set configuration.consulVolume=true --seed 1: {atEnd: 100.0}
journald-restart --mitigation third-party-registry --seed 1: {atEnd: 0.0, down: 0.0, overall: 0.1145296475610391, worst: 5.14018691588785}
journald-restart --seed 1: {atEnd: 0.0, consulBack: 82100.0, daemonsDead: 80655.0, down: 27.0, halfFail: 80705.0, nameTaken: 80384.0, noRegistry: 80523.0, overall: 33.593627986881145, registryBack: 82225.0, served: 82355.0}
torn-classifier --mitigation lock --seed 1: {moved: 0.0}
torn-classifier --mitigation notify-each --seed 1: {paged: 0.8167666666666666}
torn-classifier --mitigation parallel-calls --seed 1: {allMoved: 1.0167666666666666, losing: 2.033333333333333}
torn-classifier --seed 1: {alerts: 58080.0, allMoved: 5.9501, back: 14.1001, degraded: 57299.0, investigating: 58852.0, losing: 13.833333333333334, losingHalf: 8.55, message: 58084.0, moved: 7.0, paged: 14.016766666666667, recovered: 58129.0, secondCheck: 57705.0}
