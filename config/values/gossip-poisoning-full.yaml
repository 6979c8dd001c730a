duration: 11h
sampling: 30s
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
  others: 20
  watcherHosts: 20
  catalog: {scanCpu: 2500ns, entryCpu: 10us}
  newPods: 41000
  probeInterval: 1s
  gossipInterval: 200ms
  pushPullInterval: 30s
  reconnectInterval: 30s
  tcpTimeout: 10s
  handoff: {capacity: 1024}
  fixedHandoff: {capacity: 1024}
  packetCpu: 89us
  newsCpu: 33us
  tableEntry: 10us
  costs: {change: 38us, merge: 16us, status: 2us, listQueue: {scan: 36ns, sort: 350ns}}
  timeSlice: 10ms
  snapshotEvents: 1024
  snapshotBytes: 131072
  podRewrite: 2ms
  snapshotLine: 1370ns
  diskThroughput: 160MB/s
  slowHosts: 20
  slowRewrite: 1s
  serverCores: 4
  watchers: 70
  longFlapping: true
  diagnosis: 0s
  research: 40m
