#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Text and random data under `limit up` and `limit down`: the time, beside `rsync -z --bwlimit`,
and the most that the loopback carries in ten seconds, with all headers and requests.

    bench_limited.py [table] [log] [source] [mixed] [random]     (under a minute each)

"mixed" is a log with random data in its middle.
"""
import os
import random
import shutil
import sys
import threading
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '..', 'system/lib'))
import goals  # noqa: E402
import samples  # noqa: E402
from bench_transfer import Ours, Rsync, is_same  # noqa: E402
from clientlib import BUILD, Failure, run  # noqa: E402
from costlib import enter_own_network, loopback_bytes  # noqa: E402

LIMIT_KIB = 300
SPAN_S = 10
MIBS = {'table': 12, 'log': 20, 'source': 12, 'mixed': 6, 'random': 4}


def write_kind(kind: str, path: str) -> str:
    size = MIBS[kind] * samples.MIB
    if kind == 'source':
        return samples.copy_source(path, size)
    if kind == 'random':
        return samples.write_random(path, size)
    if kind != 'mixed':
        return samples.write_sample(kind, path, size)
    text = samples.read(samples.write_sample('log', path, size))
    with open(path, 'wb') as f:
        f.write(text[:size // 2] + random.Random(1).randbytes(size // 2) + text[size // 2:])
    return path


def watch_wire(counts: list[tuple[float, int, float]], is_over: threading.Event) -> None:
    """Each count has the time before and after it, so a delay cannot raise a rate."""
    while not counts or not is_over.wait(0.05):
        counts.append((time.monotonic(), loopback_bytes(), time.monotonic()))


def download(one: Ours | Rsync, path: str, title: str) -> tuple[float, float]:
    """Returns its seconds, and its highest rate as a multiple of the limit."""
    counts: list[tuple[float, int, float]] = []
    is_over = threading.Event()
    watcher = threading.Thread(target=watch_wire, args=(counts, is_over), daemon=True)
    watcher.start()
    seconds, _, _, copy = one.load(path)
    is_over.set()
    watcher.join()
    if not is_same(path, copy):
        raise Failure('%s: the copy differs' % title)
    one.clear(path)
    (shutil.rmtree if os.path.isdir(copy) else os.remove)(copy)
    peak = max((last[1] - first[1]) / max(last[2] - first[0], SPAN_S)
               for first in counts for last in counts) / LIMIT_KIB / 1024
    print('%-22s %5.1f s, at most %.2f of the limit' % (title, seconds, peak), flush=True)
    return seconds, peak


def compare(ours: Ours, kind: str) -> None:
    path, rsync_s = write_kind(kind, ours.lab.path(kind)), 0.0
    if shutil.which('rsync'):
        rsync = Rsync(ours.lab, '-z', '--bwlimit=%d' % LIMIT_KIB)
        rsync.share(path)
        rsync_s, _ = download(rsync, path, kind + ', rsync -z')
    ours.share(path)
    for direction, client in ('up', ours.seeder), ('down', ours.loader):
        title = '%s, limit %s' % (kind, direction)
        client.do('limit %s %dK' % (direction, LIMIT_KIB))
        seconds, peak = download(ours, path, title)
        client.do('limit %s none' % direction)
        goals.at_most(title + ', highest rate against the limit', peak, 1.1)
        if rsync_s > 0:
            goals.at_most(title + ', time against rsync -z', seconds / rsync_s, 1.6)


def main() -> None:
    if not enter_own_network():
        return
    with Ours('p2ptui', BUILD) as ours:
        for kind in sys.argv[1:] or MIBS:
            compare(ours, kind)
    goals.finish()


run(main)
