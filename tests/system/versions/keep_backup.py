#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""`get --keep` to a second place also copies the kept files of the main copy."""
import os
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, restart_without_privileges, run
from keeplib import Album, get
from placelib import tree


def archive_with_kept_files(lab: Lab, anna: Client, bob: Client) -> tuple[Album, str]:
    album = Album(lab, anna, 'gone.jpg', 'trip/1.jpg', 'trip/clip.mov')
    archive = get(bob, '--keep')
    album.change(delete=['gone.jpg', 'trip'])
    get(bob)
    check(len(album.extra(archive)) >= 3, 'the archive keeps them')
    return album, archive


def copied(lab: Lab, anna: Client, bob: Client) -> None:
    album, archive = archive_with_kept_files(lab, anna, bob)
    stick = lab.path('stick', 'album')
    reply = bob.ask('get club album %s/' % lab.path('stick'))
    check('kept_not_copied' in reply['warnings'] and '3 kept files' in bob.log()
          and not album.extra(stick), 'without --keep they are counted')
    get(bob, lab.path('stick') + '/ --keep')
    check(tree(stick) == tree(archive), 'the advised option copies them')
    check(int(bob.do('info club album --at ' + stick)['kept_files']) == 3, 'as kept files')
    os.unlink(stick + '/gone.jpg')
    get(bob, lab.path('stick') + '/ --keep')
    check(tree(stick) == tree(archive), 'a second run restores one, and adds nothing twice')

    album.change(add=['gone.jpg'])
    get(bob)
    album.change(delete=['gone.jpg'])
    get(bob)
    before = set(tree(stick).values())
    get(bob, lab.path('stick') + '/ --keep')
    saved = tree(stick)
    check(set(saved.values()) == before | set(tree(archive).values()) != before,
          'two kept files of one name are both there: %s' % sorted(saved))
    get(bob, lab.path('stick') + '/ --keep')
    check(tree(stick) == saved, 'and are not copied again')


def selected(lab: Lab, anna: Client, bob: Client) -> None:
    archive_with_kept_files(lab, anna, bob)
    for place, words in ('only', "--only '*.jpg'"), ('exclude', "--exclude '*.mov'"):
        get(bob, '%s/ --keep %s' % (lab.path(place), words))
        found = tree(lab.path(place, 'album'))
        check('trip/1.jpg' in found and 'trip/clip.mov' not in found, words + ' applies to them')


def unreadable(lab: Lab, anna: Client, bob: Client) -> None:
    _, archive = archive_with_kept_files(lab, anna, bob)
    if not restart_without_privileges(bob):
        return
    Path(archive, 'gone.jpg').chmod(0)
    reply = bob.ask('get club album %s/ --keep' % lab.path('stick'))
    check(not reply['ok'] and 'gone.jpg' in reply['error']['message'], 'it fails: %s' % reply)
    check('trip/1.jpg' in tree(lab.path('stick', 'album')), 'after copying the others')
    bob.do('list')  # its last command gives the exit status


run(lambda: run_parts(copied, selected, unreadable))
