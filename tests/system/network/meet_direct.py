#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Members in closed homes, whose tracker is in one too, exchange files over UDP."""
import contextlib
import copy
import os
import signal
import time

import meetlib
from clientlib import HomeLab, before_timeout, check, check_time, make_file, run, sha256, wait_for

UDP, RELAY, LAN = ('met', True), ('relay', False), ('lan', False)
HEAD = 384 << 10  # bytes that come before the troubles
BLOCK = 'add rule inet core silent ip saddr {%s, %s} ip daddr {%s, %s} drop'


def wait_for_route(client, name, route):
    wait_for(lambda: [(p['way'], p['udp']) for p in client.do('peers lab ' + name)
                      if p['total_down'] + p['total_up'] > 0] == [route],
             '%s to have the route %s' % (client.name, route))


@contextlib.contextmanager
def download(giver, taker, route):
    """It is under way on that route, and slow until the block ends."""
    name = '%s-%s' % (giver.name, taker.name)
    path = make_file(os.path.join(giver.home, name), 8 << 20 if route == UDP else 1 << 20, name)
    giver.do('upload_file %s lab' % path)
    giver.do('limit up 64K')
    shell = copy.copy(taker)  # a second one, on the same engine
    shell.start()
    shell.send('download_file lab ' + name)
    wait_for_route(giver, name, route)
    yield name
    giver.do('limit up none')
    check(shell.answer()['ok'] and sha256(os.path.join(taker.home, name)) == sha256(path),
          '%s has come whole, by %s' % (name, route))
    shell.stop()


def address_of_source(taker, name):
    return [p['address'] for p in taker.do('peers lab ' + name)
            if p['udp'] and p['total_down'] > 0]


@contextlib.contextmanager
def recovery(taker, name, what):
    """The download goes on, before a silent path would end by itself."""
    start = time.monotonic()
    with before_timeout(60, what):
        yield
        received = taker.transfer(name)['total_down']
        wait_for(lambda: taker.transfer(name)['total_down'] > received, 'more data')
    check_time(time.monotonic() - start, 15, what)


def troubles(net, homes, bob, carol):
    with download(bob, carol, UDP) as name:
        wait_for_route(carol, name, UDP)
        check('bob is connected directly, over UDP' in carol.do('why lab ' + name)['reason'],
              'why names the route')
        bob.do('limit up 128K')
        wait_for(lambda: carol.transfer(name)['have'] >= HEAD, 'the first pieces')
        bob.do('limit up 64K')
        for victim in bob, carol:
            old = address_of_source(carol, name)
            with recovery(carol, name, 'a new path after a kill at ' + victim.name):
                os.kill(meetlib.process_in(homes[victim.name], 'p2p-meet'), signal.SIGKILL)
                wait_for(lambda old=old: address_of_source(carol, name) not in ([], old), 'a path')
        with recovery(carol, name, 'the relay replaces a dead path'):
            meetlib.nft(net.core, BLOCK % ((homes['bob'].public, homes['carol'].public) * 2))
            wait_for_route(carol, name, RELAY)
        meetlib.nft(net.core, 'flush chain inet core silent')
        wait_for_route(carol, name, UDP)
        print('ok: the download leaves the relay by itself', flush=True)
    row = carol.transfer(name)
    check(row['total_down'] - row['size'] < HEAD and row['bad_blocks'] == 0,
          'what had come before was kept')


def main():
    with meetlib.Internet() as net, HomeLab() as lab:
        dht = net.dht()
        homes = {'ann': net.home('ann'), 'bob': net.home('bob', 'leaky'),
                 'carol': net.home('carol', 'shift')}
        homes['dave'] = net.host('dave', homes['carol'].router)
        homes['erin'] = net.host('erin', homes['ann'].router)
        for name in 'dave', 'erin':
            homes[name].without_ipv6()
        meetlib.nft(homes['erin'], meetlib.COUNTERS % ('output', meetlib.NODES,
                                                       'input', meetlib.NODES))
        ann, bob, carol, dave = (lab.client(name, dht.options, homes[name])
                                 for name in ('ann', 'bob', 'carol', 'dave'))
        erin = lab.client('erin', ['--set', 'net.dht=off'], homes['erin'])
        meetlib.found(ann)
        for friend in bob, carol, dave, erin:
            friend.send('join %s %s' % (meetlib.invite(ann), friend.name))
        for friend in bob, carol, dave, erin:
            check(friend.answer()['ok'], friend.name + ' joins')

        for giver, taker, route in ((ann, carol, UDP), (bob, ann, UDP), (carol, dave, LAN),
                                    (erin, bob, RELAY)):
            with download(giver, taker, route):
                pass
        check(meetlib.counted(homes['erin']).packets == 0, 'net.dht = off sends nothing')
        check(ann.log().count("Using BitTorrent's public DHT") == 1, 'the founder is told, once')
        troubles(net, homes, bob, carol)


run(main)
