#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What is said of a transfer is what the line carries."""
import time

from clientlib import Lab, check, connect, run, wait_for
from limitlib import K, M, share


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
        rows = {row['name']: row for row in bob.do('show_downloads')}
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


def main():
    with Lab() as lab:
        alice = lab.member('alice', 'lab')
        bob = lab.member('bob', 'lab', alice)
        below_the_limit(alice, bob)


run(main)
