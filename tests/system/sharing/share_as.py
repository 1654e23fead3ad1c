#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""`upload_file --as` names the item, and leaves the name on the disk alone."""
import os

from clientlib import Lab, check, run, sha256
from placelib import fill, listed, tree
from publishlib import contents, wait_listed


def main() -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        anna.do('upload_file %s club' % fill(lab.path('2025', 'photos'), {'a': 10}))
        top = fill(lab.path('2026', 'photos'), {'b': 20})
        check('--as' in anna.refused('upload_file %s club' % top, 'exists'), 'a twin is refused')
        anna.do('upload_file %s club --as "Fotos Jänner"' % top)
        bob.do('download_file club "Fotos Jänner"')
        check(tree(bob.home + '/Fotos Jänner') == tree(top), 'it arrives under the new name')

        anna.stop()
        anna.start()
        fill(top, {'c': 30})
        anna.do('upload_file %s/. club' % top)
        bob.do('download_file club "Fotos Jänner"')
        check(tree(bob.home + '/Fotos Jänner') == tree(top) and len(listed(bob)) == 2,
              'sharing the path again continues that item')

        other = fill(lab.path('elsewhere'), {'a': 10, 'd': 40})
        anna.refused('upload_file %s club --as photos' % other, 'exists')
        anna.do('upload_file %s club --as=photos --replace --watch' % other)
        check(contents(bob, 'photos') == {'a': 10, 'd': 40}, '--replace makes it the next version')
        anna.stop()
        anna.start()
        fill(other, {'e': 50})
        wait_listed(bob, 'photos', 'e')

        note = fill(lab.path('desk'), {'IMG_1.JPG': 60}) + '/IMG_1.JPG'
        anna.do('upload_file %s club --as "beach: 1.jpg"' % note)
        bob.do('download_file club "beach: 1.jpg"')
        check(sha256(bob.home + '/beach: 1.jpg') == sha256(note), 'so it is for a file')
        check(os.listdir(lab.path('desk')) == ['IMG_1.JPG'], 'which keeps its name')
        for name in 'a/b', '..', '""', 'x' * 256:
            anna.refused('upload_file %s club --as %s' % (note, name), 'invalid')
        check(len(listed(anna)) == 3, 'no such name is shared')


run(main)
