#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""How long a member waits for the tracker while others publish and load
manifests of 7 MB, and while the disk is slow: milliseconds of a ping and of a
list, from a session that has nothing to do with it, and the longest time of
processor that the tracker spent between two looks at its connections.

The waits are also those of this script for a busy machine (the first row shows
it), the last column is the tracker's alone.
Environment: BENCH_SECONDS for each row (5), BENCH_TRACKER (the program).
"""
import hashlib
import json
import os
import secrets
import subprocess
import sys
import time

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path.insert(0, os.path.join(os.path.dirname(HERE), 'system/lib'))
import trackerlib  # noqa: E402
from trackerlib import (Tracker, bencode, publish,  # noqa: E402
                        publish_long)

SECONDS = float(os.environ.get('BENCH_SECONDS', 5))
trackerlib.PROGRAM = os.environ.get('BENCH_TRACKER', trackerlib.PROGRAM)
FILES = 75000  # in a manifest: a line of 7 MB
SYNC_MS = 50
CONFIG = """requests-per-second = 1000000
requests-burst = 1000000
traffic-per-address = 100 GiB
traffic-per-account = 100 GiB
"""


def big_manifest(name, root):
    """A directory of many small files."""
    tree = b''.join(b'10:%06d.txtd0:d6:lengthi%de11:pieces root32:%see' %
                    (n, 1 + n, hashlib.sha256(b'%d' % n).digest())
                    for n in range(FILES))
    info = bencode({'name': name, 'piece length': 1 << 20, 'meta version': 2,
                    'private': 1, 'ssl-cert': root, 'file tree': {}})
    return info.replace(b'9:file treede', b'9:file treed' + tree + b'e')


def publisher(owner, root, number):
    c = owner.again()
    parts = big_manifest('SOME-NAME', root).split(b'SOME-NAME')
    n = 0
    while True:
        name = '%d-%07d' % (number, n % 10)
        publish_long(c, 'big', name, name.encode().join(parts))
        c.write('item.unpublish', group='big', name=name)
        n += 1


def getter(owner, root, number):
    c = owner.again()
    there = c.call('item.get', group='big', name='there')['hash']
    line = json.dumps({'jsonrpc': '2.0', 'id': 1, 'method': 'item.get_part',
                       'params': {'hash': there, 'part': 0}}) + '\n'
    while True:
        c.send_line(line)
        while not c.socket.recv(1 << 20).endswith(b'\n'):
            pass


def writer(owner, root, number):
    c = owner.again()
    while True:
        publish(c, 'big', secrets.token_hex(8), root)


def spawn(work, *args):
    pid = os.fork()
    if pid == 0:
        os.nice(10)  # elsewhere it would have a computer of its own
        try:
            work(*args)
        except (ConnectionError, OSError):
            pass
        os._exit(0)
    return pid


def figures(times):
    times.sort()
    return '%6.1f %6.1f %6.1f' % tuple(
        1000 * times[min(len(times) - 1, int(len(times) * part))]
        for part in (0.5, 0.99, 1))


def measure(title, workers, sync_ms=0):
    t = Tracker(config=CONFIG)
    watch = os.path.join(t.directory, 'watch')
    os.environ.update(LD_PRELOAD=PRELOAD, SLOW_SYNC_MS=str(sync_ms),
                      LOOP_WATCH=watch)
    t.start()
    os.environ.pop('LD_PRELOAD')
    pids = []
    try:
        owner = t.member('owner')
        root = owner.create('big').root
        publish_long(owner, 'big', 'there', big_manifest('there', root))
        other = t.member('other')
        other_root = other.create('small').root
        for n in range(20):
            publish(other, 'small', 'item %d' % n, other_root)
        pids = [spawn(work, owner, root, n)
                for n, work in enumerate(workers)]
        pings, lists = [], []
        end = time.monotonic() + SECONDS
        while time.monotonic() < end:
            for times, method, params in ((pings, 'server.ping', {}),
                                          (lists, 'item.list',
                                           {'group': 'small'})):
                start = time.monotonic()
                other.call(method, **params)
                times.append(time.monotonic() - start)
                time.sleep(0.001)
        with open(watch) as f:
            held = int(f.read()) / 1000
        print('%-30s %s  %s  %6.1f' % (title, figures(pings), figures(lists),
                                       held), flush=True)
    finally:
        for pid in pids:
            os.kill(pid, 9)
            os.waitpid(pid, 0)
        t.kill()
        t.remove()


PRELOAD = os.path.abspath(os.path.join(os.environ.get('builddir', '.'),
                                       'tests/bench/preload.so'))
subprocess.run([os.environ.get('CC', 'cc'), '-shared', '-fPIC', '-o', PRELOAD,
                os.path.join(HERE, 'preload.c')], check=True)
print('%-30s %s  %s  %s' % ('milliseconds', ' ping 50 %   99 % most',
                            ' list 50 %   99 % most', 'held'))
measure('nobody else', [])
measure('2 publish 7 MB', [publisher] * 2)
measure('2 load 7 MB', [getter] * 2)
measure('4 write, %d ms for a sync' % SYNC_MS, [writer] * 4, SYNC_MS)
measure('2 publish 7 MB, the same disk', [publisher] * 2, SYNC_MS)
