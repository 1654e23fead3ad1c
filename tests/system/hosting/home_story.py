#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Nobody has a server: tracker and first holder are on one computer behind a real
router, and the friend in another home has nothing but the invitation."""
import os
import re
import time

import clientlib
import netlab
from clientlib import HomeLab, check, check_time, make_file, sha256, wait_for

ON = ['--set', 'net.router=on']
FIRST_PIECE_S = 10


def join_and_load(friend, line, path):
    friend.do('join %s %s' % (line, friend.name))
    friend.do('download_file films film.bin')
    return sha256(os.path.join(friend.home, 'film.bin')) == sha256(path)


def take_port(lab, host):
    """So that alice's peer port is another one outside than inside."""
    other = lab.client('other', ON + ['-l', '26666'], host)
    other.do('host start')
    other.do('create_user other')
    other.do('create_group other')
    other.do('upload_file %s other' % make_file(lab.path('other.bin'), 1))


def is_connected(friend, router):
    return any(row['connected'] and row['address'] == router.address + ':16666'
               for row in friend.do('trackers'))


def new_address(lab, home, away, alice, maria):
    """The provider changes it: who can be called follows, others need the line."""
    def is_told():
        return any(home.address in row['text'] for row in alice.do('history films'))

    alice.start()
    maria.stop()
    home.redial(200)
    maria.start()
    wait_for(is_told, 'the new address in the history')
    check(not any(row['connected'] for row in maria.do('trackers')),
          'maria cannot be called, and has lost the tracker')
    maria.do(wait_for(lambda: re.search("'(tracker add .*)'", alice.log()),
                      'alice to be told what friends need')[1])
    check(is_connected(maria, home), 'its new line mends that')

    maria.stop()
    alice.stop()
    home.redial(201)
    away.open_ports(lab.dir)
    maria.start()
    wait_for(away.passed_on, "maria's port")
    alice.start()
    wait_for(lambda: is_connected(maria, home), 'maria to follow')
    check(maria.do('list_files films')[0]['name'] == 'film.bin',
          'with a router that lets calls in, she follows by herself')

    maria.do('host start')
    alice.do('set_role films maria admin')
    maria.do('move_group films 127.0.0.1:16666')
    wait_for(lambda: is_connected(alice, away), 'alice to follow')
    check('127.0.0.1' not in str(maria.do('history films')),
          "a group that moves to somebody's computer is told her public address")


def main():
    if netlab.MINIUPNPD is None:
        netlab.skip('miniupnpd is not installed')
    with netlab.Net() as net, HomeLab() as lab:
        home = net.router('home', up=5000, delay=20)
        away = net.router('away', delay=20)
        desk = net.host('desk', behind=home)
        home.open_ports(lab.dir)
        alice = lab.client('alice', ON + ['-l', '26666'], desk)
        check(alice.do('host start')['news']
              == 'Your router has opened port 16666 for friends.', 'alice hosts')
        take_port(lab, net.host('other', behind=home))
        wait_for(lambda: 26666 in home.passed_on(), 'the other peer port')
        alice.do('create_user alice')
        alice.do('create_group films')
        path = make_file(os.path.join(alice.home, 'film.bin'), 256 << 10)
        alice.do('upload_file %s films' % path)
        line = alice.do('invite films --uses 2')['line']
        check(line.startswith('p2p:%s,%s' % (home.address, desk.address)),
              'the invitation names her router and her computer')

        laptop = net.host('laptop', behind=away)
        began = time.monotonic()
        maria = lab.client('maria', ON, laptop)
        check(join_and_load(maria, line, path), 'maria has the file')
        took = time.monotonic() - began
        check_time(took, FIRST_PIECE_S, 'from the start of her program')
        bob = lab.client('bob', host=net.host('sofa', behind=home))
        check(join_and_load(bob, line, path), 'the same line is good inside the home')
        bob.stop()

        alice.stop()
        wait_for(lambda: [to for to in home.passed_on().values() if desk.address in to]
                 == [desk.address + ':16666'], 'her peer port to be closed when she leaves')
        check(maria.do('list_files films')[0]['name'] == 'film.bin',
              'and her tracker goes on')
        new_address(lab, home, away, alice, maria)


clientlib.run(main)
