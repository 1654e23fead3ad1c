# SPDX-License-Identifier: MIT
"""tracker_load.c for the scripts beside it, and what a process has used."""
import ctypes
import json
import os
import re
import resource
import subprocess
import sys
import tempfile
import time

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [HERE + "/../system/lib", HERE + "/../chaos"]

PROGRAM = os.path.join(os.environ.get("builddir", "."), "tests/bench/tracker_load")
NEW_OP = "@" + "0" * 31
UNLIMITED = """requests-per-second = 1000000
requests-burst = 1000000
traffic-per-address = 100 GiB
traffic-per-account = 100 GiB
max-per-address = 20000
accounts-per-address = 20000
"""

resource.setrlimit(resource.RLIMIT_NOFILE, resource.getrlimit(resource.RLIMIT_NOFILE)[1:] * 2)


def cpu(*processes):
    total, clock = 0, ctypes.c_int()
    for p in processes:
        ctypes.CDLL(None).clock_getcpuclockid(p.pid, ctypes.byref(clock))
        total += time.clock_gettime(clock.value)
    return total


def memory(process):
    with open("/proc/%d/smaps_rollup" % process.pid) as f:
        return 1024 * int(re.search(r"Anonymous: *(\d+)", f.read())[1])


def line(method, **params):
    return json.dumps({"jsonrpc": "2.0", "id": 1, "method": method, "params": params},
                      separators=(",", ":"))


class Load(subprocess.Popen):
    """For a with statement."""

    def __init__(self):
        super().__init__([PROGRAM], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

    def order(self, word, number, lines, times=1):
        """The seconds that it took."""
        with tempfile.NamedTemporaryFile("w") as f:
            print(*lines, sep="\n", file=f, flush=True)
            start = time.monotonic()
            self.stdin.write("%s %d %s\n" % (word, number, f.name) * times)
            self.stdin.flush()
            if any(self.stdout.readline() != "ok\n" for _ in range(times)):
                sys.exit("tracker_load has failed")
            return time.monotonic() - start

    def open(self, tracker, person, count=1):
        self.order("open", tracker.port, [person.key.pem()], count)

    def play(self, lines, rounds=1):
        return self.order("play", rounds, lines)
