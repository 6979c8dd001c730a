# The programs of both systems, but for Java, Maven, Node.js, Go, PostgreSQL and Prometheus. See docs/evidence/real-systems.md.
name: real-systems
channels: [conda-forge]
dependencies:
  - python=3.12.12 # the one that uwsgi 2.0.31 embeds
  - pyyaml
  - nginx
  - redis-server
  - gunicorn
  - uvicorn
  - uwsgi
  - django
  - fastapi
  - flask
  - httpx
  - psycopg2
  - redis-py
  - requests
  - sqlalchemy
  - opentelemetry-sdk
  - opentelemetry-exporter-otlp-proto-http
  - prometheus_client
