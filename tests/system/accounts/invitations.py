#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Ways into a group: an invitation, and a request with five numbers."""
import os
import re
import time

from clientlib import NO_TIMEOUTS, Lab, check, check_time, make_file, run, sha256, wait_for


def people(client, group='lab'):
    return {row['user']: row for row in client.do('members ' + group)}


def alone_with_the_line(lab, alice, bob):
    """No account, no admin online."""
    path = make_file(lab.path('film.bin'), 300000)
    bob.do('share %s lab' % path)
    line = alice.do('invite lab')['line']
    check(re.fullmatch(r'p2p:127\.0\.0\.1:\d+/[a-z2-7]{80}', line), 'one line')
    alice.stop()
    maria = lab.client('maria', NO_TIMEOUTS)
    maria.refused('join %s maria' % line[:-1], 'invalid')
    begin = time.monotonic()
    reply = maria.ask('join %s maria' % line)
    check(reply['ok'] and 'not_stored' not in reply.get('warnings', []),
          'the first join is stored, and says nothing else: %s' % reply)
    maria.do('download_file lab film.bin')
    took = time.monotonic() - begin
    check(sha256(os.path.join(maria.home, 'film.bin')) == sha256(path), 'the inviter may be off')
    check_time(took, 30, 'from the line to the file')
    maria.do('join ' + line)  # once more does no harm
    alice.start()
    wait_for(lambda: 'maria joined with your invitation' in alice.log(),
             'alice to see who came')
    return maria, line


def ends(alice, maria, late, used):
    check('was used' in late.refused('join %s late' % used, 'not_authorised'),
          'a line is good for one')
    late.refused('list_groups', 'not_logged_in')  # no account was made for it
    taken = alice.do('invite lab')
    check([i['id'] for i in alice.do('invites lab')] == [taken['id']], 'it is listed')
    alice.do('uninvite lab ' + taken['id'])
    late.refused('join %s late' % taken['line'], 'not_authorised')
    short = alice.do('invite lab --for 1s')['line']
    wait_for(lambda: alice.do('invites lab') == [], 'an admin to end what is over')
    late.refused('join %s late' % short, 'not_authorised')
    many = alice.do('invite lab --uses 5 --role reader')['line']
    late.do('join %s late' % many)
    check(alice.do('invites lab')[0]['uses'] == 4, 'uses are counted')
    late.refused('invite lab', 'not_authorised')
    alice.do('remove_member lab maria')
    for line in used, many:
        maria.refused('join ' + line, 'not_authorised')
    print('ok: who was taken out gets in by no old line')


def race(lab, alice):
    line = alice.do('invite den')['line']
    both = lab.client('hare'), lab.client('hedgehog')
    for client in both:
        client.send('join %s %s' % (line, client.name))
    loser, = [client for client in both if not client.answer()['ok']]
    has_account = loser.ask('list_groups')['ok']
    check(has_account == ('created anyway' in loser.log()),
          'the loser of a race knows whether he has an account: %s' % has_account)
    if not has_account:
        loser.do('create_user ' + loser.name)


def hidden(alice, maria):
    alice.do('create_group den --hidden')
    check('den' not in [g['group'] for g in maria.do('list_groups')], 'it is in no list')
    maria.refused('join_group den', 'not_found')
    maria.do('join ' + alice.do('invite den')['line'])
    check('den' in [g['group'] for g in maria.do('list_groups')], 'but of members')


def numbers(alice, bob, maria):
    told = maria.do('join_group lab')['numbers']
    check(maria.do('numbers lab')['numbers'] == told, 'she can look them up')
    others = bob.do('numbers lab')['numbers']
    alice.refused('accept_request lab maria ' + others, 'verify')
    check('maria' not in people(alice), 'wrong numbers let nobody in')
    alice.do('accept_request lab maria ' + told)
    now = people(alice)
    check(now['maria']['numbers'] == told and now['maria']['compared'] and
          not now['bob']['compared'], 'right ones do, and that is remembered')
    check(now['late']['role'] == 'reader', 'an invitation gave its role')
    alice.refused('compare lab bob ' + told, 'verify')
    alice.do('compare lab bob ' + others)
    check(people(alice)['bob']['compared'], 'they can be compared later')


def owners(alice, bob):
    check('only owner' in alice.refused('leave_group lab', 'not_authorised'),
          'the last owner stays')
    alice.do('set_role lab bob owner')
    wait_for(lambda: 'alice made bob an owner' in bob.log(), 'bob to be told')
    alice.do('leave_group lab')
    bob.do('transfer_group lab maria')
    check([h['text'] for h in bob.do('history lab')[-3:]] ==
          ['alice left the group', 'bob made maria an owner', 'bob made bob an admin'],
          'the history says it in words')
    bob.refused('delete_group lab', 'not_authorised')


def main():
    with Lab() as lab:
        alice = lab.member('alice', 'lab')
        bob = lab.member('bob', 'lab', alice)
        maria, used = alone_with_the_line(lab, alice, bob)
        ends(alice, maria, lab.client('late'), used)
        hidden(alice, maria)
        race(lab, alice)
        numbers(alice, bob, maria)
        owners(alice, bob)
        maria.do('delete_group lab')
        wait_for(lambda: 'lab was deleted' in bob.log(), 'bob to be told')
        bob.do('create_group lab')
        for client in lab.clients:
            client.do('whoami')  # the exit status is that of the last command


run(main)
