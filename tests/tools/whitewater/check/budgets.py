#!/usr/bin/env -S python3 -B
"""--budget counts processor time, and an undecided check gives only advice that applies."""
import os
import signal
import subprocess
import tempfile
import time
import unittest
from pathlib import Path

from checking import UNDECIDED, CheckTest, json_lines

HEADER = "client,op,key,value,start,end\n"


def hard_history() -> str:
    """Returns 40 overlapping transactions, and a read that none of their orders explains."""
    writes = [dict(client=client, op="txn", value=[["w", client, 1], ["w", 99, client]],
                   start=client, end=100 + client) for client in range(40)]
    read = dict(client=0, op="txn", value=[["r", 99, 77], ["r", 0, 1]], start=200, end=201)
    return json_lines(*writes, read)


def processor_seconds(process: subprocess.Popen[bytes]) -> float:
    """Also works if the process has ended, as long as nobody has waited for it."""
    fields = Path(f"/proc/{process.pid}/stat").read_text().rpartition(")")[2].split()
    user_ticks, system_ticks = fields[11:13]
    return (int(user_ticks) + int(system_ticks)) / os.sysconf("SC_CLK_TCK")


def has_ended(process: subprocess.Popen[bytes], options: int) -> bool:
    return os.waitid(os.P_PID, process.pid, os.WEXITED | os.WNOWAIT | options) is not None


class Budgets(CheckTest):
    def test_time_without_a_processor_does_not_count(self) -> None:
        budget = 0.4
        with tempfile.NamedTemporaryFile("w") as file:
            file.write(hard_history())
            file.flush()
            command = [os.environ["WHITEWATER"], "check", file.name, "--budget", "400ms"]
            with subprocess.Popen(command, stdout=subprocess.DEVNULL) as process:
                while processor_seconds(process) < budget / 4:
                    self.assertFalse(has_ended(process, os.WNOHANG))
                    time.sleep(0.005)
                os.kill(process.pid, signal.SIGSTOP)
                time.sleep(budget)  # as if other processes had the machine for the whole budget
                os.kill(process.pid, signal.SIGCONT)
                has_ended(process, 0)
                used = processor_seconds(process)
        self.assertEqual(process.returncode, UNDECIDED)
        self.assertGreater(used, 0.9 * budget)  # the kernel reports whole ticks

    def test_the_advice_names_only_what_the_history_has(self) -> None:
        repeats = HEADER + "1,put,x,a,0,9\n2,put,x,a,1,9\n3,put,x,b,2,9\n4,get,x,a,10,11\n"
        output = self.expect(UNDECIDED, repeats, "--budget 0ms",
                             says="try a larger --budget, or record a history in which no value")
        self.assertNotIn("cas reports", output)
        unique, value = HEADER, ""
        for start in range(0, 1200, 4):
            value += f"<{start}>"
            unique += f"1,append,x,<{start}>,{start},{start + 1}\n"
            unique += f"2,get,x,{value},{start + 2},{start + 3}\n"
        self.expect(UNDECIDED, unique, "--budget 0ms",
                    says="try a larger --budget, or record a shorter history")

    def test_a_second_reading_may_run_out_of_time(self) -> None:
        # As one store, the last read is stale. Split by table, only a search could tell.
        rows = [("put", "x", "a", 0, 9, 1), ("put", "x", "a", 1, 9, 1), ("put", "x", "b", 2, 9, 1),
                ("get", "x", "a", 10, 11, 1), ("put", "y", "c", 12, 13, 2),
                ("get", "y", "", 14, 15, 1)]
        lines = [",".join(map(str, (client, *row))) for client, row in enumerate(rows)]
        text = HEADER.replace("\n", ",table\n") + "\n".join(lines) + "\n"
        self.expect(UNDECIDED, text, "--budget 0ms", says="--budget was too small")
        self.expect(UNDECIDED, text, says="--field group=table")


if __name__ == "__main__":
    unittest.main()
