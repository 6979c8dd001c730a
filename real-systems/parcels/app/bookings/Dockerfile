FROM python:3.12
WORKDIR /app
COPY . .
RUN pip install -r requirements.txt && opentelemetry-bootstrap -a install
ENV OTEL_EXPORTER_OTLP_PROTOCOL=http/protobuf
