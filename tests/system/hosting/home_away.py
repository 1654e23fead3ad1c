#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The tracker on a member's computer goes away: what a friend is told, and how its own
computer is counted afterwards."""
import os
import re

import clientlib
import netlab
from clientlib import BUILD, HomeLab, check, make_file, wait_for
from samplelib import preload

AWAY = r"the tracker on alice's computer has not answered since [^;]*\d\d:\d\d"
NEXT = ('; the download is kept, and begins when the tracker or a member who has the file '
        'can be reached')
ADVICE = ("If alice's computer is on, its address may have changed: ask for the tracker address "
          "that 'host' shows there, and type 'tracker add TRACKER'")


def end(client):
    """Its exit status tells of the commands that were refused."""
    client.process.terminate()
    client.process.wait()


def is_connected(client, host):
    return any(row['connected'] and row['address'].startswith(host + ':')
               for row in client.do('trackers'))


def counted_once(desk, alice):
    """As after sleep, the public address answers before the loopback does."""
    data = os.path.join(alice.state, 'tracker')
    desk.run('nft', 'add table ip t; add chain ip t out { type filter hook output priority 0; };'
             'add rule ip t out ip daddr 127.0.0.1 tcp dport 16666 reject with tcp reset')
    desk.run(os.path.join(BUILD, 'p2p-tracker'), '--data-dir', data, '--config',
             os.path.join(data, 'p2p-tracker.conf'), 'restart')
    wait_for(lambda: is_connected(alice, desk.address), 'the public address to stand in')
    desk.run('nft', 'delete table ip t')
    wait_for(lambda: is_connected(alice, '127.0.0.1'), 'the loopback')
    wait_for(lambda: len(alice.do('trackers')) == 1 and len(alice.do('sessions')) == 1
             and alice.do('list_files lab')[0]['seeders'] == 1, 'one computer')
    print('ok: one tracker, one session, one seeder')


def told_who_is_away(alice, bob):
    alice.do('host stop')
    alice.stop()
    wait_for(lambda: 'has not answered' in bob.log(), 'the loss')
    said = bob.refused('download_file lab a.bin', 'no_tracker')
    check(re.fullmatch(AWAY + NEXT, said), said)
    since = re.match(AWAY, said)[0]
    check(bob.transfer('a.bin')['reason'] == said and NEXT in str(bob.do('why lab a.bin')),
          'the row and why say the same')
    end(bob)
    bob.start()
    check(bob.refused('create_group other', 'no_tracker') == since + '; try again later',
          'a restart forgets neither name nor time')


def told_to_ask_for_the_line(lab, alice, bob):
    """An hour later, by the clocks of both."""
    later = ['env', 'CLOCKSHIFT=3600',
             'LD_PRELOAD=%s %s' % (preload(lab, 'clockshift'), os.environ.get('LD_PRELOAD', '')),
             'ASAN_OPTIONS=%s:verify_asan_link_order=0' % os.environ.get('ASAN_OPTIONS', '')]
    check(ADVICE not in bob.log(), 'a short absence needs no advice')
    end(bob)

    def start_later(one):
        usual, one.prefix = one.prefix, one.prefix + later
        one.start()
        one.prefix = usual

    start_later(alice)
    alice.refused('create_group other', 'no_tracker')
    check('may have changed' not in alice.log(), 'alice is not sent to herself')
    end(alice)
    start_later(bob)
    wait_for(lambda: ADVICE in bob.log(), 'the advice')
    said = bob.refused('download_file lab a.bin', 'no_tracker')
    check(said.endswith(NEXT + '. ' + ADVICE) and bob.transfer('a.bin')['reason'] == said,
          'after a long one the command and the row say whom to ask for what')
    check(bob.log().count(ADVICE) == 1, 'the notice comes once')


def told_of_own_network(laptop, bob):
    laptop.ip('addr', 'flush', 'dev', 'eth0')
    wait_for(lambda: 'check your network' in bob.refused('create_group other', 'no_tracker'),
             'the own network to be named')
    check('alice' not in bob.refused('create_group other', 'no_tracker'),
          'nobody else is blamed then')


def main():
    with netlab.Net() as net, HomeLab() as lab:
        desk, laptop = net.host('desk').without_ipv6(), net.host('laptop').without_ipv6()
        alice = lab.client('alice', host=desk)
        alice.do('host start')
        alice.do('create_user alice')
        alice.do('create_group lab')
        alice.do('upload_file %s lab' % make_file(os.path.join(alice.home, 'a.bin'), 1000))
        wait_for(lambda: desk.address in str(alice.do('history lab')), 'the meeting place')
        counted_once(desk, alice)

        bob = lab.client('bob', host=laptop)
        bob.do('join %s bob' % alice.do('invite lab')['line'])
        wait_for(lambda: bob.do('list_files lab'), 'the list')
        told_who_is_away(alice, bob)
        told_to_ask_for_the_line(lab, alice, bob)
        end(bob)
        alice.start()
        alice.do('host start')
        bob.start()
        wait_for(lambda: os.path.exists(os.path.join(bob.home, 'a.bin')), 'the kept download')
        end(bob)
        alice.do('host stop')
        bob.start()
        check(re.match(AWAY + ' or earlier;', bob.refused('create_group other', 'no_tracker')),
              'who did not see it go does not claim to know when it went')
        told_of_own_network(laptop, bob)
        end(bob)


clientlib.run(main)
