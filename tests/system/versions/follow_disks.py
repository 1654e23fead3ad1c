#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""'follow' writes nothing where its disk or its directories have been replaced, and an update
knows its staging on a disk without extended attributes."""
import os
import shutil

from clientlib import Client, Lab, check, make_file, run, wait_for
from folderlib import disk
from placelib import fill, mounts, plugged, tree, try_namespace
from updates import Folder, begun_elsewhere, without_a_trash


def is_left(bob: Client, words: str, count: int = 1) -> None:
    wait_for(lambda: (bob.do('follows')[0]['reason'] or '').count(words) >= count, words)


def arrives(bob: Client, *paths: str) -> None:
    wait_for(lambda: all(map(os.path.exists, paths)) and bob.do('follows')[0]['pending'] == 0,
             ' '.join(paths))


@mounts
def unplugged_before_the_first_file(lab: Lab, anna: Client, bob: Client) -> None:
    point, top = lab.path('point'), fill(lab.path('top'), {'a': 10})
    with plugged(lab, 'bind', point) as ours:
        bob.do('follow club --into %s/into' % point)
        ours.unplug()
        anna.do('upload_file %s club' % top)
        is_left(bob, 'disk')
        check(os.listdir(point) == [], 'the mount point stays empty')
        ours.plug(point)
        arrives(bob, point + '/into/top/a')


@mounts
def another_disk(lab: Lab, anna: Client, bob: Client) -> None:
    point, song = lab.path('point'), lab.path('song')
    with plugged(lab, 'bind', point) as ours:
        bob.do('follow club --into ' + point)
        anna.do('upload_file %s club' % make_file(song, 10))
        arrives(bob, point + '/song')
        bob.stop()
        ours.unplug()
        with plugged(lab, 'bind', point, 'other'):
            before = tree(fill(point, {'song': 30}))
            bob.start()
            anna.do('upload_file %s club' % make_file(song, 20))
            anna.do('upload_file %s club' % make_file(lab.path('new'), 10))
            is_left(bob, 'another disk', 2)
            check(not bob.ask('follow club --once')['ok'] and tree(point) == before,
                  'nothing is written to another disk')
            bob.do('follow club')
            arrives(bob, point + '/new')


def another_directory(lab: Lab, anna: Client, bob: Client) -> None:
    into, top, served = lab.path('into'), lab.path('top'), lab.path('served')
    bob.do('follow club --into ' + into)
    anna.do('upload_file %s club' % fill(top, {'a': 10, 'b': 20}))
    anna.do('serve %s club' % fill(served, {'trip/a': 10}))
    arrives(bob, into + '/top/a', into + '/trip/a')
    bob.stop()
    for name in 'top', 'trip':
        shutil.rmtree(into + '/' + name)
    before = tree(fill(into, {'top/a': 30, 'trip/a': 30}))
    bob.start()
    anna.do('upload_file %s club' % fill(top, {'a': 11, 'c': 20}))
    fill(served, {'trip/a': 11, 'trip/b': 10})
    is_left(bob, 'exists already', 3)
    check(tree(into) == before and bob.do('trash') == [], "the user's directories stay as they are")
    bob.do('follow club --adopt')
    arrives(bob, into + '/top/c', into + '/trip/b')
    check(set(before.values()) <= set(tree(into).values()), 'adoption keeps their files')


@mounts
def part_without_marks(lab: Lab, anna: Client, bob: Client) -> None:
    with disk(lab, 'ramfs'):
        without_a_trash(lab, anna, bob, 'ramfs')
        begun_elsewhere(lab, anna, bob, 'ramfs')
        f = Folder(lab, anna, bob, 'ours', place='ramfs')
        f.begin_slowly()
        f.write('b')
        f.share()
        bob.do('limit down off')
        f.update()
        check(f.is_current(), 'its own staging is known after a kill')
        into, served = lab.path('ramfs', 'into'), fill(lab.path('served'), {'trip/a': 10})
        anna.do('serve %s club' % served)
        bob.do('follow club --into ' + into)
        arrives(bob, into + '/trip/a')
        fill(into, {'trip/mine': 5})
        fill(served, {'trip/b': 10})
        arrives(bob, into + '/trip/b')


def main() -> None:
    try_namespace()
    for part in (unplugged_before_the_first_file, another_disk, another_directory,
                 part_without_marks):
        with Lab() as lab:
            anna = lab.member('anna', 'club')
            part(lab, anna, lab.member('bob', 'club', anna))


if __name__ == '__main__':
    run(main)
