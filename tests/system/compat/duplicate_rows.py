#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A copy that release 0.3 has updated under other spellings of its path is one copy here."""
import os

from clientlib import Lab, check, run, wait_for
from placelib import fill, listed, tree
from releaselib import RELEASE_0_3, release_build

SPELLINGS = {'dot': ['b', 'b/.'], 'link': ['b', 'link'], 'three': ['link', 'b/../b', 'b/.']}


def upgrade(names: list) -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna, build=release_build(RELEASE_0_3))
        os.mkdir(lab.path('b'))
        os.symlink('b', lab.path('link'))

        def update(name: str, size: int, place: str) -> None:
            top = fill(lab.path('a', name), {'same': 1, 'growing': size})
            newest = anna.do('upload_file %s club' % top)[0]['hash']
            wait_for(lambda: listed(bob).get(name, {}).get('hash') == newest, 'the version')
            bob.do('download_file club %s %s' % (name, place))

        for name in names:
            for size, place in enumerate(SPELLINGS[name], 1):
                update(name, size, lab.path(place) + '/')
        rows = [(name, True) for name in names]
        if 'dot' in names:
            bob.do('download_file club dot %s/' % lab.path('backup'))
            rows.append(('dot', False))
        bob.stop()
        bob.build = None
        bob.start()
        if 'dot' in names:
            check(bob.ask('verify club dot')['ok'], 'the first command finds the copy sound')
        wait_for(lambda: sorted((row['name'], row['main']) for row in bob.do('downloads --all'))
                 == sorted(rows), 'one row for each place')
        for name in names:
            bob.do('verify club ' + name)
            anna.do('wait club ' + name)
            update(name, 9, '')
        check(tree(lab.path('b')) == tree(lab.path('a')), 'each is updated as the main copy')


def main() -> None:
    upgrade(['dot', 'three'])
    upgrade(['link'])  # in a profile without any backup


run(main)
