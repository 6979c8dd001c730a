# gossip-poisoning with the incident's 2,000 workloads and Kubernetes' own eviction rates:
#
#     ./cascade run gossip-poisoning --values config/values/gossip-poisoning-full.yaml --no-metric-files
#
# Its metric files would take gigabytes. The mesh keeps a tenth of its size; docs/performance.md says why.
# The mitigations small-clusters, sparse, one-cluster and two-daemons fit only the small size.
duration: 12h
configuration:
  nodes: 80
  quiet: 1700
  chatty: 300
  productionNodes: 10
  production: 80
  eviction:
    rate: 0.1/s
    secondaryRate: 0.01/s
    unhealthyZoneThreshold: 55%
    largeClusterSizeThreshold: 50
  agents: 10%
  longFlapping: true
  diagnosis: 7h
  research: 1h
