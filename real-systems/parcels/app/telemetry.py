"""Spans for the Python services: OpenTelemetry's SDK, with the attributes of its semantic conventions."""
import contextlib
import os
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


@contextlib.contextmanager
def serving(method, path, headers):
    """Yields a function that takes the route and the status of the answer."""
    attributes = {"http.request.method": method, "url.path": path, "url.scheme": "http"}
    with tracer.start_as_current_span(method, propagate.extract(headers), trace.SpanKind.SERVER, attributes) as span:
        def answered(route, status):
            span.update_name(f"{method} {route}")
            span.set_attributes({"http.route": route, "http.response.status_code": status})
            if status >= 500:
                span.set_status(trace.StatusCode.ERROR)
        yield answered


@contextlib.contextmanager
def calling(method, url):
    """Yields the headers to send, and a function that takes the response and raises for its status."""
    server = urlsplit(url)
    attributes = {"http.request.method": method, "url.full": url, "server.address": server.hostname, "server.port": server.port}
    with tracer.start_as_current_span(method, kind=trace.SpanKind.CLIENT, attributes=attributes) as span:
        def checked(response):
            span.set_attribute("http.response.status_code", response.status_code)
            response.raise_for_status()
            return response.json()
        headers = {}
        propagate.inject(headers)
        yield headers, checked


def querying(system, host, statement):
    operation = statement.split()[0].upper()
    return tracer.start_as_current_span(operation, kind=trace.SpanKind.CLIENT, attributes={
        "db.system.name": system, "db.operation.name": operation, "db.query.text": statement, "server.address": host})
