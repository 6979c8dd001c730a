apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: audit-bulkhead
  title: Two pages share uWSGI's threads, and one of them needs PostgreSQL
spec:
  duration: 80s
  warmup: 10s
  topology:
    - name: db
      model: database
      config:
        preset: postgresql
        queries: [{path: /read, hold: 40ms}]
    - name: app
      model: service
      config:
        threads: 12
        queue: {capacity: 100}
        endpoints:
          - {name: home, path: /, hold: 30ms}
          - {name: item, path: /item, hold: 20ms, calls: [{target: db, path: /read, timeout: none}]}
  load:
    - {name: home, executor: constant-arrival-rate, target: app, path: /, rate: 10/s, timeout: 3s}
    - {name: items, executor: constant-arrival-rate, target: app, path: /item, rate: 10/s, timeout: 3s}
  # slower-remedy has the trigger and the remedy of the first finding of ./cascade audit.
  method:
    - {name: delay, at: 20s, action: delay, target: db, latency: 1.8s, duration: 10s}
  mitigations:
    - {name: remedy, set: {topology.app.endpoints.item.maxConcurrency: 6}}
    - {name: slower, set: {method.delay.latency: 3.6s}}
    - {name: slower-remedy, combine: [slower, remedy]}
