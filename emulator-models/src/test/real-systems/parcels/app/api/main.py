"""The public API. httpx and redis-py are at their defaults."""
import asyncio
import os
from pathlib import Path

import httpx
import redis.asyncio
from fastapi import Depends, FastAPI, HTTPException

from telemetry import calling, querying, serving

BOOKINGS, TRACKING, RATES = (os.environ[name + "_URL"] for name in ("BOOKINGS", "TRACKING", "RATES"))


async def fault():
    """The rig's switch: a file with "error", or with a delay in milliseconds."""
    switch = Path(os.environ.get("FAULT", os.devnull)).read_text()
    if switch == "error":
        raise HTTPException(500)
    if switch:
        await asyncio.sleep(int(switch) / 1000)


app = FastAPI(dependencies=[Depends(fault)])
client = httpx.AsyncClient()
cache = redis.asyncio.from_url(os.environ["REDIS_URL"])


def traced(app):
    async def middleware(scope, receive, send):
        if scope["type"] != "http":
            return await app(scope, receive, send)
        with serving(scope["method"], scope["path"], {}) as answered:
            async def report(message):
                if message["type"] == "http.response.start":
                    answered(getattr(scope.get("route"), "path", ""), message["status"])
                await send(message)
            await app(scope, receive, report)
    return middleware


app.add_middleware(traced)


async def call(method, url):
    try:
        with calling(method, url) as (headers, checked):
            return checked(await client.request(method, url, headers=headers))
    except httpx.HTTPError as error:
        raise HTTPException(502, type(error).__name__) from error


@app.get("/quotes/{postcode}")
async def quote(postcode: int):
    zone = postcode % 50
    with querying("redis", "redis", "GET ?"):
        cents = await cache.get(f"quote:{zone}")
    if cents is None:
        cents = (await call("GET", f"{RATES}/rates/{zone}"))["cents"]
        with querying("redis", "redis", "SET ? ? EX ?"):
            await cache.set(f"quote:{zone}", cents, ex=int(os.environ["QUOTE_TTL_SECONDS"]))
    return {"cents": int(cents)}


@app.post("/shipments")
async def book():
    return await call("POST", f"{BOOKINGS}/bookings")


@app.get("/shipments/{number}")
async def shipment(number: int):
    booking, events = await asyncio.gather(
        call("GET", f"{BOOKINGS}/bookings/{number}"), call("GET", f"{TRACKING}/events/{number}"), return_exceptions=True)
    if isinstance(booking, Exception):
        raise booking
    return {"booking": booking, "events": None if isinstance(events, Exception) else events}


@app.get("/track/{number}")
async def track(number: int):
    return await call("GET", f"{TRACKING}/events/{number}")


@app.get("/depots")
async def depots():
    return await call("GET", f"{BOOKINGS}/depots")
