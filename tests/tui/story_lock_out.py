#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""By menus: from her second computer the founder locks out the first, which ran the tracker."""
import os
import re

from screenlib import Stage, clientlib, require_tmux
import steps
from awaylib import homes
from clientlib import check, wait_for
from rescuelib import destroy, names
from revertlib import write


def delete_a_photo(alice, desk) -> None:
    top = os.path.join(alice.home, 'album')
    for number in range(3):
        write(top, str(number), number)
    alice.do('upload_file %s lab' % top)
    os.remove(top + '/0')
    alice.do('upload_file %s lab' % top)
    wait_for(lambda: len(desk.ask('versions lab album').get('result') or []) == 2, 'both versions')
    counts = [(row['added'], row['removed']) for row in desk.do('versions lab album')]
    check(counts == [(0, 1), (3, 0)], 'a computer without a copy counts the changes: %s' % counts)


def lock_out(screen, words: str) -> str:
    """Returns the new recovery note."""
    screen.wait('has not answered')
    screen.keys('M-a')
    screen.wait('A computer is gone')
    steps.press_until_shown(screen, 'Down', '▌A computer is gone')
    screen.keys('Enter')
    print(screen.wait('Locking it out needs a tracker'))
    screen.keys('Enter')
    screen.wait(r'\(o\) this computer')
    screen.keys('Enter')
    screen.wait('Type the five words')
    steps.paste(screen, '%s, %s,\n%s, %s,\n%s.' % tuple(words.split()))
    screen.keys('Enter', 'n')
    print(screen.wait('You have a new password', 'can no longer log in, except',
                      'old password works at'))
    screen.keys('Enter')
    return screen.wait('Recovery note', steps.WORDS)


def forget_tracker(screen) -> None:
    steps.press_until_gone(screen, 'Escape', 'Recovery note')
    screen.keys('4')
    screen.wait('1 of 3 up')
    screen.keys('Home', 'M-n')
    screen.wait('Try again now')
    screen.keys('End', 'Enter')
    screen.wait('Forget a tracker')
    steps.press_until_shown(screen, 'Down', '▌Forget a tracker')
    screen.keys('Enter')
    print(screen.wait('Forget this tracker'))
    steps.press_until_gone(screen, 'y', 'Forget this tracker')
    screen.wait('1 of 2 up')


def main() -> None:
    require_tmux()
    with homes() as town, Stage(town.lab) as stage:
        bob, desk = town.friend('bob', True), town.home('desk', True)
        desk.do('tracker add ' + town.alice.do('host')['line'])
        desk.do('login alice "password of alice"')
        delete_a_photo(town.alice, desk)
        desk.load(bob, 'bob.bin')
        desk.stop()
        destroy(town.alice)
        screen = stage.screen('desk', host=desk.host,
                              options=['--state-dir', desk.state] + desk.options)
        note = lock_out(screen, town.words)
        print(note)
        wait_for(lambda: 'password' in str(bob.do('history lab')), 'bob to hear of it')

        new = town.home('new', False)
        new.do('tracker add ' + re.search(r'tracker +(\S+)', note)[1])
        new.do('login alice "%s"' % re.search(steps.WORDS, note)[0])
        check(names(new) == {'alice', 'bob'}, 'the note alone logs another computer in')
        forget_tracker(screen)


clientlib.run(main)
