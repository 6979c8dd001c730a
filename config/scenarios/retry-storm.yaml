apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: retry-storm
  labels: {class: metastable, layer: service, level: intro}
  title: Retries keep a server overloaded after a pause of 30 s
spec:
  duration: 40m

  network: {synRetransmits: []}

  topology:
    - name: server            # does 10/s; 100 waiting requests take 10 s, and users wait 3 s
      model: service
      config:
        threads: 1
        cores: 1
        queue: {capacity: 100}
        endpoints: [{name: work, path: /, cpu: {distribution: exponential, mean: 100ms}}]

  load:
    - name: users
      executor: constant-arrival-rate
      target: server
      path: /
      rate: 5/s
      timeout: 3s
      retries: {max: 4}

  method:
    - {name: stop, at: 5m, action: pause, target: server/server, duration: 30s}

  properties:
    - name: recovers
      when: event('stop')
      within: 30m
      holdsFor: 3m
      eventually: "ratio('http_client_requests_failed', 'http_client_requests_total', '1m') < 0.01"

  measurements: {attempts_per_second: "rate('http_client_attempts_total', '60s')"}

  mitigations:
    - {name: retry-budget, set: {load.users.retries.budget: {ratio: 20%}}}
    - {name: short-queue, set: {topology.server.queue.capacity: 25}}
    - {name: newest-first, set: {topology.server.queue.discipline: lifo}}
    - {name: drop-expired, set: {topology.server.queue.expireAfter: 2s}}
    - {name: backoff, set: {load.users.retries.backoff: {base: 1s, max: 10s, jitter: full}}}
    - {name: fewer-users, set: {load.users.rate: 2/s}}

  expect:
    base: {recovers: violated}
    retry-budget: {"*": holds}
    short-queue: {"*": holds}
    newest-first: {"*": holds}
    drop-expired: {"*": holds}
    backoff: {recovers: violated}
    fewer-users: {"*": holds}
