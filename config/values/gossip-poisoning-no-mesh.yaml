# After gossip-poisoning-full.yaml or -fitted.yaml: Kubernetes alone, in minutes. Idle containers stand
# for the agents, so the daemons have the same work. Consul stays healthy, and the verdict deviates.
configuration: {watchers: 0, others: 1, slowHosts: 1, watcherHosts: 1, leases: 10}
topology.development.deployments.quiet.sidecars.0.consul: null
topology.development.deployments.quiet.sidecars.0.name: consul
topology.development.deployments.chatty.sidecars.0.consul: null
topology.development.deployments.chatty.sidecars.0.name: consul
topology.development.deployments.quiet.sidecars.0.leaves: false
topology.development.deployments.chatty.sidecars.0.leaves: false
