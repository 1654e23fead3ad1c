#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Hashing on a hard disk, seeding from it to one downloader, and downloading to it: the time that
a model of the disk works, beside rsync and one sequential pass. Needs root.

    bench_disk.py [film] [photos]     (about half a minute each)
"""
import os
import random
import shutil
import subprocess
import sys
from typing import Callable

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '..', 'system/lib'))
import goals  # noqa: E402
import samples  # noqa: E402
import spinning  # noqa: E402
from bench_transfer import is_same  # noqa: E402
from clientlib import Failure, Lab, run  # noqa: E402
from costlib import enter_own_network  # noqa: E402

SIZE = 300 * samples.MIB
GOALS = {'hashing': 1.2, 'reading': 1.15, 'writing': 1.2}


def write_photos(top: str, size: int) -> str:
    dice = random.Random(1)
    os.mkdir(top)
    while size > 0:
        number, length = len(os.listdir(top)), dice.randrange(1500000, 9000000)
        samples.write_random('%s/IMG_%04d.jpg' % (top, number), length, number)
        size -= length
    return top


KINDS: dict[str, Callable[[str, int], str]] = {'film': samples.write_random,
                                               'photos': write_photos}


def read_once(path: str) -> None:
    subprocess.check_call(['tar', '--sort=name', '-C', os.path.dirname(path), '-cf', '/dev/zero',
                           os.path.basename(path)])


def rsync(path: str, directory: str, *options: str) -> None:
    subprocess.check_call(['rsync', '-a', *options, path, directory + '/'])


def compare(kind: str, action: str, disk: spinning.Disk,
            contenders: dict[str, Callable[[], object]]) -> None:
    busy_ms = {}
    for name, work in contenders.items():
        if name == 'rsync' and shutil.which(name) is None:
            continue
        busy_ms[name], seeks = disk.measure(work)
        print('%-8s%-9s%-10s %6d ms %5d seeks' % (kind, action, name, busy_ms[name], seeks),
              flush=True)
    goals.at_most('%s, %s, disk time against one pass' % (kind, action),
                  busy_ms['p2ptui'] / busy_ms['one pass'], GOALS[action])


def measure(kind: str) -> None:
    with spinning.make_disk(6 * SIZE) as disk, Lab() as lab:
        seeder = lab.member('seeder', 'bench')
        reader = lab.member('reader', 'bench', seeder)
        writer = lab.member('writer', 'bench', seeder)
        source, copy = KINDS[kind](disk.top + '/' + kind, SIZE), reader.home + '/' + kind
        compare(kind, 'hashing', disk, {
            'one pass': lambda: read_once(source),
            'rsync': lambda: rsync(source, lab.path('rsync'), '--checksum', '--dry-run'),
            'p2ptui': lambda: seeder.do('upload_file %s bench' % source)})
        compare(kind, 'reading', disk, {
            'one pass': lambda: read_once(source),
            'rsync': lambda: rsync(source, lab.path('rsync')),
            'p2ptui': lambda: reader.do('download_file bench ' + kind)})
        seeder.do('forget bench ' + kind)
        compare(kind, 'writing', disk, {
            'one pass': lambda: subprocess.check_call(['cp', '-r', copy, disk.top + '/cp']),
            'rsync': lambda: rsync(copy, disk.top + '/rsync'),
            'p2ptui': lambda: writer.do('download_file bench %s %s/got/' % (kind, disk.top))})
        if not is_same(copy, '%s/got/%s' % (disk.top, kind)):
            raise Failure('the copy differs')


def main() -> None:
    if enter_own_network() and spinning.enter_own_mounts():
        for kind in sys.argv[1:] or KINDS:
            measure(kind)
        goals.finish()


run(main)
