#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""While a rename hangs under one copy, the commands for another are answered."""
import os
from concurrent.futures import ThreadPoolExecutor

from backloglib import run_parts
from clientlib import Client, Lab, check, make_file, run, wait_for
from placelib import tree
from samplelib import preload
from statuslib import restart, shell, write


def use_other_copy(lab: Lab, anna: Client, bob: Client) -> None:
    album, copy = lab.path('album'), bob.home + '/album'
    anna.do('upload_file %s club' % write(album, range(3), 1))
    bob.do('download_file club album %s/' % bob.home)
    os.unlink(album + '/0.jpg')
    anna.do('upload_file %s club' % write(album, range(1, 2), 2))
    bob.do('download_file club album %s/' % bob.home)
    check(tree(copy) == tree(album), 'another copy is downloaded and updated')
    bob.do('remove club album')
    check(not os.path.exists(copy), 'it is removed')
    bob.do('undo')
    check(tree(copy) == tree(album), 'undo brings it back')
    bob.do('restore %s/0.jpg' % copy)
    check(os.path.exists(copy + '/0.jpg'), 'a file of it is restored')
    bob.do('trash --empty ' + copy)


def hang(lab: Lab, anna: Client, bob: Client, command: str) -> None:
    bob.prefix = ['env', 'LD_PRELOAD=' + preload(lab, 'heldrename'), 'HELDRENAME_TO=*9.jpg',
                  'HELDRENAME=' + lab.path('hold'), 'HELDRENAME_END=' + lab.path('end')]
    restart(bob)
    anna.do('upload_file %s club' % write(lab.path('slow'), range(7, 10), 1))
    bob.do('download_file club slow %s/' % bob.home)
    if command.startswith('download_file'):
        anna.do('upload_file %s club' % write(lab.path('slow'), range(9, 10), 2))
    make_file(lab.path('hold'), 0)
    with ThreadPoolExecutor(1) as pool:
        hung = pool.submit(shell, bob, 'p2ptui ' + command)
        try:
            wait_for(lambda: not os.path.exists(lab.path('hold')), 'the rename to hang')
            use_other_copy(lab, anna, bob)
            check(not hung.done(), 'all that while this waits: ' + command)
        finally:
            make_file(lab.path('end'), 0)
    check(hung.result().returncode == 0, 'then it succeeds: ' + hung.result().stderr)


def in_update(lab: Lab, anna: Client, bob: Client) -> None:
    hang(lab, anna, bob, 'download_file club slow %s/' % bob.home)


def in_removal(lab: Lab, anna: Client, bob: Client) -> None:
    hang(lab, anna, bob, 'remove club slow')


run(lambda: run_parts(in_update, in_removal))
