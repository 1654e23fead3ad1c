#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Each kind of router against each, 100 ms apart, with a tracker that relays.

reach_matrix.py full (make check-long): three tries each, 5 % of the packets are
lost each way, and the times are judged.  In IPv6 a router is only a firewall."""
import collections
import concurrent.futures
import os
import re
import statistics
import sys
import time

import clientlib
import netlab
from clientlib import Lab, check, make_file, sha256, wait_for

FULL = sys.argv[1:] == ['full']
KINDS = 'open', 'cone', 'port', 'symmetric'
RELAYED = {('port', 'symmetric'), ('symmetric', 'port'), ('symmetric', 'symmetric')}

# Seconds until the first block: from the command, from when the tracker has
# named the other, and from the introduction (the same without a meeting).
Try = collections.namedtuple('Try', 'is_direct whole named introduced')


def member(net, lab, kind, role, owner):
    name = role + '-' + kind
    router = None if kind == 'open' else net.router('r' + name, kind)
    host = net.host(name, behind=router)
    if not lab.tracker.ip.startswith('['):
        host.without_ipv6()
    client = lab.member(name, 'lab', owner, host=host)
    client.kind, client.host, client.outside = kind, host, router or host
    return client


def is_direct(loader, giver):
    """By the kernel: TLS has come from the other's own address."""
    found = loader.host.run('ss', '-Htni', 'state', 'established', 'dst %s or dst [%s]'
                            % (giver.outside.address, giver.host.address6))
    return any(int(n) > 500 for n in re.findall(r'bytes_received:(\d+)', found))


def load(loader, giver, name, may_relay):
    start, began, seen = len(loader.log()), time.monotonic(), {}

    def watch():
        said = loader.log()[start:]
        for word in 'peers named', 'introduced', 'first block':
            if word in said:
                seen.setdefault(word, time.monotonic())
        return seen.get('first block')
    loader.send('download_file lab ' + name)
    first = wait_for(watch, 'the first block of ' + name)
    assert loader.answer()['ok']
    assert sha256(os.path.join(loader.home, name)) == sha256(os.path.join(giver.home, name))
    direct = is_direct(loader, giver) or (not may_relay and wait_for(
        lambda: is_direct(loader, giver), 'the direct way for ' + name))
    named = seen.get('peers named', began)
    return Try(direct, first - began, first - named, first - seen.get('introduced', named))


def set_cables(net, **values):
    for host in net.hosts:
        if host.port:
            host.cable(**values)


def one_round(net, loaders, givers, number, relayed, cells):
    def name(loader, giver):
        return '%s-%s-%d' % (loader.name, giver.kind, number)

    def row(loader):
        for giver in givers:
            cell = loader.kind, giver.kind
            cells[cell].append(load(loader, giver, name(loader, giver), cell in relayed))
    for loader in loaders:
        if number > 0:  # without the connections of the last round
            loader.stop()
            loader.start()
        for giver in givers:
            giver.do('upload_file %s lab' % make_file(
                os.path.join(giver.home, name(loader, giver)), 40000, name(loader, giver)))
        loader.do('list_files lab')
    for giver in givers:
        expected = ('open' if giver.kind == 'open' else
                    'strict' if (giver.kind,) * 2 in relayed else 'closed')
        wait_for(lambda: giver.do('whoami').get('reach') == expected,
                 '%s to know that it is %s' % (giver.name, expected))
    set_cables(net, delay=25, loss=2.53 if FULL else 0)  # a packet crosses two
    with concurrent.futures.ThreadPoolExecutor(len(loaders)) as pool:
        list(pool.map(row, loaders))
    set_cables(net, delay=0, loss=0)


def matrix(family, kinds, relayed, loaders_per_kind=1, rounds=3 if FULL else 1):
    cells = collections.defaultdict(list)
    with netlab.Net() as net, Lab(net.host('t'), ['--relay', '10M']) as lab:
        if family == 6:
            lab.tracker.ip = '[%s]' % lab.host.address6
        givers = [member(net, lab, kinds[0], 'g', None)]
        givers += [member(net, lab, kind, 'g', givers[0]) for kind in kinds[1:]]
        loaders = [member(net, lab, kind, 'l%d' % i, givers[0])
                   for kind in kinds for i in range(loaders_per_kind)]
        for number in range(rounds):
            one_round(net, loaders, givers, number, relayed, cells)
    for cell, tries in sorted(cells.items()):
        print('%-9s from %-9s' % cell, *('%s %.1f s' % (
            'direct' if t.is_direct else 'relay ', t.whole) for t in tries), sep='   ')
    check({c for c in cells if not all(t.is_direct for t in cells[c])} == relayed,
          'IPv%d: %d pairs transfer, %d of them by relay' % (family, len(cells), len(relayed)))
    return sum(cells.values(), [])


def main():
    os.environ['P2P_TRACE'] = 'reach,swarm,announce'
    tries = matrix(4, KINDS, RELAYED) + matrix(6, KINDS if FULL else ['port'], set())
    # Random loss spreads a relayed start from 1 to 2.5 s. The median of the nine above varies by
    # more than its distance from the limit, so it needs a larger sample.
    more = matrix(4, ['port', 'symmetric'], RELAYED, loaders_per_kind=3, rounds=20) if FULL else []
    relayed = [t for t in tries + more if not t.is_direct]
    relay = statistics.median(t.named for t in relayed)
    direct = statistics.median(t.introduced for t in tries if t.is_direct)
    worst = max(t.whole for t in tries)
    print('first block, medians: by relay %.2f s after the tracker has named the other, '
          '%.2f s after the command; directly %.2f s after the introduction. '
          '%.2f s after the command at worst' % (
              relay, statistics.median(t.whole for t in relayed), direct, worst))
    if FULL:
        check(relay < 1.5 and direct < 1 and worst < 8, 'that is soon enough')


clientlib.run(main)
