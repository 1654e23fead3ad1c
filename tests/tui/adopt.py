#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A refused download and a rule that is held up offer adoption as a button."""
import os
import shutil

import steps
from screenlib import Stage, clientlib, require_tmux
from clientlib import Client, Lab, check, make_file, sha256, wait_for


def clash(lab: Lab, anna: Client, name: str, directory: str) -> tuple:
    """The hashes of a shared file and of the user's own at its place."""
    os.makedirs(lab.path(directory))
    theirs, own = make_file(lab.path(name), 100), make_file(lab.path(directory, name), 200)
    anna.do('upload_file %s club' % theirs)
    return sha256(theirs), sha256(own)


def is_adopted(directory: str, name: str, hashes: tuple) -> None:
    wait_for(lambda: sha256(os.path.join(directory, name)) == hashes[0], name)
    check(hashes[1] in [sha256(os.path.join(directory, x)) for x in os.listdir(directory)],
          "the user's file is kept")


def main() -> None:
    with Lab() as lab, Stage(lab) as stage:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        screen = stage.screen('bob', options=(
            '--config', lab.config, '--state-dir', bob.state, *lab.tracker_options()))
        screen.wait('club')
        # "Try again" is never the default button, so the second dialog starts on "Close".
        for name, line, key in (('song', 'download_file club song %s/', 'Right'),
                                ('poem', 'follow club poem --once --into %s', 'Left')):
            hashes = clash(lab, anna, name, name + 's')
            screen.type(':%s\n' % (line % lab.path(name + 's')))
            screen.wait('Cannot .* ' + name, 'Adopt')
            screen.keys(key, 'Enter')
            is_adopted(lab.path(name + 's'), name, hashes)

        anna.do('upload_file %s club' % make_file(lab.path('film'), 300))
        found = shutil.copy(lab.path('film'), lab.path('songs'))
        bob.do('download_file club film %s/' % lab.path('songs'))
        screen.wait('film .*✓')
        screen.type(':remove club film --delete\n')
        screen.wait('also what was there before')
        steps.press_until_gone(screen, 'y', 'also what was there before')
        wait_for(lambda: not os.path.exists(found), 'the deletion that the dialog has named')

        hashes = clash(lab, anna, 'notes', 'into')
        bob.do('follow club --into ' + lab.path('into'))
        wait_for(lambda: bob.do('follows')[0]['adoptable'], 'the refusal')
        screen.type(':follows\n')
        screen.wait('Change or stop')
        screen.keys('Enter')
        screen.wait('Auto-download club', 'Adopt')
        screen.keys(*['BTab'] * 5, 'Enter')
        is_adopted(lab.path('into'), 'notes', hashes)
        steps.quit_all(screen)


if __name__ == '__main__':
    require_tmux()
    clientlib.run(main)
