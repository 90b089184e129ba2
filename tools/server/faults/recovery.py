"""Asks the simulator how long recovery takes, and draws that beside the measured times."""
import bisect
import json
import statistics
import subprocess

import clients
from hosts import ELECTION, HEARTBEAT

# The faults that hit the leader, and their words in a scenario.
FAULTS = {"kill -9": "crash", "SIGSTOP": "pause", "partition": "isolate"}

# The timeouts and the load are those of the real cluster. Network and disk are rough figures for
# one machine. A real server sends a waiting write to the new leader as soon as it knows one.
SCENARIO = f"""
nodes      3
clients    {clients.COUNT + 1}
raft       election {ELECTION} heartbeat {HEARTBEAT}
network    latency 100us..500us
disk       sync 300us..3ms
liveness   off

await      leader                     within 4s
at         4s
load       c2..c{clients.COUNT + 1} put 55% get 45% on {clients.KEYS} keys \
every {clients.THINK_MS[0]}ms..{clients.THINK_MS[1]}ms
at         5s
let        old = leader
FAULT      old
await      leader among all except old as new  within 20s
c1         put probe 1 via new        -> ok or refused or timeout
"""


def simulate(whitewater, folder, verb):
    """Returns the milliseconds from the fault to the next write, for 2000 seeds."""
    scenario = folder / f"{verb}.scenario"
    scenario.write_text(SCENARIO.replace("FAULT", verb))
    lines = subprocess.run([whitewater, "run", scenario, "--seeds", "1..2000", "--json"],
                           capture_output=True, text=True, check=True).stdout.splitlines()
    return sorted(json.loads(line)["simulated_us"] / 1000 - 5000 for line in lines)


def largest_gap(one, other):
    """Returns the statistic of Kolmogorov and Smirnov. REQUIRES: both are sorted."""
    return max(abs(bisect.bisect(one, x) / len(one) - bisect.bisect(other, x) / len(other))
               for x in one + other)


def compare(whitewater, folder, measured):
    """Prints a table, and writes recovery.png."""
    print("| fault of the leader | cases | median, real / simulated | 90th percentile | largest gap |")
    print("|---|--:|--:|--:|--:|")
    data, curves = "", []
    for (fault, verb), color in zip(FAULTS.items(), ("#d55e00", "#0072b2", "#009e73")):
        real = sorted(measured[fault])
        if len(real) < 2:
            continue
        simulated = simulate(whitewater, folder, verb)
        a, b = (statistics.quantiles(times, n=10) for times in (real, simulated))
        print(f"| {fault} | {len(real)} | {a[4]:.0f} / {b[4]:.0f} ms | {a[8]:.0f} / {b[8]:.0f} ms "
              f"| {largest_gap(real, simulated):.2f} |")
        for times, kind, dashes in ((real, "real", 1), (simulated, "simulated", 2)):
            name = f"${kind}_{verb}"
            points = "".join(f"{t} {100 * n / len(times)}\n" for n, t in enumerate(times, 1))
            data += f"{name} << END\n{points}END\n"
            curves.append(f"{name} with steps lw 2 dt {dashes} lc '{color}' "
                          f"title '{fault}, {kind} ({len(times)})'")
    if not curves:
        return
    subprocess.run(["gnuplot"], cwd=folder, text=True, check=True, input=f"""{data}
        set terminal pngcairo size 860,480 font 'sans,11'
        set output 'recovery.png'
        set title 'From a fault of the leader to the next acknowledged write'
        set xlabel 'milliseconds (election timeout {ELECTION})'
        set ylabel 'recovered, in % of the cases'
        set grid; set key bottom right; set xrange [400:*]
        plot {', '.join(curves)}
        """)
