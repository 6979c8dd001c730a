"""Spans and histograms for the Python services, with the names and attributes of OpenTelemetry's semantic conventions."""
import contextlib
import os
import time
from urllib.parse import urlsplit

from opentelemetry import propagate, trace

if os.environ.get("OTEL_EXPORTER_OTLP_ENDPOINT"):
    from opentelemetry.exporter.otlp.proto.http.trace_exporter import OTLPSpanExporter
    from opentelemetry.sdk.trace import TracerProvider
    from opentelemetry.sdk.trace.export import BatchSpanProcessor
    provider = TracerProvider()
    provider.add_span_processor(BatchSpanProcessor(OTLPSpanExporter()))
    trace.set_tracer_provider(provider)
tracer = trace.get_tracer("parcels.telemetry")

HTTP_BUCKETS = (0.005, 0.01, 0.025, 0.05, 0.075, 0.1, 0.25, 0.5, 0.75, 1, 2.5, 5, 7.5, 10)
DB_BUCKETS = (0.001, 0.005, 0.01, 0.05, 0.1, 0.5, 1, 5, 10)
HISTOGRAMS = {
    "http.server.request.duration": (HTTP_BUCKETS, ["http.request.method", "http.route", "http.response.status_code", "url.scheme", "error.type"]),
    "http.client.request.duration": (HTTP_BUCKETS, ["http.request.method", "server.address", "server.port", "http.response.status_code", "error.type"]),
    "db.client.operation.duration": (DB_BUCKETS, ["db.system.name", "db.operation.name", "server.address", "error.type"])}
histograms = {}
if os.environ.get("METRICS_ADDRESS"):
    from prometheus_client import CollectorRegistry, Histogram, multiprocess, start_http_server
    os.makedirs(os.environ["PROMETHEUS_MULTIPROC_DIR"], exist_ok=True)
    histograms = {name: Histogram(name.replace(".", "_"), name, [key.replace(".", "_") for key in keys], unit="seconds", buckets=buckets)
                  for name, (buckets, keys) in HISTOGRAMS.items()}
    registry = CollectorRegistry()
    multiprocess.MultiProcessCollector(registry)
    address, port = os.environ["METRICS_ADDRESS"].split(":")
    with contextlib.suppress(OSError):  # the first worker gets the port, and serves the sums of all
        start_http_server(int(port), address, registry)


@contextlib.contextmanager
def timed(name, attributes):
    """Records the duration in a histogram, with the attributes as they are at the end."""
    begin = time.perf_counter()
    try:
        yield
    except Exception as error:
        attributes.setdefault("error.type", type(error).__name__)
        raise
    finally:
        if histograms:
            histograms[name].labels(*(attributes.get(key, "") for key in HISTOGRAMS[name][1])).observe(time.perf_counter() - begin)


@contextlib.contextmanager
def serving(method, path, headers):
    """Yields a function that takes the route and the status of the answer."""
    attributes = {"http.request.method": method, "url.path": path, "url.scheme": "http"}
    with (tracer.start_as_current_span(method, propagate.extract(headers), trace.SpanKind.SERVER, attributes) as span,
          timed("http.server.request.duration", attributes)):
        def answered(route, status):
            span.update_name(f"{method} {route}")
            attributes.update({"http.route": route, "http.response.status_code": status})
            span.set_attributes(attributes)
            if status >= 500:
                span.set_status(trace.StatusCode.ERROR)
                attributes["error.type"] = status
        yield answered


@contextlib.contextmanager
def calling(method, url):
    """Yields the headers to send, and a function that takes the response and raises for its status."""
    server = urlsplit(url)
    attributes = {"http.request.method": method, "url.full": url, "server.address": server.hostname, "server.port": server.port}
    with (tracer.start_as_current_span(method, kind=trace.SpanKind.CLIENT, attributes=attributes) as span,
          timed("http.client.request.duration", attributes)):
        def checked(response):
            span.set_attribute("http.response.status_code", response.status_code)
            attributes["http.response.status_code"] = response.status_code
            if response.status_code >= 400:
                attributes["error.type"] = response.status_code
            response.raise_for_status()
            return response.json()
        headers = {}
        propagate.inject(headers)
        yield headers, checked


@contextlib.contextmanager
def querying(system, host, statement):
    operation = statement.split()[0].upper()
    attributes = {"db.system.name": system, "db.operation.name": operation, "db.query.text": statement, "server.address": host}
    with (tracer.start_as_current_span(operation, kind=trace.SpanKind.CLIENT, attributes=attributes),
          timed("db.client.operation.duration", attributes)):
        yield
