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


def millis(duration):
    units = {"ms": 1, "s": 1000, "m": 60000}
    return round(sum(float(number) * units[unit] for number, unit in re.findall(r"([\d.]+)(ms|s|m)", duration)))


def rig_name(faults):
    """Returns the rig's name for the faults of an audit's experiment, or None if the rig cannot cause them."""
    fault, settings = faults[0], faults[0]["settings"]
    if all(each["action"] == "change-rate" for each in faults):
        return f"none-load-{settings['rate'].removesuffix('x')}-{fault['seconds']:g}"
    kind = {"crash": "down" if fault.get("process") else "silent", "pause": "pause", "error": "error", "slow": "slow", "delay": "delay"}.get(fault["action"])
    value = millis(settings.get("extra") or settings.get("latency") or "")
    return f"{fault['target']}-{kind}-{value}-{fault['seconds']:g}" if kind and len(faults) == 1 else None


def predicted(system, audit):
    """Maps each experiment of the audit to its harms by path. Import names a path's parameters in its own way."""
    def shape(path):
        return path.split("/")[1], path.count("/")
    paths = {shape(path): path for path in system.paths}
    return {rig_name(trial["faults"]): {paths.get(shape(harm["flow"]["path"])): harm for harm in trial["harms"]}
            for trial in audit["findings"] + audit["experiments"]}


def compare(system, rows, audit):
    """Prints each path that was harmed on either side, and counts the outages. The audit may be None."""
    predictions, verdicts = predicted(system, audit) if audit else {}, collections.Counter()
    print(f"{system.name:26}{'path':16}{'real: failed':>13}{'or slow':>9}  {'audit':14}outage")
    for row in rows:
        name, path, failed, harmed = (row[key] for key in ("experiment", "endpoint", "real_failed_percent", "real_failed_or_slow_worst_10s_percent"))
        harm = predictions.get(name, {}).get(path)
        is_real = int(failed) >= OUTAGE_PERCENT
        is_predicted = bool(harm) and harm["isFailure"] and 100 * harm["worstShare"] >= OUTAGE_PERCENT
        verdict = {(True, True): "found", (True, False): "missed", (False, True): "invented"}.get((is_real, is_predicted), "no outage")
        if name not in predictions:
            verdict = "not tried" if is_real and audit else ""
        if audit and (is_real or is_predicted) and name.rsplit("-", 3)[0] not in ["none", *system.paths[path]["uses"]]:
            verdict += " (spreads)"
        verdicts[verdict] += 1
        if is_real or harm:
            prediction = f"{100 * harm['worstShare']:3.0f} % {'fail' if harm['isFailure'] else 'slow'}" if harm else ""
            print(f"{name:26}{path:16}{failed:>11} %{harmed:>7} %  {prediction:14}{verdict}")
    print(", ".join(f"{verdict}: {count}" for verdict, count in sorted(verdicts.items()) if verdict))
