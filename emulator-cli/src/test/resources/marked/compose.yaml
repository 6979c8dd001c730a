compose.yaml:
  name: shop
  include: [absent.yaml]
  x-common: {restart: always}
  services:
    proxy:
      image: nginx:1.27
      ports: ["80:80"]
      volumes: ["./site.conf:/etc/nginx/site.conf:ro"]
      configs: [extra]
      labels: {traefik.http.routers.shop.rule: Host(`shop.acme.dev`)}
    web:
      build: {context: ./web, args: {NPM_TOKEN: first}}
      command: [serve, "--cart=http://cart:8080"]
      expose: ["8080"]
      env_file: [app.env, absent.env]
      environment:
        DB_HOST: ${DB:?needed}
        MAIL_URL: https://mail.acme.dev/send
        SEARCH: ${SEARCH_HOST}
        PASSWORD: second
      healthcheck: {test: [CMD, curl, "http://localhost:8080/health"]}
      deploy: {replicas: 2, resources: {limits: {cpus: "0.5", memory: 512m}}}
      depends_on: [cart, prepare]
    cart:
      image: acme/cart
      hostname: basket
      extends: {file: absent.yaml, service: base}
      links: ["db:sql"]
      networks: {default: {aliases: [trolley]}}
      environment: ["QUEUE_URL=amqp://bus.acme.dev/jobs", "TRACING_URL=http://tracer:9411"]
    prepare: {image: acme/web, entrypoint: migrate}
    debug: {image: adminer, profiles: [tools]}
    db: {image: "postgres:16", container_name: main-db, mem_limit: 1g}
  configs: {extra: {content: "upstream http://cart:8080"}}
  secrets: {key: {environment: KEY}}
.env: {DB: main-db, COMPOSE_PROFILES: live}
app.env: {REDIS_URL: "redis://kv.acme.dev:6379/0", HOOK_URL: "https://hooks.acme.dev/a", API_KEY: third}
site.conf: "location / { proxy_pass http://web:8080; }"
