#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The default of items-total follows the memory limit of a cgroup. The cgroup's files are
imitated in a mount namespace."""
import os
import subprocess

import trackerlib
from clientlib import check, run
from placelib import enter_namespace

TOP = '/sys/fs/cgroup'
MEMORY_PER_ITEM = 3072  # bytes: QUOTA_ITEM_MEMORY


def items_taken() -> int:
    tracker = trackerlib.Tracker().start()
    try:
        alice = tracker.member('alice')
        root = alice.create('lab').root
        for count in range(30):
            name = 'file%d' % count
            alice.write('item.publish',
                        **alice.item('lab', name, trackerlib.manifest(name, b'x', root)))
        return 30
    except trackerlib.Refused:
        return count
    finally:
        tracker.kill()
        tracker.remove()


def limit_files() -> list[str]:
    """At the top, so that they are found from any cgroup below."""
    with open('/proc/self/cgroup') as f:
        kinds = {line.split(':')[1] for line in f}
    return [path for kind, path in (('', TOP + '/memory.max'),
                                    ('memory', TOP + '/memory/memory.limit_in_bytes'))
            if kind in kinds]


def main() -> None:
    if not limit_files() or subprocess.call(['mount', '-t', 'tmpfs', 'none', TOP]) != 0:
        print('no cgroup can be faked here')
        raise SystemExit(77)
    os.mkdir(TOP + '/memory')
    for path in limit_files():
        for limit, items in (100 * MEMORY_PER_ITEM, 20), ('max', 30):
            with open(path, 'w') as f:
                print(limit, file=f)
            check(items_taken() == items, '%s of %s: %d items' % (path, limit, items))


enter_namespace()
run(main)
