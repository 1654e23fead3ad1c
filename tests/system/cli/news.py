#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What is new, what happened, what moved and who gave it: true, and still there
after kill -9."""

import profilelib
from clientlib import Lab, check, connect, make_file, run, wait_for

SIZE = 2 * 1024 * 1024


def names(client, line):
    return sorted(row['name'] for row in client.do(line))


def told(client, text):
    wait_for(lambda: text in [row['text'] for row in client.do('lately')], text)
    print('ok: ' + text)


def moved(client, user=None):
    return [(row['total_down'], row['total_up']) for row in client.do('traffic')
            if row['span'] != 'minute' and row['user'] == user]


def has_kept(client, name, text):
    return text.encode() in profilelib.rows(client, 'meta').get(name.encode(), b'')


def without_tracker(lab, client):
    lab.tracker.stop()
    wait_for(lambda: not client.do('trackers')[0]['connected'], 'the loss')
    answer = client.ask('search bass')
    check(answer['ok'] and len(answer['result']) == 1 and
          'old_list' in answer['warnings'], 'what is known is found, with a warning')
    with connect(client.state) as line:
        line.sendall(b'1 NEWS\0')
        next(text for text in line.makefile('rb') if b'1 reply' in text)
    check('warnings' not in client.ask('list'), 'which goes only to who asked')
    client.stop()
    client.start()
    check(client.ask('search bass')['result'] == answer['result'], 'also after a start')


def visits(lab, alice, bob):
    alice.do('create_group choir')
    bob.do('join_group choir "I sing"')
    alice.do('accept_request choir bob')
    told(alice, 'bob asked to join choir: "I sing"')
    told(bob, 'you are in choir now, alice let you in')
    bob.stop()
    alice.do('share %s films 64K' % make_file(lab.path('Norway.mkv'), SIZE))
    for name in ('alto', 'tenor'):
        alice.do('share %s choir' % make_file(lab.path(name), 100, name))
    bob.start()
    check(names(bob, 'news') == ['Norway.mkv', 'alto', 'tenor'],
          'what came while he was away is new')
    check(names(alice, 'news') == [], 'not to who shared it')
    told(bob, 'alice shared 2 items with choir')
    told(alice, 'bob came online')
    bob.do('seen choir')
    alice.do('share %s choir' % make_file(lab.path('bass'), 100))
    check([f['name'] for f in bob.do('list_files choir') if f['new']] == ['bass'],
          'a file that follows a visit at once is new')
    bob.refused('seen nowhere', 'not_found')
    check(names(bob, 'search NOR') == ['Norway.mkv', 'tenor'],
          'search looks into all groups')


def assert_loaded(bob):
    pieces = bob.do('pieces films Norway.mkv')
    check([(p['piece'], p['here'], p['from']) for p in pieces] ==
          [(n, True, 'alice') for n in range(32)], 'alice gave each piece')
    row = bob.transfer('Norway.mkv')
    check(row['givers'] == 'alice' and row['finished'] > 0 and row['took_ms'] > 0,
          'when, how fast, from whom')
    check(moved(bob) == moved(bob, 'alice') == [(SIZE, 0)] * 3,
          'every byte is counted once')


def main():
    with Lab() as lab:
        alice = lab.member('alice', 'films')
        bob = lab.member('bob', 'films', alice)
        visits(lab, alice, bob)
        alice.do('limit up 4M')  # so that it takes a measurable time
        bob.do('download_file films Norway.mkv')
        wait_for(lambda: has_kept(bob, 'diary', '"alice",1,%d' % SIZE),
                 'the diary to be written unasked')
        assert_loaded(bob)
        told(alice, 'bob downloaded Norway.mkv from you, 2.0 MiB')
        wait_for(lambda: moved(alice, 'bob') == [(0, SIZE)] * 3, "the giver's count")
        wait_for(lambda: not any(m['rate_up'] for m in alice.do('members films')),
                 'no rate to be left over')
        bob.kill()
        bob.start()
        assert_loaded(bob)
        check(names(bob, 'news') == ['Norway.mkv', 'bass'], 'the marks are kept')
        told(bob, 'alice shared 3 items with choir')
        bob.do('remove films Norway.mkv')
        bob.kill()
        bob.start()
        bob.do('undo')
        assert_loaded(bob)
        bob.do('seen')
        check(names(bob, 'news') == [], 'all is seen')
        bob.do('logout')
        bob.do('create_user carol')
        check(bob.do('lately') == [] and moved(bob) == [(0, 0)] * 3,
              'the next user of the profile is told nothing of it')
        alice.do('news')
        without_tracker(lab, alice)


run(main)
