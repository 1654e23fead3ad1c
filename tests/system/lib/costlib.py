# SPDX-License-Identifier: MIT
"""Counts of what a running program does: system calls, written bytes and memory.
Most need clientlib.allow_inspection()."""
import contextlib
import os
import re
import shutil
import signal
import subprocess
import sys
from typing import Iterator

from clientlib import Client, Lab, freeze

SYNCS = 'fsync', 'fdatasync', 'syncfs'


@contextlib.contextmanager
def traced(client: Client, calls: str) -> Iterator[list[str]]:
    """The list gets its lines at the end. Skips the test where strace cannot attach."""
    lines: list[str] = []
    path = client.state + '.trace'
    if shutil.which('strace') is None:
        print('strace is not installed')
        sys.exit(77)
    with subprocess.Popen(['strace', '-f', '-y', '-e', 'trace=' + calls, '-o', path,
                           '-p', str(client.process.pid)], stderr=subprocess.PIPE) as trace:
        try:
            if trace.stderr is None or b'attached' not in trace.stderr.readline():
                print('strace is not allowed here')
                sys.exit(77)
            yield lines
        finally:
            trace.terminate()
            trace.communicate()
    with open(path) as f:
        lines += re.findall(r'^\d+ +(\w+\(.*)', f.read(), re.M)


def counter(client: Client, file: str, name: str) -> int:
    """A number in /proc/PID/io or /proc/PID/status."""
    with open('/proc/%d/%s' % (client.process.pid, file)) as f:
        return next(int(line.split()[1]) for line in f if line.startswith(name + ':'))


def write_photos(top: str, count: int, in_each: int = 100) -> str:
    for n in range(count):
        directory = os.path.join(top, str(n // in_each)) if in_each < count else top
        os.makedirs(directory, exist_ok=True)
        with open('%s/IMG_%06d.JPG' % (directory, n), 'wb') as f:
            f.write(os.urandom(100))
    return top


def pass_time(client: Client, seconds: int) -> None:
    """After statuslib.use_jumping_clock(). Returns when the round that it causes has ended."""
    path = client.state + '.jump'
    for jump in seconds, 1, 1:  # a round lets a look at missing items go first
        os.truncate(path, os.path.getsize(path) + jump)
        for _ in range(2):  # the first wakes its loop
            client.do('list')


@contextlib.contextmanager
def late_tracker(lab: Lab) -> Iterator[None]:
    freeze(lab.tracker.process)
    try:
        yield
    finally:
        lab.tracker.process.send_signal(signal.SIGCONT)


def enter_own_network() -> bool:
    """Runs the test anew where its programs are alone on the loopback; False if it cannot."""
    if 'P2P_OWN_NETWORK' not in os.environ:
        unshare = ['unshare', '--net'] + ['--map-current-user', '--keep-caps'] * (os.geteuid() > 0)
        if shutil.which('ip') is None or subprocess.call([*unshare, 'true']) != 0:
            print('left out: no network namespace can be made here')
            return False
        os.environ['P2P_OWN_NETWORK'] = '1'
        os.execvp('unshare', [*unshare, sys.executable, '-u', *sys.argv])
    subprocess.check_call(['ip', 'link', 'set', 'lo', 'up'])
    return True


def loopback_bytes() -> int:
    with open('/proc/net/dev') as f:
        return next(int(line.split(':')[1].split()[0]) for line in f if 'lo:' in line)
