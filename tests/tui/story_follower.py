#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""By keys: a follower restores his folder after ransomware at its author, and an author restores
recent files, of which `status` says nothing."""
from screenlib import Screen, Stage, clientlib, require_tmux
from clientlib import Client, Lab, check, wait_for
from placelib import tree
from statuslib import write
import steps


def recent_files(lab: Lab, anna: Client, bob: Client, screen: Screen) -> None:
    notes = write(lab.path('notes'), range(7), 3)
    good = tree(notes)
    bob.do('upload_file %s club' % notes)
    anna.do('download_file club notes')
    bob.do('upload_file %s club' % write(notes, range(7), 4))
    screen.type(':filter notes\n')
    screen.wait('Most files of a folder have changed')
    screen.keys('!')
    print(screen.wait('Worth knowing', '7 of the 7 files', r'revert\W+club\W+notes'))
    steps.press_until_gone(screen, 'd', 'Worth knowing')
    screen.keys('V')
    screen.wait('Versions of notes', 'Enter Look inside')
    screen.keys('Down', 'r')
    screen.wait('Restore for the whole group')
    steps.press_until_gone(screen, 'y', 'Restore for the whole group')
    wait_for(lambda: tree(notes) == good, 'his notes')


def main() -> None:
    require_tmux()
    with Lab() as lab, Stage(lab) as stage:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        trees = []
        for seed in 1, 2:
            anna.do('upload_file %s club' % write(lab.path('album'), range(8), seed, seed == 1))
            bob.do('download_file club album')
            trees.append(tree(bob.home + '/album'))
        bob.do('seen')
        screen = stage.screen('bob', options=('--config', lab.config, '--state-dir', bob.state))
        print(screen.wait('8 of the 8 files'))
        screen.keys('!')
        print(screen.wait(r'version\W+of\W+20\d\d-', 'Enter Fix'))
        screen.keys('Enter')
        print(screen.wait('Resume would undo that'))
        check(tree(bob.home + '/album') == trees[0], 'his folder is as it was')
        recent_files(lab, anna, bob, screen)


clientlib.run(main)
