apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: stack-go
  title: Go's net/http and database/sql get too much load, or PostgreSQL freezes
spec:
  duration: 80s
  warmup: 10s
  topology:
    # The blind prediction had no listenBacklog. This one is PostgreSQL's default.
    - {name: db, model: database, config: {preset: postgresql, listenBacklog: 244, queries: [{path: /read, hold: 3s}]}}
    - name: app
      model: service
      config:
        preset: go
        endpoints:
          - {path: /, hold: 20ms}
          - {path: /item, calls: [{target: db, path: /read, preset: database-sql}]}
  load:
    - {name: home, executor: constant-arrival-rate, target: app, path: /, rate: 10/s, timeout: 5s}
    - {name: items, executor: constant-arrival-rate, target: app, path: /item, rate: 10/s, timeout: 5s}
  method:
    - {name: up, enabled: false, at: 12s, action: change-rate, target: items, rate: 50/s, over: 0s}
    - {name: down, enabled: false, at: 27s, action: change-rate, target: items, rate: 10/s, over: 0s}
    - {name: freeze, enabled: false, at: 12s, action: pause, target: db/database, duration: 38s}
  mitigations:
    - {name: overload, set: {method.up.enabled: true, method.down.enabled: true}}
    - {name: frozen, set: {method.freeze.enabled: true, load.items.timeout: 60s}}
