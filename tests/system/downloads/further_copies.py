#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A command for one place leaves the item's other copies alone."""
import os

from backloglib import run_parts
from clientlib import Client, Lab, check, run
from placelib import fill, tree, wait_away, wait_sharing


def named_itself(lab: Lab, anna: Client, bob: Client) -> None:
    source, stick = fill(lab.path('album'), {'a': 10}), lab.path('stick')
    anna.do('upload_file %s club' % source)
    bob.do('download_file club album')
    bob.do('download_file club album %s/mine' % fill(stick, {'other': 1}))
    anna.do('upload_file %s club' % fill(source, {'b': 20}))
    bob.do('download_file club album %s/mine' % stick)
    check(tree(stick + '/mine') == tree(source), 'a backup is updated by its own path')
    for size, place in enumerate((stick + '/mine', bob.home + '/album'), 1):
        os.rename(place, place + '-renamed')
        anna.do('upload_file %s club' % fill(source, {'a': size}))
        bob.do('download_file club album %s-renamed' % place)
        check(tree(place + '-renamed') == tree(source), 'a renamed copy is known by its mark')


def part_of_a_selection(lab: Lab, anna: Client, bob: Client) -> None:
    source = fill(lab.path('album'), {'a': 10, 'b': 20, 'c': 30})
    anna.do('upload_file %s club' % source)
    bob.do('download_file club album --only a --only b')
    bob.do('download_file club album %s/ --only b' % lab.path('stick'))
    check(list(tree(lab.path('stick'))) == ['album/b']
          and sorted(tree(bob.home + '/album')) == ['a', 'b'], 'each has its own selection')


def refusal(lab: Lab, anna: Client, bob: Client) -> None:
    anna.do('upload_file %s club' % fill(lab.path('album'), {'a': 10, '.b': 20}))
    bob.do('download_file club album %s/' % lab.path('here'))
    os.rename(lab.path('here'), lab.path('there'))
    check('dot' in bob.refused('download_file club album', 'invalid'), 'it needs a place')
    wait_away(bob, 'album')
    os.rename(lab.path('there'), lab.path('here'))
    wait_sharing(bob, 'album')
    print('ok: a refused command forgets nothing')


def name_too_long(lab: Lab, anna: Client, bob: Client) -> None:
    source = fill(lab.path('served'), {'d' * 200 + '/' + 'f' * 100: 10})
    anna.do('serve %s club' % source)
    name = bob.do('list_files club')[0]['name']
    for place in lab.path('main'), lab.path('stick'):
        bob.do('download_file club %s %s/' % (name, place))
        check(list(tree(place).values()) == list(tree(source).values()), 'it gets a stand-in')


run(lambda: run_parts(named_itself, part_of_a_selection, refusal, name_too_long))
