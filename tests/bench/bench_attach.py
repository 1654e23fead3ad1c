#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The real screen on a terminal of 120x36, with its engine in the background:
how soon it is there, and what it costs at rest and while loading."""
import fcntl
import glob
import os
import re
import signal
import statistics
import struct
import sys
import termios
import time

sys.path[:0] = [os.path.join(os.path.dirname(os.path.abspath(__file__)), '..', name)
                for name in ('system/lib', 'tui')]
import clientlib  # noqa: E402
import goals  # noqa: E402
import idle  # noqa: E402

STARTS = 9
SECONDS = 10


class Screen(idle.Screen):
    def become_demo(self, *arguments):
        fcntl.ioctl(self.slave, termios.TIOCSWINSZ, struct.pack('4H', 36, 120, 0, 0))
        super().become_demo(*arguments)

    def until(self, condition):
        while not condition():
            if not self.pump(clientlib.DEADLINE):
                raise clientlib.Failure('the screen stands still')

    def end(self):
        os.kill(self.pid, signal.SIGTERM)
        self.wait_exit()
        self.close()


def report(what, value, unit, most=None):
    print('%-46s %8.1f %s' % (what, value, unit))
    if most is not None:
        goals.at_most(what, value, most)


def used(pid):
    """Nanoseconds on a processor, and how often it got one; of all threads."""
    rows = []
    for path in glob.glob('/proc/%d/task/*/schedstat' % pid):
        with open(path) as f:
            rows.append([int(word) for word in f.read().split()])
    return sum(row[0] for row in rows), sum(row[2] for row in rows)


def watch(screen, engine):
    """Bytes a second; then percent of a core and wake-ups of each process."""
    pids = screen.pid, engine
    before, size = [used(pid) for pid in pids], len(screen.output)
    end = time.monotonic() + SECONDS
    while (left := end - time.monotonic()) > 0:
        screen.pump(left)
    return [(len(screen.output) - size) / SECONDS] + [
        ((b[0] - a[0]) / 1e7 / SECONDS, (b[1] - a[1]) / SECONDS)
        for a, b in zip(before, map(used, pids))]


def start_ms(lab, bob, is_cold):
    if is_cold:
        clientlib.end_engines(bob.state)
    began = time.monotonic()
    screen = Screen(lab, bob)
    screen.until(lambda: screen.marks if is_cold else b'film.mkv' in screen.output)
    took = time.monotonic() - began
    screen.end()
    return took * 1000


def at_rest(screen, engine):
    while screen.pump(idle.SETTLE):
        pass
    written, ours, theirs = watch(screen, engine)
    report('at rest: to the terminal', written, 'B/s', 0)
    report('at rest: wake-ups of the screen', ours[1], '/s', 0)
    report('at rest: of the engine (it pings the tracker)', theirs[1], '/s')
    with open('/proc/%d/statm' % engine) as f:
        report('at rest: memory of the engine',
               int(f.read().split()[1]) * os.sysconf('SC_PAGESIZE') / 2**20, 'MiB')


def loading(screen, engine):
    os.write(screen.master, b'd')
    screen.until(lambda: re.search(rb'p2ptui \d\d%', screen.output))
    written, ours, theirs = watch(screen, engine)
    report('loading 4 MiB/s: to the terminal', written, 'B/s', 2000)
    report('loading 4 MiB/s: the screen', ours[0], '% core', 2)
    report('loading 4 MiB/s: the engine', theirs[0], '% core')


def main():
    with clientlib.Lab() as lab:
        os.environ['HOME'] = lab.dir
        alice = lab.member('alice', 'club')
        bob = lab.member('bob', 'club', alice)
        alice.do('upload_file %s club' % clientlib.make_file(lab.path('film.mkv'), 256 << 20))
        alice.do('limit up 4M')
        bob.stop()
        for what, is_cold, most in (('start to the first frame', True, 50),
                                    ('attach, until the files are shown', False, 100)):
            times = [start_ms(lab, bob, is_cold) for _ in range(STARTS)]
            report(what, statistics.median(times), 'ms', most)
            report('  at best', min(times), 'ms')
        screen = Screen(lab, bob)
        try:
            at_rest(screen, clientlib.engine_of(bob.state))
            loading(screen, clientlib.engine_of(bob.state))
        finally:
            screen.end()
    goals.finish()


clientlib.run(main)
