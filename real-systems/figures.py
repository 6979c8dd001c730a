"""The figures of a real experiment, an audit's prediction of it, and the table that compares them."""
import collections
import csv
import re

OUTAGE_PERCENT = 10
WINDOW_SECONDS = 10  # as in an audit's matrix
Request = collections.namedtuple("Request", "start seconds failed")


def measured(system, name):
    """Yields a row of figures.csv for each path, from the rig's record of an experiment."""
    length = int(name.rsplit("-", 1)[1])
    with open(system.out / f"{name}.csv") as file:
        rows = list(csv.DictReader(file))
    for path, settings in system.paths.items():
        requests = [Request(float(row["start"]), float(row["seconds"]), row["status"] != "200") for row in rows if row["path"] == path]
        during = [request for request in requests if 0 <= request.start < length]
        windows = [[request.failed or request.seconds > settings["slow"] for request in requests
                    if 0 <= request.start + request.seconds - begin < WINDOW_SECONDS] for begin in range(int(requests[-1].start))]
        yield {"experiment": name, "endpoint": path, "real_requests_during_fault": len(during),
               "real_failed_percent": round(100 * sum(request.failed for request in during) / max(1, len(during))),
               "real_failed_or_slow_worst_10s_percent": round(100 * max(sum(window) / len(window) for window in windows if len(window) >= 10)),
               "real_recovery_s": max([0] + [round(request.start - length, 1) for request in requests if request.failed or request.seconds > 1]),
               "real_lost_s": round(sum(request.failed for request in requests) / settings["rate"], 1)}


def compare(system, rows, audit):
    for row in rows:
        print(*row.values())
