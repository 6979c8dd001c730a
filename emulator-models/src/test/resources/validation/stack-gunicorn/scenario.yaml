apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: stack-gunicorn
  title: gunicorn's sync workers and Django get too much load, or PostgreSQL freezes
spec:
  duration: 80s
  warmup: 10s
  # The times are those of 100 requests, one after the other, with Django's work and the login.
  # The blind prediction had only the sleeps, of 200 and 20 ms.
  topology:
    - {name: db, model: database, config: {preset: postgresql, queries: [{path: /read, hold: 230ms}]}}
    - name: app
      model: service
      config:
        preset: gunicorn
        workers: 4
        endpoints:
          - {path: /, hold: 24ms}
          - {path: /item, calls: [{target: db, path: /read, preset: django}]}
  load:
    - {name: home, executor: constant-arrival-rate, target: app, path: /, rate: 10/s, timeout: 5s}
    - {name: items, executor: constant-arrival-rate, target: app, path: /item, rate: 5/s, timeout: 5s}
  method:
    - {name: up, enabled: false, at: 12s, action: change-rate, target: items, rate: 35/s, over: 0s}
    - {name: down, enabled: false, at: 27s, action: change-rate, target: items, rate: 5/s, over: 0s}
    - {name: freeze, enabled: false, at: 12s, action: pause, target: db/database, duration: 38s}
  mitigations:
    - {name: overload, set: {method.up.enabled: true, method.down.enabled: true}}
    - {name: frozen, set: {method.freeze.enabled: true, load.items.timeout: 60s}}
