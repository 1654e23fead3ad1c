#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What 81ff322 stored opens whole after one login of each member, in any order. Nothing is hashed
or downloaded again, and what cannot be carried is told."""
import os

import crashlib
from clientlib import check, run, sha256, wait_for
from firstlib import PATIENCE, PEOPLE, FirstLab
from samplelib import tree

HALF = 1 << 19
UNREAD = 'files/album/one.bin', 'gina-home/album/one.bin', 'bob-home/renamed.bin'


def spoil(path):
    """Only reading it shows that."""
    before = os.stat(path)
    with open(path, 'r+b') as f:
        f.write(b'spoilt')
    os.utime(path, ns=(before.st_atime_ns, before.st_mtime_ns))


def fetch(lab, client, name, source):
    row, = client.do('download_file lab ' + name, PATIENCE)
    check(sha256(row['path']) == sha256(lab.path('files', source)), 'a download of ' + name)


def downloads(lab, people):
    bob, carol = people['bob'], people['carol']
    carol.do('resume lab season')
    wait_for(lambda: carol.transfer('season')['state'] == 'sharing', 'the rest', PATIENCE)
    came = {(name, row['name']): row['total_down'] for name, client in people.items()
            for row in client.do('show_downloads') if row['total_down']}
    check(came == {('bob', 'film.bin'): HALF, ('carol', 'season'): HALF},
          'only the missing halves came: %s' % came)
    check(sha256(bob.home + '/film.bin') == sha256(lab.path('files/film.bin')), 'the film')
    for name, client in ('season', carol), ('untidy', people['gina']):
        client.do('download_file lab %s %s/' % (name, client.home), PATIENCE)
        got, source = ({path: data for path, (_, data) in tree(top).items()}
                       for top in (os.path.join(client.home, name), lab.path('files', name)))
        check(got == source, 'every file of ' + name)


def nothing_was_hashed(people):
    for name, item in ('alice', 'album'), ('gina', 'album'), ('bob', 'report.bin'):
        row = people[name].transfer(item)
        people[name].ask('verify lab ' + item)
        after = people[name].transfer(item)
        check(row['state'] == 'sharing' and row['have'] == row['size'] > after['have'],
              '%s: only verify reads %s' % (name, item))


def served(lab, carol):
    fetch(lab, carol, 'sub--b.bin', 'public/sub/b.bin')
    before = {row['name'] for row in carol.do('list_files lab')}
    os.link(lab.path('files/old.bin'), lab.path('files/public/new.bin'))
    wait_for(lambda: {r['name'] for r in carol.do('list_files lab')} == before | {'new.bin'},
             'the directory to be followed', PATIENCE)


def access(lab, people):
    people['carol'].refused('upload_file %s lab' % lab.path('files/plan.bin'), 'not_authorised')
    check(not any(row['compared'] for row in people['alice'].do('members lab')
                  if row['user'] != 'alice'), 'nobody counts as compared')
    people['bob'].do('accept_request lab dave')
    fetch(lab, people['dave'], 'a.bin', 'public/a.bin')
    guest = lab.stranger()
    guest.do('login frank "password of frank"')
    check(guest.do('whoami')['user_id'] == people['frank'].do('whoami')['user_id'],
          'an account that has returned works on another computer')


def told(people):
    for name, words in (('alice', 'passwd'), ('alice', 'compare'), ('alice', '.torrent'),
                        ('alice', 'lost.bin'), ('erin', 'lab are not carried over')):
        wait_for(lambda: words in people[name].log(), '%s to hear of %s' % (name, words), PATIENCE)


def owner_first(lab):
    lab.renew()
    for path in UNREAD:
        spoil(lab.path(path))
    files, erins = tree(lab.path('files')), tree(lab.path('erin-home'))
    check(lab.server('tracker').start().pin == lab.facts['pin'], 'the pin')
    people = {name: lab.log_in(name) for name in PEOPLE}
    lab.is_whole(people)
    for line in 'members lab', 'members den':
        lab.as_before(people['alice'], line)
    downloads(lab, people)
    check(tree(lab.path('files')) == files and tree(lab.path('erin-home')) == erins,
          "shared files are untouched, and so are a former member's")
    served(lab, people['carol'])
    access(lab, people)
    told(people)
    nothing_was_hashed(people)


def owner_last(lab):
    """The others wait with their programs running. Then the owner and the tracker are restarted."""
    lab.renew()
    tracker = lab.server('tracker').start()
    people = {name: lab.log_in(name) for name in reversed(PEOPLE[:5])}
    lab.is_whole(people)
    for one in people['alice'], tracker:
        one.kill()
    tracker.start()
    people['alice'].start()
    lab.is_whole(people)


def one_at_a_time(lab, random):
    """Each logs in alone and leaves. Later all are there, and nobody logs in again."""
    lab.renew()
    lab.server('tracker').start()
    order = random.sample(PEOPLE[:5], 5)
    print('order:', *order)
    people = {}
    for name in order:
        people[name] = lab.log_in(name)
        people[name].stop()
    for client in people.values():
        client.start()
    lab.is_whole(people)


def without_the_publisher(lab):
    """An admin lets a member in, who lists what she holds."""
    lab.renew()
    lab.server('tracker').start()
    alice = lab.log_in('alice')
    bob = lab.log_in('bob')
    lab.as_before(bob, 'list_my_groups')
    alice.kill()
    gina = lab.log_in('gina')
    lab.as_before(gina, 'list_my_groups')
    lab.transfers_are_whole(gina)
    bob.do('download_file lab album', PATIENCE)


def main():
    os.environ['P2PTUI_DOWNLOAD_CHECK_DAYS'] = '0'
    with FirstLab() as lab:
        owner_first(lab)
        owner_last(lab)
        one_at_a_time(lab, crashlib.seeded())
        without_the_publisher(lab)
        lab.renew()


run(main)
