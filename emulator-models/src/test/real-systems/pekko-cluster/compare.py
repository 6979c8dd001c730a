"""Compares real and emulated runs of examples/pekko-cluster; .ci/pekko-reality calls this.

usage: compare.py FOLDER ROUNDS SEEDS      real rounds that the folder already has are used again

The rule, for each fault:
- Survivors: real and emulated runs end with the same sets of living nodes.
- Order: the sequence of events at a node in each real run occurs at that node with some seed.
  Node 1, which suffers the fault, does not tell its two peers apart.
- Times: for each event that both sides have, the emulated median of the time since the fault
  lies within the range of the real runs, or within 20 % of their median.
"""
import signal
import subprocess
import sys
from collections import Counter, defaultdict
from pathlib import Path
from statistics import median

from real import FAULTS, JAVA, NODES, WATCH_SECONDS, run_round

TOLERANCE = 0.2


def read(rows, fault, count):
    """Returns for each run and node the times of its events, in their order."""
    runs = [{node: {} for node in NODES} for _ in range(count)]
    for kind, run, node, seconds, status, member in map(str.split, rows):
        if kind == fault:
            events = runs[int(run) - 1][int(node)]
            name = status if status == "Exit" else f"{status} {'peer' if node == '1' != member else member}"
            while name in events:
                name += "'"
            events[name] = float(seconds)
    return runs


def survivors(runs):
    return Counter(", ".join(str(node) for node in NODES if "Exit" not in run[node]) for run in runs)


def orders(runs, node):
    return Counter(", ".join(run[node]) for run in runs)


def times(runs, node):
    by_event = defaultdict(list)
    for run in runs:
        for name, seconds in run[node].items():
            by_event[name].append(seconds)
    return by_event


def counted(outcomes):
    return "; ".join(f"{outcome or 'none'} ({count}×)" for outcome, count in outcomes.most_common())


def spread(values):
    return f"{median(values):.1f} s ({min(values):.1f} to {max(values):.1f})"


def compare(fault, real, emulated):
    """Yields the kind of each comparison, its subject, both sides, and whether they agree."""
    seen, predicted = survivors(real), survivors(emulated)
    yield "survivors", "", counted(seen), counted(predicted), seen.keys() == predicted.keys()
    for node in NODES[1:] if fault == "kill" else NODES:
        seen, predicted = orders(real, node), orders(emulated, node)
        yield "order", f" at {node}", counted(seen), counted(predicted), seen.keys() <= predicted.keys()
        for name, seen in times(real, node).items():
            if predicted := times(emulated, node)[name]:
                middle = median(predicted)
                agrees = min(seen) <= middle <= max(seen) or abs(middle - median(seen)) <= TOLERANCE * median(seen)
                yield "time", f" at {node}: {name}", spread(seen), spread(predicted), agrees


def main(folder, rounds, seeds):
    real = []
    for number in range(1, rounds + 1):
        file = folder / f"real-{number}.txt"
        if not file.exists():
            file.write_text("".join(run_round(folder / str(number))))
        real += file.read_text().splitlines()
    file = folder / "emulated.txt"
    subprocess.run([*JAVA, "-XX:ReservedCodeCacheSize=240m", "-XX:+EnableDynamicAgentLoading", "EmulatedBanks", file, str(seeds), str(WATCH_SECONDS),
                    *(f"{fault}={length or WATCH_SECONDS}" for fault, length in FAULTS.items())], check=True)
    emulated = file.read_text().splitlines()

    made, met = Counter(), Counter()
    print("| fault | compared | real | emulated | |\n| --- | --- | --- | --- | --- |")
    for fault in FAULTS:
        for kind, subject, seen, predicted, agrees in compare(fault, read(real, fault, rounds), read(emulated, fault, seeds)):
            print(f"| {fault} | {kind}{subject} | {seen} | {predicted} | {'' if agrees else 'MISS'} |")
            made[kind] += 1
            met[kind] += agrees
    print("; ".join(f"{kind}: {met[kind]} of {made[kind]}" for kind in made), "(aim: all)")


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # so that JVMs and namespaces are removed
    main(Path(sys.argv[1]), int(sys.argv[2]), int(sys.argv[3]))
