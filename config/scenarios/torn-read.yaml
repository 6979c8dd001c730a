apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: torn-read
  title: Jobs write a file in place, and a concurrent reader may accept a partial copy
  labels: {class: race, layer: files, level: intro}
spec:
  duration: 10m

  topology:
    - name: enc
      model: classifier         # every 0.5 s or so a job changes it, as others read it
      config:
        service: ingestion
        readers: 20
        readEvery: {distribution: exponential, mean: 5s}
        file:
          defaultProfile: core  # of what the file does not say, as what says more is not there yet
          writeEvery: {distribution: exponential, mean: 4s}
          writers: 8
          lockReads: false      # "disk IO when initially loading it"
          nodes:
            - {name: cache, count: 12, profile: cache}
            - {name: lb-core, count: 6, profile: core, balancer: true}
            - {name: lb-ingest, count: 6, profile: ingest, balancer: true}
            - {name: worker, count: 6, profile: worker}
          services: [{name: ingestion, profile: ingest}]

  properties:
    - name: nobody-believes-a-part
      always: "orElse(total('classifier_reads_total{result=\"harmful\"}'), 0) < 1"
    - {name: no-change-is-lost, always: "gauge('classifier_updates_lost') < 1"}

  measurements:
    whole: "total('classifier_reads_total{result=\"whole\"}')"
    unparsable: "total('classifier_reads_total{result=\"unparsable\"}')"
    harmless: "total('classifier_reads_total{result=\"harmless\"}')"
    harmful: "total('classifier_reads_total{result=\"harmful\"}')"

  mitigations:
    - {name: lock, set: {topology.enc.file.lockReads: true}}
    - {name: rename, set: {topology.enc.file.writeBy: rename}}
    - name: rename-without-locks
      set: {topology.enc.file.writeBy: rename, topology.enc.file.lockWrites: false}

  expect:
    base: {nobody-believes-a-part: violated, no-change-is-lost: holds}
    lock: {"*": holds}
    rename: {"*": holds}
    rename-without-locks: {nobody-believes-a-part: holds, no-change-is-lost: violated}
