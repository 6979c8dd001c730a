"""Runs one experiment on a fresh copy of a real system. usage: rig.py SYSTEM EXPERIMENT

The services of SYSTEM/app/compose.yaml run as plain processes, with its commands and variables. Each has a loopback
address of its own in a new network namespace, so several experiments can run side by side. That needs root.

An experiment is `traces`, which records 60 s of them, or PART-FAULT-VALUE-SECONDS, which records every request:

    down    SIGKILL, and a new start at the end     slow    VALUE ms more work for each request or query
    pause   SIGSTOP                                 delay   a proxy holds answers back for VALUE ms
    error   status 500, or an SQL error             load    VALUE times the load; PART is `none`
    silent  as down, and packets from and to its address are dropped

SYSTEM/system.yaml adds what Docker, the images and the users would provide:

    build        shell commands, run once in a copy of app/
    tracer       texts that are removed from commands and variables, unless traces are recorded
    environment  variables of all parts
    parts        in the order of their start: `port`, and optionally `command`, `environment`, `user`, shell commands for
                 `setup` (before the start) and `init` (after it), and `switch`. That sets the faults slow and error: a
                 shell command, `proxy` for a single-threaded server, or `none`. By default the part reads the file $FAULT.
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
import json
import os
import random
import re
import shlex
import signal
import subprocess
import sys
import threading
from pathlib import Path
from time import monotonic

import yaml

HERE = Path(__file__).resolve().parent
PATIENCE_SECONDS = 10
TRACE_SECONDS = 60
START_SECONDS = 300  # a system that is not healthy by then fails the experiment
RECOVERY_SECONDS = 120  # the record ends then, also if the system has not recovered
COLLECTOR = ("127.0.0.1", 4318)
PATCH = os.environ.get("PATCH")  # see trial.py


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
        self.out = HERE / "target" / (f"{name}-{Path(PATCH).stem}" if PATCH else name)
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

    def __init__(self, system, name, tmp, log, traced, proxied):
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
        self.process, self.supervisor = None, None
        self.delay_seconds = self.work_seconds = 0
        self.only_thread = asyncio.Lock()

    def fill(self, text):
        for word in self.removed:
            text = text.replace(word, "")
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


async def run(system, name, tmp, log):
    experiment = None if name == "traces" else Experiment.parse(name, system)
    if not experiment:
        threading.Thread(target=http.server.ThreadingHTTPServer(COLLECTOR, Collector).serve_forever, daemon=True).start()
    parts = {}
    async with asyncio.timeout(START_SECONDS):
        for part, settings in system.parts.items():
            proxied = experiment and experiment.part == part and (
                experiment.fault == "delay" or experiment.fault == "slow" and settings.get("switch") == "proxy")
            parts[part] = Part(system, part, tmp, log, not experiment, proxied)
            await parts[part].boot()
        users = Users(system, log)
        await users.healthy()
        await asyncio.sleep(10 if experiment else 30)  # for caches and JIT compilers
        await users.healthy()
    if not experiment:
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
    with open(system.out / f"{name}.csv", "w", newline="") as file:
        out = csv.writer(file)
        out.writerow(["path", "start", "seconds", "status"])
        out.writerows([row["path"], f"{row['start'] - begin:.3f}", f"{row['seconds']:.3f}", row["status"]]
                      for row in users.requests if row["start"] > begin - 6 and row["status"])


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
