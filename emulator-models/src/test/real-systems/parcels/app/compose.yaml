services:
  api:
    build: ./api
    volumes: ["./telemetry.py:/app/telemetry.py:ro"]
    command: uvicorn main:app --host 0.0.0.0 --port 8000
    ports: ["80:8000"]
    environment:
      BOOKINGS_URL: http://bookings:8000
      TRACKING_URL: http://tracking:8000
      RATES_URL: http://rates:8080
      REDIS_URL: redis://redis:6379/0
      QUOTE_TTL_SECONDS: "15"
      OTEL_SERVICE_NAME: api
      OTEL_EXPORTER_OTLP_ENDPOINT: http://otel-collector:4318
    depends_on: [bookings, tracking, rates, redis]
    restart: unless-stopped
  bookings:
    build: ./bookings
    volumes: ["./telemetry.py:/app/telemetry.py:ro"]
    command: gunicorn --workers 2 --threads 4 --bind 0.0.0.0:8000 views:application
    environment:
      DJANGO_SETTINGS_MODULE: settings
      DB_HOST: postgres
      DB_NAME: parcels
      DB_USER: parcels
      DB_CONN_MAX_AGE: "60"
      REDIS_URL: redis://redis:6379/1
      RATES_URL: http://rates:8080
      RATES_TIMEOUT: "3"
      TRACKING_URL: http://tracking:8000
      OTEL_SERVICE_NAME: bookings
      OTEL_EXPORTER_OTLP_ENDPOINT: http://otel-collector:4318
    depends_on: [postgres, redis, rates, tracking]
    restart: unless-stopped
  tracking:
    build: ./tracking
    volumes: ["./telemetry.py:/app/telemetry.py:ro"]
    command: >-
      uwsgi --http 0.0.0.0:8000 --module app:app --master --processes 2 --threads 3
      --harakiri 20 --lazy-apps --die-on-term --add-header Connection:close
    ports: ["8081:8000"] # for the scanners in the depots
    environment:
      DATABASE_URL: postgresql+psycopg2://parcels@postgres:5432/parcels
      OTEL_SERVICE_NAME: tracking
      OTEL_EXPORTER_OTLP_ENDPOINT: http://otel-collector:4318
    depends_on: [postgres]
    restart: unless-stopped
  rates:
    build: ./rates
    environment:
      LISTEN_ADDR: 0.0.0.0:8080
      DATABASE_URL: postgres://parcels@postgres:5432/parcels?sslmode=disable
      DB_MAX_OPEN_CONNS: "5"
    depends_on: [postgres]
    restart: unless-stopped
  postgres:
    image: postgres:15
    environment:
      POSTGRES_DB: parcels
      POSTGRES_USER: parcels
      POSTGRES_HOST_AUTH_METHOD: trust
    volumes: ["./db/init.sql:/docker-entrypoint-initdb.d/init.sql:ro"]
    restart: unless-stopped
  redis:
    image: redis:8
    restart: unless-stopped
  otel-collector:
    image: otel/opentelemetry-collector
