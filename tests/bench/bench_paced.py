#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""CPU time per GiB at the speeds of homes, beside rsync over ssh and release 0.10.

An unlimited loopback delivers data in large lumps. Here it is rate-limited, and packets of 1,500
bytes arrive one by one. The cost of a tiny file, such as ssh's login, is subtracted.

    bench_paced.py [MBIT...]     (20 100)

Environment:
  BENCH_ROUNDS  rounds of each program; the median counts (3)
  BENCH_OLD     a directory with the programs of 0.10, instead of building them
"""
import contextlib
import os
import statistics
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '..', 'system/lib'))
import goals  # noqa: E402
import rivals  # noqa: E402
from bench_transfer import Ours, is_same  # noqa: E402
from clientlib import BUILD, Failure, make_file, run  # noqa: E402
from costlib import enter_own_network  # noqa: E402

Contender = Ours | rivals.RsyncOverSsh
ROUNDS = int(os.environ.get('BENCH_ROUNDS', 3))
SECONDS = 8  # of each download


def download(one: Contender, path: str) -> tuple[float, float]:
    """CPU seconds of the sender and of the downloader."""
    _, sender, downloader, copy = one.load(path)
    if not is_same(path, copy):
        raise Failure('%s: the copy differs' % one.name)
    one.clear(path)
    os.unlink(copy)
    return sender, downloader


def measure(mbit: int, contenders: list[Contender], large: str, tiny: str) -> dict[str, float]:
    """Returns each downloader's CPU seconds per GiB."""
    gib = os.path.getsize(large) / 2**30
    rounds: dict[str, list[list[float]]] = {one.name: [] for one in contenders}
    for _ in range(ROUNDS):
        for one in contenders:
            fixed = download(one, tiny)
            rounds[one.name].append([(a - b) / gib for a, b in zip(download(one, large), fixed)])
    print('%d Mbit/s, CPU s per GiB' % mbit)
    downloaders = {}
    for name, rows in rounds.items():
        sender, downloaders[name] = map(statistics.median, zip(*rows))
        print('  %-10s sender %5.1f  downloader %5.1f' % (name, sender, downloaders[name]))
    return downloaders


def main() -> None:
    if not enter_own_network():
        return
    old = os.environ.get('BENCH_OLD')
    builds = {'p2ptui': BUILD, **({'0.10': old} if old else rivals.build_releases(['0.10']))}
    with contextlib.ExitStack() as stack:
        ours = [stack.enter_context(Ours(name, build)) for name, build in builds.items()]
        lab = ours[0].lab
        contenders: list[Contender] = [*ours]
        if rivals.SSHD:
            contenders.append(rivals.RsyncOverSsh(lab.path('ssh')))
        else:
            print('sshd is not installed: rsync is left out')
        for mbit in map(int, sys.argv[1:] or (20, 100)):
            large = make_file(lab.path('large%d' % mbit), mbit * SECONDS * 10**6 // 8, mbit)
            tiny = make_file(lab.path('tiny%d' % mbit), 100, mbit)
            for one in contenders:
                one.share(large)
                one.share(tiny)
            rivals.shape_loopback(mbit)
            cpu = measure(mbit, contenders, large, tiny)
            if rivals.SSHD:
                goals.at_most("downloader's CPU time at %d Mbit/s, against rsync over ssh" % mbit,
                              cpu['p2ptui'] / cpu[rivals.RsyncOverSsh.name], 0.7)
    goals.finish()


run(main)
