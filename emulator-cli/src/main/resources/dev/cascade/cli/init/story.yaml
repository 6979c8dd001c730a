@SCHEMA@apiVersion: cascade/v1alpha1
kind: Scenario
metadata: {name: @NAME@}
spec:
  duration: 1m
  configuration:
    sendsKey: "no" # the cure is "yes"
  topology:
    # Your own service goes here. Each entry's name is also that of its host.
    - name: shop
      model: linux
      config:
        app: service # this folder, which the program sees as /app
        command: [python3, /app/shop.py]
        environment: {BANK_URL: "http://bank:8080", SENDS_KEY: $(sendsKey)}
        readyWhen: {port: 8080}
    # A stub of the API that it calls. Cascade sees each call that arrives.
    - name: bank
      model: linux
      config:
        app: service
        command: [python3, /app/bank.py]
        readyWhen: {port: 8080}
    # For a database, add: {name: db, model: postgres}
