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
      command: [gunicorn, --workers, "3", -t20, "--cart=http://cart:8080"]
      volumes: ["./gunicorn.conf.py:/app/gunicorn.conf.py"]
      expose: ["8080"]
      env_file: [app.env, absent.env]
      environment:
        DB_HOST: ${DB:?needed}
        MAIL_URL: https://mail.acme.dev/send
        SEARCH: ${SEARCH_HOST}
        PASSWORD: second
        GUNICORN_CMD_ARGS: --keep-alive 3
        CART_TIMEOUT: "750"
        CART_RETRIES: "2"
      healthcheck: {test: [CMD, curl, "http://localhost:8080/health"]}
      deploy: {replicas: 2, resources: {limits: {cpus: "0.5", memory: 512m}}}
      depends_on: [cart, prepare]
    cart:
      build: {context: ., dockerfile: Cart.dockerfile}
      hostname: basket
      extends: {file: absent.yaml, service: base}
      links: ["db:sql"]
      networks: {default: {aliases: [trolley]}}
      environment: ["QUEUE_URL=amqp://bus.acme.dev/jobs", "TRACING_URL=http://tracer:9411"]
    prepare: {image: acme/web, entrypoint: migrate}
    debug: {image: adminer, profiles: [tools]}
    db: {image: "postgres:16", container_name: main-db, command: -c max_connections=90, mem_limit: 1g}
  configs: {extra: {content: "upstream http://cart:8080"}}
  secrets: {key: {environment: KEY}}
.env: {DB: main-db, COMPOSE_PROFILES: live}
app.env: {REDIS_URL: "redis://kv.acme.dev:6379/0", HOOK_URL: "https://hooks.acme.dev/a", API_KEY: third}
gunicorn.conf.py: "backlog = 64"
Cart.dockerfile: "FROM golang:1.22 AS build\nFROM node:20\nENV DB_POOL_SIZE=4\nCMD node main.js"
site.conf: "location / { proxy_pass http://web:8080; }"
