#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What a frame costs beside release 0.10: both play the download of the demo at the same time.

usage: bench_frames.py [DIRECTORY of 0.10's programs, built with the same flags]
"""
import glob
import os
import select
import subprocess
import sys
import termios
import time

import clientlib
import releaselib

SIZES = (80, 24), (140, 40), (200, 60)
WARM_UP_S, WINDOW_S, LIMIT = 10, 30, 1.2


class Player:
    def __init__(self, build: str, tape: str, size: tuple[int, int]) -> None:
        self.terminal, inside = os.openpty()
        self.marks, mark = os.pipe()
        self.bytes = self.frames = 0
        termios.tcsetwinsize(inside, size[::-1])
        self.process = subprocess.Popen(
            [build + '/p2ptui', '--no-config', '--demo', tape, '--set', 'look.theme=dark'],
            stdin=inside, stdout=inside, pass_fds=[mark], start_new_session=True,
            env=dict(HOME=os.path.dirname(tape), TERM='xterm-256color', LC_ALL='C.UTF-8',
                     P2PTUI_FRAME_FD=str(mark), P2PTUI_NET_ROUTER='off',
                     P2PTUI_LAN_DISCOVERY='off'))

    def counters(self) -> tuple[int, int, float]:
        """Frames, bytes, and microseconds of processor time."""
        nanoseconds = 0
        for path in glob.glob('/proc/%d/task/*/schedstat' % self.process.pid):
            with open(path) as stat:
                nanoseconds += int(stat.read().split()[0])
        return self.frames, self.bytes, nanoseconds / 1000


def play(players: list[Player], seconds: float) -> list[tuple[int, int, float]]:
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        ready = select.select([fd for p in players for fd in (p.terminal, p.marks)], [], [], .1)[0]
        for p in players:
            if p.terminal in ready:
                p.bytes += len(os.read(p.terminal, 1 << 16))
            if p.marks in ready:
                p.frames += os.read(p.marks, 1 << 16).count(b'\n')
    return [p.counters() for p in players]


def main() -> None:
    old = sys.argv[1] if len(sys.argv) > 1 else releaselib.release_build()
    tape = os.environ.get('srcdir', '.') + '/data/demo.tape'
    players = [Player(build, tape, size) for size in SIZES for build in (old, clientlib.BUILD)]
    try:
        before, after = play(players, WARM_UP_S), play(players, WINDOW_S)
    finally:
        for p in players:
            p.process.kill()
            p.process.wait()
    used = [[b - a for a, b in zip(*pair)] for pair in zip(before, after)]
    ratios = []
    for size, theirs, ours in zip(SIZES, used[::2], used[1::2]):
        print('%dx%d: %d frames; 0.10: %d' % (*size, ours[0], theirs[0]))
        for n, unit in (1, 'bytes'), (2, 'CPU microseconds'):
            ratios.append(ours[n] / ours[0] / (theirs[n] / theirs[0]))
            print('    %.0f %s a frame, %.2f times 0.10' % (ours[n] / ours[0], unit, ratios[-1]))
    clientlib.check(max(ratios) <= LIMIT, 'a frame costs at most %g times as much' % LIMIT)


clientlib.run(main)
