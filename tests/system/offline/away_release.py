#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Members who run the last release, while the tracker is offline."""
import os

import netlab
from clientlib import Client, Lab, check, make_file, run, sha256, wait_for
from releaselib import release_build

OLD = release_build()
PORT = ['-l', '26666']


def share(client: Client, name: str) -> None:
    client.do('upload_file %s lab' % make_file(os.path.join(client.home, name), 300000, name))


def load(taker: Client, giver: Client, name: str) -> bool:
    wait_for(lambda: any(row['name'] == name
                         for row in taker.ask('list_files lab').get('result') or []),
             '%s to list %s' % (taker.name, name))
    taker.do('download_file lab ' + name)
    return sha256(os.path.join(taker.home, name)) == sha256(os.path.join(giver.home, name))


def removal(net: netlab.Net) -> None:
    """Bob downloads nothing and so calls nobody: the news has to come by Alice's call."""
    with Lab(net.host('t1')) as lab:
        alice = lab.member('alice', 'lab', options=PORT, host=net.host('a1'))
        bob = lab.member('bob', 'lab', alice, PORT, net.host('b1'), OLD)
        carol = lab.member('carol', 'lab', alice, host=net.host('c1'))
        share(alice, 'common.bin')
        check(load(bob, alice, 'common.bin'), 'both hold a file')
        wait_for(lambda: bob.do('whoami')['reach'] == 'open', 'Bob to be callable')
        known = len(bob.do('history lab'))
        for one in bob, carol:
            one.stop()
        alice.do('remove_member lab carol')
        alice.stop()
        lab.tracker.kill()
        bob.start()
        check(len(bob.do('history lab')) == known, 'Bob has missed the removal')
        alice.start()
        wait_for(lambda: len(bob.do('history lab')) == known + 1, 'Bob to hear of it')
        print('ok: a member of the last release hears of a removal')


def in_a_lan(net: netlab.Net) -> None:
    home, options = net.router('home'), ['--set', 'lan.discovery=on']
    with Lab(net.host('t2')) as lab:
        new = lab.member('new', 'lab', options=options, host=net.host('n', behind=home))
        old = lab.member('old', 'lab', new, options, net.host('o', behind=home), OLD)
        for one in new, old:
            wait_for(lambda one=one: one.ask('list_files lab')['ok'], 'the group')
        lab.tracker.kill()
        for one in new, old:
            wait_for(lambda one=one: 'lost' in one.log(), one.name + ' to miss the tracker')
        for giver, taker in (new, old), (old, new):
            share(giver, giver.name + '.bin')
            check(load(taker, giver, giver.name + '.bin'),
                  'in a LAN the %s program gives to the %s one' % (giver.name, taker.name))


def main() -> None:
    with netlab.Net() as net:
        removal(net)
        in_a_lan(net)


run(main)
