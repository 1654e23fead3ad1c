#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Folders of tiny files over a long round trip: the round trips until the copy is there, beside
rsync's daemon, which needs no TLS and no login.
The tracker is as far away as the seeder. Needs root.

    bench_far.py [labels] [notes]     (about 40 seconds each)
"""
import os
import random
import shutil
import subprocess
import sys
import time
from typing import Callable

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '..', 'system/lib'))
import goals  # noqa: E402
import netlab  # noqa: E402
from bench_transfer import is_same  # noqa: E402
from clientlib import Failure, Lab, run, wait_for  # noqa: E402

TRIP_MS = 400
MOST_TRIPS = 21  # for the labels
# The number of files, and their least and greatest size.
KINDS = {'labels': (5000, 200, 200), 'notes': (3000, 1, 1500)}


def write_folder(top: str, count: int, least: int, most: int) -> str:
    dice = random.Random(count)
    for i in range(count):
        os.makedirs('%s/%d' % (top, i % 37), exist_ok=True)
        with open('%s/%d/%d.txt' % (top, i % 37, i), 'wb') as f:
            f.write(dice.randbytes(dice.randint(least, most)))
    return top


def count_trips(name: str, work: Callable[[], object], source: str, copy: str) -> float:
    start = time.monotonic()
    work()
    trips = (time.monotonic() - start) * 1000 / TRIP_MS
    if not is_same(source, copy):
        raise Failure('%s: the copy differs' % name)
    print('%-8s%-8s %5.1f round trips' % (os.path.basename(source), name, trips), flush=True)
    return trips


def count_rsync(lab: Lab, near: netlab.Host, far: netlab.Host, source: str) -> float:
    """Its daemon ends with the network."""
    config, copy = lab.path('rsyncd.conf'), lab.path('rsync')
    with open(config, 'w') as f:
        f.write('reverse lookup = no\nuid = 0\n[data]\npath = %s\n' % source)
    subprocess.Popen(far.prefix + ['rsync', '--daemon', '--no-detach', '--config', config,
                                   '--log-file', os.devnull], stdin=subprocess.DEVNULL)
    wait_for(lambda: ':873 ' in far.run('ss', '-ltn'), 'rsync to listen')
    return count_trips('rsync', lambda: near.run('rsync', '-a', far.address + '::data/', copy),
                       source, copy)


def measure(kind: str) -> None:
    with netlab.Net() as net, Lab(net.host('t')) as lab:
        far, near = net.host('seeder'), net.host('loader')
        seeder = lab.member('seeder', 'bench', host=far)
        loader = lab.member('loader', 'bench', seeder, host=near)
        source = write_folder(lab.path(kind), *KINDS[kind])
        seeder.do('upload_file %s bench' % source)
        near.cable(delay=TRIP_MS // 2)
        ours = count_trips('p2ptui', lambda: loader.do('download_file bench ' + kind),
                           source, loader.home + '/' + kind)
        if kind == 'labels':
            goals.at_most(kind + ', round trips', ours, MOST_TRIPS)
        if shutil.which('rsync'):
            goals.at_most(kind + ', round trips against rsync',
                          ours / count_rsync(lab, near, far, source), 1.1)


def main() -> None:
    for kind in sys.argv[1:] or KINDS:
        measure(kind)
    goals.finish()


run(main)
