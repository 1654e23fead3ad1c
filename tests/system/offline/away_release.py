#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Members of release 0.1 while the tracker is away. They have no talks at the port for pieces."""
import os

import netlab
import profilelib
from clientlib import Client, HomeLab, Lab, check, make_file, run, sha256, skip_part, wait_for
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
        print('ok: a member of 0.1 hears of a removal')


def new_address(net: netlab.Net) -> None:
    before, after = net.router('before'), net.router('after')
    desk, office = net.host('desk', behind=before), net.host('office')
    with HomeLab() as lab:
        for router in before, after:
            router.open_ports(lab.dir)
        alice = lab.client('alice', ['--set', 'net.router=on'], desk)
        for line in 'host start', 'create_user alice', 'create_group lab':
            alice.do(line)
        share(alice, 'common.bin')
        maria = lab.client('maria', host=office, build=OLD)
        maria.do('join %s maria' % alice.do('invite lab')['line'])
        check(load(maria, alice, 'common.bin'), 'a friend has a file from the host')
        wait_for(lambda: any(office.address.encode() in note and b'"hash":""' not in note
                             for note in profilelib.rows(alice, 'notes').values()),
                 'Alice to note her address and their file')
        alice.do('host stop')
        desk.carry(after)
        alice.do('host start')
        wait_for(lambda: [t['address'] for t in maria.do('trackers') if t['connected']] ==
                 [after.address + ':16666'], 'Maria to find the tracker again')
        print("ok: a member of 0.1 hears of the tracker's new address")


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
        if netlab.MINIUPNPD is None:
            skip_part('miniupnpd is not installed')
        else:
            new_address(net)


run(main)
