apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: stack-tomcat
  title: Tomcat and HikariCP get too much load, or PostgreSQL freezes
spec:
  duration: 80s
  warmup: 10s
  topology:
    - {name: db, model: database, config: {preset: postgresql, queries: [{path: /read, hold: 300ms}]}}
    - name: app
      model: service
      config:
        preset: tomcat
        endpoints:
          - {path: /, hold: 20ms}
          - {path: /item, calls: [{target: db, path: /read, preset: hikaricp}]}
  load:
    - {name: home, executor: constant-arrival-rate, target: app, path: /, rate: 10/s, timeout: 5s}
    - {name: items, executor: constant-arrival-rate, target: app, path: /item, rate: 10/s, timeout: 5s}
  method:
    - {name: up, enabled: false, at: 12s, action: change-rate, target: items, rate: 60/s, over: 0s}
    - {name: down, enabled: false, at: 27s, action: change-rate, target: items, rate: 10/s, over: 0s}
    - {name: freeze, enabled: false, at: 12s, action: pause, target: db/database, duration: 38s}
  mitigations:
    - {name: overload, set: {method.up.enabled: true, method.down.enabled: true}}
    - {name: frozen, set: {method.freeze.enabled: true, load.items.timeout: 60s}}
