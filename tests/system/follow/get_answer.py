#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The answer of `get` and `follow --once` describes the copy that it made, under a plain path."""
import glob
import os

from backloglib import run_parts
from clientlib import Client, Lab, check, make_file, run, wait_for
from keeplib import Album
from placelib import fill, listed


def dots(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(lab, anna)
    for typed, meant in (('./a/', 'a/album'), ('b//c/.', 'b/c/album'), ('././d', 'd')):
        row, = bob.do('download_file club album %s/%s' % (lab.dir, typed))
        check(row['path'] == lab.path(meant), 'the path of %s is %s' % (typed, row['path']))
    album.change(delete=['0.jpg'])
    bob.do('download_file club album %s/./a/' % lab.dir)
    check([row['path'] for row in bob.do('trash')] == [lab.path('a/album/0.jpg')], 'the trash too')
    check(bob.do('follow club --into %s/.//e/.' % lab.dir)[0]['into'] == lab.path('e'), 'a rule')


def selected_size(lab: Lab, anna: Client, bob: Client) -> None:
    anna.do('upload_file %s club' % fill(lab.path('set'), {'small': 2, 'large': 300000}))
    wait_for(lambda: 'set' in listed(bob), 'the item')
    bob.do('download_file club set %s/' % lab.path('whole'))
    row, = bob.do('download_file club set %s/ --only small' % lab.path('job'))
    check((row['size'], row['have']) == (2, 2), 'the size of the selection: %r' % row)


def replaced_midway(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(lab.path('tables'), {'small': 2, 'large': 3000000})
    anna.do('upload_file %s club' % top)
    wait_for(lambda: 'tables' in listed(bob), 'the item')
    anna.do('limit up 20k')
    bob.send('follow club --once --into ' + lab.path('job'))
    wait_for(lambda: glob.glob(lab.path('job/tables*.part')), 'the download to begin')
    make_file(top + '/new', 10)
    anna.do('upload_file %s club' % top)
    anna.do('limit up off')
    check(bob.answer()['ok'] and os.path.exists(lab.path('job/tables/new')),
          '--once goes on with a version that is published meanwhile')


run(lambda: run_parts(dots, selected_size, replaced_midway))
