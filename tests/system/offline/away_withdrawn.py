#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Versions that a watch or a served directory signs without the tracker do not undo a withdrawal
that their author has missed. A `share` does, even if a follower is refused first."""
import os

import clientlib
import netlab
from clientlib import Lab, check, make_file, sha256, wait_for

ON = ['--set', 'lan.discovery=on']
FILES = {'diary/day': 'diary/day', 'drop/film': 'film', 'notes': 'notes'}


def write(alice, path, seed):
    path = os.path.join(alice.home, path)
    os.makedirs(os.path.dirname(path), exist_ok=True)
    return make_file(path, 50000, seed='%s%d' % (path, seed))


def has_all(bob, alice):
    try:
        return all(sha256('%s/lab/%s' % (bob.home, copy)) == sha256(alice.home + '/' + path)
                   for path, copy in FILES.items())
    except FileNotFoundError:
        return False


def listed(client):
    return {row['name'] for row in client.fresh('list_files lab').get('result') or []}


def is_refused(client, *names):
    return all(name + ' is not listed' in client.log() for name in names)


def main():
    with netlab.Net() as net, Lab(net.host('t')) as lab:
        home = net.router('home')
        dave = lab.member('dave', 'lab', host=net.host('dave'))
        alice, bob = (lab.member(name, 'lab', dave, ON, net.host(name, behind=home))
                      for name in ('alice', 'bob'))
        for path in FILES:
            write(alice, path, 1)
        for line in 'share %s/diary lab --watch', 'serve %s/drop lab', 'share %s/notes lab':
            alice.do(line % alice.home)
        bob.do('follow lab')
        wait_for(lambda: has_all(bob, alice), 'the first versions')
        alice.do('unpublish lab notes')
        alice.stop()
        bob.stop()
        for name in 'diary', 'film':
            dave.do('unpublish lab ' + name)
        dave.stop()  # or he would tell the others
        lab.tracker.kill()

        alice.start()
        bob.start()
        for path in FILES:
            write(alice, path, 2)
        alice.do('share %s/notes lab' % alice.home)
        wait_for(lambda: has_all(bob, alice), 'the versions without the tracker')
        alice.stop()
        lab.tracker.start()
        dave.start()
        wait_for(lambda: is_refused(bob, 'diary', 'film', 'notes') or listed(dave), 'the follower')
        check(not listed(dave), 'a follower lists nothing again')

        alice.start()
        wait_for(lambda: is_refused(alice, 'diary', 'film') and 'notes' in listed(dave),
                 'the author to list what she shared by hand')
        wait_for(lambda: 'Auto-share is off' in alice.log(), 'the watch to end')
        wait_for(lambda: bob.transfer('notes')['state'] == 'sharing', 'the follower to seed')
        check(has_all(bob, alice), 'everybody keeps the files')
        alice.stop()
        write(alice, 'drop/film', 3)
        write(alice, 'drop/other', 3)
        alice.start()
        wait_for(lambda: 'other' in listed(dave), 'a new served file')
        alice.do('share %s lab' % write(alice, 'last', 1))
        check(listed(dave) == {'notes', 'other', 'last'}, 'the rest stays withdrawn')
        for path in 'diary', 'drop/film':
            alice.do('share %s/%s lab' % (alice.home, path))
        wait_for(lambda: {'diary', 'film'} <= listed(dave), 'a share to list them again')


clientlib.run(main)
