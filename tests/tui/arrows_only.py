#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""New users go from the first page to logging out at 80x24, with only the arrows, Enter,
Esc, m and text. The log has each screen; P2P_CAPTURES=DIR keeps them with their colours."""
import itertools
import os
import re
import time

from screenlib import Screen, Stage, require_tmux
from clientlib import check, make_file, run, sha256, wait_for
from steps import DIALOG_GUARD_S, HERE, NUMBERS, WORDS, paste, row, write_note
from userlib import User, new_user

KEYS = {'Up', 'Down', 'Left', 'Right', 'Enter', 'Escape', 'm'}
NO_GROUP = '▌i  I have an invitation'
captures = itertools.count()


def see(screen: Screen, *shown: str) -> str:
    text = screen.wait(*shown)
    print(text)
    if 'P2P_CAPTURES' in os.environ:
        path = '%s/%02d' % (os.environ['P2P_CAPTURES'], next(captures))
        with open(path, 'w', encoding='utf-8') as f:
            f.write(screen.stage.tmux('capture-pane', '-epN', '-t', screen.pane))
    return text


def press(screen: Screen, keys: str, *shown: str) -> str:
    assert set(keys.split()) <= KEYS
    screen.keys(*keys.split())
    return see(screen, *shown)


def say_yes(screen: Screen, button: str, *shown: str) -> None:
    time.sleep(DIALOG_GUARD_S)  # a new question ignores keys for so long
    press(screen, 'Left', 'Enter ' + button)
    press(screen, 'Enter', *shown)


def menu(screen: Screen, arrows: str, entry: str, *shown: str) -> str:
    """`arrows` lead from the menu that m opens to the one with this entry."""
    lines = press(screen, 'm ' + arrows, r'\A.*Account.*Group', '│[ ▌]' + entry).splitlines()
    y, x = next((y, found.start()) for y, line in enumerate(lines)
                if (found := re.search('(?<=│)[ ▌]' + entry, line)))
    above = sum(line[x + 1].isalpha() for line in lines[2:y])
    return press(screen, 'Down ' * above + 'Enter', *shown)


def copied(screen: Screen, before: str = '') -> str:
    def new_text() -> str:
        text = screen.stage.tmux('show-buffer', check=False)
        return text if text != before else ''
    return wait_for(new_text, 'the clipboard')


def start_group(ann: Screen) -> str:
    """Returns the tracker's address."""
    see(ann, 'No invitation')
    press(ann, 'Down Enter', 'Its name')
    ann.type('lake')
    press(ann, 'Enter', 'Invite a friend to lake', 'p2p:')
    invitation = copied(ann)
    press(ann, 'Enter', 'No files here yet')
    menu(ann, 'Left', 'Requests', 'Nobody waits', 'lake:', 'p2p:')
    press(ann, 'Enter', 'Copied.*tracker address')
    press(ann, 'Escape', 'No files here yet')
    return copied(ann, invitation)


def ask_and_accept(ann: Screen, bob: Screen, address: str) -> None:
    bob.wait('No invitation')
    paste(bob, address)
    see(bob, 'Make an account', WORDS)
    press(bob, 'Enter', 'Type the name', 'Enter Ask')
    bob.type('lake')
    numbers = re.findall(NUMBERS, press(bob, 'Enter', NUMBERS))[0]
    press(bob, 'Enter', 'The files appear here')
    see(ann, r'Groups \?1')
    menu(ann, 'Left', 'Accept', '▌ bob', 'Enter Accept')
    press(ann, 'Enter', 'Anybody can use the name bob')
    ann.type(numbers)
    press(ann, 'Enter', 'bob +✓ member')
    press(ann, 'Escape', 'No files here yet')


def share_and_download(ann: Screen, bob: Screen) -> None:
    os.makedirs(ann.home + '/Album/day 1')
    original = make_file(ann.home + '/Album/day 1/boat.bin', 300000)
    press(ann, 'Down Enter', 'Share files')
    press(ann, 'Escape', 'No files here yet')
    menu(ann, '', 'Share files', '▌ *Album')
    press(ann, 'Enter', '▌ *Share this folder', r'\(o\) yes')
    press(ann, 'Enter', 'Album: 1 file', 'Enter shares it with lake')
    press(ann, 'Enter', row('Album/', '1! +✓'))
    see(bob, row('Album/', ' 1  +·'))
    press(bob, 'Right', 'day 1/')
    press(bob, 'Down Right', r'boat\.bin')
    press(bob, 'Left', 'back to lake')
    press(bob, 'Left', row('Album/', ''))
    press(bob, 'Left', '━ Groups')
    press(bob, 'Right', '━ Files')
    menu(bob, '', 'Download  ', row('Album/', HERE))
    check(sha256(bob.home + '/Downloads/Album/day 1/boat.bin') == sha256(original), 'the copy')
    menu(bob, '', 'Stop', r'\(o\) Stop sharing')
    say_yes(bob, 'Stop', row('Album/', 'stopped'))


def leave_and_reject(ann: Screen, bob: Screen) -> None:
    menu(bob, 'Left', 'Leave', r'Leave lake\?', 'Enter Stay')
    say_yes(bob, 'Leave', NO_GROUP)
    press(bob, 'Down Enter', 'Type the name', 'Enter Ask')
    bob.type('lake')
    press(bob, 'Enter', NUMBERS)
    press(bob, 'Enter', 'Files lake')
    ann.wait(r'Groups \?1')
    menu(ann, 'Left', 'Reject', '▌ bob', 'Enter Reject')
    press(ann, 'Enter', r'Reject bob\?', 'Enter Reject')
    time.sleep(DIALOG_GUARD_S)
    ann.type('wait for my invitation')
    press(ann, 'Enter', 'Nobody waits')
    see(bob, 'wait for my invitation')
    press(ann, 'Escape', 'Files lake')


def invite_and_remove(ann: Screen, bob: Screen, address: str) -> None:
    menu(ann, 'Left', 'Invite', 'Invite a friend to lake', 'p2p:')
    paste(bob, copied(ann, address))
    press(ann, 'Enter', 'Files lake')
    see(bob, 'ann invites you')
    press(bob, 'Enter', 'Files lake', '● ann')
    ann.wait('● bob')
    menu(ann, 'Left', 'Remove member', '▌ bob', 'Enter Remove member')
    press(ann, 'Enter', 'Remove bob from lake')
    say_yes(ann, 'Remove', 'no longer a member|is removed')
    see(bob, NO_GROUP)


def create_group_and_log_out(bob: Screen) -> None:
    press(bob, 'Up Enter', 'Create a group')
    bob.type('band')
    press(bob, 'Enter', 'Files band', 'm Menu +. Help')
    menu(bob, 'Left Left', 'Log out', 'Enter also logs you out')
    write_note(bob)
    see(bob, 'Enter Log in')
    press(bob, 'Escape', 'Not logged in', '▌ +Log in')


def choose_password_and_tracker(cat: Screen, user: User) -> None:
    user.start('p2p-tracker --data-dir other 17777').says('17777')
    see(cat, 'No invitation')
    text = press(cat, 'Down Enter', 'Its name')
    check('Your password' not in text and 'a tracker I know' not in text, 'both are behind a row')
    cat.type('club')
    press(cat, 'Down Down Down Enter', 'Your password', 'a tracker I know')
    cat.type('a password of her own')
    press(cat, 'Down Down', '•••')
    cat.type('127.0.0.1:17777')
    press(cat, 'Enter', 'Invite a friend to club', 'p2p:127.0.0.1:17777')
    press(cat, 'Enter', 'No files here yet', 'Write down your recovery note')
    menu(cat, 'Left Left', 'Recovery note', '127.0.0.1:17777', WORDS)
    user.run('p2ptui --state-dir laptop -t 127.0.0.1:17777 '
             '-c \'login cat "a password of her own"\'')


def main() -> None:
    require_tmux()
    with new_user() as user, Stage(user) as stage:
        ann, bob = stage.screen('ann'), stage.screen('bob')
        stage.tmux('set-option', '-s', 'set-clipboard', 'on')
        try:
            address = start_group(ann)
            ask_and_accept(ann, bob, address)
            share_and_download(ann, bob)
            leave_and_reject(ann, bob)
            invite_and_remove(ann, bob, address)
            create_group_and_log_out(bob)
            choose_password_and_tracker(stage.screen('cat'), user)
        finally:
            user.run('p2p-tracker stop --data-dir %s/tracker || true' % ann.state)


run(main)
