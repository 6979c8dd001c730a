name: tickets
services:
  proxy:
    image: nginx:1
    volumes:
      - ./nginx.conf:/etc/nginx/conf.d/default.conf:ro
    depends_on: [web]
  web:
    image: tickets-app
    build: app
    command: python3 web.py
    environment: &settings
      DATABASE_URL: postgres://tickets:${DB_PASSWORD:-secret-1}@db/tickets
      REDIS_URL: redis://cache
      SWEEP: ${SWEEP:-no}
    depends_on: &stores
      db: {condition: service_healthy}
      cache: {condition: service_started}
    restart: unless-stopped
    init: true
  worker:
    image: tickets-app
    build: app
    command: python3 worker.py
    environment: *settings
    depends_on: *stores
    restart: unless-stopped
    init: true
  db:
    image: postgres:17
    environment:
      POSTGRES_USER: tickets
      POSTGRES_PASSWORD: ${DB_PASSWORD:-secret-1}
    volumes:
      - data:/var/lib/postgresql/data
      - ./db:/docker-entrypoint-initdb.d:ro
    healthcheck:
      test: pg_isready -h 127.0.0.1
      interval: 2s
  cache:
    image: redis:8
volumes:
  data:
