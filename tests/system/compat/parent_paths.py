#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A place that was typed with ".." outlives the directory in which it was typed, also if release
0.4 has stored it (case-parents.tar.xz)."""
import os

from clientlib import Client, Lab, check, run, wait_for
from parentlib import publish, use_parents
from placelib import may_mount, tree, try_namespace
from samplelib import CaseLab


def goes_on(lab: Lab, author: Client, bob: Client) -> None:
    author.do('limit up none')
    places = ['Pictures/photos', 'disk/one/photos', 'films', 'kept/two/photos']
    bob.do('get club films %s/' % lab.dir)
    check(tree(lab.path('films')) == tree(lab.path('a/films')), 'an unfinished update goes on')
    publish(lab, author, bob, 3)
    bob.do('get club photos %s/../one/' % lab.path('left'))
    check(sorted(row['path'] for row in bob.do('downloads --all') if row['name'] != 'tune')
          == [lab.path(place) for place in places], 'only a link that ".." leaves is resolved')
    bob.do('verify photos --at %s/kept/two/photos' % lab.path('scratch', '..'))
    check(sum(row['path'] == lab.path('Pictures/photos/new') for row in bob.do('trash')) == 2,
          'the trash has the files of before and after under one path')
    check(not os.path.exists(lab.path('scratch')), 'the directory is not made again')


def today() -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        use_parents(lab, anna, bob)
        bob.stop()
        os.rmdir(lab.path('scratch'))
        bob.start()
        goes_on(lab, anna, bob)


def stored() -> None:
    with CaseLab('parents') as lab:
        os.rmdir(lab.path('scratch'))
        alice, bob = lab.online('alice'), lab.online('bob')
        goes_on(lab, alice, bob)
        wait_for(lambda: os.path.exists(lab.path('tune')), 'the pending download')


def main() -> None:
    today()
    if may_mount('the sample'):
        stored()


try_namespace()
run(main)
