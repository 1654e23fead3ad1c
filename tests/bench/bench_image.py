#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Large disk images on the loopback, beside rsync's daemon, which neither encrypts nor syncs.

    bench_image.py [sparse] [changed]     (one and three minutes)

sparse   a first copy of an image with a small extent in each 8 MiB
changed  an update of a full image, with a changed page in each MiB

Environment:
  BENCH_IMAGE_MIB  the size (4096); "changed" needs five times that in $TMPDIR
"""
import os
import random
import shutil
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '..', 'system/lib'))
import goals  # noqa: E402
from bench_transfer import Ours, Rsync, is_same  # noqa: E402
from clientlib import BUILD, Failure, run  # noqa: E402
from samples import MIB, write_random  # noqa: E402

SIZE = int(os.environ.get('BENCH_IMAGE_MIB', 4096)) * MIB
PAGE = 4096


def scatter(path: str, distance: int, most_pages: int) -> None:
    """Writes some pages at a random place in each `distance` bytes."""
    dice = random.Random(distance)
    with open(path, 'r+b') as f:
        for start in range(0, SIZE, distance):
            f.seek(start + PAGE * dice.randrange(distance // PAGE - most_pages))
            f.write(dice.randbytes(PAGE * dice.randint(1, most_pages)))


def compare(kind: str, path: str, contenders: list[Ours | Rsync]) -> None:
    seconds = {}
    for one in contenders:
        one.share(path)
        seconds[one.name], sender, receiver, copy = one.load(path)
        if not is_same(path, copy):
            raise Failure('%s: the copy differs' % one.name)
        print('%-8s%-10s %5.1f s, CPU %.1f + %.1f s'
              % (kind, one.name, seconds[one.name], sender, receiver), flush=True)
    if 'rsync' in seconds:
        goals.at_most(kind + ', time against rsync', seconds['p2ptui'] / seconds['rsync'], 0.5)


def measure(kind: str) -> None:
    with Ours('p2ptui', BUILD) as ours:
        contenders: list[Ours | Rsync] = [ours]
        rsync = Rsync(ours.lab, '--no-whole-file', '--ignore-times', '--sparse')
        rsync.name = 'rsync'
        if shutil.which('rsync'):
            contenders.append(rsync)
        path = ours.lab.path('disk.img')
        if kind == 'sparse':
            with open(path, 'wb') as f:
                f.truncate(SIZE)
            scatter(path, 8 * MIB, 20)
        else:
            ours.share(write_random(path, SIZE))
            ours.load(path)
            os.mkdir(rsync.save)
            shutil.copy(path, rsync.save)
            scatter(path, MIB, 1)
        compare(kind, path, contenders)


def main() -> None:
    for kind in sys.argv[1:] or ('sparse', 'changed'):
        measure(kind)
    goals.finish()


run(main)
