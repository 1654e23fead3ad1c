#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A revert keeps what it has fetched, waits for its holder, and spreads no damage."""
import os
import re
import shutil

from clientlib import Client, Lab, check, run, wait_for
from placelib import tree
from revertlib import dated, publish, update, version, write

PHOTO = 60000


def staged(lab: Lab, photos: dict) -> set:
    """Those of them that are whole in the staging."""
    names = [name for name in os.listdir(lab.path('slow')) if name.endswith('.part')]
    found = tree(lab.path('slow', names[0])) if names else {}
    return {path for path, digest in photos.items() if found.get(path) == digest}


def interrupted(lab: Lab, alice: Client, bob: Client) -> None:
    top = lab.path('slow', 'photos')
    for number in range(150):
        write(top, str(number), number, PHOTO)
    line, good, photos = 'revert family photos ' + publish(alice, top, [bob]), dated(top), tree(top)
    shutil.rmtree(top)
    write(top, 'other', 1)
    publish(alice, top, [bob])
    bob.do('limit up 100K')
    alice.send(line)
    wait_for(lambda: staged(lab, photos), 'a first photo')
    alice.kill()
    kept = staged(lab, photos)
    check(os.listdir(top) == ['other'], 'no file has its name before all are there')
    for directory, _, names in os.walk(bob.state + '/trash'):
        for name in set(names) & kept:
            os.remove(directory + '/' + name)
    alice.start()
    alice.send(line)
    wait_for(lambda: staged(lab, photos) > kept, 'it to go on')
    bob.kill()
    wait_for(lambda: 'waits until its seeders' in alice.log(), 'the revert to miss bob')
    bob.start()
    bob.do('limit up off')
    check(alice.answer()['ok'] and dated(top) == good,
          'it outlasts a kill and a restart of the holder, who has lost the first photos since')
    check(os.listdir(lab.path('slow')) == ['photos'], 'and leaves no staging')


def holder_updates(lab: Lab, alice: Client, bob: Client) -> None:
    top = lab.path('slow', 'films')
    for number in range(150):
        write(top, str(number), number, PHOTO)
    line, good, films = 'revert family films ' + publish(alice, top, [bob]), dated(top), tree(top)
    write(top, 'other', 1)
    publish(alice, top, [bob])
    for name in films:
        os.remove(top + '/' + name)
    last = publish(alice, top)
    bob.do('limit up 100K')
    alice.send(line)
    wait_for(lambda: staged(lab, films), 'a first film')
    update(bob, 'films', last)
    bob.do('limit up off')
    check(alice.answer()['ok'] and dated(top) == good,
          'it goes on when an update moves the files of the holder to his trash')


def encrypt(top: str) -> None:
    for path in tree(top):
        os.remove(top + '/' + path)
        write(top, path + '.locked', 2, 100)
    write(top, 'notes/RANSOM', 3)
    os.symlink('notes', top + '/link')


def renamed(lab: Lab, alice: Client, bob: Client) -> None:
    """While her engine is off, so the watch has not seen it."""
    top = lab.path('album')
    for number in range(30):
        write(top, 'd%d/%d' % (number % 2, number), number, 100)
    os.mkdir(top + '/empty')
    first, good = alice.do('upload_file %s family --watch' % top)[0]['hash'], dated(top)
    update(bob, 'album', first)
    alice.stop()
    encrypt(top)
    write(top, 'empty/private', 4)
    alice.start()
    answer = alice.ask('revert family album ' + first)
    check(answer['ok'] and 'still_stalled' in answer['warnings'] and good.keys() < tree(top).keys(),
          'a plain revert restores and warns')
    row, = (row for row in alice.do('list_files family') if row['name'] == 'album')
    check(row['hash'] == first and row['cause'] == 'vanished', 'the watch stays stalled')
    advised = re.search("'(revert [^']*)'", alice.log().split('Nothing is published')[-1])[1]
    alice.refused(advised + ' --only d0', 'usage')
    alice.do(advised)
    check(dated(top) == good and os.listdir(top + '/empty') == []
          and version(alice, 'album') == first
          and sorted(os.listdir(top)) == ['d0', 'd1', 'empty'], '--exact leaves only that version')
    trashed = {os.path.relpath(row['path'], top): row for row in alice.do('trash')}
    check({'notes/RANSOM', 'd0/0.locked', 'empty/private'} <= trashed.keys(),
          'the rest is in the trash')
    check(not trashed['empty/private']['until'] and not trashed['d0/0.locked']['until'],
          'where it does not expire')
    write(top, 'next', 5)
    wait_for(lambda: version(alice, 'album') != first, 'the watch to go on')


def moved(lab: Lab, alice: Client, bob: Client) -> None:
    top, new = lab.path('home', 'trip'), lab.path('home', 'pictures', '2026', 'holiday')
    for name in 'abc':
        write(top, name, 1)
    line, good = 'revert family trip ' + publish(alice, top, [bob]), dated(top)
    os.renames(top, new)
    check(new in alice.refused(line, 'exists') and not os.path.exists(top),
          'no second folder is built for one that has moved')
    os.rename(new, top)
    shutil.copytree(top, new)
    shutil.rmtree(top)
    alice.do(line + ' --watch')
    check(dated(top) == good, 'a deleted one is built again, also near a copy of it')
    write(top, 'next', 2)
    wait_for(lambda: version(alice, 'trip') != line[-64:], '--watch to publish a change')


def main() -> None:
    with Lab() as lab:
        alice = lab.member('alice', 'family')
        bob = lab.member('bob', 'family', alice)
        renamed(lab, alice, bob)
        moved(lab, alice, bob)
        interrupted(lab, alice, bob)
        holder_updates(lab, alice, bob)


run(main)
