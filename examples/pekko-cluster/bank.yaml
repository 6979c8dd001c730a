# The bank with its flaw, for the command line; README.md has the commands.
apiVersion: cascade/v1alpha1
kind: Scenario
metadata: {name: bank}
spec:
  duration: 210s
  warmup: 15s
  topology:
    - name: db
      model: pekko-store
      config: {toleratesTwoWriters: true}
    - name: bank
      model: pekko
      replicas: 3
      config:
        application:
          main: com.example.Bank
          onStart: [com.example.Customer.start]
          overrides: [bank.deduplicate = off] # remove this line for the cure
        store: db
        checks: [converges]
  survives:
    kinds: [{kind: crash, targets: [bank]}, pause, partition]
    perRun: 4
    progressWithin: 90s
