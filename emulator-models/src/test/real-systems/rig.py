"""Runs one experiment on a fresh copy of a real system. usage: rig.py SYSTEM EXPERIMENT

The services of SYSTEM/app/compose.yaml run as plain processes, with its commands and variables. Each has a loopback
address of its own in a new network namespace, so several experiments can run side by side. That needs root.

An experiment is `traces`, which records 60 s of them, or PART-FAULT-VALUE-SECONDS, which records every request:

    down    SIGKILL, and a new start at the end     slow    VALUE ms more work for each request or query
    pause   SIGSTOP                                 delay   a proxy holds answers back for VALUE ms
    error   status 500, or an SQL error             load    VALUE times the load; PART is `none`
    silent  as down, and packets from and to its address are dropped

In two more experiments the parts keep metrics, and a Prometheus scrapes them. Each leaves its requests in NAME.csv, with
epoch times, and Prometheus's data in NAME-prometheus/. Both need the machine for themselves.

    metrics     the load rises from half to the peak, stays for a sixth of the time, and falls; see metrics-period.json.
                RECORDING_SECONDS (360) shortens it for a smoke test, and the warm-up of both in proportion.
    saturation  the load rises from the peak in steps until the system no longer keeps up; see saturation.json

SYSTEM/system.yaml adds what Docker, the images and the users would provide:

    build        shell commands, run once in a copy of app/
    tracer       texts that are removed from commands and variables, unless traces are recorded
    environment  variables of all parts
    parts        in the order of their start: `port`, and optionally `command`, `environment`, `user`, shell commands for
                 `setup` (before the start) and `init` (after it), and `switch`. That sets the faults slow and error: a
                 shell command, `proxy` for a single-threaded server, or `none`. By default the part reads the file $FAULT.
                 `metrics` has the `pages` to scrape, as PORT/PATH, and the `environment` that turns them on.
    metrics      the load factor at the `peak`, and the seconds of `warm-up` at that load
    paths        `method`, `rate` per second, the parts that it `uses` with its entry first, and the seconds that count as `slow`
    experiments  the faults of a whole trial
"""
import asyncio
import base64
import collections
import contextlib
import csv
import dataclasses
import gzip
import http.server
import itertools
import json
import os
import random
import re
import shlex
import shutil
import signal
import subprocess
import sys
import threading
import urllib.request
from pathlib import Path
from time import monotonic, process_time, time

import yaml

HERE = Path(__file__).resolve().parent
REPOSITORY = HERE.parents[3]
PATIENCE_SECONDS = 10
TRACE_SECONDS = 60
START_SECONDS = 300  # a system that is not healthy by then fails the experiment
RECOVERY_SECONDS = 120  # the record ends then, also if the system has not recovered
COLLECTOR = ("127.0.0.1", 4318)
PATCH = os.environ.get("PATCH")  # see trial.py
PROMETHEUS, PROCESS_EXPORTER = "127.0.0.1:9090", "127.0.0.1:9256"
WITHOUT_MACHINE_PATHS = [{"action": "labeldrop", "regex": "process_command.*|process_executable_path|host_id"},
                         {"action": "drop", "source_labels": ["__name__"], "regex": "disk_.*"}]  # as saved answers are committed
RECORDING_SECONDS = int(os.environ.get("RECORDING_SECONDS", 360))
LEAD_SECONDS = 40  # scraped at the lowest load before the recording, for the windows of its first rates
LOWEST_FACTOR = 0.5
STEP_SECONDS, STEP_RATIO = 12, 1.08
BORNE_SHARE = 0.05  # of a path's requests may fail or take over a second


@dataclasses.dataclass(frozen=True)
class Experiment:
    part: str
    fault: str
    value: int
    seconds: int

    @staticmethod
    def parse(name, system):
        match = re.fullmatch(r"(.+)-(down|silent|pause|error|slow|delay|load)-(\d+)-([1-9]\d*)", name)
        if not match or match[1] not in (["none"] if match[2] == "load" else system.parts):
            sys.exit(f"There is no experiment ({name}) for {system.name}. Maybe traces, or one like {system.experiments[0]}?")
        switch = system.parts.get(match[1], {}).get("switch")
        if (match[2], switch) in (("slow", "none"), ("error", "none"), ("error", "proxy")):
            sys.exit(f"The part {match[1]} has no switch for the fault ({match[2]}). Maybe down, pause or delay?")
        return Experiment(match[1], match[2], int(match[3]), int(match[4]))


class System:
    def __init__(self, name):
        self.name, self.folder = name, HERE / name
        self.out = REPOSITORY / "target/real-systems" / (f"{name}-{Path(PATCH).stem}" if PATCH else name)
        if not (self.folder / "system.yaml").exists():
            sys.exit(f"There is no system ({name}). Maybe {' or '.join(System.names())}?")
        self.description = yaml.safe_load((self.folder / "system.yaml").read_text())
        self.parts, self.paths, self.experiments = (self.description[key] for key in ("parts", "paths", "experiments"))

    @staticmethod
    def names():
        return sorted(file.parent.name for file in HERE.glob("*/system.yaml"))

    def address(self, part):
        return f"127.0.0.{10 + list(self.parts).index(part)}"


class Part:
    """One service: its processes, and the proxy in front of them if the experiment needs one."""

    def __init__(self, system, name, tmp, log, traced, proxied, scraped):
        self.name, self.tmp, self.log, self.proxied = name, tmp, log, proxied
        service = yaml.safe_load((system.out / "app/compose.yaml").read_text())["services"][name]  # of the copy, which may be patched
        self.settings = {**service, **system.parts[name]}
        self.public, self.port = system.address(name), self.settings["port"]
        self.address = self.public.replace("127.0.0.", "127.0.1.") if proxied else self.public
        self.removed = [] if traced else system.description["tracer"]
        self.folder = system.out / "app" / self.settings.get("build", ".")
        variables = {"OTEL_METRICS_EXPORTER": "none", "OTEL_LOGS_EXPORTER": "none", **system.description.get("environment", {}),
                     **service.get("environment", {}), **system.parts[name].get("environment", {})}
        self.environment = {"PATH": os.environ["PATH"], "HOME": str(tmp), "FAULT": str(tmp / f"{name}.fault"),
                            **{key: self.fill(value) for key, value in variables.items()}}
        if scraped:  # these may name the tracer, which also keeps metrics
            self.environment |= {key: self.locate(value) for key, value in self.settings.get("metrics", {}).get("environment", {}).items()}
        self.process, self.supervisor = None, None
        self.delay_seconds = self.work_seconds = 0
        self.only_thread = asyncio.Lock()

    def fill(self, text):
        for word in self.removed:
            text = text.replace(word, "")
        return self.locate(text)

    def locate(self, text):
        return text.replace("0.0.0.0", self.address).replace("{address}", self.address).replace("{tmp}", str(self.tmp))

    async def spawn(self, words, as_user):
        user = self.settings.get("user") if as_user else None
        return await asyncio.create_subprocess_exec(*words, cwd=self.tmp if user else self.folder, user=user, env=self.environment,
                                                    stdin=subprocess.DEVNULL, stdout=self.log, stderr=self.log, start_new_session=True)

    async def shell(self, command, as_user=False):
        return await (await self.spawn(["sh", "-c", self.fill(command)], as_user)).wait() == 0

    async def boot(self):
        Path(self.environment["FAULT"]).write_text("")
        if not await self.shell(self.settings.get("setup", ":"), as_user=True):
            raise RuntimeError(f"The setup of {self.name} failed.")
        if self.proxied:
            await asyncio.start_server(self.relay, self.public, self.port, backlog=4096)
        self.start()
        while True:
            with contextlib.suppress(OSError):
                (await asyncio.open_connection(self.address, self.port))[1].close()
                if await self.shell(self.settings.get("init", ":")):
                    return
            await asyncio.sleep(0.5)

    def start(self):
        async def supervise():  # as `restart: unless-stopped` does
            while True:
                self.process = await self.spawn(shlex.split(self.fill(self.settings["command"])), as_user=True)
                print(f"rig: {self.name} exited by itself with {await self.process.wait()}", file=self.log, flush=True)
                await asyncio.sleep(0.1)
        self.supervisor = asyncio.create_task(supervise())

    def signal(self, number):
        """Signals the part's process and all its descendants."""
        family = [self.process.pid]
        for pid in family:
            with contextlib.suppress(OSError):  # it has ended
                for children in Path(f"/proc/{pid}/task").glob("*/children"):
                    family += map(int, children.read_text().split())
                os.kill(pid, number)

    async def fault(self, experiment, on):
        value, switch = experiment.value if on else 0, self.settings.get("switch")
        error = on and experiment.fault == "error"
        if experiment.fault == "silent":
            rules = f"chain in {{ type filter hook input priority 0; ip daddr {self.address} drop; ip saddr {self.address} drop; }}"
            subprocess.run(["nft", f"table ip rig {{ {rules}; }}" if on else "delete table ip rig"], check=True)
        if experiment.fault == "pause":
            self.signal(signal.SIGSTOP if on else signal.SIGCONT)
        elif experiment.fault in ("down", "silent") and on:
            self.supervisor.cancel()
            self.signal(signal.SIGKILL)
        elif experiment.fault in ("down", "silent"):
            self.start()
        elif experiment.fault == "delay":
            self.delay_seconds = value / 1000
        elif switch == "proxy":
            self.work_seconds = value / 1000
        elif switch:
            if not await self.shell(switch.replace("{millis}", str(-1 if error else value))):
                raise RuntimeError(f"The switch of {self.name} failed.")
        else:
            Path(self.environment["FAULT"]).write_text("error" if error else str(value or ""))

    async def relay(self, from_client, to_client):
        answers = asyncio.Queue(1000)  # when it is full, the server's socket is not read

        async def forward():
            with contextlib.suppress(OSError), contextlib.closing(to_server):
                while data := await from_client.read(65536):
                    if self.work_seconds:
                        async with self.only_thread:
                            await asyncio.sleep(self.work_seconds)
                    to_server.write(data)

        async def collect():
            with contextlib.suppress(OSError):
                while data := await from_server.read(65536):
                    await answers.put((monotonic() + self.delay_seconds, data))
            await answers.put((0, b""))

        async def deliver():
            while (answer := await answers.get())[1]:
                await asyncio.sleep(answer[0] - monotonic())
                to_client.write(answer[1])
            to_client.close()

        with contextlib.suppress(OSError), contextlib.closing(to_client):
            from_server, to_server = await asyncio.open_connection(self.address, self.port)
            await asyncio.gather(forward(), collect(), deliver())


class Users:
    """An open loop with Poisson arrivals. Each request has a connection of its own."""

    def __init__(self, system, log):
        self.system, self.log, self.factor, self.requests, self.tasks = system, log, 1, [], set()
        for path in system.paths:
            self.keep(self.arrive(path))

    def keep(self, coroutine):
        task = asyncio.create_task(coroutine)
        self.tasks.add(task)
        task.add_done_callback(self.tasks.discard)

    async def arrive(self, path):
        chance, due = random.Random(path), monotonic()
        while True:
            due += chance.expovariate(self.system.paths[path]["rate"] * self.factor)
            await asyncio.sleep(due - monotonic())
            self.keep(self.request(path, path.replace(":id", str(chance.randint(1, 1000)))))

    async def request(self, path, url):
        row = {"path": path, "start": monotonic(), "seconds": None, "status": None}
        self.requests.append(row)
        entry, method = self.system.paths[path]["uses"][0], self.system.paths[path].get("method", "GET")
        try:
            async with asyncio.timeout(PATIENCE_SECONDS):
                reader, writer = await asyncio.open_connection(self.system.address(entry), self.system.parts[entry]["port"])
                with contextlib.closing(writer):
                    writer.write(f"{method} {url} HTTP/1.1\r\nHost: {entry}\r\nContent-Length: 0\r\nConnection: close\r\n\r\n".encode())
                    row["status"] = (await reader.read())[9:12].decode() or "closed"
        except OSError as error:
            row["status"] = type(error).__name__
        row["seconds"] = monotonic() - row["start"]

    def harmed_shares(self, begin, end):
        """Maps each path to the share of its requests that failed or took over a second. `end` must be a second ago."""
        harmed = collections.defaultdict(list)
        for row in self.requests:
            if begin <= row["start"] < end:
                harmed[row["path"]].append(row["status"] != "200" or row["seconds"] > 1)
        return {path: round(sum(each) / len(each), 3) for path, each in sorted(harmed.items())}

    def write(self, file, since, origin, digits=3):
        """Writes the finished requests that began after `since`, with times counted from `origin`."""
        with open(file, "w", newline="") as stream:
            out = csv.writer(stream)
            out.writerow(["path", "start", "seconds", "status"])
            out.writerows([row["path"], f"{row['start'] - origin:.3f}", f"{row['seconds']:.{digits}f}", row["status"]]
                          for row in self.requests if row["start"] > since and row["status"])

    async def healthy(self):
        """Returns when all requests of five seconds have succeeded, each within a second."""
        while True:
            await asyncio.sleep(1)
            recent = [row for row in self.requests if 1 < monotonic() - row["start"] < 6]
            harmed = collections.Counter(f"{row['path']}: {'slow' if row['status'] in (None, '200') else row['status']}"
                                         for row in recent if row["status"] != "200" or row["seconds"] > 1)
            if len(recent) > 100 and not harmed:
                return
            print(f"rig: waiting for health, {len(recent)} requests, harmed: {dict(harmed)}", file=self.log, flush=True)


class Collector(http.server.BaseHTTPRequestHandler):
    """Turns OTLP exports into lines of JSON, as the file exporter of OpenTelemetry's collector does."""

    lines = []

    def do_POST(self):
        from google.protobuf.json_format import MessageToDict
        from opentelemetry.proto.collector.trace.v1.trace_service_pb2 import ExportTraceServiceRequest
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if self.headers.get("Transfer-Encoding") == "chunked":
            while size := int(self.rfile.readline(), 16):
                body += self.rfile.read(size + 2)[:-2]
            self.rfile.readline()
        if self.headers.get("Content-Encoding") == "gzip":
            body = gzip.decompress(body)
        export = MessageToDict(ExportTraceServiceRequest.FromString(body), use_integers_for_enums=True)
        self.lines.append(re.sub(r'("(?:traceId|spanId|parentSpanId)":")([^"]*)', lambda id: id[1] + base64.b64decode(id[2]).hex(),
                                 json.dumps(export, separators=(",", ":"))) + "\n")
        self.send_response(200)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *_):
        pass


class CpuUse:
    """Measures from its creation, in percent of all cores."""

    def __init__(self):
        self.ticks, self.rig_seconds, self.begin = self.machine_ticks(), process_time(), monotonic()

    @staticmethod
    def machine_ticks():
        return [int(word) for word in Path("/proc/stat").read_text().split()[1:9]]

    def figures(self):
        user, nice, kernel, idle, waiting, hard, soft, stolen = (now - then for now, then in zip(self.machine_ticks(), self.ticks))
        busy = user + nice + kernel + hard + soft + stolen
        return {"machine_cpu_percent": round(100 * busy / (busy + idle + waiting)),
                "rig_cpu_percent": round(100 * (process_time() - self.rig_seconds) / (monotonic() - self.begin) / os.cpu_count())}


@contextlib.asynccontextmanager
async def scraping(parts, data, tmp, log):
    """Runs Prometheus, with a job for each part that has metrics, and an exporter of every part's CPU and memory."""
    def job(name, pages):
        return {"job_name": name, "metric_relabel_configs": WITHOUT_MACHINE_PATHS,
                "static_configs": [{"targets": [target], "labels": {"__metrics_path__": f"/{path}"}}
                                   for target, path in (page.split("/", 1) for page in pages)]}

    def up():
        with contextlib.suppress(OSError), urllib.request.urlopen(f"http://{PROMETHEUS}/api/v1/targets", timeout=5) as answer:
            return {target["scrapeUrl"] for target in json.load(answer)["data"]["activeTargets"] if target["health"] == "up"}
        return set()

    pages = {name: [f"{name}:{page}" for page in part.settings["metrics"]["pages"]] for name, part in parts.items() if "metrics" in part.settings}
    pages["process-exporter"] = [f"{PROCESS_EXPORTER}/metrics"]
    # The exporter sees only this namespace, where the program tells a part from the others. Children count with their parent.
    programs = {Path(part.settings["command"].split()[0]).name: name for name, part in parts.items()}
    if len(programs) < len(parts):
        raise RuntimeError("Two parts run the same program, so the process exporter cannot tell them apart.")
    (tmp / "processes.yaml").write_text(yaml.safe_dump({"process_names": [
        {"name": name, "cmdline": [rf"^(\S*python\S* )?(\S*/)?{re.escape(program)}\b"]} for program, name in programs.items()]}))
    (tmp / "prometheus.yaml").write_text(yaml.safe_dump({"global": {"scrape_interval": "2s"}, "scrape_configs": [job(*each) for each in pages.items()]}))
    shutil.rmtree(data, ignore_errors=True)
    await asyncio.create_subprocess_exec("prometheus-process-exporter", f"-config.path={tmp}/processes.yaml", "-threads=false", "-gather-smaps=false",
                                         f"-web.listen-address={PROCESS_EXPORTER}", stdout=log, stderr=log)
    prometheus = await asyncio.create_subprocess_exec("prometheus", f"--config.file={tmp}/prometheus.yaml", f"--storage.tsdb.path={data}",
                                                      f"--web.listen-address={PROMETHEUS}", stdout=log, stderr=log)
    deadline = monotonic() + 60
    while down := {f"http://{page}" for each in pages.values() for page in each} - await asyncio.to_thread(up):
        if monotonic() > deadline:
            raise RuntimeError(f"Prometheus cannot scrape {', '.join(sorted(down))}.")
        await asyncio.sleep(1)
    yield
    prometheus.terminate()
    await prometheus.wait()


async def rise_and_fall(users, peak):
    """Changes the load in straight lines, and returns the epoch seconds of the recording and of its plateau."""
    start, ramp = int(time()) + 1, RECORDING_SECONDS * 5 // 12
    end = start + RECORDING_SECONDS

    async def follow(until):
        while (now := time()) < until:
            users.factor = LOWEST_FACTOR + (peak - LOWEST_FACTOR) * max(0, min(now - start, ramp, end - now)) / ramp
            await asyncio.sleep(0.25)

    await follow(start + ramp)
    cpu = CpuUse()
    await follow(end - ramp)
    plateau = {"start": start + ramp, "end": end - ramp, "factor": peak, **cpu.figures()}
    await follow(end)
    return {"start": start, "end": end, "cores": os.cpu_count(), "plateau": plateau}


async def saturate(users, peak):
    """Raises the load until a step is not borne. Returns the last one that was, which may be None, and all steps."""
    steps, rate = [], sum(path["rate"] for path in users.system.paths.values())
    for number in itertools.count():
        users.factor = peak * STEP_RATIO ** number
        start, begin, cpu = time(), monotonic(), CpuUse()
        await asyncio.sleep(STEP_SECONDS)
        harmed = users.harmed_shares(begin, monotonic() - 1)  # younger requests may still end in time
        steps.append({"start": round(start, 3), "end": round(time(), 3), "factor": round(users.factor, 3),
                      "requests_per_second": round(users.factor * rate, 1), **cpu.figures(), "harmed_shares": harmed})
        if max(harmed.values()) > BORNE_SHARE:
            return {"borne": steps[-2] if number else None, "cores": os.cpu_count(), "steps": steps}


async def run_scraped(system, name, parts, users, tmp, log):
    peak, scale = system.description["metrics"]["peak"], min(1, RECORDING_SECONDS / 360)
    vary, lead_factor, summary = (rise_and_fall, LOWEST_FACTOR, "metrics-period.json") if name == "metrics" else (saturate, peak, "saturation.json")
    (system.out / summary).unlink(missing_ok=True)  # it is written last, and marks a whole recording
    users.factor = peak
    await asyncio.sleep(system.description["metrics"]["warm-up"] * scale)
    users.factor = lead_factor
    async with scraping(parts, system.out / f"{name}-prometheus", tmp, log):
        begin = monotonic()
        await asyncio.sleep(LEAD_SECONDS * scale)
        figures = await vary(users, peak)
        users.factor = LOWEST_FACTOR
        await asyncio.sleep(PATIENCE_SECONDS)  # for the last requests
    users.write(system.out / f"{name}.csv", since=begin, origin=monotonic() - time(), digits=5)
    (system.out / summary).write_text(json.dumps(figures, indent=2) + "\n")


async def run(system, name, tmp, log):
    traced, scraped = name == "traces", name in ("metrics", "saturation")
    experiment = None if traced or scraped else Experiment.parse(name, system)
    if traced:
        threading.Thread(target=http.server.ThreadingHTTPServer(COLLECTOR, Collector).serve_forever, daemon=True).start()
    parts = {}
    async with asyncio.timeout(START_SECONDS):
        for part, settings in system.parts.items():
            proxied = experiment and experiment.part == part and (
                experiment.fault == "delay" or experiment.fault == "slow" and settings.get("switch") == "proxy")
            parts[part] = Part(system, part, tmp, log, traced, proxied, scraped)
            await parts[part].boot()
        users = Users(system, log)
        await users.healthy()
        await asyncio.sleep(30 if traced else 10)  # for caches and JIT compilers
        await users.healthy()
    if scraped:
        await run_scraped(system, name, parts, users, tmp, log)
        return
    if traced:
        Collector.lines.clear()
        await asyncio.sleep(TRACE_SECONDS)
        (system.out / "traces.jsonl").write_text("".join(Collector.lines))
        return

    begin = monotonic()
    for on, seconds in ((True, experiment.seconds), (False, PATIENCE_SECONDS)):
        if experiment.fault == "load":
            users.factor = experiment.value if on else 1
        else:
            await parts[experiment.part].fault(experiment, on)
        await asyncio.sleep(seconds)
    with contextlib.suppress(TimeoutError):
        await asyncio.wait_for(users.healthy(), RECOVERY_SECONDS)
    users.write(system.out / f"{name}.csv", since=begin - 6, origin=begin)


def main(system_name, name):
    system = System(system_name)
    if os.environ.get("RIG_ISOLATED") != "true":
        # The shell is the first process of its namespace: it reaps orphans, and with it all parts end.
        os.execvpe("unshare", ["unshare", "--net", "--mount", "--uts", "--ipc", "--pid", "--mount-proc", "--kill-child", "sh", "-c",
                               '"$@"; exit $?', "sh", sys.executable, __file__, system_name, name], {**os.environ, "RIG_ISOLATED": "true"})
    tmp = Path("/dev/shm")  # a new one, which goes with the namespace
    subprocess.run(f"ip link set lo up && hostname {system.name}-host && mount -t tmpfs rig {tmp}", shell=True, check=True)
    (tmp / "hosts").write_text(f"{COLLECTOR[0]} localhost {system.name}-host otel-collector\n"
                               + "".join(f"{system.address(part)} {part}\n" for part in system.parts))
    subprocess.run(["mount", "--bind", tmp / "hosts", "/etc/hosts"], check=True)
    log = system.out / f"{name}.log"
    try:
        asyncio.new_event_loop().run_until_complete(run(system, name, tmp, open(log, "w")))
    except (TimeoutError, RuntimeError) as error:
        print(f"{name}: {str(error) or f'The system was not healthy within {START_SECONDS} s.'} See {log}.", file=sys.stderr, flush=True)
        os._exit(1)
    os._exit(0)  # without waiting for the parts and their connections


if __name__ == "__main__":
    main(*sys.argv[1:]) if len(sys.argv) == 3 else sys.exit(__doc__)
