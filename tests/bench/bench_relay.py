#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The relay: what a GiB costs, what four greedy pairs get, and (as root) how a
transfer changes to the direct way."""
import os
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '../system/lib'))
import clientlib
import netlab
from clientlib import Lab, check, make_file, sha256, wait_for
from reachlib import Player, pour

MIB = 1 << 20


def cpu_seconds(process):
    with open('/proc/%d/stat' % process.pid) as f:
        return sum(map(int, f.read().split(')')[1].split()[11:13])) / os.sysconf('SC_CLK_TCK')


def greedy(by_member, rate, total):
    with Lab(options=[] if by_member else ['--relay', str(rate)]) as lab:
        alice = lab.member('alice', 'lab',
                           options=['--set', 'net.relay=%d' % (by_member * rate >> 10)])
        relay = (alice if by_member else lab.tracker).process
        players = [Player(lab, 'user%d' % n, alice) for n in range(8)]
        links = [a.link(b) for a, b in zip(players[:4], players[4:])]
        pour(links, MIB)
        before = cpu_seconds(relay)
        got, seconds = pour(links, total)
        print('%s, at most %d MiB/s: %.2f CPU s/GiB; four pairs get %s KiB/s' % (
            'member' if by_member else 'tracker', rate // MIB,
            (cpu_seconds(relay) - before) * 1024 * MIB / sum(got),
            ', '.join('%.0f' % (n / seconds / 1024) for n in got)))


def sent(host, device):
    return int(host.run('cat', '/sys/class/net/%s/statistics/tx_bytes' % device))


def change_of_way():
    """The meeting is held up until 2 MiB have come through the relay."""
    size = 40 * MIB
    with netlab.Net() as net, Lab(net.host('t', delay=25), ['--relay', '2M']) as lab:
        homes = [net.router(name, delay=25) for name in ('one', 'two')]
        alice = lab.member('alice', 'lab', host=net.host('alice', behind=homes[0]).without_ipv6())
        bob = lab.member('bob', 'lab', alice, host=net.host('bob', behind=homes[1]))
        homes[0].run('nft', '-f', '-', input='table ip wall { chain c {\n'
                     'type filter hook forward priority -1\n'
                     'ip daddr %s drop\n}\n}\n' % homes[1].address)
        alice.do('upload_file %s lab' % make_file(lab.path('film'), size))
        began = time.monotonic()
        bob.send('download_file lab film')
        wait_for(lambda: sent(lab.host, 'eth0') > 2 * MIB, 'the relay')
        homes[0].run('nft', 'delete table ip wall')
        check(bob.answer()['ok'], 'the download ends')
        seconds, relayed = time.monotonic() - began, sent(lab.host, 'eth0')
        print('change of way: 40 MiB in %.1f s (relay alone: 20 s); on the wire %.1f MiB '
              'from the relay, %.1f MiB from the giver'
              % (seconds, relayed / MIB, sent(homes[0], 'wan0') / MIB))
        check(sha256(bob.home + '/film') == sha256(lab.path('film')) and relayed < size / 2,
              'most of it came directly')


def main():
    greedy(False, 8192 * MIB, 1024 * MIB)
    greedy(True, 8192 * MIB, 1024 * MIB)
    greedy(False, 2 * MIB, 10 * MIB)
    try:
        change_of_way()
    except SystemExit:  # netlab has said what is missing
        pass


clientlib.run(main)
