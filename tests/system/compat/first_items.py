#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Items of 81ff322 whose holder returns before their sharer, or whose files have changed."""
import os

from clientlib import check, run, sha256, wait_for
from firstlib import PATIENCE, FirstLab


def listed(client):
    return sorted((row['name'], row['publisher']) for row in client.do('list_files lab'))


def holder_first(lab):
    lab.renew()
    lab.server('tracker').start()
    os.rename(lab.path('alice/items'), lab.path('items'))
    alice, bob = lab.log_in('alice'), lab.log_in('bob')
    lab.as_before(bob, 'list_my_groups')
    wait_for(lambda: ('report.bin', 'bob') in listed(bob), "the holder's listing", PATIENCE)
    alice.stop()
    os.rename(lab.path('items'), lab.path('alice/before-0.1/items'))
    alice.start()
    wait_for(lambda: ('report.bin', 'alice') in listed(bob), "the sharer's listing", PATIENCE)
    with open(lab.path('files/report.bin'), 'ab') as f:
        f.write(b'more')
    alice.do('upload_file %s lab' % lab.path('files/report.bin'))
    check([row['size'] for row in bob.do('list_files lab') if row['name'] == 'report.bin']
          == [100004], 'her next version takes its place')
    alice.do('forget lab film.bin')
    alice.do('unserve ' + lab.path('files/public'))
    alice.stop()
    alice.start()
    alice.do('upload_file %s lab' % lab.path('files/old.bin'))
    check('film.bin' not in [row['name'] for row in alice.do('show_downloads')],
          'what was forgotten does not return')
    alice.refused('unserve ' + lab.path('files/public'), 'not_found')


def changed_meanwhile(lab):
    lab.renew()
    lab.server('tracker').start()
    with open(lab.path('bob-home/film.bin.part'), 'r+b') as f:
        f.write(b'spoilt')
    os.rename(lab.path('carol-home/season.part'), lab.path('unplugged'))
    os.unlink(lab.path('files/public/a.bin'))
    with open(lab.path('files/public/sub/b.bin'), 'ab') as f:
        f.write(b'more')
    alice, bob, carol = map(lab.log_in, ('alice', 'bob', 'carol'))
    wait_for(lambda: os.path.exists(bob.home + '/film.bin'), 'the film', PATIENCE)
    wait_for(lambda: (bob.transfer('film.bin') or {}).get('state') == 'sharing', 'its row',
             PATIENCE)
    check(sha256(bob.home + '/film.bin') == sha256(lab.path('files/film.bin')) and
          bob.transfer('film.bin')['total_down'] == 33 << 14,
          'of a .part that was written to, the bad piece comes again')
    wait_for(lambda: [row['size'] for row in bob.do('list_files lab')
                      if row['name'] in ('a.bin', 'sub--b.bin')] == [20004],
             'the served directory as it is now', PATIENCE)
    wait_for(lambda: 'Not carried over' in carol.log(), 'a warning', PATIENCE)
    carol.stop()
    with open(lab.path('carol/not-upgraded/before-0.1.txt')) as f:
        check('season.part' in f.read(), 'a missing .part is named')
    os.rename(lab.path('unplugged'), lab.path('carol-home/season.part'))
    carol.start()
    lab.transfers_are_whole(carol)
    wait_for(lambda: not os.path.exists(lab.path('carol/not-upgraded')),
             'its failure to be forgotten', PATIENCE)
    alice.stop()


def wrong_password(lab):
    guest = lab.stranger()
    guest.refused('login frank "not his password" --upgrade', 'bad_password')
    check(not os.path.exists(guest.state + '/before-0.1'), 'a refused upgrade leaves nothing')


def main():
    with FirstLab() as lab:
        holder_first(lab)
        changed_meanwhile(lab)
        wrong_password(lab)
        lab.renew()


run(main)
