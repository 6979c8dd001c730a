"""The application that uWSGI runs in all cases. Its argument is a JSON file of paths.

A path does, in this order, what its keys say; times are seconds:

    cpu          computes until its thread has used that much CPU time
    sleep        sleeps; `exponential` sleeps for a random time with that mean, and `lognormal`
                 for one with that median and sigma
    call         GETs that path at `port`, on a new connection, with `timeout` and `retries`
    sql          sends that text to `port`, on a connection that its thread opens once and keeps

With OTEL_SERVICE_NAME set, it prints server and client spans as OTLP lines. As with the usual
tracers, a server span begins when a worker takes the request.
"""
import contextlib
import http.client
import json
import os
import random
import sys
import threading
import time

import psycopg2

with open(sys.argv[1], encoding="utf-8") as file:
    PATHS = json.load(file)
RANDOM = random.SystemRandom()  # workers are forked, and would share a seeded one
THREAD = threading.local()
CLIENT = ("127.0.0.3", 0)  # an address of its own, for the reason that Attempt.java gives
SERVICE = os.environ.get("OTEL_SERVICE_NAME")
SERVER_SPAN, CLIENT_SPAN = 2, 3


@contextlib.contextmanager
def span(kind, path, parent):
    """Takes and yields a header `traceparent`; yields None if nothing is traced."""
    if not SERVICE:
        yield None
        return
    trace, parent_id = parent.split("-")[1:3] if parent else (os.urandom(16).hex(), "")
    own = {"traceId": trace, "spanId": os.urandom(8).hex(), "parentSpanId": parent_id, "kind": kind,
           "name": "GET " + path, "startTimeUnixNano": str(time.time_ns())}
    try:
        yield f"00-{trace}-{own['spanId']}-01"
    except Exception:
        own["status"] = {"code": 2}
        raise
    finally:
        own["endTimeUnixNano"] = str(time.time_ns())
        resource = {"attributes": [{"key": "service.name", "value": {"stringValue": SERVICE}}]}
        line = json.dumps({"resourceSpans": [{"resource": resource, "scopeSpans": [{"spans": [own]}]}]})
        os.write(1, line.encode() + b"\n")


def call(work, parent):
    for _ in range(1 + work.get("retries", 0)):
        server = http.client.HTTPConnection("127.0.0.1", int(work["port"]), work["timeout"], CLIENT)
        deadline = time.monotonic() + work["timeout"]
        try:
            with span(CLIENT_SPAN, work["call"], parent) as own:
                server.request("GET", work["call"], headers={"traceparent": own} if own else {})
                server.sock.settimeout(max(deadline - time.monotonic(), 0.001))
                if server.getresponse().status == 200:
                    return True
        except (OSError, http.client.HTTPException):
            pass
        finally:
            server.close()
    return False


def query(work):
    try:
        if not hasattr(THREAD, "session") or THREAD.session.closed:
            THREAD.session = psycopg2.connect(
                f"postgresql://shop@127.0.0.1:{work['port']}/postgres?sslmode=disable&gssencmode=disable")
            THREAD.session.autocommit = True
        THREAD.session.cursor().execute(work["sql"])
        return True
    except psycopg2.Error:
        return False


def pause(work):
    if "lognormal" in work:
        median, sigma = work["lognormal"]
        return median * RANDOM.lognormvariate(0, sigma)
    return RANDOM.expovariate(1 / work["exponential"]) if "exponential" in work else work.get("sleep", 0)


def application(request, respond):
    work = PATHS[request["PATH_INFO"]]
    with span(SERVER_SPAN, request["PATH_INFO"], request.get("HTTP_TRACEPARENT")) as own:
        until = time.thread_time() + work.get("cpu", 0)
        while time.thread_time() < until:
            pass
        time.sleep(pause(work))
        succeeded = ("call" not in work or call(work, own)) and ("sql" not in work or query(work))
    respond("200 OK" if succeeded else "500 Internal Server Error", [("Content-Length", "0"), ("Connection", "close")])
    return []
