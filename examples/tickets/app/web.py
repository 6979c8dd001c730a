"""Stores an order, and leaves its ticket to the worker."""

import os
from contextlib import closing
from http.server import BaseHTTPRequestHandler, HTTPServer

import psycopg2  # type: ignore[import-untyped]
import redis  # type: ignore[import-not-found]


class Orders(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        with closing(psycopg2.connect(os.environ["DATABASE_URL"])) as db, db.cursor() as rows:
            rows.execute("insert into orders (seat) values ('A1') returning id")
            (order,) = rows.fetchall()[0]
            db.commit()
        with redis.Redis.from_url(os.environ["REDIS_URL"]) as cache:
            cache.lpush("unprinted", order)
        self.send_response(201)
        self.end_headers()


HTTPServer(("", 8000), Orders).serve_forever()
