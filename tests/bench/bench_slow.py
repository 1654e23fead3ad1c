#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A first copy of text over 5 Mbit/s: its time and bytes, beside the defaults of rsync and
Syncthing, `rsync -z` and release 0.10. Bytes are those of both directions, with packet headers.

    bench_slow.py [table] [log] [source]     (about a minute each)

Environment:
  BENCH_RIVALS  "0.10 rsync syncthing", or fewer
"""
import contextlib
import os
import shutil
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '..', 'system/lib'))
import goals  # noqa: E402
import rivals  # noqa: E402
import samples  # noqa: E402
from bench_transfer import Ours, Rsync, is_same  # noqa: E402
from clientlib import BUILD, Failure, run  # noqa: E402
from costlib import enter_own_network, loopback_bytes  # noqa: E402

Contender = Ours | Rsync | rivals.Syncthing
RIVALS = os.environ.get('BENCH_RIVALS', '0.10 rsync syncthing').split()
MBIT = 5
SIZE = 8 * samples.MIB


def compare(path: str, contenders: list[Contender]) -> None:
    kind = os.path.basename(path)
    seconds, sent = {}, {}
    for one in contenders:
        one.share(path)
        before = loopback_bytes()
        seconds[one.name], _, _, copy = one.load(path)
        sent[one.name] = loopback_bytes() - before
        if not is_same(path, copy):
            raise Failure('%s: the copy differs' % one.name)
        one.clear(path)
        print('%-8s%-10s %5.1f s %6.2f MB'
              % (kind, one.name, seconds[one.name], sent[one.name] / 1e6), flush=True)
    for name in 'rsync', 'syncthing':
        if name in seconds:
            goals.at_most('%s, time against %s' % (kind, name),
                          seconds['p2ptui'] / seconds[name], 0.5)
    if 'rsync -z' in sent:
        goals.at_most(kind + ', bytes against rsync -z', sent['p2ptui'] / sent['rsync -z'], 1.7)


def has(rival: str) -> bool:
    if rival in RIVALS and shutil.which(rival) is None:
        print('left out: %s is not installed' % rival)
        return False
    return rival in RIVALS


def main() -> None:
    if not enter_own_network():
        return
    rivals.shape_loopback(MBIT)
    builds = {'p2ptui': BUILD, **rivals.build_releases(RIVALS)}
    with contextlib.ExitStack() as stack:
        ours = [stack.enter_context(Ours(name, build)) for name, build in builds.items()]
        lab = ours[0].lab
        contenders: list[Contender] = [*ours]
        if has('rsync'):
            contenders += [Rsync(lab), Rsync(lab, '-z')]
        if has('syncthing'):
            contenders.append(stack.enter_context(rivals.Syncthing(lab.path('syncthing'))))
        for kind in sys.argv[1:] or ('table', 'log', 'source'):
            if kind == 'source':
                compare(samples.copy_source(lab.path(kind), SIZE), contenders)
            else:
                compare(samples.write_sample(kind, lab.path(kind), SIZE), contenders)
    goals.finish()


run(main)
