"""Issues the ticket of each order in the queue. With SWEEP=yes, also of any that it has missed."""

import os
from contextlib import closing

import psycopg2  # type: ignore[import-untyped]
import redis  # type: ignore[import-not-found]

ISSUE = "insert into tickets select id from orders where id = %s or %s on conflict do nothing"
SWEEPS = os.environ["SWEEP"] == "yes"

cache = redis.Redis.from_url(os.environ["REDIS_URL"])
with closing(psycopg2.connect(os.environ["DATABASE_URL"])) as db, db.cursor() as rows:
    while True:
        taken = cache.brpop(["unprinted"], timeout=20)
        if taken or SWEEPS:
            rows.execute(ISSUE, (int(taken[1]) if taken else 0, SWEEPS))
            db.commit()
