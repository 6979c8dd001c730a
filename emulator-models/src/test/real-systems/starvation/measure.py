"""Starves one member of real Consul and etcd clusters, beside Cascade's prediction. usage: measure.py [LEVEL...]

A level is the percentage of a core that the member keeps, as a cgroup's quota of 1 ms in each period; or `busy`, where it
shares a core with eight busy loops. All predictions are printed before the first measurement; PREDICT_ONLY=true ends there.
Needs root, and consul and etcd on the PATH, as from conda-forge. The clusters run in a network namespace that has only a loopback.

A level is missed if all real runs differ from all emulated ones.
"""
import contextlib
import json
import os
import subprocess
import sys
import tempfile
import time
import urllib.request
from pathlib import Path

HERE = Path(__file__).resolve().parent
CASCADE = os.environ.get("CASCADE", HERE.parents[4] / "cascade")
LEVELS = ["busy", "10", "3", "1", "0.3", "0.1"]
RUNS, LOOPS = 3, 8
SETTLE_SECONDS, FAULT_SECONDS = 30, 60  # as in scenario.yaml
QUOTA_MICROS = 1000  # the least that Linux accepts; its longest period is 1 s
CORE = max(os.sched_getaffinity(0))
HTTP = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def spawn(stack, command, log=os.devnull):
    with open(log, "w") as output:
        process = subprocess.Popen(command, stdout=output, stderr=output, env={"PATH": os.environ["PATH"]})
    stack.callback(process.wait)
    stack.callback(process.kill)
    return process


def get(url):
    with HTTP.open(url, timeout=10) as answer:
        return json.load(answer)


class Cluster:
    """Subclasses say how members start, which is starved, and by which line of their logs the others give up on it."""
    size = 3

    def __init__(self, stack, folder, number):
        self.hosts = [f"127.0.{number}.{n + 1}" for n in range(self.size)]
        self.logs = {host: folder / f"{host}.log" for host in self.hosts}
        self.processes = {}
        for host in self.hosts:
            self.processes[host] = spawn(stack, self.command(host, folder / host), self.logs[host])
            time.sleep(0.7)  # Consul exits if its DNS server needs over a second to start

    def check(self):
        for host, process in self.processes.items():
            if process.poll() is not None:
                sys.exit(f"A member ({host}) has ended with {process.returncode}:\n{self.logs[host].read_text()[-1000:]}")

    def alarms(self, victim):
        return sum(log.read_text().count(self.alarm.format(victim)) for host, log in self.logs.items() if host != victim)


class ConsulLeader(Cluster):
    entry, event, alarm, servers = "consul", "raft-leader-elected", "entering leader state", 3

    def command(self, host, data):
        role = ["-server", f"-bootstrap-expect={self.servers}"] if host in self.hosts[:self.servers] else []
        return ["consul", "agent", f"-node={host}", f"-bind={host}", f"-client={host}", f"-data-dir={data}", *role,
                f"-retry-join={self.hosts[0]}", "-retry-interval=1s", "-hcl=disable_update_check=true"]

    def victim(self):
        return get(f"http://{self.hosts[0]}:8500/v1/status/leader").split(":")[0]


class ConsulAgent(ConsulLeader):
    entry, event, alarm, servers, size = "agents", "member-declared-dead", "EventMemberFailed: {} ", 1, 5

    def victim(self):
        if len(get(f"http://{self.hosts[0]}:8500/v1/agent/members")) < self.size:
            sys.exit("The agents have not all joined. Maybe the machine is too busy?")
        return self.hosts[-1]


class EtcdLeader(Cluster):
    entry, event, alarm = "etcd", "raft-leader-elected", "became leader"

    def command(self, host, data):
        peers = ",".join(f"{one}=http://{one}:2380" for one in self.hosts)
        return ["etcd", f"--name={host}", f"--data-dir={data}", f"--initial-cluster={peers}",
                f"--listen-peer-urls=http://{host}:2380", f"--initial-advertise-peer-urls=http://{host}:2380",
                f"--listen-client-urls=http://{host}:2379", f"--advertise-client-urls=http://{host}:2379"]

    def victim(self):
        for host in self.hosts:
            with HTTP.open(f"http://{host}:2379/metrics", timeout=10) as page:
                if b"\netcd_server_is_leader 1" in page.read():
                    return host
        sys.exit("etcd has no leader. Maybe the machine is too busy?")


KINDS = [ConsulAgent, ConsulLeader, EtcdLeader]


def confine(stack, pids, level):
    """Moves processes to one core and a new cgroup, until the stack is closed."""
    root = Path("/sys/fs/cgroup")
    unified = (root / "cgroup.controllers").exists()
    group = (root if unified else root / "cpu") / f"cascade-starvation-{pids[0]}"
    group.mkdir()
    stack.callback(group.rmdir)
    for pid in pids:
        subprocess.run(["taskset", "-acp", str(CORE), str(pid)], check=True, stdout=subprocess.DEVNULL)
        (group / "cgroup.procs").write_text(str(pid))
        stack.callback((group.parent / "cgroup.procs").write_text, str(pid))
    if level == "busy":
        return
    period = round(QUOTA_MICROS * 100 / float(level))
    if unified:
        (group / "cpu.max").write_text(f"{QUOTA_MICROS} {period}")
    else:
        (group / "cpu.cfs_period_us").write_text(str(period))
        (group / "cpu.cfs_quota_us").write_text(str(QUOTA_MICROS))


def cpu_seconds(pid):
    return sum(int(file.read_text().split()[0]) for file in Path(f"/proc/{pid}/task").glob("*/schedstat")) / 1e9


def measure(level):
    """For each kind, the seconds after which the others gave up, of the runs in which they did."""
    with contextlib.ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(dir="/dev/shm")))
        clusters = [kind(stack, folder, number + 1) for number, kind in enumerate(KINDS * RUNS)]
        time.sleep(SETTLE_SECONDS)
        for one in clusters:
            one.check()
        victims = {one: one.victim() for one in clusters}
        pids = {one: one.processes[victims[one]].pid for one in clusters}
        before = {one: one.alarms(victims[one]) for one in clusters}
        if level == "busy":
            loops = [spawn(stack, ["taskset", "-c", str(CORE), "sh", "-c", "while :; do :; done"]).pid for _ in range(LOOPS)]
            confine(stack, [*pids.values(), *loops], level)
        else:
            for pid in pids.values():
                confine(stack, [pid], level)
        used = {one: cpu_seconds(pid) for one, pid in pids.items()}
        start, found = time.monotonic(), {}
        while (seconds := time.monotonic() - start) < FAULT_SECONDS:
            for one in clusters:
                one.check()
                if one.alarms(victims[one]) > before[one]:
                    found.setdefault(one, seconds)
            time.sleep(0.5)
        for kind in KINDS:
            cores = sum(cpu_seconds(pids[one]) - used[one] for one in clusters if type(one) is kind) / RUNS / FAULT_SECONDS
            print(f"used      {level:>4} {kind.__name__:12} {cores:.2%} of a core")
        return {kind: [at for one, at in found.items() if type(one) is kind] for kind in KINDS}


def predict(level):
    """The same for as many seeds."""
    kept = 100 / (LOOPS + 1) if level == "busy" else float(level)
    found = {kind: [] for kind in KINDS}
    with tempfile.TemporaryDirectory() as out:
        subprocess.run([CASCADE, "run", HERE / "scenario.yaml", "--set", f"configuration.taken={100 - kept:.3f}%", "--seeds",
                        f"1..{RUNS}", "--no-report", "--no-why", "-q", "--out", out], check=True, stdout=subprocess.DEVNULL)
        journals = {file.resolve() for file in Path(out).rglob("journal.jsonl")}
        assert len(journals) == RUNS, journals
        for journal in journals:
            entries = [json.loads(line) for line in journal.read_text().splitlines()]
            for kind in KINDS:
                found[kind] += emulated_alarms(kind, entries)[:1]
    return found


def emulated_alarms(kind, entries):
    step = next(one for one in entries if one["kind"] == "step" and one["name"].startswith(kind.entry))
    victim = step["target"]
    return [one["time"] - step["time"] for one in entries
            if one.get("name") == kind.event and one["time"] > step["time"] and one["process"].startswith(kind.entry)
            and not one["process"].startswith(victim) and one.get("member", victim).startswith(victim)]


def show(what, level, found):
    for kind, times in found.items():
        print(f"{what:9} {level:>4} {kind.__name__:12} given up in {len(times)} of {RUNS}", *(f"{at:.0f}s" for at in sorted(times)),
              flush=True)
    return found


def main(levels):
    predictions = {level: show("predicted", level, predict(level)) for level in levels}
    if os.environ.get("PREDICT_ONLY") == "true":
        return 0
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    misses = []
    for level, predicted in predictions.items():
        real = show("measured", level, measure(level))
        misses += [f"{kind.__name__} at {level}" for kind in KINDS if abs(len(real[kind]) - len(predicted[kind])) == RUNS]
    print("missed:", ", ".join(misses) or "none", "(aim: none)")
    return 0


if __name__ == "__main__":
    if sys.argv[1:2] != ["--inside"]:
        os.execvp("unshare", ["unshare", "--net", sys.executable, __file__, "--inside", *sys.argv[1:]])
    sys.exit(main(sys.argv[2:] or LEVELS))
