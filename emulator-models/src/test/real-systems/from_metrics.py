"""Lets a real Prometheus scrape a real system, measures the load that saturates it, and imports it from the metrics.

usage: from_metrics.py [SYSTEM]      by default all systems

The experiments are `metrics` and `saturation` of rig.py, one at a time; they need a quiet machine. ONLY=real leaves Cascade
out, and ONLY=recorded reuses the recordings in target/real-systems/SYSTEM. CASCADE names another executable than the repository's.
The scenario goes to target/real-systems/SYSTEM/from-metrics, and is compared with what the users saw, and with the import of the traces.
RECORD=true keeps Prometheus's answers in the system's folder.
"""
import contextlib
import csv
import gzip
import json
import os
import socket
import subprocess
import sys
import time
import urllib.request

import yaml

from rig import BORNE_SHARE, REPOSITORY, STEP_RATIO, System
from trial import build, measure

READY_SECONDS = 60
CASCADE = os.environ.get("CASCADE") or REPOSITORY / "cascade"


def summary(system, name):
    file = system.out / name
    if not file.exists():
        sys.exit(f"There is no recording ({file}). Maybe run without ONLY=recorded?")
    return json.loads(file.read_text())


@contextlib.contextmanager
def prometheus(system):
    """Yields the URL of a Prometheus on loopback that serves the recording and scrapes nothing."""
    with socket.create_server(("127.0.0.1", 0)) as free:
        address = f"127.0.0.1:{free.getsockname()[1]}"
    log, direct = system.out / "prometheus.log", urllib.request.build_opener(urllib.request.ProxyHandler({}))

    def is_ready():
        with contextlib.suppress(OSError), direct.open(f"http://{address}/-/ready", timeout=5):
            return True
        return False

    with open(log, "w") as file, subprocess.Popen(["prometheus", f"--config.file={os.devnull}", f"--web.listen-address={address}",
                                                   f"--storage.tsdb.path={system.out / 'metrics-prometheus'}"], stdout=file, stderr=file) as server:
        try:
            deadline = time.monotonic() + READY_SECONDS
            while not is_ready():
                if server.poll() is not None or time.monotonic() > deadline:
                    sys.exit(f"Prometheus did not start. See {log}.")
                time.sleep(0.2)
            yield f"http://{address}"
        finally:
            server.terminate()


def import_recording(system, period):
    answers = system.out / "metrics.json"
    with prometheus(system) as url:
        subprocess.run([CASCADE, "import", system.folder / "app", "--prometheus", url,
                        "--range", f"{period['end'] - period['start']}s", "--step", "10s", "--until", str(period["end"]),
                        "--save", answers, "--force", "--out", system.out / "from-metrics"], check=True)
    if os.environ.get("RECORD") == "true":
        (system.folder / "metrics.json.gz").write_bytes(gzip.compress(answers.read_bytes(), mtime=0))


def cascade(system, *arguments):
    said = subprocess.run([CASCADE, *arguments, "-q", "-o", "json", "--out", system.out / "runs"], stdout=subprocess.PIPE)
    return json.loads(said.stdout)


def shape(path):
    """Import names a path's parameters in its own way."""
    return path.split("/")[1], path.count("/")


def emulated(system, factor, seconds):
    """Runs the import at a factor of its load. Maps the shape of each path, and None for all, to its figures."""
    scenario, values = system.out / "from-metrics" / "scenario.yaml", system.out / "figures.yaml"
    spec = yaml.safe_load(scenario.read_text())["spec"]
    settings = {f"load.{load['name']}.rate": f"{factor * float(load['rate'][:-2]):.3f}/s" for load in spec["load"]}
    labels = {None: "", **{shape(load["path"]): '{load="%s"}' % load["name"] for load in spec["load"]}}
    figures = {"failed": "orElse(sum(total('http_client_requests_failed%(labels)s')), 0.0) / sum(total('http_client_requests_total%(labels)s'))",
               **{share: f"quantile({share}, 'http_client_request_duration_seconds%(labels)s')" for share in (0.5, 1 - BORNE_SHARE, 0.99)}}
    names = {(path, figure): f"figure_{number}_{other}" for number, path in enumerate(labels) for other, figure in enumerate(figures)}
    values.write_text(yaml.safe_dump({**settings, "duration": f"{10 + seconds}s", "warmup": "10s", "measurements": {
        name: figures[figure] % {"labels": labels[path]} for (path, figure), name in names.items()}}))
    result = cascade(system, "run", scenario, "--values", values, "--no-causes", "--no-why", "--no-report", "--no-metric-files")
    measured = result["measurements"]
    return {path: {figure: measured[names[path, figure]] for figure in figures} for path in labels}


def compare_latency(system):
    """Prints the users' own percentiles in the period that import took for the busiest, and returns its rate."""
    saved = json.loads((system.out / "metrics.json").read_text())
    begin, end = (saved["until"] - (saved["steps"] - saved["busiest"][key]) * saved["stepSeconds"] for key in ("from", "to"))
    rows = [row for row in csv.DictReader((system.out / "metrics.csv").read_text().splitlines()) if begin <= float(row["start"]) < end]
    predicted = emulated(system, 1, 300)
    for path in [None, *system.paths]:
        seconds = sorted(float(row["seconds"]) for row in rows if path in (None, row["path"]))
        own = predicted.get(path and shape(path))
        print(f"  {path or 'all':16}{len(seconds):5} requests", *(
            f"  p{100 * share:.0f} {1000 * seconds[int(share * len(seconds))]:5.0f} ms, "
            + (f"{100 * (own[share] / seconds[int(share * len(seconds))] - 1):+4.0f} %" if own else "no load") for share in (0.5, 0.99)))
    return len(rows) / (end - begin)


def compare_saturation(system, rate, borne):
    """Raises the scenario's load as the rig does, by the same steps and to the same harm."""
    factor = STEP_RATIO ** -4
    while factor < 10 and all(one["failed"] <= BORNE_SHARE and one[1 - BORNE_SHARE] <= 1 for one in emulated(system, factor * STEP_RATIO, 20).values()):
        factor *= STEP_RATIO
    real = borne and borne["requests_per_second"]
    print(f"  bears {real} requests/s; predicted {factor * rate:.0f}" + (f", {100 * (factor * rate / real - 1):+.0f} %" if real else ""))


def compare_findings(system):
    subprocess.run([CASCADE, "import", system.folder / "app", system.folder / "traces.jsonl.gz", "--force", "--out", system.out / "from-traces"],
                   stdout=subprocess.DEVNULL, check=True)
    for source in ("metrics", "traces"):
        audit = cascade(system, "audit", system.out / f"from-{source}" / "scenario.yaml", "--remedies", "0")
        print(f"  first findings from {source}:", ", ".join(finding["id"] for finding in audit["findings"][:3]))


def trial(system):
    """Returns whether both experiments were completed."""
    def load(step):
        return f"{step['factor']:g} times the load, with {step['machine_cpu_percent']} % of the machine's CPU"

    only = os.environ.get("ONLY")
    if only != "recorded":
        build(system)
        if not all(measure(system, [name]) for name in ("metrics", "saturation")):
            return False
    period, borne = summary(system, "metrics-period.json"), summary(system, "saturation.json")["borne"]
    print(f"{system.name}: the recording peaks at {load(period['plateau'])}", flush=True)
    print(f"{system.name}: it keeps up with {load(borne)}" if borne else f"{system.name}: it does not keep up with that peak", flush=True)
    if only != "real":
        import_recording(system, period)
        compare_saturation(system, compare_latency(system), borne)
        compare_findings(system)
    return True


if __name__ == "__main__":
    if len(sys.argv) > 2:
        sys.exit(__doc__)
    try:
        sys.exit(not all([trial(System(name)) for name in sys.argv[1:] or System.names()]))
    except subprocess.CalledProcessError as error:
        sys.exit(str(error))
    except FileNotFoundError as error:
        sys.exit(f"{error}. Maybe a program is missing: docs/evidence/real-systems.md lists them.")
