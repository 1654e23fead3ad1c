# SPDX-License-Identifier: MIT
"""Virtual time for real programs (virtualclock.c).

The clock moves only while every thread of every program sleeps. So a busy machine fires no
timer, and a timeout costs no real time."""
import contextlib
import ctypes
import mmap
import os
import signal
import subprocess
import time
from typing import Callable, Optional, Union

from clientlib import DEADLINE, Failure

HEADER, SLEEPERS = 3, 64  # the words before the sleepers, of which each has three
PR_SET_CHILD_SUBREAPER = 36
# A timer that is five seconds late tells an engine that its computer has slept.
LONGEST_JUMP_MS = 4000
# Each timer in a row takes a jump, and a command must get through its own before its timeout.
COMMAND_JUMP_MS = 1000
libc = ctypes.CDLL(None, use_errno=True)


def build_library(directory: str) -> str:
    library = os.path.join(directory, 'virtualclock.so')
    source = os.path.join(os.path.dirname(__file__), 'virtualclock.c')
    subprocess.run([*os.environ.get('CC', 'cc').split(), '-shared', '-fPIC', '-o', library, source],
                   check=True)
    return library


def children_of(pid: int) -> list[int]:
    """Those of its main thread."""
    with open('/proc/%d/task/%d/children' % (pid, pid), 'rb', 0) as f:
        return [int(word) for word in f.read().split()]


class Descendant:
    """A process that a program has started, such as a background engine; used like a Popen."""

    def __init__(self, pid: int) -> None:
        self.pid = pid
        self.returncode: Optional[int] = None  # 0 after any end

    def poll(self) -> Optional[int]:
        if self.returncode is None:
            with contextlib.suppress(ChildProcessError):  # it is ours only once it is an orphan
                os.waitpid(self.pid, os.WNOHANG)
            if not os.path.exists('/proc/%d' % self.pid):
                self.returncode = 0
        return self.returncode

    def send_signal(self, number: int) -> None:
        if self.poll() is None:
            with contextlib.suppress(ProcessLookupError):
                os.kill(self.pid, number)

    def wait(self) -> None:
        while self.poll() is None:
            time.sleep(0.001)


Process = Union[subprocess.Popen, Descendant]


class Threads:
    """Those of one process."""

    def __init__(self, process: Process) -> None:
        self.process = process
        self.files: list[int] = []
        cpu_clock = ctypes.c_int()
        libc.clock_getcpuclockid(process.pid, ctypes.byref(cpu_clock))
        self.cpu_clock = cpu_clock.value

    def close(self) -> None:
        while self.files:
            os.close(self.files.pop())

    def reopen(self) -> None:
        self.close()
        top = '/proc/%d/task/' % self.process.pid
        for thread in os.listdir(top):
            self.files.append(os.open(top + thread + '/stat', os.O_RDONLY))

    def are_asleep(self) -> bool:
        """False also when threads have come or gone since the last call."""
        try:
            fields = b''
            for file in self.files:
                fields = os.pread(file, 256, 0).rpartition(b') ')[2]
                if not fields.startswith(b'S'):
                    return False
            if not fields or int(fields.split(None, 18)[17]) != len(self.files):
                self.reopen()
                return False
        except (ProcessLookupError, FileNotFoundError):
            self.close()
            return False
        return True


class Clock:
    def __init__(self, path: str, epoch: int) -> None:
        with open(path, 'w+b') as f:
            f.truncate(8 * (HEADER + 3 * SLEEPERS))
            self.words = memoryview(mmap.mmap(f.fileno(), 0)).cast('q')
        self.words[1], self.words[2] = epoch, os.getpid()
        libc.prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
        self.programs: list[Threads] = []

    @property
    def now_ms(self) -> int:
        return self.words[0]

    def add(self, process: Process) -> None:
        self.programs.append(Threads(process))

    def add_descendants(self) -> bool:
        """Whether there were new ones."""
        known = {one.process.pid for one in self.programs}
        found = {child for pid in (*known, os.getpid()) for child in children_of(pid)} - known
        for pid in sorted(found):
            self.add(Descendant(pid))
        return bool(found)

    def descendants(self) -> list[Descendant]:
        return [one.process for one in self.programs if isinstance(one.process, Descendant)]

    def kill_all(self) -> None:
        while self.programs or self.add_descendants():
            for one in self.programs:
                one.process.send_signal(signal.SIGKILL)
            for one in self.programs:
                one.process.wait()
                one.close()
            self.programs.clear()

    def cpu_times(self) -> list[int]:
        return [time.clock_gettime_ns(one.cpu_clock) for one in self.programs]

    def is_at_rest(self) -> bool:
        for one in [one for one in self.programs if one.process.poll() is not None]:
            one.close()
            self.programs.remove(one)
        # A thread that has run meanwhile may have woken one that was seen asleep.
        try:
            before = self.cpu_times()
            return (all(one.are_asleep() for one in reversed(self.programs))
                    and not self.add_descendants() and before == self.cpu_times())
        except OSError:
            if all(one.process.poll() is None for one in self.programs):
                raise
            return False

    def wait_for_rest(self) -> None:
        end, pause = time.monotonic() + DEADLINE, 0.001
        while time.monotonic() < end:
            time.sleep(pause)
            if self.is_at_rest():
                return
            pause = min(pause * 2, 0.02)
        raise Failure('the programs do not come to rest')

    def wake(self) -> None:
        for at in range(HEADER, len(self.words), 3):
            if 0 < self.words[at] <= self.now_ms:
                if libc.tgkill(self.words[at + 1], self.words[at + 2], signal.SIGRTMAX) != 0:
                    self.words[at] = 0  # its program was killed

    def run(self, until_ms: int, is_done: Optional[Callable[[], bool]] = None) -> bool:
        """Whether the programs came to rest with `is_done` before that time. The jumps grow,
        since idle programs have many timers that do nothing."""
        began_ms = self.now_ms
        while True:
            self.wait_for_rest()
            if is_done and is_done():
                return True
            if self.now_ms >= until_ms:
                return False
            due_ms = min(filter(None, self.words[HEADER::3].tolist()), default=until_ms)
            jump_ms = min(self.now_ms - began_ms, COMMAND_JUMP_MS if is_done else LONGEST_JUMP_MS)
            self.words[0] = min(max(due_ms, self.now_ms + jump_ms), until_ms)
            self.wake()
