#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The answer of `get` describes the copy that it made, under a plain path."""
from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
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


run(lambda: run_parts(dots, selected_size))
