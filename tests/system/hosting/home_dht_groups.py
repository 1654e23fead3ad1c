#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Every group of a tracker behind NAT keeps its route from outside: with an invitation that is
older than the DHT's answer, in a member's own group, and after move_group."""
import re
from pathlib import Path

import meetlib
from clientlib import HomeLab, check, make_file, run, wait_for


def share(author, group, name):
    author.do('upload_file %s %s' % (make_file(Path(author.home, name), 50000, name), group))


def get(member, group, name, what):
    wait_for(lambda: member.ask('download_file %s %s' % (group, name))['ok'], what)
    check(Path(member.home, name).stat().st_size == 50000, what)


def early_invitation(dht, alice, bob):
    dht.silence()
    line = meetlib.found(alice)
    dht.silence([])
    wait_for(lambda: alice.do('host')['dht'] == 'published', 'her record')
    check(bob.ask('join %s bob' % line)['ok'], 'an invitation from a silent time works later')


def move_to_box(alice, bob, box):
    line = box.do('host start')['line']
    said = alice.refused('move_group lab ' + line, 'invalid')
    check('--force' in said, 'a move that would cut bob off is refused')
    alice.do('create_group spare')
    bob.do('join ' + meetlib.invite(alice, 'spare'))
    check(alice.ask('move_group spare %s --force' % line)['ok'], 'she can insist')

    box.do(re.search("'(set [^']*)'", said)[1])
    box.stop()
    box.start()
    alice.do('move_group lab ' + box.do('host')['line'])
    share(alice, 'lab', 'moved')
    get(bob, 'lab', 'moved', 'after the advised fix bob follows the move')


def main():
    with meetlib.Internet() as net, HomeLab() as lab:
        dht = net.dht()
        dht.replace_first_nodes()
        homes = [net.home(name) for name in ('alice', 'bob', 'carol')]
        alice, bob, carol = (lab.client(home.name, dht.options, home) for home in homes)
        early_invitation(dht, alice, bob)
        alice.do('host relay off')

        bob.do('create_group band')
        carol.do('join %s carol' % meetlib.invite(bob, 'band'))
        share(bob, 'band', 'song')
        get(carol, 'band', 'song', "in a member's group, two other homes connect directly")

        move_to_box(alice, bob, lab.client('box', host=net.host('box', behind=homes[0].router)))
        check('.dht.invalid' in meetlib.invite(bob, 'band'), 'the group that stays keeps the name')
        share(bob, 'band', 'encore')
        carol.do('list_files band --fresh')
        alice.do('host stop')
        carol.stop()
        carol.start()
        get(carol, 'band', 'encore', 'and its files flow while the tracker is offline')


run(main)
