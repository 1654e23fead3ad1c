#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""How much of a folder is read again when its first `share` is repeated after a restart, beside
release 0.10, and beside what a repeated rsync sends. Each is stopped after three fifths.

    bench_restart.py [quit] [kill]     (10 seconds, and two minutes)

Before `kill -9`, the engine is frozen for a minute at two fifths, which stands for a slow disk.
BENCH_RIVALS is as for bench_transfer.py.
"""
import os
import random
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '..', 'system/lib'))
import goals  # noqa: E402
from bench_transfer import RIVALS  # noqa: E402
from clientlib import BUILD, Client, Failure, Lab, run, wait_for  # noqa: E402
from costlib import counter  # noqa: E402
from rivals import build_releases  # noqa: E402
from samples import MIB, write_random  # noqa: E402

FILES = 200
FROZEN_S = 60
# The unfinished part, and for "kill" the last minute's too. The rest is for files under way.
GOALS = {'quit': 0.4 + 0.05, 'kill': 0.6 + 0.05}


def write_folder(top: str) -> int:
    dice = random.Random(1)
    sizes = [dice.randrange(10 * MIB) for _ in range(FILES)]
    for number, size in enumerate(sizes):
        write_random('%s/%03d.mp4' % (top, number), size, number)
    return sum(sizes)


def read_until(client: Client, size: float) -> None:
    while counter(client, 'io', 'rchar') < size:
        if client.has_answer():
            raise Failure('the share has ended too early')
        time.sleep(0.001)


def ours(how: str, top: str, size: int, build: str) -> float:
    with Lab(build=build) as lab:
        ann = lab.member('ann', 'bench', build=build)
        ann.send('upload_file %s bench' % top)
        if how == 'kill':
            read_until(ann, 0.4 * size)
            ann.process.send_signal(signal.SIGSTOP)
            time.sleep(FROZEN_S)
            ann.process.send_signal(signal.SIGCONT)
        read_until(ann, 0.6 * size)
        ann.process.send_signal(signal.SIGKILL if how == 'kill' else signal.SIGTERM)
        ann.process.wait()
        ann.start()
        ann.do('upload_file %s bench' % top, 600)
        return counter(ann, 'io', 'rchar') / size


def rsync(top: str, size: int) -> float:
    with tempfile.TemporaryDirectory(prefix='p2p-bench.') as copy:
        command = ['rsync', '-a', '--stats', '--no-human-readable', top + '/', copy]
        with subprocess.Popen([*command, '--bwlimit=100M'], stdout=subprocess.DEVNULL,
                              stderr=subprocess.DEVNULL) as first:
            wait_for(lambda: len(os.listdir(copy)) > 0.6 * FILES, 'rsync to copy three fifths')
            first.terminate()
        stats = subprocess.check_output(command, text=True)
    return int(re.findall(r'transferred file size: (\d+)', stats)[0]) / size


def main() -> None:
    with tempfile.TemporaryDirectory(prefix='p2p-bench.') as top:
        size = write_folder(top)
        for how in sys.argv[1:] or GOALS:
            for name, build in {'p2ptui': BUILD, **build_releases(RIVALS)}.items():
                part = ours(how, top, size, build)
                print('%-5s%-7s reads %.2f of the folder' % (how, name, part))
                if name == 'p2ptui':
                    goals.at_most('the part that is read after ' + how, part, GOALS[how])
        if 'rsync' in RIVALS and shutil.which('rsync'):
            print('rsync sends %.2f of the folder' % rsync(top, size))
    goals.finish()


run(main)
