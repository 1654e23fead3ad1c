#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What members and trackers get of an account for its recovery, and what they do not."""
import base64
import contextlib
import json
import re
import subprocess

from cryptography.exceptions import InvalidTag

import clientlib
import profilelib
import trackerlib
from clientlib import Client, Lab, check, wait_for
from evillib import Evil
from rescuelib import come_back, names, wait_holders
from trustlib import Secret, lines, sha256

WRONG = 'lusab babad gutih tugad nofin'


def escrows(one: Client) -> list[str]:
    notes = b''.join(profilelib.rows(one, 'notes').values())
    return [json.loads(text) for text in re.findall(rb'"p2p escrow 1[^"]*"', notes)]


def opens(escrow: str, password: str) -> bool:
    parts = escrow.split('\n')
    with contextlib.suppress(InvalidTag):
        return bool(Secret(password, parts[1], 'alice').open(parts[4]))
    return False


def found(lab: Lab) -> tuple[Client, Client, str]:
    alice = lab.client('alice')
    words = alice.do('create_user alice')['spare']
    alice.do('create_group lab')
    check('no member' in alice.do('whoami')['recovery'], 'whoami says that nobody can help')
    carol = lab.member('carol', 'lab', alice)
    wait_holders(alice, 'carol')
    return alice, carol, words


def stop_tracker(one: Client) -> None:
    subprocess.run([clientlib.BUILD + '/p2p-tracker', '--config', one.lab.config,
                    '--data-dir', one.state + '/tracker', 'stop'], check=False)


def strangers(port: int) -> None:
    eve = trackerlib.register(port, 'eve')
    check(set(eve.call('recovery.escrow', user='alice', proof='0' * 64)) == {'salts'},
          'no box without the words')
    eve.call('recovery.serve')
    check(trackerlib.register(port, 'joe').call('recovery.groups') == {'groups': []},
          'a stranger gets no group, and cannot pose as the helper')


def helper(lab: Lab) -> None:
    alice, carol, old = found(lab)
    [kept] = wait_for(lambda: escrows(carol), 'the escrow on disk')
    check(opens(kept, old) and not opens(kept, 'password of alice') and not escrows(alice),
          'members keep the box under the words, and only that of admins')
    words = alice.do('passwd "password of alice" "password of alice" --stolen')['spare']
    wait_holders(alice, 'carol')
    wait_for(lambda: escrows(carol) not in ([], [kept]), 'the old escrow to be replaced')
    group_id = trackerlib.log_in(lab.tracker.port, 'alice', words).history('lab').id
    carol.do('create_group own')
    try:
        host = carol.do('host start')
        port = int(host['tracker'].split(':')[1])
        carol.do('move_group own ' + host['line'])
        as_carol = trackerlib.log_in(port, 'carol', 'password of carol')
        check(as_carol.history('own'), "a move to one's own tracker brings the password there")
        check(as_carol.call('recovery.escrow', user='alice') == {'salts': []},
              'nothing is told while the tracker answers')
        alice.stop()
        lab.tracker.stop()
        carol.do('host start')
        strangers(port)
        check(as_carol.refused('recovery.entries', group_id=group_id), 'pages are for admins')
        new = lab.client('new')
        for typed in old, 'password of alice':
            check(not come_back(new, host['line'], typed)['ok'], 'refused: ' + typed)
        check(come_back(new, host['line'], words.upper(), 'Alice')['ok']
              and names(new) == {'alice', 'carol'}, 'the new words work')
        check('No other member answered' in new.log(), 'the helper is no witness')
        check('move_group' in new.refused('invite lab', 'no_tracker'), 'the next step is named')
        new.do('move_group lab ' + host['line'])
        new.do('set_role lab carol admin')
        wait_holders(carol, 'alice')
        carol.stop()
        third = lab.client('third')
        check(come_back(third, host['line'], words)['ok'] and 'carol' in names(third),
              'the words go on working at the new tracker')
        third.stop()
        new.do('passwd "%s" "a chosen password" --stolen' % words)
        check(trackerlib.log_in(port, 'alice', 'a chosen password').person.number == 2 + 1 + 16,
              "the lock-out skips the keys that a helper's old card could hide")
        lab.tracker.start()
        wait_for(lambda: new.ask('tracker retry') and all(
            row['logged_in'] for row in new.do('trackers')), 'the lost tracker to get the card')
        lost = trackerlib.Client(lab.tracker.port)
        for typed in words, 'a chosen password':
            check(lost.refused('account.get', user='alice',
                               login=Secret(typed, lost.pin, 'alice').login),
                  'the lost tracker has no box for: ' + typed)
    finally:
        stop_tracker(carol)


def lost_tracker_returns(lab: Lab) -> None:
    alice, carol, words = found(lab)
    alice.do('set_role lab carol admin')
    wait_for(lambda: escrows(carol), 'the escrow on disk')
    alice.stop()
    lab.tracker.stop()
    passwd = 'passwd "%s" "a chosen password" --stolen' % words
    try:
        host = carol.do('host start')
        new = lab.client('new')
        new.do('tracker add ' + host['line'])
        for typo in 'gutch', 'guti', 'gutihh', 'gut1h':
            said = new.ask('login alice "%s" --note' % WRONG.replace('gutih', typo))['error']
            check('Word 3 ' in said['message'] and typo not in str(said), 'found: ' + typo)
        new.do('login alice "%s, %s; %s – %s，%s." --note' % tuple(words.split()))
        lab.tracker.start()
        for one in new, carol:
            wait_for(lambda: one.ask('tracker retry') and one.ask('invite lab')['ok'],
                     'the lost tracker to serve the group')
        new.refused(passwd, 'invalid')
        carol.do('move_group lab ' + host['line'])
        wait_for(lambda: new.do('history lab') == carol.do('history lab'), "the admin's move")
        new.refused(passwd, 'invalid')
        new.do('move_group lab ' + host['line'])
        new.do(passwd)
        check('does not get the new' in new.log() and 'works at the tracker' not in new.log(),
              'a withheld password is not promised')
        check(trackerlib.log_in(int(host['tracker'].split(':')[1]), 'alice', 'a chosen password'),
              'the tracker that she chose has the password')
        thief = lab.client('thief')
        check(not thief.ask('login alice "a chosen password"')['ok'], 'the lost one has not')
        thief.do('trackers')
    finally:
        stop_tracker(carol)


def hostile_tracker(lab: Lab) -> None:
    alice, carol, words = found(lab)
    [kept] = wait_for(lambda: escrows(carol), 'the escrow on disk')
    parts = kept.split('\n')
    alice.stop()
    with contextlib.closing(Evil(lab)) as evil:
        pin = 'ab' * 32
        forged = lines(*parts[:4], Secret(WRONG, pin, 'alice').seal(bytes(32)), parts[5])
        evil.answers['recovery.escrow'] = lambda _: {'salts': [{'pin': pin, 'user': 'alice'}],
                                                     'escrow': forged}
        evil.open()
        new = lab.client('new')
        check(not new.ask('login alice "a chosen password" --note')['ok']
              and all(method != 'account.get' for _, method, _ in evil.heard),
              '--note sends nothing of a chosen password')
        for typed in 'a chosen password', words + ' and more', WRONG:
            check(not new.ask('login alice "%s"' % typed)['ok'], 'refused: ' + typed)
        check([params for _, method, params in evil.heard if method == 'recovery.escrow']
              == [{'user': 'alice'},
                  {'user': 'alice', 'proof': sha256(Secret(WRONG, pin, 'alice').login)}],
              "only five words are salted with another tracker's pin, and only a hash is sent")
        evil.hear('carol', 'group.escrows')
        evil.push('carol', 'recovery.groups', ticket=0,
                  key=base64.b64decode(parts[2]).decode().split('\n')[4])
        for _ in range(2):
            carol.do('sessions')
        check(all(method != 'recovery.reply' for _, method, _ in evil.heard),
              "a member answers only the member's own tracker")
        new.do('trackers')


def main() -> None:
    for story in lost_tracker_returns, helper, hostile_tracker:
        with Lab() as lab:
            story(lab)


clientlib.run(main)
