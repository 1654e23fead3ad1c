#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Each cause of a slow download is made on purpose, and "why" names it within
five seconds; of two at once the larger, and none where the line is the limit."""
import os
import re
import struct
import subprocess
import threading
import time

import peerlib
from clientlib import DEADLINE, Failure, Lab, check, check_time, run, wait_for
from limitlib import M, NOISE, begin, share

HERE = os.path.dirname(os.path.abspath(__file__))
FULL, _, CLOCK, QUOTA, WRITE_MS, WALLED = range(6)  # of tests/lib/badhost.c
SECONDS = 5


class Computer:
    """Where a client runs; things go wrong there."""

    def __init__(self, lab, name):
        self.path = lab.path(name + '.trouble')
        with open(self.path, 'wb') as f:
            f.write(bytes(48))
        self.prefix = [
            'env', 'LD_PRELOAD=' + lab.path('badhost.so'), 'TZ=UTC',
            'BADHOST=' + self.path, 'ASAN_OPTIONS=verify_asan_link_order=0:' +
            os.environ.get('ASAN_OPTIONS', '')]

    def set(self, field, value):
        with open(self.path, 'r+b') as f:
            os.pwrite(f.fileno(), struct.pack('q', value), 8 * field)


class Holder(peerlib.Peer):
    """Has the whole file, behind a line of 50 blocks a second."""
    data = NOISE[:peerlib.BLOCK]  # as limitlib.share() writes

    def __init__(self, member, taker):
        member.do('export_member lab ' + member.lab.path('pems'))
        name = taker.transfer('a')['hash'][:40]
        super().__init__(int(taker.do('whoami')['listen_port']),
                         peerlib.Pems(member.lab.path('pems')), name)
        self.greet(bytes.fromhex(name))
        self.put(peerlib.HAVE_ALL)

    def give(self):
        try:
            self.put(peerlib.UNCHOKE)
            while True:
                kind, asked = self.next()
                if kind == peerlib.HASH_REQUEST:
                    self.put(peerlib.HASHES + 1, asked)  # rejected
                elif kind == peerlib.REQUEST:
                    time.sleep(0.02)
                    self.put(peerlib.PIECE, asked[:8] + self.data)
        except peerlib.Ended:
            pass


def explanation(row):
    """Without a measured share of time, which moves between two commands."""
    return row['cause'], re.sub(r'\d+% of the time', 'N% of the time', row['reason'] or '')


def expect(client, cause, words, name='a'):
    start = time.monotonic()
    while True:
        asked = time.monotonic()
        why, row = client.do('why lab ' + name), client.transfer(name)
        if (why['cause'] == cause and words in why['reason'] and
                set(why) == {'cause', 'reason'} and explanation(why) == explanation(row)):
            check_time(asked - start, SECONDS, '%s: %s' % (cause, why['reason']))
            return
        if asked - start > DEADLINE:
            raise Failure('%s with "%s" was expected: %s; the row says %s'
                          % (cause, words, why, explanation(row)))
        time.sleep(0.1)


def limits(alice, bob, computer):
    expect(bob, 'own_limit', '128 KiB/s for all')
    bob.do('limit down 100K')
    before = bob.transfer('a')['total_down']
    wait_for(lambda: bob.transfer('a')['total_down'] > before, 'a block')
    check(bob.do('why lab a')['cause'] == 'own_limit', 'a changed limit is the cause at once')
    bob.do('limit down none')
    expect(bob, 'their_limit', 'limit that alice has set, 512 KiB/s')
    check(wait_for(lambda: alice.do('why lab a')['cause'] == 'own_limit',
                   'the cause at the giver'), 'the giver knows it too')
    bob.do('limit down 1M lab a')
    expect(bob, 'their_limit', '512 KiB/s')
    alice.do('limit up 8M')
    expect(bob, 'own_limit', '1.0 MiB/s for this file')
    hour = time.gmtime().tm_hour
    bob.do('limit down 256K lab --hours %d-%d' % (hour, (hour + 2) % 24))
    expect(bob, 'clock', 'ends at %02d:00' % ((hour + 2) % 24))
    computer.set(CLOCK, 3 * 3600)
    expect(bob, 'own_limit', '1.0 MiB/s for this file')
    bob.do('limit down none lab')
    computer.set(CLOCK, 0)


def disks(bob, computer):
    computer.set(WRITE_MS, 200)
    bob.do('limit down 4M lab a')
    expect(bob, 'disk_slow', '% of the time')
    computer.set(WRITE_MS, 0)
    expect(bob, 'own_limit', '4.0 MiB/s')
    for field, cause in (QUOTA, 'quota'), (FULL, 'disk_full'):
        computer.set(field, 1)
        expect(bob, cause, 'automatically')
        computer.set(field, 0)
        bob.do('resume lab a')
    bob.do('pause lab a')
    expect(bob, 'paused', 'MiB')


def holders(alice, bob):
    alice.do('stop_share lab a')
    bob.do('resume lab a')
    expect(bob, 'no_holder', 'MiB')
    holder = Holder(alice, bob)
    expect(bob, 'choked', '1 connected')
    before = bob.transfer('a')['total_down']
    threading.Thread(target=holder.give, daemon=True).start()
    wait_for(lambda: bob.transfer('a')['total_down'] > before + 2 * M, 'data')
    # On a busy machine the disk may really be slow for a while.
    why = wait_for(lambda: (why := bob.do('why lab a'))['cause'] != 'disk_slow' and why, 'the disk')
    check(why['cause'] == 'none', 'below all limits: %s' % why)
    holder.data = b'y' * peerlib.BLOCK
    expect(bob, 'banned_source', 'member alice sent bad data')


def main():
    with Lab() as lab:
        subprocess.run([os.environ.get('CC', 'cc'), '-shared', '-fPIC', '-o',
                        lab.path('badhost.so'), HERE + '/../../lib/badhost.c', '-ldl'],
                       check=True)
        hers, his = Computer(lab, 'alice'), Computer(lab, 'bob')
        options = ['-l', '127.0.0.1:0', '--set', 'disk.memory=1',
                   '--set', 'disk.threads=2']
        alice = lab.member('alice', 'lab', None, options, hers)
        bob = lab.member('bob', 'lab', alice, options, his)
        for name, size in ('a', 128 * M), ('b', 2 * M):
            share(alice, name, size)
            alice.do('stop_share lab ' + name)
        alice.do('limit up 512K')
        bob.do('limit down 128K')
        begin(bob, 'a', 'b')
        bob.do('list_files lab')
        expect(bob, 'no_holder', '128 MiB')
        for computer in hers, his:
            computer.set(WALLED, 1)
        alice.do('resume lab a')
        expect(bob, 'unreachable', 'port')
        for computer in hers, his:
            computer.set(WALLED, 0)
        bob.do('announce lab a')
        wait_for(lambda: bob.transfer('a')['total_down'], 'a first block')
        limits(alice, bob, his)
        disks(bob, his)
        holders(alice, bob)
        lab.tracker.kill()
        expect(bob, 'no_tracker', '2.0 MiB', 'b')


run(main)
