#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A tracker at home relays between strict routers, for its owner's groups only."""
import os

import clientlib
import netlab
from clientlib import HomeLab, Staging, check, make_file, sha256, wait_for

CARRIER = '100.64'


def strict(net, lab, name, line, block='192.168'):
    router = net.router(name + '-home', 'symmetric', block=block)
    client = lab.client(name, ['--set', 'net.router=on'] if block == CARRIER else [],
                        net.host(name, behind=router).without_ipv6())
    client.do('join %s %s' % (line, name))
    return client


def share(giver, name, group, size=100000):
    path = make_file(os.path.join(giver.home, name), size)
    giver.do('upload_file %s %s' % (path, group))
    return path


def stays_apart(taker, group, name):
    """The download is left waiting."""
    taker.send('download_file %s %s' % (group, name))
    wait_for(lambda: os.path.exists(Staging(os.path.join(taker.home, name))), 'its start')
    taker.kill()
    taker.start()
    wait_for(lambda: 'is not reachable' in str(taker.transfer(name)), 'the obstacle')


def relay_yields(owner):
    with open(os.path.join(owner.state, 'tracker/p2p-tracker.conf')) as f:
        return 'owner-yield = off' not in f.read().splitlines()


def main():
    with netlab.Net() as net, HomeLab() as lab:
        alice = lab.client('alice', host=net.host('desk').without_ipv6())
        check(int(alice.do('host start')['relay_rate']) == 1 << 20, 'it is on, with a cap')
        alice.do('create_user alice')
        alice.do('create_group lab')
        line = alice.do('invite lab --uses 2')['line']
        bob, carol = strict(net, lab, 'bob', line), strict(net, lab, 'carol', line, CARRIER)

        bob.do('create_group theirs')
        carol.do('join ' + bob.do('invite theirs')['line'])
        share(bob, 'theirs.bin', 'theirs')
        stays_apart(carol, 'theirs', 'theirs.bin')
        check(int(alice.do('host')['relay_links']) == 0, 'not for a group without alice')
        carol.do('pause theirs theirs.bin')

        check(int(alice.do('host relay off')['relay_rate']) == 0, 'it can be turned off')
        check(relay_yields(alice), 'it holds back by default')
        alice.do('host stop')
        alice.do('set net.yield off')
        check(int(alice.do('host start')['relay_rate']) == 0, 'and stays so')
        check(not relay_yields(alice), 'it follows net.yield')
        alice.do('set net.yield on')
        wait_for(lambda: relay_yields(alice), 'the running tracker to follow too')
        for client in bob, carol:
            wait_for(lambda: any(t['connected'] for t in client.do('trackers')), 'the tracker')
        path = share(bob, 'ours.bin', 'lab', 16 << 20)
        stays_apart(carol, 'lab', 'ours.bin')

        check(int(alice.do('host relay 10K')['relay_rate']) == 10240, 'the cap is hers to set')
        carol.kill()
        carol.start()
        wait_for(lambda: int(alice.do('host')['relay_links']) > 0, 'host to show the link')
        wait_for(lambda: alice.do('host') and "'host relay off'" in alice.log(), 'the notice')
        wait_for(lambda: "an open port at that member's router" in str(carol.transfer('ours.bin')),
                 'advice that helps behind carrier-grade NAT')
        alice.do('pause --all')
        wait_for(lambda: int(alice.do('host')['relay_links']) == 0, 'the pause to end the links')
        alice.do('host stop')
        check(int(alice.do('host start')['relay_rate']) == 10240, 'the pause keeps the cap')
        carol.kill()
        carol.start()
        wait_for(lambda: 'is not reachable' in str(carol.transfer('ours.bin')),
                 'the pause to outlast a restart of the tracker')
        check(int(alice.do('host')['relay_links']) == 0, 'nothing is relayed during the pause')
        alice.do('resume --all')
        alice.do('host relay 100M')
        carol.do('download_file lab ours.bin')
        check(sha256(os.path.join(carol.home, 'ours.bin')) == sha256(path), 'the file arrives')
        alice.do('host relay off')
        wait_for(lambda: int(alice.do('host')['relay_links']) == 0, 'off to end the links')
        alice.refused('host relay fast', 'invalid')
        check(int(alice.do('host relay on')['relay_rate']) == 1 << 20, 'on is the default cap')
        alice.kill()  # her exit status would tell of the refusal


clientlib.run(main)
