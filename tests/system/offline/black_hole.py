#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A tracker's computer is gone without a word. That holds up neither the other
trackers nor a removal. When it is a giver's, "why" says so."""
import re

import clientlib
import netlab
from clientlib import NO_TIMEOUTS, HomeLab, Lab, before_timeout, check, make_file, wait_for

SILENCE = 40  # seconds after which NO_TIMEOUTS gives up a silent tracker


def leave(*clients):
    """After a refused command their status would not be 0."""
    for client in clients:
        client.kill()


def other_trackers():
    with netlab.Net() as net, HomeLab() as lab:
        hosts = {name: net.host(name) for name in ('alice', 'bob')}
        alice, bob = (lab.client(name, NO_TIMEOUTS, hosts[name]) for name in hosts)
        for client in alice, bob:
            client.do('host start')
            client.do('create_user ' + client.name)
            client.do('create_group of-' + client.name)
        bob.do('join %s bob' % alice.do('invite of-alice')['line'])
        hosts['alice'].cable(cable=0)
        with before_timeout(SILENCE, 'the list'):
            check(len(bob.do('list_groups')) == 2, 'both groups are listed')
        wait_for(lambda: 'of-alice cannot be changed now' in bob.log(), 'the warning')


def removal():
    with netlab.Net() as net, Lab(net.host('t')) as lab:
        laptop = net.host('laptop')
        alice = lab.member('alice', 'club', options=NO_TIMEOUTS, host=net.host('desk', up=500))
        bob = lab.member('bob', 'club', alice, host=laptop)
        alice.do('upload_file %s club' % make_file(lab.path('a.bin'), 8 << 20))
        bob.send('download_file club a.bin')

        def is_loading():
            sockets = laptop.run('ss', '-Htni', 'state', 'established')
            return re.search(r'bytes_received:\d{6}', sockets)

        wait_for(is_loading, 'data to flow')
        lab.host.cable(cable=0)
        alice.send('remove_member club bob')
        wait_for(lambda: not is_loading(), 'bob to be cut off')
        lab.host.cable(cable=1)
        check(alice.answer()['ok'], 'he is cut off first, and taken out later')

        lab.member('carl', 'club', alice, host=laptop)
        alice.stop()
        lab.tracker.stop()
        alice.start()
        check('carl gets nothing more'
              in alice.refused('remove_member club carl', 'no_tracker'),
              'she is told how far a removal has come')
        leave(alice, bob)
        lab.tracker.start()
        alice.start()
        wait_for(lambda: len(alice.do('members club')) == 1, 'the removal')
        print('ok: it is made when the tracker is back, also after a restart')


def silent_giver():
    with netlab.Net() as net, Lab(net.host('t')) as lab:
        desk = net.host('desk', up=2000)
        alice = lab.member('alice', 'club', host=desk)
        bob = lab.member('bob', 'club', alice, host=net.host('laptop'))
        alice.do('upload_file %s club' % make_file(lab.path('a.bin'), 16 << 20))
        with clientlib.connect(bob.state) as line:
            line.sendall(b'1 DOWNLOAD_FILE group="club" name="a.bin"\0')
            wait_for(lambda: (bob.transfer('a.bin') or {}).get('rate_down'), 'data to flow')
            desk.cable(cable=0)
            wait_for(lambda: 'member alice stopped sending' in bob.do('why club a.bin')['reason'],
                     'why to name a dead line')
            row = wait_for(lambda: [p for p in bob.do('peers club a.bin') if p['reason']],
                           'peers to name it')[0]
            check(row['reason'] == 'stopped sending', 'a dead line is not called slow')
        leave(alice, bob)


def main():
    silent_giver()
    other_trackers()
    removal()


clientlib.run(main)
