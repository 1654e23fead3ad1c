#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An archive that is moved or copied never takes the selection of a script's secondary copy."""
import os
import shutil
import subprocess

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from keeplib import Album, arrives
from placelib import tree


def archive_and_jobs(lab: Lab, anna: Client, bob: Client) -> Album:
    """All have the same version, and one job's directory is deleted already."""
    album = Album(lab, anna)
    bob.do('follow club --into ' + lab.path('old'))
    arrives(bob, album.change(add=['first.jpg']))
    for number in range(3):
        bob.do("follow club --once --only '%d.*' --into %s" % (number, lab.path('job%d' % number)))
    shutil.rmtree(lab.path('job2'))
    return album


def moved(lab: Lab, anna: Client, bob: Client) -> None:
    album, copy = archive_and_jobs(lab, anna, bob), lab.path('new/album')
    os.rename(lab.path('old'), lab.path('new'))
    bob.do('follow club --into ' + lab.path('new'))
    wait_for(lambda: any((row['path'], row['state']) == (copy, 'sharing')
                         for row in bob.do('downloads')), 'the new place')
    arrives(bob, album.change(add=['next.jpg']))
    check(tree(copy) == tree(album.path), 'the moved archive gets every file')


def copied(lab: Lab, anna: Client, bob: Client) -> None:
    album = archive_and_jobs(lab, anna, bob)
    subprocess.check_call(['cp', '-a', lab.path('old'), lab.path('backup')])
    bob.do('get club album %s/' % lab.path('backup'))
    arrives(bob, album.change(add=['next.jpg']))
    bob.do('get club album %s/' % lab.path('backup'))
    check(tree(lab.path('backup/album')) == tree(album.path), 'the backup gets every file')


run(lambda: run_parts(moved, copied))
