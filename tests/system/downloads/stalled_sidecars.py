#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""When a stalled download or update names its complete files, a database and its journals get
their names together or not at all."""
import os
import shutil

from clientlib import Client, Lab, Staging, check, run, wait_for
from placelib import fill, tree


def share_without(anna: Client, top: str, path: str) -> None:
    """Nobody can give that file until it is put back."""
    anna.do('upload_file %s club' % top)
    shutil.move(top + '/' + path, top + '.' + path)
    anna.ask('verify club ' + os.path.basename(top))


def finish(anna: Client, top: str, path: str, copy: str) -> None:
    shutil.move(top + '.' + path, top + '/' + path)
    anna.do('verify club ' + os.path.basename(top))
    wait_for(lambda: not os.path.exists(Staging(copy)), 'the rest')
    wait_for(lambda: sorted(os.listdir(copy)) == sorted(os.listdir(top)), 'all names')
    check(tree(copy) == tree(top), 'they come with the rest')


def main() -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        new, old = lab.path('new'), lab.path('old')
        fill(old, {'db': 10, 'db-wal': 11, 'x': 12, 'x-journal': 13, 'late': 14})
        anna.do('upload_file %s club' % old)
        bob.do('download_file club old')
        before = tree(bob.home + '/old')

        fill(new, {'db': 10, 'db-wal': 11, 'db-shm': 0, 'x': 12, 'x-journal': 13, 'photo': 14})
        share_without(anna, new, 'db-wal')
        os.remove(old + '/db-wal')
        os.rename(old + '/x-journal', old + '/moved')
        share_without(anna, fill(old, {'db': 20, 'late': 21, 'photo': 22}), 'late')
        bob.do('follow club --into ' + bob.home)
        for name in 'new', 'old':
            wait_for(lambda: 'files are in %s/%s' % (bob.home, name) in bob.log(), 'the notice')
        check(sorted(tree(bob.home + '/new')) == ['photo', 'x', 'x-journal'],
              'a database waits for its journal')
        check(tree(bob.home + '/old') == dict(before, photo=tree(old)['photo']),
              'a new database does not lie beside the old journal')
        finish(anna, new, 'db-wal', bob.home + '/new')
        finish(anna, old, 'late', bob.home + '/old')


run(main)
