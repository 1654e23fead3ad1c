#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A served file that is deleted while the tracker is away leaves its list when it is back,
whichever version it knows. "Withdrawn" is not said of one that stays."""
import os
import shutil

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from placelib import fill, listed


def delete_newer(lab: Lab, anna: Client, bob: Client, restarts: bool = False) -> None:
    top = fill(lab.path('top'), {'a': 1, 'b': 1, 'stays': 1})
    anna.do('serve %s club' % top)
    bob.do('follow club --into ' + lab.path('copy'))
    wait_for(lambda: bob.transfer('a'), 'the follower')
    lab.tracker.stop()
    fill(top, {'a': 2, 'c': 2})
    wait_for(lambda: {row['name'] for row in anna.do('show_downloads')
                      if (row['size'], row['state']) == (2, 'sharing')} == {'a', 'c'},
             'versions without the tracker')
    for name in 'abc':
        os.remove(os.path.join(top, name))
    wait_for(lambda: listed(anna)['stays']['cause'] == 'error', 'the row to tell')
    check('withdrawn' not in anna.log(), 'nothing is claimed meanwhile')
    if restarts:
        anna.stop()
    lab.tracker.start()
    if restarts:
        anna.start()
    wait_for(lambda: listed(anna) and 'withdrawn from' in anna.log(), 'the notice')
    anna.do('serve %s club' % top)
    check(list(listed(anna)) == ['stays'] and not listed(anna)['stays']['cause'], 'it is true')


def delete_newer_and_restart(lab: Lab, anna: Client, bob: Client) -> None:
    delete_newer(lab, anna, bob, restarts=True)


def item_of_another(lab: Lab, anna: Client, bob: Client) -> None:
    top, own = fill(lab.path('top'), {'a': 1}), lab.path('own')
    os.mkdir(own)
    os.link(top + '/a', own + '/a')
    anna.do('upload_file %s/a club' % own)
    bob.do('serve %s club' % top)
    os.remove(top + '/a')
    bob.do('serve %s club' % top)
    check('a' in listed(bob) and 'withdrawn' not in bob.log() and 'stay listed' in bob.log(),
          'only its publisher withdraws an item')


def folder_and_file(lab: Lab, anna: Client, bob: Client) -> None:
    """One takes the other's name, while it is watched or while the engine is off."""
    top = fill(lab.path('top'), {'trip/a': 1, 'trip/deep/b': 2})
    anna.do('serve %s club' % top)
    for is_off in False, True:
        for remove, sizes in ((shutil.rmtree, {'trip': 3}), (os.remove, {'trip/deep/b': 4})):
            if is_off:
                anna.stop()
            remove(top + '/trip')
            fill(top, sizes)
            if is_off:
                anna.start()
            names = [path.replace('/', '--') for path in sizes]
            wait_for(lambda: list(listed(bob)) == names, 'only %s to be listed' % names)
            wait_for(lambda: [row['name'] for row in anna.do('show_downloads')] == names,
                     'and held')


run(lambda: run_parts(delete_newer, delete_newer_and_restart, item_of_another, folder_and_file))
