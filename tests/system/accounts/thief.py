#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A thief has the whole profile of a group's owner. He cannot take the account
or the group, and a new password, set on a fresh computer, puts him out."""
import json
import contextlib
import os
import shutil
import time

import trackerlib
from clientlib import Lab, check, check_time, make_file, run, sha256, wait_for, wait_rounds
from trustlib import Key, Person

GUESS = 'password of thief'


def by_hand(lab, thief, bob_id):
    """A program of his own asks for no password."""
    with open(thief.state + '/account') as f:
        account = json.load(f)
    with open(lab.path('stolen.pem'), 'w') as f:
        f.write(account['keys'][-1])
    person = Person('alice')
    person.key = Key.read(lab.path('stolen.pem'))
    own = trackerlib.Member(lab.tracker.port, person)
    check(own.user == 'alice', 'the stolen key logs in')
    for act in (('delete',), ('role', bob_id, 'owner')):
        try:
            code = own.act('club', *act)
        except trackerlib.Refused as refusal:
            code = refusal.code
        check(code == 'not_authorised', 'it cannot sign: ' + act[0])
    deposit, = account['trackers'].values()
    card = deposit['card'].replace('alice\n1\n', 'alice\n2\n')
    check(own.refused('account.put', card=card,
                      signature=person.key.sign(card)) == 'verify',
          'nor a new password')
    check(own.refused('account.get', user='alice',
                      login=deposit['login_spare']) == 'bad_password',
          'and what the profile keeps of the spare one opens nothing')
    return own


def victims(lab, thief):
    """dora has had a new password since she came."""
    carl, dora = (lab.member(name, 'club', thief) for name in ('carl', 'dora'))
    dora.do('passwd "password of dora" her-second-password')
    for client in carl, dora:
        thief.do('remove_member club ' + client.name)
        wait_for(lambda: 'no longer a member' in client.log(), 'the removal')
    return carl, dora


def put_back(alice, carl, dora):
    alice.do('accept_request club Carl')
    carl.do('download_file club a.bin')
    print('ok: whom he took out is put back without asking again')
    check('has to ask again' in
          alice.refused('accept_request club dora', 'not_found'),
          'but a consent is of no use for a later key')
    dora.do('join_group club')
    alice.do('accept_request club dora')
    alice.do('remove_member club carl')
    alice.refused('accept_request club carl', 'not_found')
    print('ok: and whom she takes out herself has to ask')


def main():
    with Lab() as lab:
        alice = lab.member('alice', 'club')
        bob = lab.member('bob', 'club', alice)
        source = make_file(lab.path('a.bin'), 300000)
        bob.do('upload_file %s club' % source)
        alice.stop()
        shutil.copytree(alice.state, lab.path('thief'))
        thief = lab.client('thief')
        for line in ('passwd "%s" now-it-is-all-mine' % GUESS,
                     'delete_group club', 'transfer_group club bob'):
            thief.refused(line, 'bad_password')
        carl, dora = victims(lab, thief)
        own = by_hand(lab, thief, bob.do('whoami')['user_id'])

        fresh = lab.client('fresh')
        fresh.do('login alice "password of alice"')
        check([g['group'] for g in fresh.do('list_my_groups')] == ['club'],
              'name and password give the groups')
        fresh.do('passwd "password of alice" a-new-long-password --stolen')
        began = time.monotonic()
        with contextlib.suppress(OSError):
            own.send('account.whoami', {})
        check(not any('result' in line and line['id'] == own.last_id
                      for line in iter(own.read_line, None)),
              'the tracker answers the old key no more')
        wait_rounds(bob, lambda: bob.do('history club')[-1]['act'] == 'card',
                    'bob to know the new key')
        check_time(time.monotonic() - began, 2, 'tracker and bob have dropped the key')
        check(own.again().user is None, 'it logs in no more')
        wait_for(lambda: 'password was changed' in thief.log(), 'the thief')
        thief.refused('download_file club a.bin', 'not_logged_in')
        check(os.listdir(thief.home) == [], 'he gets no file')
        thief.kill()
        fresh.do('download_file club a.bin')
        check(sha256(fresh.home + '/a.bin') == sha256(source), 'but she does')
        put_back(fresh, carl, dora)
        fresh.do('delete_group club')


run(main)
