"""Keeps the events of each parcel. SQLAlchemy's pool is at its defaults."""
import os
import time
from pathlib import Path

from flask import Flask, abort
from sqlalchemy import create_engine, text

app = Flask(__name__)
engine = create_engine(os.environ["DATABASE_URL"])


@app.before_request
def fault():
    """The rig's switch: a file with "error", or with a delay in milliseconds."""
    switch = Path(os.environ.get("FAULT", os.devnull)).read_text()
    if switch == "error":
        abort(500)
    time.sleep(int(switch or 0) / 1000)


def record(number, kind):
    with engine.begin() as db:
        db.execute(text("insert into events (parcel, kind, cost) values (:number, :kind, work(15))"), {"number": number, "kind": kind})
    return {"recorded": kind}


@app.get("/events/<int:number>")
def events(number):
    with engine.connect() as db:
        return {"events": db.scalar(text("select count(*), work(20) from events where parcel = :number"), {"number": number})}


@app.post("/events/<int:number>")
def announce(number):
    return record(number, "booked")


@app.post("/scans/<int:number>")
def scan(number):
    return record(number, "scanned")
