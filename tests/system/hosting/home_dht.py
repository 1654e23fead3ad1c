#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A group whose founder is behind a closed router: a silent DHT, friends from elsewhere and at
home, a new address, a new name, a backup, a friend who cannot host, and the name's end."""
import os
import re
from pathlib import Path

import meetlib
from clientlib import BUILD, HomeLab, check, make_file, run, sha256, wait_for
from shelllib import converse
from statuslib import entries


def name_in(text):
    found = re.findall(r'[a-z2-7]{16}\.dht\.invalid', text)
    return found[-1] if found else None


def passes(giver, taker, name):
    path = make_file(os.path.join(giver.home, name), 200000, name)
    giver.do('upload_file %s lab' % path)
    wait_for(lambda: taker.ask('download_file lab ' + name)['ok'],
             '%s to get %s' % (taker.name, name))
    return sha256(os.path.join(taker.home, name)) == sha256(path)


def silent(alice, dht):
    dht.silence()
    meetlib.found(alice)
    made = alice.ask('invite lab')
    check('local_invitation' in made['warnings'] and name_in(made['result']['line']) and
          'does not answer' in made['result']['advice'],
          'with a silent DHT the invitation has the name, and a warning says what is wrong')
    dht.silence([])
    alice.do('host stop')
    said = alice.do('host start')
    check(said['dht'] == 'published' and said['reach'] == 'everywhere' and 'advice' not in said
          and int(said['dht_answered']) > 0 and int(said['dht_stored']) > 0
          and said['router_kind'] == 'steady', 'host tells of the nodes and the router')


def offline(alice, home):
    home.cable(cable=0)
    note, = wait_for(lambda: entries(alice, 'no_tracker', 'unreachable'), 'a note')
    check(not note['problem'], 'she is told that friends cannot reach her')
    home.cable(cable=1)
    wait_for(lambda: not entries(alice, 'no_tracker'), 'the note to end')


def on_terminal(client, line, answer=''):
    return converse(
        client.prefix + [os.path.abspath(BUILD) + '/p2ptui', '--config', client.lab.config,
                         '--state-dir', client.state, *line.split()],
        client.home, dict(os.environ, HOME=client.home, LC_ALL='C.UTF-8'),
        {'new DHT name': answer}, 300, rb'\[y/N\] ')


def renamed(alice, bob):
    old = name_in(meetlib.invite(alice))
    status, said = on_terminal(alice, 'host rename', '')
    check(status != 0 and 'Members of lab ' in said and '1 open invitation ' in said and
          name_in(alice.do('host')['line']) == old, 'rename lists what it cuts off, and asks')
    check('recovery' in said, 'the question names the recovery notes')
    known = len(alice.do('history lab'))
    status, said = on_terminal(alice, 'host rename', 'y')
    new = name_in(said)
    check(status == 0 and new not in (None, old), 'it gives a new name')
    check('has a new DHT name' in said and 'Relay' not in said, 'and says so briefly')
    check('recovery' in said.split('has a new DHT name')[1], 'so does the answer')
    wait_for(lambda: len(bob.do('history lab')) > known, 'bob to be told')
    check(name_in(meetlib.invite(bob)) == new, 'his invitations have it')
    check(passes(alice, bob, 'renamed.bin'), 'a member who is online goes on')
    return new


def restored(lab, alice, name):
    alice.do('host backup ' + lab.path('copy'))
    alice.do('host stop')
    Path(alice.state, 'tracker').rename(lab.path('lost'))
    check(lab.operate(alice, 'restore', lab.path('copy')).returncode == 0 and
          name_in(alice.do('host start')['line']) == name, 'a backup has the name')


def stays_quiet(alice, member, host):
    """The member does not turn to the DHT while alice's tracker is off."""
    alice.do('host stop')
    member.stop()
    before = meetlib.counted(host).packets
    member.start()
    wait_for(lambda: member.do('trackers')[0].get('problem'), 'the tracker to be away')
    return meetlib.counted(host).packets == before


def given_address(alice, brother, host):
    meetlib.nft(host, meetlib.COUNTERS % ('output', meetlib.NODES, 'input', meetlib.NODES))
    brother.do('join %s brother' % meetlib.invite(alice))
    known = len(brother.do('history lab'))
    alice.do('host start ' + alice.do('host')['addresses'].split()[0])
    wait_for(lambda: len(brother.do('history lab')) > known, 'the new line')
    check(stays_quiet(alice, brother, host), 'a name that has left the line is not called')
    alice.do('host start auto')


def moved(server, alice, bob, home):
    alice.do('move_group lab ' + server.do('host start')['line'])
    check(passes(alice, bob, 'server.bin') and stays_quiet(alice, bob, home),
          'after a move to a server nobody calls the name')


def main():
    with meetlib.Internet() as net, HomeLab() as lab:
        dht = net.dht()
        home = net.home('alice')
        alice = lab.client('alice', dht.options, home)
        silent(alice, dht)
        offline(alice, home)

        bobs = net.home('bob')
        bob = lab.client('bob', dht.options, bobs)
        line = meetlib.invite(alice)
        check(line.startswith('p2p:%s,%s/' % (home.address, name_in(line))), 'the name is last')
        bob.do('join %s bob' % line)
        check(passes(alice, bob, 'there.bin') and passes(bob, alice, 'back.bin'),
              'files flow both ways')
        sister = lab.client('sister', host=net.host('sister', behind=home.router))
        sister.do('join %s sister' % meetlib.invite(alice))
        check(passes(alice, sister, 'near.bin'), 'a member joins in the same network')
        alice.do('set_role lab bob admin')
        wait_for(lambda: bob.ask('invite lab')['ok'], 'bob to be an admin')
        check(meetlib.invite(bob).split('/')[0] == line.split('/')[0], 'he names the same places')

        home.renumber()
        check(passes(alice, bob, 'moved.bin'), 'a new address needs no command')
        check('your IP address' in on_terminal(alice, 'remove_member lab sister')[1],
              'a removal says what the former member still sees')
        restored(lab, alice, renamed(alice, bob))

        carol = lab.client('carol', dht.options, net.home('carol', 'random'))
        said = carol.refused('host for ' + alice.do('host ask lab')['line'], 'no_tracker')
        check('DHT' in said and carol.do('host')['state'] == 'stopped',
              'a friend whose router is strict declines to host')
        beside = net.host('brother', behind=home.router)
        given_address(alice, lab.client('brother', dht.options, beside), beside)
        moved(lab.client('server', dht.options, net.host('server')), alice, bob, bobs)


run(main)
