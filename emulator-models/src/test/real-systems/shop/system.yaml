# How the rig runs app/compose.yaml. The keys are described in rig.py.
build:
  - cd web && npm install --no-package-lock
  - cd orders && mvn -B -q compile dependency:copy-dependencies
  - cd orders && mvn -B -q dependency:copy -Dartifact=io.opentelemetry.javaagent:opentelemetry-javaagent:2.15.0 -DoutputDirectory=. -Dmdep.stripVersion
tracer: [--require @opentelemetry/auto-instrumentations-node/register, -javaagent:opentelemetry-javaagent.jar]
parts:
  postgres:
    port: 5432
    setup: initdb -D {tmp}/pg -U shop -A trust --no-sync
    command: postgres -D {tmp}/pg -k {tmp} -h {address}
    user: nobody
    init: createdb -h {address} -U shop shop && psql -h {address} -U shop -f db/init.sql
    switch: psql -h {address} -U shop -c 'update fault set ms = {millis}'
  redis:
    port: 6379
    command: redis-server --bind {address} --protected-mode no --dir {tmp}
    switch: proxy
  recs: {port: 8000}
  orders:
    port: 8080
    command: java -cp 'target/classes:target/dependency/*' shop.Orders
    environment:
      JAVA_TOOL_OPTIONS: -javaagent:opentelemetry-javaagent.jar
      SERVER_ADDRESS: "{address}"
    metrics:
      pages: [8080/actuator/prometheus]
      environment:
        SPRING_APPLICATION_JSON: >-
          {"management.metrics.distribution.percentiles-histogram.http.server.requests": true,
          "management.metrics.distribution.percentiles-histogram.http.client.requests": true,
          "server.tomcat.mbeanregistry.enabled": true}
  web:
    port: 3000
    environment:
      HOST: "{address}"
      OTEL_NODE_RESOURCE_DETECTORS: env,host,os,process,serviceinstance # the others would ask cloud metadata addresses
    metrics:
      pages: [3000/metrics, 9464/metrics] # prom-client and OpenTelemetry
      environment:
        NODE_OPTIONS: --require @opentelemetry/auto-instrumentations-node/register
        OTEL_TRACES_EXPORTER: none
        OTEL_METRICS_EXPORTER: prometheus
        OTEL_EXPORTER_PROMETHEUS_HOST: "{address}"
  nginx:
    port: 80
    setup: >-
      { echo 'daemon off; pid nginx.pid; user nobody nogroup; worker_processes auto; events { worker_connections 1024; } http { access_log off;';
      for kind in client_body proxy fastcgi uwsgi scgi; do echo $kind'_temp_path {tmp}/'$kind';'; done;
      sed 's/listen 80/listen {address}:80/' nginx/default.conf; echo '}'; } >{tmp}/nginx.conf
    command: nginx -e stderr -p {tmp} -c {tmp}/nginx.conf
    switch: none
paths:
  /home: {rate: 6, uses: [nginx, web, redis], slow: 0.12}
  /stock/:id: {rate: 6, uses: [nginx, web, postgres], slow: 0.17}
  /products/:id: {rate: 6, uses: [nginx, web, redis, recs], slow: 0.3}
  /checkout: {method: POST, rate: 4, uses: [nginx, web, orders, postgres], slow: 0.27}
  /orders/:id: {rate: 8, uses: [nginx, orders, postgres, recs], slow: 0.4}
  /shipping: {rate: 4, uses: [nginx, orders], slow: 0.13}
metrics:
  peak: 2.4 # the two workers of recs are about 75 % busy
  warm-up: 180 # for the JIT compilers
experiments:
  - nginx-down-0-10
  - none-load-1-20
  - none-load-2-40
  - orders-delay-8000-45
  - orders-down-0-10
  - postgres-slow-1600-45
  - postgres-slow-8000-45
  - postgres-down-0-10
  - postgres-down-0-45
  - postgres-pause-0-45
  - recs-delay-8000-20
  - recs-delay-8000-45
  - recs-down-0-45
  - recs-pause-0-45
  - recs-slow-300-45
  - redis-delay-8000-45
  - redis-down-0-10
  - redis-down-0-45
  - web-down-0-10
  - web-pause-0-45
