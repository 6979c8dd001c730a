apiVersion: cascade/v1alpha1
kind: Scenario
metadata: {name: tickets}
spec:
  duration: 70s
  topology:
    - {name: db, model: pekko-store}
    - name: tickets
      model: pekko
      replicas: 3
      config:
        application:
          main: Tickets
          onStart: [Customer.start]
        store: db
  method:
    - {name: power-cut, at: 20s, action: crash, target: tickets-1, duration: 3s}
  properties:
    - name: all-desks-serve-all-nodes
      when: event('power-cut')
      within: 30s
      holdsFor: 15s
      # Three nodes ask three desks each second.
      eventually: sum(rate('pekko_store_operations_total{path="/write"}', '10s')) > 8
