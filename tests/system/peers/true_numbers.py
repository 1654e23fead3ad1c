#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What is said of a transfer is what the line carries."""
import itertools
import re
import select
import struct
import time

from clientlib import Lab, check, connect, run, wait_for
from data_plane_access import Door
from limitlib import K, M, share
from peerlib import HASH_REQUEST, HASHES, Pems, Torrent


def start(client, name):
    with connect(client.state) as line:
        line.sendall(b'1 DOWNLOAD_FILE group="lab" name="%s"\0' % name.encode())
        wait_for(lambda: client.transfer(name), name + ' to begin')


def below_the_limit(alice, bob):
    """After one of them was kept from running, half a second comes at once;
    test_speedometer.c has the exact bounds."""
    limit, read, begun = 300 * K, [], time.monotonic()
    bob.do('limit down %d' % limit)

    def has_loaded(name):
        rows = {row['name']: row for row in bob.do('show_downloads') if row['name'] in 'abc'}
        read.append(sum(row['rate_down'] for row in rows.values()))
        came = sum(row['total_down'] for row in rows.values())
        assert came <= limit * (time.monotonic() - begun) + 32 * K, 'a burst'
        return rows[name]['total_down'] > limit and read[-1] > 0.8 * limit
    for name in 'abc':
        share(alice, name, 64 * M)
        start(bob, name)
        wait_for(lambda: has_loaded(name), 'the rate to come near the limit')
    check(max(read) <= 1.5 * limit,
          'while downloads begin it reads %dK of 300K at most' % (max(read) / K))


def larger_giver(lab, alice, bob):
    carol = lab.member('carol', 'lab', alice)
    share(alice, 'd', 16 * M)
    carol.do('download lab d')
    bob.do('pause')
    bob.do('limit down none')
    bob.do('limit down 16K --user carol')
    alice.do('limit up 256K')
    start(bob, 'd')
    wait_for(lambda: sum(row['total_down'] >= 32 * K
                         for row in bob.do('peers lab d')) == 2, 'both to give')
    check(wait_for(lambda: bob.do('why lab d')['cause'] == 'their_limit', 'the cause', 30),
          'a limit for who gives next to nothing is not the cause')
    alice.do('stop_share lab d')
    check(wait_for(lambda: '16 KiB/s for carol' in bob.do('why lab d')['reason'], 'the other'),
          'until nobody else gives')


def hashes_count(lab, alice, bob):
    """Fifty bytes ask for 16 KiB of them."""
    bob.do('pause')
    bob.do('export_member lab ' + lab.path('pems'))
    alice.do('export lab a ' + lab.path('a.torrent'))
    door = Door(int(alice.do('whoami')['listen_port']), Pems(lab.path('pems')),
                alice.transfer('a'))
    asked = Torrent(lab.path('a.torrent')).root + struct.pack('>IIII', 2, 0, 512, 0)
    begun = time.monotonic()
    alice.do('limit up 256K')
    peer = door.open()
    peer.greet(door.info_hash)
    for _ in range(18):
        peer.put(HASH_REQUEST, asked)
        while peer.next()[0] != HASHES:
            pass
    peer.close()
    check(time.monotonic() - begun >= 1, 'hashes are no way around a limit')


def tiny_files(alice, bob):
    """Each is here before its transfer has a rate."""
    for who, word in (bob, b'rate_down'), (alice, b'rate_up'):
        heard, numbers = b'', itertools.count()
        with connect(who.state) as line:
            line.sendall(b'1 ATTACH number=2\0' b'2 WATCH group="lab"\0')

            def has_rate():
                nonlocal heard
                name = '%s%d' % (word.decode(), next(numbers))
                share(alice, name, 16 * K)
                bob.do('download lab ' + name)
                while select.select([line], [], [], 0)[0]:
                    heard += line.recv(M)
                return re.search(rb'\0\d+ rates[^\0]* ' + word + b'=[1-9]', heard)
            check(wait_for(has_rate, 'a rate'), 'tiny files count for the total ' + word.decode())


def main():
    with Lab() as lab:
        alice = lab.member('alice', 'lab')
        bob = lab.member('bob', 'lab', alice)
        tiny_files(alice, bob)
        below_the_limit(alice, bob)
        larger_giver(lab, alice, bob)
        hashes_count(lab, alice, bob)


run(main)
