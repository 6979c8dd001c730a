"""Keeps the events of each parcel. SQLAlchemy's pool is at its defaults."""
import os
import time
from pathlib import Path

from flask import Flask, abort, request
from sqlalchemy import create_engine, text

from telemetry import querying, serving


class TracedFlask(Flask):
    def full_dispatch_request(self):
        with serving(request.method, request.path, request.headers) as answered:
            response = super().full_dispatch_request()
            answered(str(request.url_rule), response.status_code)
            return response


app = TracedFlask(__name__)
engine = create_engine(os.environ["DATABASE_URL"])


@app.before_request
def fault():
    """The rig's switch: a file with "error", or with a delay in milliseconds."""
    switch = Path(os.environ.get("FAULT", os.devnull)).read_text()
    if switch == "error":
        abort(500)
    time.sleep(int(switch or 0) / 1000)


def query(sql, **values):
    with engine.begin() as db, querying("postgresql", engine.url.host, sql):
        return db.scalar(text(sql), values)


def record(number, kind):
    query("insert into events (parcel, kind, cost) values (:number, :kind, work(15)) returning parcel", number=number, kind=kind)
    return {"recorded": kind}


@app.get("/events/<int:number>")
def events(number):
    return {"events": query("select count(*), work(20) from events where parcel = :number", number=number)}


@app.post("/events/<int:number>")
def announce(number):
    return record(number, "booked")


@app.post("/scans/<int:number>")
def scan(number):
    return record(number, "scanned")
