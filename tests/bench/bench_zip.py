#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The sender's CPU time for a ZIP of 30,000 small files at a link over TLS, beside seeding them
to a member, and beside rsync's daemon, which does not encrypt.

    bench_zip.py [tiny] [source]     (about a minute each)

tiny    files of 200 random bytes
source  the first 0 to 20 kB of the system's source files

The environment is that of bench_transfer.py; BENCH_FILES defaults to 30000.
"""
import contextlib
import io
import itertools
import os
import random
import shutil
import statistics
import sys
import zipfile

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '..', 'system/lib'))
import goals  # noqa: E402
import samples  # noqa: E402
from bench_transfer import RIVALS, ROUNDS, Ours, Rsync, put_away  # noqa: E402
from clientlib import BUILD, Failure, run  # noqa: E402
from costlib import enter_own_network  # noqa: E402
from linklib import get  # noqa: E402
from rivals import build_releases, cpu_of  # noqa: E402

FILES = int(os.environ.get('BENCH_FILES', 30000))


def write_folder(kind: str, top: str) -> str:
    dice = random.Random(1)
    for number, path in zip(range(FILES), itertools.cycle(samples.source_files())):
        os.makedirs('%s/%d' % (top, number // 170), exist_ok=True)
        with open('%s/%d/%d.txt' % (top, number // 170, number), 'wb') as f:
            f.write(dice.randbytes(200) if kind == 'tiny'
                    else b'%d\n' % number + samples.read(path)[:dice.randrange(20000)])
    return top


def seed(one: Ours | Rsync, top: str, turn: int) -> float:
    _, seconds, _, copy = one.load(top)
    one.clear(top)
    put_away(copy, turn)
    return seconds


def send_zip(ours: Ours, url: str, top: str) -> float:
    before = cpu_of(ours.seeder.process)
    body = get(url + '?zip').body
    seconds = cpu_of(ours.seeder.process) - before
    with zipfile.ZipFile(io.BytesIO(body)) as archive:
        names = archive.namelist()
        if len(names) != FILES or any(
                archive.read(name) != samples.read(os.path.dirname(top) + '/' + name)
                for name in names):
            raise Failure('%s: the ZIP differs' % ours.name)
    return seconds


def measure(kind: str, builds: list[Ours]) -> None:
    top = write_folder(kind, builds[0].lab.path(kind))
    for ours in builds:
        ours.share(top)
        url = ours.seeder.do('link bench ' + kind)['url']
        rounds = [(seed(ours, top, turn), send_zip(ours, url, top)) for turn in range(ROUNDS)]
        seeding, zipping = (statistics.median(column) for column in zip(*rounds))
        print('%-7s%-7s CPU s: seeding %.2f, ZIP %.2f' % (kind, ours.name, seeding, zipping))
        if ours is builds[0]:
            goals.at_most(kind + ', CPU time of the ZIP against seeding', zipping / seeding, 3)
    if 'rsync' in RIVALS and shutil.which('rsync'):
        rsync = Rsync(builds[0].lab)
        rsync.share(top)
        print('%-7srsync   CPU s: sending %.2f' % (kind, seed(rsync, top, 0)))


def main() -> None:
    if not enter_own_network():
        return
    with contextlib.ExitStack() as stack:
        builds = [stack.enter_context(Ours(name, build))
                  for name, build in {'p2ptui': BUILD, **build_releases(RIVALS)}.items()]
        for kind in sys.argv[1:] or ('tiny', 'source'):
            measure(kind, builds)
    goals.finish()


run(main)
