#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Two people who see p2ptui for the first time, with keys alone and what the
screen says: a tracker, an account, a group, a file, its copy, and the end of
it. Once at 80x24, once at 40x12 (a braille display).

Real programs, a real tracker, a terminal (tmux); see screenlib.
"""
import os

import steps
from screenlib import Stage, clientlib, require_tmux
from clientlib import check

SIZE = 8 * 1024 * 1024
GROUP = 'dev_team'
FILE = 'holiday film.mkv'


def owner_begins(alice, lab):
    steps.first_steps(alice, lab.tracker)
    steps.create_account(alice)
    steps.create_group(alice, GROUP)
    clientlib.make_file(os.path.join(alice.home, FILE), SIZE)
    steps.share(alice, 'hol', FILE)
    alice.wait('is shared with|1 item is shared')
    alice.keys('5')
    text = alice.wait('━ Log', '1 item is shared')
    check('alice shared' not in text, 'her own deed is no news to her')
    alice.keys('1')
    alice.wait(steps.HOME)
    print('ok: alice made a group and shares a file')


def guest_joins(alice, bob, lab):
    steps.first_steps(bob, lab.tracker, is_named=True)
    steps.create_account(bob)
    numbers = steps.ask_to_join(bob, GROUP, 'it is me')
    steps.accept(alice, 'bob', 'it is me', numbers)
    for screen, told in ((alice, 'bob joined .*safety'),
                         (bob, 'You are in ' + GROUP)):
        screen.keys('5')  # below, a notice stands only for a while
        screen.wait(told)
        screen.keys('1')
    bob.wait(steps.row(FILE, steps.NOT_HERE))
    print('ok: the owner saw the request and accepted')


def copy_of(bob):
    """Where he said, or where downloads go without a word."""
    folder = '' if bob.size[0] >= 80 else 'Downloads'
    return os.path.join(bob.home, folder, FILE)


def download(alice, bob):
    if bob.size[0] >= 80:
        steps.download_to(bob, FILE, '~')
        bob.wait(steps.row(FILE, steps.HERE))
    else:
        steps.download(bob, FILE)
    bob.wait('Saved ')
    copy = copy_of(bob)
    check(clientlib.sha256(copy) ==
          clientlib.sha256(os.path.join(alice.home, FILE)),
          'what bob has is what alice shares')


def holders(screen, count):
    """How many have the file; there is no room for that at 40 columns."""
    if screen.size[0] >= 80:
        screen.wait(r'1 has it too|Has it +● \w+ +● \w+' if count == 2
                    else r'nobody else online|Has it +● you *│')


def pause_stop_leave(alice, bob):
    holders(alice, 2)
    holders(bob, 2)
    bob.keys('p')
    bob.wait(steps.row(FILE, 'stopped'))
    holders(alice, 1)
    bob.keys('p')
    bob.wait(steps.row(FILE, steps.HERE))
    holders(alice, 2)
    steps.stop_sharing(bob, FILE)
    holders(alice, 1)
    check(os.path.exists(copy_of(bob)), 'the copy stays')
    steps.press_until_shown(bob, 'Tab', r'━ Groups|\[Groups\]')
    bob.keys('L')
    bob.wait('Leave %s' % GROUP)
    steps.press_until_gone(bob, 'y', r'Leave %s\?' % GROUP)
    bob.wait('You are in no')
    print('ok: bob paused, went on, stopped sharing and left')


def choose_log_out(bob):
    bob.keys('M-a')
    bob.wait('Log out')
    bob.keys('l')


def log_out_and_in(stage, bob):
    choose_log_out(bob)  # his password is his own, so the note does not come first
    bob.wait('[lL]og in', 'Name +.bob ')
    bob.leave_dialog('Name +.bob ')
    steps.quit_all(bob)
    bob = stage.screen('bob', size=bob.size)
    bob.wait('[lL]og in', 'Name +.bob ')
    print('ok: the next start remembers the name, too')
    bob.type('not the password')
    bob.keys('Enter')
    bob.wait('Name or password is wrong')
    bob.keys('C-u')
    bob.type('password of bob')
    bob.keys('Enter')
    bob.wait('Welcome back, bob', 'You are in no')
    print('ok: bob logged out, and in again')
    return bob


def check_history(screen):
    history = os.path.join(screen.home, '.local/state/p2ptui/default/history')
    if os.path.exists(history):
        with open(history) as lines:
            check('password of' not in lines.read(),
                  'the history holds no password')


def story(size):
    print('at %dx%d' % size)
    with clientlib.Lab() as lab, Stage(lab) as stage:
        alice = stage.screen('alice', size=size)
        owner_begins(alice, lab)
        bob = stage.screen('bob', size=size, options=(
            '--tracker', 'localhost:%d' % lab.tracker.port))
        guest_joins(alice, bob, lab)
        download(alice, bob)
        pause_stop_leave(alice, bob)
        bob = log_out_and_in(stage, bob)
        steps.quit_all(alice, bob)
        check_history(bob)


def main():
    story((80, 24))
    story((40, 12))


if __name__ == '__main__':
    require_tmux()
    clientlib.run(main)
