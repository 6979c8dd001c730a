# How the rig runs app/compose.yaml. The keys are described in rig.py.
build:
  - cd rates && GO111MODULE=off GOPATH=/usr/share/gocode go build -o rates .
tracer: ["http://otel-collector:4318"]
environment:
  PYTHONPATH: .. # for telemetry.py
parts:
  postgres:
    port: 5432
    setup: initdb -D {tmp}/pg -U parcels -A trust --no-sync
    command: postgres -D {tmp}/pg -k {tmp} -h {address}
    user: nobody
    init: createdb -h {address} -U parcels parcels && psql -h {address} -U parcels -f db/init.sql
    switch: psql -h {address} -U parcels -c 'update fault set ms = {millis}'
  redis:
    port: 6379
    command: redis-server --bind {address} --protected-mode no --dir {tmp}
    switch: proxy
  rates: {port: 8080, command: ./rates}
  tracking:
    port: 8000
    metrics: &metrics
      pages: [9464/metrics]
      environment:
        METRICS_ADDRESS: "{address}:9464"
        PROMETHEUS_MULTIPROC_DIR: "{tmp}/metrics-{address}"
  bookings: {port: 8000, metrics: *metrics}
  api: {port: 8000, metrics: *metrics}
paths:
  /quotes/:id: {rate: 8, uses: [api, redis, rates, postgres], slow: 0.3}
  /shipments: {method: POST, rate: 4, uses: [api, bookings, rates, tracking, postgres], slow: 0.6}
  /shipments/:id: {rate: 6, uses: [api, bookings, tracking, postgres], slow: 0.3}
  /track/:id: {rate: 8, uses: [api, tracking, postgres], slow: 0.25}
  /depots: {rate: 4, uses: [api, bookings, redis], slow: 0.2}
  /scans/:id: {method: POST, rate: 5, uses: [tracking, postgres], slow: 0.2}
metrics:
  peak: 4 # about 60 % of two cores
  warm-up: 20
experiments: # longer work is as in the first audit, or 1 s where that did not try it
  - api-down-0-45
  - api-pause-0-45
  - api-slow-1000-45
  - bookings-down-0-45
  - bookings-pause-0-45
  - bookings-slow-1500-45
  - tracking-down-0-45
  - tracking-pause-0-45
  - tracking-slow-580-45
  - rates-down-0-45
  - rates-pause-0-45
  - rates-slow-1000-45
  - postgres-down-0-45
  - postgres-pause-0-45
  - postgres-slow-580-45
  - redis-down-0-45
  - redis-pause-0-45
  - redis-slow-9000-45
  - none-load-2-45
  # the triggers of the first audit's findings
  - postgres-delay-1000-20
  - api-silent-0-10
  - bookings-silent-0-10
  - tracking-down-0-10
  - rates-down-0-10
  - postgres-down-0-10
  - redis-down-0-10
