"""Runs WatchedBank on real JVMs, each in a network namespace, and injects one fault into node 1 of each cluster."""
import os
import random
import signal
import subprocess
import time
from contextlib import ExitStack

NODES = (1, 2, 3)
# Each fault, and the seconds after which it is undone. The resolver downs a node after about 25 s.
FAULTS = {"kill": None, "pause": 45, "partition": None, "cut": 8, "leave": None}
WATCH_SECONDS = 75
SETTLE_SECONDS = 25
START_LIMIT_SECONDS = 600
SEED_NODES = [f"-Dpekko.cluster.seed-nodes.{n}=pekko://bank@10.77.0.{n + 1}:17355" for n in (0, 1)]
JAVA = ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData", "-XX:ActiveProcessorCount=2"]
JARS = ":".join(entry for entry in os.environ["CLASSPATH"].split(":") if entry.endswith(".jar"))  # for the class archive


def ip(command):
    subprocess.run(["ip", *command.split()], check=True)


class Cluster:
    def __init__(self, fault, folder, cleanup, options):
        self.fault, self.folder, self.cleanup = fault, folder, cleanup
        self.switch = f"cascade{os.getpid()}{fault}"
        self.began = None
        self.is_undone = False
        self.exits = {}
        folder.mkdir(parents=True, exist_ok=True)
        self.add_namespace(self.switch)
        ip(f"-n {self.switch} link add hub up type bridge")
        self.jvms = {node: self.start(node, options) for node in NODES}
        self.await_quiet(3)

    def add_namespace(self, name):
        ip(f"netns add {name}")
        self.cleanup.callback(ip, f"netns delete {name}")

    def start(self, node, options):
        space = f"{self.switch}{node}"
        self.add_namespace(space)
        ip(f"-n {self.switch} link add port{node} type veth peer name eth0 netns {space}")
        ip(f"-n {self.switch} link set port{node} master hub up")
        ip(f"-n {space} address add 10.77.0.{node}/24 dev eth0")
        ip(f"-n {space} link set eth0 address 02:00:00:00:00:0{node} up")
        ip(f"-n {space} link set lo up")
        for peer in NODES:  # a cut must be silent, and failing ARP would report "no route to host"
            ip(f"-n {space} neighbour add 10.77.0.{peer} lladdr 02:00:00:00:00:0{peer} dev eth0")
        settings = [*SEED_NODES, f"-Dpekko.remote.artery.canonical.hostname=10.77.0.{node}"]
        settings += [f"-Dpekko.{key}=120s" for key in  # for the start on a busy machine
                     ("remote.artery.bind.bind-timeout", "logger-startup-timeout", "actor.creation-timeout")]
        with open(self.folder / f"{node}.log", "w") as log:
            jvm = subprocess.Popen(["ip", "netns", "exec", space, *JAVA, "-Xmx192m", "-cp", JARS, *options, *settings, "WatchedBank"],
                                   stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                                   start_new_session=True)  # Linux shares the CPU among sessions
        self.cleanup.callback(jvm.wait)
        self.cleanup.callback(jvm.kill)
        return jvm

    def events(self, node):
        lines = (self.folder / f"{node}.log").read_text().split("\n")[:-1]
        rows = (line.split()[1:] for line in lines if line.startswith("EVENT "))
        return [(int(millis) / 1000, status, member) for millis, status, member in rows]

    def await_quiet(self, seconds):
        limit = time.time() + START_LIMIT_SECONDS
        while not self.is_quiet(seconds):
            if time.time() > limit:
                raise SystemExit(f"The cluster has not settled. Maybe the machine is too busy? See {self.folder}.")
            time.sleep(1)

    def is_quiet(self, seconds):
        """Whether each node sees all as Up and reachable, and has seen no change for a while."""
        for node in NODES:
            if self.jvms[node].poll() is not None:
                raise SystemExit(f"Node {node} has ended before the fault. See {self.folder}.")
            events = self.events(node)
            seen = [status for _, status, _ in events]
            if (seen.count("Up") < len(NODES) or seen.count("Unreachable") != seen.count("Reachable")
                    or time.time() - events[-1][0] < seconds):
                return False
        return True

    def inject(self):
        if self.fault in ("partition", "cut"):
            ip(f"-n {self.switch} link set port1 nomaster")
        else:
            self.jvms[1].send_signal({"kill": signal.SIGKILL, "pause": signal.SIGSTOP, "leave": signal.SIGTERM}[self.fault])
        self.began = time.time()

    def watch(self):
        length = FAULTS[self.fault]
        if length and not self.is_undone and time.time() >= self.began + length:
            self.is_undone = True
            if self.fault == "pause":
                self.jvms[1].send_signal(signal.SIGCONT)
            else:
                ip(f"-n {self.switch} link set port1 master hub")
        for node, jvm in self.jvms.items():
            if jvm.poll() is not None:
                self.exits.setdefault(node, time.time())

    def rows(self):
        for node in NODES:
            end = [(self.exits[node], "Exit", node)] if node in self.exits else []
            for at, status, member in self.events(node) + end:
                if 0 <= at - self.began <= WATCH_SECONDS:
                    yield f"{self.fault} {self.folder.parent.name} {node} {at - self.began:.3f} {status} {member}\n"


def class_archive(folder):
    """Returns an archive of the classes that a node loads. It makes starts cheap, so that they delay no heartbeats."""
    archive = folder / "classes.jsa"
    if not archive.exists():
        with ExitStack() as cleanup:
            cluster = Cluster("leave", folder / "warm-up", cleanup, [f"-XX:ArchiveClassesAtExit={archive}"])
            cluster.inject()
            cluster.jvms[1].wait(START_LIMIT_SECONDS)
    return archive


def run_round(folder):
    """Runs each fault once, side by side. No JVM starts while another one is measured."""
    with ExitStack() as cleanup:
        options = [f"-XX:SharedArchiveFile={class_archive(folder.parent)}"]
        clusters = [Cluster(fault, folder / fault, cleanup, options) for fault in FAULTS]
        for cluster in clusters:
            cluster.await_quiet(SETTLE_SECONDS)
        late = sum(log.read_text().count("heartbeat interval is growing") for log in folder.glob("*/*.log"))
        for cluster in clusters:
            time.sleep(random.random())  # any phase of heartbeats and gossip
            cluster.inject()
        while time.time() < clusters[-1].began + WATCH_SECONDS:
            for cluster in clusters:
                cluster.watch()
            time.sleep(0.05)
        print(f"Round {folder.name}: a load of {os.getloadavg()[0]:.1f} on {os.cpu_count()} cores;",
              f"{late} heartbeats were late before the faults.", flush=True)
        return [row for cluster in clusters for row in cluster.rows()]
