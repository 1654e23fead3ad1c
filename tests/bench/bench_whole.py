#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The whole job on the loopback: from `share` of a new file or folder until a member of the group
has it. Beside it run release 0.10 and rsync over ssh, in interleaved rounds.

    bench_whole.py [memory] [disk]     (about a minute each)

memory  one file, with both copies and all profiles in /dev/shm
disk    that file and a folder of small files, in $TMPDIR; only p2ptui syncs its copy

Environment:
  BENCH_MIB  the size of the file (512)
BENCH_FILES, BENCH_ROUNDS and BENCH_RIVALS are as for bench_transfer.py.
"""
import contextlib
import os
import shutil
import statistics
import sys
import tempfile
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '..', 'system/lib'))
import goals  # noqa: E402
from bench_transfer import (FILES, RIVALS, ROUNDS, Ours, has, is_same, make_directory,  # noqa: E402
                            put_away, settle)
from clientlib import BUILD, Failure, run  # noqa: E402
from rivals import SSHD, RsyncOverSsh, build_releases, cpu_of  # noqa: E402
from samples import MIB, write_random  # noqa: E402

SIZE = int(os.environ.get('BENCH_MIB', 512)) * MIB
Contender = Ours | RsyncOverSsh


def carry(one: Contender, path: str, turn: int) -> tuple[float, float, float]:
    """Returns the seconds of the whole job and of its `share`, and the CPU seconds of both ends."""
    settle(SIZE / 2**30)
    start, hashing = time.monotonic(), 0.0
    if isinstance(one, Ours):
        before, one.peaks = cpu_of(one.seeder.process), []
        one.seeder.do('upload_file %s bench' % path, 600)
        hashing = cpu_of(one.seeder.process) - before
    sharing = time.monotonic() - start
    loading, sent, received, copy = one.load(path)
    if not is_same(path, copy):
        raise Failure('%s: the copy differs' % one.name)
    one.clear(path)
    put_away(copy, turn)
    if isinstance(one, Ours):  # so that the next round hashes it again
        one.seeder.do('unpublish bench ' + os.path.basename(path), 600)
    return sharing + loading, sharing, hashing + sent + received


def measure(title: str, path: str, contenders: list[Contender]) -> dict[str, float]:
    rounds: dict[str, list[tuple[float, float, float]]] = {one.name: [] for one in contenders}
    for turn in range(ROUNDS):
        renamed = '%s.%d' % (path, turn)
        os.rename(path, renamed)
        for one in contenders:
            rounds[one.name].append(carry(one, renamed, turn))
        os.rename(renamed, path)
    print(title)
    walls = {}
    for name, taken in rounds.items():
        walls[name], sharing, cpu = (statistics.median(column) for column in zip(*taken))
        print('  %-10s %.2f s (share %.2f), %.2f CPU s' % (name, walls[name], sharing, cpu))
    return walls


def play(place: str, builds: dict[str, str]) -> None:
    tempfile.tempdir = '/dev/shm' if place == 'memory' else None
    with contextlib.ExitStack() as stack:
        ours = [stack.enter_context(Ours(name, build)) for name, build in builds.items()]
        lab = ours[0].lab
        contenders: list[Contender] = [*ours]
        if has('ssh', shutil.which('rsync'), SSHD):
            contenders.append(RsyncOverSsh(lab.path('ssh')))
        title = '%d MiB, %s' % (SIZE // MIB, place)
        walls = measure(title, write_random(lab.path('film'), SIZE), contenders)
        if place == 'memory' and RsyncOverSsh.name in walls:
            goals.at_most(title + ', time against rsync over ssh',
                          walls['p2ptui'] / walls[RsyncOverSsh.name], 0.4)
        if place == 'disk' and FILES > 0:
            measure('%d files of 16 KiB' % FILES, make_directory(lab.path('small'), FILES),
                    contenders)


def main() -> None:
    for place in sys.argv[1:] or ('memory', 'disk'):
        play(place, {'p2ptui': BUILD, **build_releases(RIVALS)})
    goals.finish()


run(main)
