#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Laptops change their network in the middle of a file: first the one that loads,
then the one that gives. Nobody tells the other side, and what was connected stays
silent for ever."""
import time

import clientlib
import netlab
from clientlib import check, check_time, make_file, sha256, wait_for

SIZE = 2 << 20
UP = 3000  # kbit/s


def wait_for_more(host, part):
    """Until this part of the file came."""
    end = received(host) + part * SIZE
    wait_for(lambda: received(host) > end, 'more of the file')


def received(host):
    return int(host.run('cat', '/sys/class/net/eth0/statistics/rx_bytes'))


def main():
    with netlab.Net() as net:
        tracker = net.host('t')
        homes = [net.router(name, up=UP, delay=5) for name in ('home', 'cafe')]
        with clientlib.Lab(tracker) as lab:
            giver = net.host('alice', behind=homes[0])
            taker = net.host('bob', behind=homes[0])
            server = net.host('carol', up=UP, delay=5)
            alice = lab.member('alice', 'lab', host=giver)
            bob = lab.member('bob', 'lab', alice, host=taker)
            carol = lab.member('carol', 'lab', alice, ['--set', 'timeout.request=600'], server)

            source = make_file(lab.path('one'), SIZE)
            carol.do('upload_file %s lab' % source)
            bob.send('download_file lab one')
            wait_for_more(taker, 0.2)
            taker.carry(homes[1])
            check(bob.answer()['ok'], 'a laptop goes on in another network')
            check(sha256(bob.home + '/one') == sha256(source), 'the file is the same')
            check('changed its network' in bob.log() and 'stopped answering' not in bob.log(),
                  'it knew that it moved, and did not wait for the silence')

            source = make_file(lab.path('two'), SIZE, seed=2)
            alice.do('upload_file %s lab' % source)
            carol.send('download_file lab two')
            wait_for_more(server, 0.2)
            giver.carry(homes[1])
            moved = time.monotonic()
            wait_for_more(server, 0.05)
            check_time(time.monotonic() - moved, 15, 'who gives is found again')
            check(carol.answer()['ok'], 'so does one that gives to others')
            check(sha256(carol.home + '/two') == sha256(source), 'the file is the same')


clientlib.run(main)
