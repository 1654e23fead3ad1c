#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The tracker is away, and the members in one home go on sharing. Alice has both
families, Bob only IPv4, Carol only IPv6."""
import os

import clientlib
import netlab
from clientlib import Lab, check, make_file, sha256, wait_for

ON = ['--set', 'lan.discovery=on']


def files(client):
    """{name: how many hold it}; empty while nobody can tell."""
    reply = client.ask('list_files lab')
    return {row['name']: row['seeders'] for row in reply.get('result') or []}


def tracker_list(client):
    """None while members stand in for it."""
    reply = client.ask('list_files lab')
    if reply['ok'] and 'old_list' not in reply.get('warnings', ()):
        return {row['name'] for row in reply['result']}
    return None


def share(client, name, size=300000):
    path = make_file(os.path.join(client.home, name), size, seed=name)
    client.do('upload_file %s lab' % path)


def load(taker, giver, name, words='download_file lab '):
    wait_for(lambda: name in files(taker), '%s to see %s' % (taker.name, name))
    taker.do(words + name)
    return sha256(os.path.join(taker.home, name)) == sha256(os.path.join(giver.home, name))


def before(lab, net, alice, bob, carol):
    """Bob misses a withdrawal, and that Dave comes in."""
    share(alice, 'old.bin')
    share(bob, 'kept.bin')
    bob.do('download_file lab old.bin')
    bob.stop()
    wait_for(lambda: 'old.bin' in files(carol), 'the list')
    carol.stop()
    alice.do('unpublish lab old.bin')
    carol.start()
    check(wait_for(lambda: tracker_list(carol), 'the tracker') == {'kept.bin'},
          'a file is withdrawn')
    dave = lab.member('dave', 'lab', alice, host=net.host('dave'))
    files(dave)
    for one in alice, carol:
        one.stop()
    lab.tracker.kill()
    return dave


def withdrawn(bob, carol):
    bob.start()
    wait_for(lambda: len(bob.do('list')) == 2, 'Bob to offer both')
    carol.start()
    check(load(carol, bob, 'kept.bin'), 'after a restart of both a file is found and loaded')
    check('old.bin' in files(bob) and 'old.bin' not in files(carol),
          'who missed a withdrawal does not bring the file back')
    for one in bob, carol:
        one.stop()


def away(alice, bob, carol):
    alice.start()
    share(alice, 'alone.bin')
    other = make_file(os.path.join(bob.lab.dir, 'alone.bin'), 10)
    check(not alice.ask('upload_file %s lab' % other)['ok'], 'a name is taken only once')
    check(len(alice.do('list')) == 1, 'who is alone can share')
    alice.stop()
    for one in alice, bob, carol:
        one.start()
    check(load(bob, alice, 'alone.bin'),
          'over IPv4: shared before a restart, by one who knew more of the history')
    check(load(carol, alice, 'alone.bin', 'download '), 'over IPv6')
    wait_for(lambda: files(alice).get('alone.bin') == 3, 'all holders to be counted')
    wait_for(lambda: 'old.bin' not in files(bob), 'Bob to believe who withdrew it')
    share(bob, 'new.bin')
    wait_for(lambda: 'bob shared new.bin' in alice.log(), 'the news')
    check(alice.do('look lab new.bin')[0]['bytes'] > 0, 'a look before loading')
    check(load(alice, bob, 'new.bin') and load(carol, bob, 'new.bin'),
          'a new file is told, and passed on')
    share(bob, 'oops.bin')
    wait_for(lambda: 'oops.bin' in files(alice), 'one more')
    bob.do('forget lab oops.bin')
    wait_for(lambda: 'oops.bin' not in files(alice), 'it to go with its only holder')
    check('no reachable member' in alice.refused('download_file lab oops.bin', 'no_tracker'),
          'what nobody here has is not said to be nowhere')


def quiet(lab, client, host):
    for options in [], ON + ['-l', '127.0.0.1:0']:
        client.stop()
        client.options = options
        client.start()
        files(client)
        check(':26667' not in host.run('ss', '-tuan', 'state', 'unconnected'),
              'no LAN with ' + (' '.join(options) or 'the switch off'))
        client.kill()


def main():
    with netlab.Net() as net, Lab(net.host('t')) as lab:
        home = net.router('home')
        both, four, six = (net.host(name, behind=home) for name in 'abc')
        alice = lab.member('alice', 'lab', options=ON, host=both)
        bob = lab.member('bob', 'lab', alice, ON, four)
        carol = lab.member('carol', 'lab', alice, ON, six)
        dave = before(lab, net, alice, bob, carol)
        withdrawn(bob, carol)
        four.ip('-6', 'addr', 'flush', 'dev', 'eth0')
        six.ip('-4', 'addr', 'flush', 'dev', 'eth0')
        away(alice, bob, carol)
        quiet(lab, carol, six)
        lab.tracker.start()
        wait_for(lambda: all([tracker_list(one) == {'kept.bin', 'alone.bin', 'new.bin'}
                              for one in (alice, bob, dave)]), 'the tracker to get them')
        check(load(dave, bob, 'new.bin'), 'later everybody gets them, and nothing withdrawn')


clientlib.run(main)
