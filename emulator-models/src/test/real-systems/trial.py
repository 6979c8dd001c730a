"""Builds a real system, causes its faults, imports and audits it, and prints real beside predicted.

usage: trial.py [SYSTEM [EXPERIMENT...]]      by default all systems, each with new traces and all its experiments

AT_ONCE is the number of experiments side by side (2). RECORD=true keeps the figures and a sample of the traces in the
system's folder. ONLY=real leaves Cascade out, and ONLY=recorded the real programs. AUDIT names the JSON of an audit to
compare with, instead of a new one. Logs go to target/real-systems/SYSTEM.

PATCH=remedy.patch applies that file of the system's folder to the copy of app/ before the build. Then only the real
programs run, nothing is recorded, and logs go to target/real-systems/SYSTEM-remedy. The head of the patch names its experiment.
"""
import concurrent.futures
import csv
import gzip
import json
import os
import re
import shutil
import subprocess
import sys

import figures
from rig import HERE, PATCH, REPOSITORY, Experiment, System

SAMPLE_SECONDS = 20  # keeps a sample below 300 kB


def build(system):
    app = system.out / "app"
    shutil.copytree(system.folder / "app", app, dirs_exist_ok=True)
    if PATCH:
        subprocess.run(["patch", "-p1", "--forward", "--input", system.folder / PATCH], cwd=app, check=True)
    for command in system.description["build"]:
        subprocess.run(command, shell=True, cwd=app, check=True)


def measure(system, names):
    """Runs the experiments, and returns those that the rig completed."""
    def completes(name):
        print(f"{system.name}: {name}", file=sys.stderr)
        return subprocess.run([sys.executable, HERE / "rig.py", system.name, name], check=False).returncode == 0
    with concurrent.futures.ThreadPoolExecutor(int(os.environ.get("AT_ONCE", 2))) as pool:
        return [name for name, completed in zip(names, pool.map(completes, names)) if completed]


def sample(system):
    """Keeps the whole traces that begin in the middle of the record, without the paths of this machine."""
    exports = [json.loads(line) for line in (system.out / "traces.jsonl").read_text().splitlines()]
    resources = [resource for export in exports for resource in export["resourceSpans"]]
    scopes = [scope for resource in resources for scope in resource["scopeSpans"]]
    roots = {span["traceId"]: int(span["startTimeUnixNano"]) / 1e9 for scope in scopes for span in scope["spans"] if not span.get("parentSpanId")}
    middle = (min(roots.values()) + max(roots.values())) / 2
    for scope in scopes:
        scope["spans"] = [span for span in scope["spans"] if abs(roots.get(span["traceId"], 0) - middle) < SAMPLE_SECONDS / 2]
    for resource in resources:
        resource["scopeSpans"] = [scope for scope in resource["scopeSpans"] if scope["spans"]]
        resource["resource"]["attributes"] = [attribute for attribute in resource["resource"]["attributes"]
                                              if not re.match(r"process\.(command|executable)|host\.id", attribute["key"])]
    lines = [json.dumps({"resourceSpans": [resource]}, separators=(",", ":")) + "\n" for resource in resources if resource["scopeSpans"]]
    (system.folder / "traces.jsonl.gz").write_bytes(gzip.compress("".join(lines).encode(), mtime=0))


def recorded(system):
    file = system.folder / "figures.csv"
    return list(csv.DictReader(file.read_text().splitlines())) if file.exists() else []


def record(system, rows):
    merged = {(row["experiment"], row["endpoint"]): row for row in recorded(system) + rows}
    with open(system.folder / "figures.csv", "w", newline="") as file:
        out = csv.DictWriter(file, rows[0], lineterminator="\n")
        out.writeheader()
        out.writerows(merged.values())


def audit(system, traces):
    if "AUDIT" in os.environ:
        with open(os.environ["AUDIT"]) as file:
            return json.load(file)
    cascade, imported = REPOSITORY / "cascade", system.out / "imported"
    subprocess.run([cascade, "import", system.folder / "app", traces, "--force", "--out", imported], check=True)
    return json.loads(subprocess.run([cascade, "audit", imported / "scenario.yaml", "--budget", "200", "--remedies", "0", "-o", "json",
                                      "--out", system.out / "audits"], stdout=subprocess.PIPE, check=True).stdout)


def trial(system, names):
    """Returns whether all experiments were completed."""
    only, traces, done = "real" if PATCH else os.environ.get("ONLY"), system.folder / "traces.jsonl.gz", names
    for name in names:
        if name != "traces":
            Experiment.parse(name, system)
    if only == "recorded":
        rows = [row for row in recorded(system) if row["experiment"] in names]
    else:
        build(system)
        done = measure(system, [name for name in names if name == "traces"]) + measure(system, [name for name in names if name != "traces"])
        rows = [row for name in done if name != "traces" for row in figures.measured(system, name)]
        if "traces" in done:
            traces = system.out / "traces.jsonl"
        if os.environ.get("RECORD") == "true" and not PATCH:
            if "traces" in done:
                sample(system)
            if rows:
                record(system, rows)
    figures.compare(system, rows, None if only == "real" else audit(system, traces))
    return len(done) == len(names)


if __name__ == "__main__":
    systems = [System(name) for name in sys.argv[1:2] or System.names()]
    try:
        sys.exit(not all([trial(system, sys.argv[2:] or ["traces", *system.experiments]) for system in systems]))
    except subprocess.CalledProcessError as error:
        sys.exit(f"{error} Maybe a program is missing: docs/evidence/real-systems.md lists them.")
