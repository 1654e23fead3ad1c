#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What a rename costs a follower, beside release 0.10 and rsync.

    bench_renames.py [download] [edited] [directory]

  download   bytes of an album whose directory is renamed when half of it has arrived
  edited     bytes of the edits of samples.py, if each file also gets another name
  directory  the follower's CPU time when a directory of 30,000 source files is renamed

The first two are compared with the same change without the rename. The environment is that of
bench_versions.py.
"""
import itertools
import os
import random
import shutil
import sys
import tempfile

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '..', 'system/lib'))
import goals  # noqa: E402
import rivals  # noqa: E402
import samples  # noqa: E402
from bench_versions import (MB, MIB, PATIENCE, SCALE, Figures, Ours, Pair, carry,  # noqa: E402
                            compare, write)
from clientlib import run, wait_for  # noqa: E402
from costlib import enter_own_network, loopback_bytes  # noqa: E402


def begin_half(pair: Pair, directory: str, names: list[str], size: int) -> None:
    """Other programs are not interrupted, but are given half of the files first."""
    before = loopback_bytes()
    for name in names if isinstance(pair, Ours) else names[:len(names) // 2]:
        write(pair.source, directory + '/' + name, size)
    if isinstance(pair, Ours):
        pair.bob.do('limit down 4M')
        pair.anna.do('upload_file %s club' % pair.source)
        pair.bob.do('follow club photos --into ' + os.path.dirname(pair.copy))
        wait_for(lambda: loopback_bytes() - before > len(names) * size / 2, 'a half', PATIENCE)
        pair.bob.do('limit down 16K')
    else:
        carry(pair, pair.begin, [directory + '/' + name for name in names[:len(names) // 2]])
        for name in names[len(names) // 2:]:
            write(pair.source, directory + '/' + name, size)


def end_download(pair: Pair) -> None:
    if isinstance(pair, Ours):
        anna, bob = pair.anna, pair.bob
        anna.do('upload_file %s club' % pair.source)
        wait_for(lambda: bob.transfer('photos')['hash'] == anna.transfer('photos')['hash'],
                 'the new version', PATIENCE)
        bob.do('limit down off')
    pair.changed()


def download(pair: Pair, size: int) -> Figures:
    figures = {}
    names = ['DSC%04d.ARW' % n for n in range(7)]
    for what, old, new in ('not renamed, MB', 'may', 'may'), ('renamed, MB', 'import', 'porto'):
        before = loopback_bytes()
        begin_half(pair, old, names, size)
        os.rename(os.path.join(pair.source, old), os.path.join(pair.source, new))
        write(pair.source, new + '/notes.txt', 100)
        carry(pair, lambda: end_download(pair), [new + '/' + name for name in names])
        figures[what] = (loopback_bytes() - before) / MB
    return figures


def edited(pair: Pair, top: str, suffix: str) -> Figures:
    """`top` has each kind of file in old/ and new/. The new names get the suffix."""
    shutil.copytree(top + '/old', pair.source)
    carry(pair, pair.begin, list(samples.KINDS))
    shutil.copytree(top + '/new', top + '/next', copy_function=shutil.copy, dirs_exist_ok=True)
    for kind in samples.KINDS:
        os.remove(os.path.join(pair.source, kind))
        os.rename(top + '/next/' + kind, os.path.join(pair.source, kind + suffix))
    names = [kind + suffix for kind in samples.KINDS]
    return {'renamed, MB' if suffix else 'not renamed, MB': carry(pair, pair.changed, names)[0]}


def follower_cpu(pair: Pair) -> float:
    """For rsync, that of both ends."""
    return rivals.cpu_of(pair.processes['follower']) if pair.processes else pair.cpu()


def directory(pair: Pair, count: int) -> Figures:
    """The files are the beginnings of the system's own, in its directories."""
    dice, names = random.Random(1), []
    for number, path in zip(range(count), itertools.cycle(samples.source_files())):
        names.append('%d%s' % (number // 3000, path))
        os.makedirs(os.path.dirname(pair.source + '/vendor/' + names[-1]), exist_ok=True)
        with open(pair.source + '/vendor/' + names[-1], 'wb') as f:
            f.write(b'%d\n' % number + samples.read(path)[:dice.randrange(3000)])
    os.sync()
    before = follower_cpu(pair)
    carry(pair, pair.begin, ['vendor/' + name for name in names])
    between = follower_cpu(pair)
    os.rename(pair.source + '/vendor', pair.source + '/third_party')
    carry(pair, pair.changed, ['third_party/' + name for name in names])
    return {'download, CPU s': between - before, 'rename, CPU s': follower_cpu(pair) - between}


def judge(figures: Figures, what: str, most: float) -> None:
    plain, renamed = figures.values()
    goals.at_most(what, renamed / plain, most)


def bench_download() -> None:
    judge(compare(download, 5 * MIB // SCALE)['p2ptui'],
          'bytes of a download with a rename against one without', 1.2)


def bench_edited() -> None:
    size = 16 * MIB // SCALE
    with tempfile.TemporaryDirectory(prefix='p2p-bench.') as top:
        os.mkdir(top + '/old')
        os.mkdir(top + '/new')
        for kind in samples.KINDS:
            samples.write_sample(kind, top + '/old/' + kind, size, edited_path=top + '/new/' + kind)
        plain = compare(lambda pair, _: edited(pair, top, ''), size)
        renamed = compare(lambda pair, _: edited(pair, top, ' (final)'), size)
    judge(plain['p2ptui'] | renamed['p2ptui'], 'bytes of edits with a rename against without', 1.2)


def bench_directory() -> None:
    judge(compare(directory, 30000 // SCALE)['p2ptui'],
          'CPU time of the rename against the download', 2)


def main() -> None:
    if not enter_own_network():
        return
    parts = {'download': bench_download, 'edited': bench_edited, 'directory': bench_directory}
    for name in sys.argv[1:] or parts:
        print('-- ' + name, flush=True)
        parts[name]()
    goals.finish()


run(main)
