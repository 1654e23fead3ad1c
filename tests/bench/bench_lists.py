#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What one change costs the tracker while many screens show the list of a large
group: bytes that are sent to all screens together, and the processor time of
the loop that everybody waits for, in the mean of several changes.

Environment: BENCH_ITEMS (9900; 10000 is the most), BENCH_SCREENS (18), BENCH_TRACKER (the
program).
"""
import hashlib
import json
import os
import secrets
import sys

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path.insert(0, os.path.join(os.path.dirname(HERE), 'system/lib'))
import trackerlib  # noqa: E402
from trackerlib import Tracker, manifest, publish  # noqa: E402

ITEMS = int(os.environ.get('BENCH_ITEMS', 9900))
SCREENS = int(os.environ.get('BENCH_SCREENS', 18))
CHANGES = 20
trackerlib.PROGRAM = os.environ.get('BENCH_TRACKER', trackerlib.PROGRAM)
CONFIG = """requests-per-second = 1000000
requests-burst = 1000000
traffic-per-address = 100 GiB
traffic-per-account = 100 GiB
"""


def loop_ms(tracker):
    """Processor time of the tracker's own thread."""
    with open('/proc/%d/task/%d/schedstat' % ((tracker.process.pid,) * 2)) as f:
        return int(f.read().split()[0]) / 1e6


def fill(owner, group, root):
    """Many calls are under way at once, so that commits are few."""
    hashes = []
    calls = []
    for n in range(ITEMS):
        name = 'a file with a usual name %05d.bin' % n
        info = manifest(name, b'%d' % n, root)
        hashes.append(hashlib.sha256(info).hexdigest())
        calls.append(owner.send('item.publish', {
            'op': secrets.token_hex(16), **owner.item(group, name, info)}))
        if len(calls) == 100:
            for c in calls:
                owner.answer(c)
            calls = []
    for c in calls:
        owner.answer(c)
    return hashes


def next_notice(screen, method):
    """The bytes of all that comes up to this notice, and the notice."""
    size = 0
    while True:
        while b'\n' not in screen.buffer:
            screen.buffer += screen.socket.recv(1 << 20)
        line, _, screen.buffer = screen.buffer.partition(b'\n')
        size += len(line) + 1
        told = json.loads(line)
        if told.get('method') == method:
            return size, told['params']


def measure(what, tracker, screens, changes, change, method):
    size = 0
    cpu = loop_ms(tracker)
    for n in range(changes):
        change(n)
        for s in screens:
            size += next_notice(s, method)[0]
    print('%-34s %10.0f bytes %8.2f ms' % (
        what, size / changes, (loop_ms(tracker) - cpu) / changes), flush=True)


def main():
    t = Tracker(config=CONFIG).start()
    try:
        owner = t.member('owner')
        root = owner.create('large').root
        hashes = fill(owner, 'large', root)
        screens = [owner.again() for n in range(SCREENS)]
        cpu = loop_ms(t)
        size = 0
        for s in screens:
            size += len(json.dumps(s.call('item.list', group='large',
                                          watch=True), separators=(',', ':')))
        print('%d items, %d screens' % (ITEMS, SCREENS))
        print('%-34s %10.0f bytes %8.2f ms' % (
            'the whole list, one screen', size / SCREENS,
            (loop_ms(t) - cpu) / SCREENS), flush=True)
        author = owner.again()
        measure('one item published', t, screens, CHANGES,
                lambda n: publish(author, 'large', 'new %d' % n, root),
                'item.published')
        measure('one item unpublished', t, screens, CHANGES,
                lambda n: author.write('item.unpublish', group='large',
                                       name='new %d' % n), 'item.unpublished')

        def announce(n, some):
            for at in range(0, len(some), 1000):
                author.call('swarm.announce', id='%016x' % 1, port=7000,
                            items=[{'hash': h, 'have': n % 2, 'left': 1 - n % 2}
                                   for h in some[at:at + 1000]])
        measure('one member holds one item more', t, screens, 5,
                lambda n: announce(n + 1, hashes[:1]), 'item.counts')
        measure('a member comes with all items', t, screens, 1,
                lambda n: announce(1, hashes[1:]), 'item.counts')
    finally:
        t.kill()
        t.remove()


main()
