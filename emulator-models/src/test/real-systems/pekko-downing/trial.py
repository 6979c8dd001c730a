"""Cuts the power of nodes 4 and 5 of a real Pekko cluster, and tests whether nodes 1 to 3 are downed for it.

    trial.py FOLDER [CASE...]    needs root, ip, and a CLASSPATH with pekko-cluster; the folder gets the logs

Each boot of a host is a network namespace, so it knows no earlier connection. Loopback would answer with a reset.
"""
import os
import re
import subprocess
import sys
import time
from contextlib import ExitStack
from pathlib import Path

# Whether node 4 is back for a moment, and so loses power twice. Only then is the majority downed.
CASES = {"twice": True, "once": False}
# Seconds after the first cut. Linux sends again after about 13, 27, 54 and 108 s, and Pekko removes a node after 25 s.
# Peers gossip to a node until it is unreachable, after 5 s. So a connection may send again up to 18 s after the cut;
# if node 4 were back by then, it would reset that connection.
BRIEFLY_BACK, GONE_AGAIN, BACK, END = 20, 23, 60, 125
SETTLE_SECONDS = 15
START_LIMIT_SECONDS = 600
SWITCH = f"cascade{os.getpid()}"


def ip(command):
    subprocess.run(["ip", *command.split()], check=True)


def add_namespace(name, cleanup):
    ip(f"netns add {name}")
    cleanup.callback(ip, f"netns delete {name}")


class Boot:
    """A JVM that starts ahead of its time, unplugged."""

    def __init__(self, name, host, nodes, folder, cleanup):
        self.name, self.nodes, self.space, self.log = name, nodes, SWITCH + name, folder / f"{name}.log"
        add_namespace(self.space, cleanup)
        ip(f"-n {SWITCH} link add {name} up type veth peer name eth0 netns {self.space}")
        ip(f"-n {self.space} address add 10.77.0.{host}/24 dev eth0")
        ip(f"-n {self.space} link set eth0 address 02:00:00:00:00:0{host} up")
        ip(f"-n {self.space} link set lo up")
        # A cut must be silent, and failing ARP would report "no route to host".
        ip(f"-n {self.space} neighbour add 10.77.0.{3 - host} lladdr 02:00:00:00:00:0{3 - host} dev eth0")
        java = ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", f"{folder.parent}:{os.environ['CLASSPATH']}"]
        with open(self.log, "w") as log:
            self.jvm = subprocess.Popen(["ip", "netns", "exec", self.space, *java, "Host", *nodes],
                                        stdin=subprocess.PIPE, stdout=log, stderr=log, bufsize=0)
        cleanup.callback(self.jvm.wait)
        cleanup.callback(self.jvm.kill)
        self.await_lines("STARTED", 1)

    def find(self, pattern):
        return sorted(re.findall(pattern, self.log.read_text()))

    def await_lines(self, pattern, count):
        limit = time.time() + START_LIMIT_SECONDS
        while len(self.find(pattern)) < count:
            if time.time() > limit or self.jvm.poll() is not None:
                raise SystemExit(f"The nodes have not started. See {self.log}.")
            time.sleep(0.5)

    def power_on(self):
        ip(f"-n {SWITCH} link set {self.name} master hub")
        self.jvm.stdin.write(b"\n")

    def power_off(self):
        ip(f"-n {SWITCH} link set {self.name} nomaster")
        self.jvm.kill()


def is_as_expected(case, folder):
    is_briefly_back = CASES[case]
    folder.mkdir(exist_ok=True)
    with ExitStack() as cleanup:
        add_namespace(SWITCH, cleanup)
        ip(f"-n {SWITCH} link add hub up type bridge")
        majority = Boot("majority", 1, "123", folder, cleanup)
        first, last = (Boot(name, 2, "45", folder, cleanup) for name in ("first", "last"))
        steps = {0: first.power_off, BACK: last.power_on, END: last.power_off}
        if is_briefly_back:
            brief = Boot("brief", 2, "4", folder, cleanup)
            steps |= {BRIEFLY_BACK: brief.power_on, GONE_AGAIN: brief.power_off}
        for boot in majority, first:
            boot.power_on()
            boot.await_lines(r"UP \d", len(boot.nodes))
        began = time.time() + SETTLE_SECONDS
        for seconds in sorted(steps):
            time.sleep(max(0, began + seconds - time.time()))
            steps[seconds]()
    back, removed = last.find(r"UP (\d)"), majority.find(r"REMOVED (\d)")
    decisions = {decision for boot in (majority, last) for decision in boot.find(r"SBR took decision (\w+)")}
    print(f"{case}: Up again: {back}; removed of the majority: {removed}; decisions: {sorted(decisions)}", flush=True)
    return back == list(last.nodes) and removed == (list(majority.nodes) if is_briefly_back else [])


if __name__ == "__main__":
    out = Path(sys.argv[1]).resolve()
    subprocess.run(["javac", "-proc:none", "-d", out, Path(__file__).with_name("Host.java")], check=True)
    sys.exit(not all([is_as_expected(case, out / case) for case in sys.argv[2:] or CASES]))
