"""Books shipments. Django keeps its connections for a minute; requests is at its defaults, but for one time-out."""
import os
import random
import time
from pathlib import Path

import requests
from django.core.cache import cache
from django.core.wsgi import get_wsgi_application
from django.db import connection
from django.http import HttpResponse, JsonResponse
from django.urls import path

from telemetry import calling, querying, serving


def traced(get_response):
    def middleware(request):
        with serving(request.method, request.path, request.headers) as answered:
            response = get_response(request)
            answered(getattr(request.resolver_match, "route", ""), response.status_code)
            return response
    return middleware


def fault(get_response):
    """The rig's switch: a file with "error", or with a delay in milliseconds."""
    def middleware(request):
        switch = Path(os.environ.get("FAULT", os.devnull)).read_text()
        if switch == "error":
            return HttpResponse(status=500)
        time.sleep(int(switch or 0) / 1000)
        return get_response(request)
    return middleware


def query(sql, *values):
    with connection.cursor() as cursor, querying("postgresql", os.environ["DB_HOST"], sql):
        cursor.execute(sql, values)
        return cursor.fetchone()[0]


def call(method, url, timeout=None):
    with calling(method, url) as (headers, checked):
        return checked(requests.request(method, url, headers=headers, timeout=timeout))


def book(request):
    rate = call("GET", f"{os.environ['RATES_URL']}/rates/{random.randrange(50)}", timeout=float(os.environ["RATES_TIMEOUT"]))
    number = query("insert into bookings (cents) values (%s + work(25)) returning id", rate["cents"])
    time.sleep(0.04 * random.lognormvariate(0, 0.3))  # prints the label
    call("POST", f"{os.environ['TRACKING_URL']}/events/{number}")
    return JsonResponse({"number": number})


def booking(request, number):
    return JsonResponse({"cents": query("select cents, work(15) from bookings where id = %s", number)})


def depots(request):
    with querying("redis", "redis", "GET ?"):
        return JsonResponse({"depots": cache.get_or_set("depots", ["north", "south", "harbour"])})


urlpatterns = [path("bookings", book), path("bookings/<int:number>", booking), path("depots", depots)]
application = get_wsgi_application()
