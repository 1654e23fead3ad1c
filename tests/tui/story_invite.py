#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An invitation from one screen to another, a second owner, and a computer that
is gone. In the end no file of either holds a line or a password: no typed
lines, no log, no recording.

Real programs, a real tracker, a terminal (tmux); see screenlib.
"""
import os
import re
import shutil

import steps
from screenlib import Stage, clientlib, read_code, require_tmux
from clientlib import check

GROUP = 'attic'


def command(screen, line):
    screen.type(':' + line)
    screen.keys('Enter')


def invite(alice):
    """The line as a phone reads it, or else as a mouse selects it."""
    alice.keys('i')
    text = alice.wait('Invite a friend to ' + GROUP, 'Good for  1 person',
                      r'p2p:.*\n\w')
    line = re.search(r'p2p:.*\n.*', text)[0]
    if shutil.which('zbarimg'):
        selected, line = line, read_code(alice)
        check(line.lower() == bare(selected), 'the QR code is the line')
    else:
        clientlib.skip_part('zbarimg is not installed')
    alice.leave_dialog('Good for')
    return line


def bare(selected):
    return re.sub(r'[^!-~]', '', selected)


def take_back(alice):
    alice.keys('3', 'O')
    alice.wait('Open invitations', '[▌>]alice +member +1 ')
    steps.press_until_gone(alice, 'x', 'Open invitations')


def maria_joins(maria, over, line):
    maria.wait('No invitation')
    steps.paste(maria, bare(line)[:-9])
    maria.wait('This invitation is incomplete or mistyped')
    steps.paste(maria, over)
    maria.wait('This invitation is no longer valid')
    steps.paste(maria, 'so, look:\n%s\nsee you\n' % line, as_typed=True)
    maria.wait('alice invites you to ' + GROUP, '1 person: alice', r'Your name +\[maria ')
    maria.keys('Up')
    steps.press_until_gone(maria, 'Enter', r'More\.\.\.')
    text = maria.wait(steps.WORDS)
    steps.press_until_gone(maria, 'Enter', 'alice invites you to')
    maria.wait('▌' + GROUP, 'People ─+ 2 ')
    maria.keys('w')
    maria.wait(steps.WORDS)
    maria.keys('C-y')
    maria.wait('Paste it into')
    words = steps.write_note(maria)
    check(words in text, 'the note has the password that was offered')
    return words


def second_owner(alice):
    alice.wait('maria +member')
    alice.keys('Tab', 'Tab', 'Down', 'R')
    alice.wait('What may maria do')
    alice.keys('Down', 'Down', 'Enter')
    steps.give_password(alice)
    alice.wait('maria +owner', r'Owner +\w+ \+1')
    alice.keys('H')
    alice.wait('When +What', r'[▌>]\d{4}-.*maria.*owner')
    alice.leave_dialog('When +What')


def computer_is_gone(maria, words):
    command(maria, 'sessions')
    maria.wait(r'yes .*:.* yes')
    maria.leave_dialog('This one')
    command(maria, 'passwd --stolen')
    maria.wait('Change your password', steps.WORDS)
    maria.type(words)
    maria.keys('Enter')
    new = steps.write_note(maria)
    check(new != words, 'maria has a new password')
    return new


def check_nothing_is_kept(screen, tape, secrets):
    log = os.path.join(screen.home, 'log.txt')
    command(screen, 'write_log ' + log)
    clientlib.wait_for(lambda: os.path.exists(log), 'the log')
    steps.quit_all(screen)
    paths = [os.path.join(folder, name)
             for folder, _, names in os.walk(screen.home) for name in names]
    holders = []
    for path in filter(os.path.isfile, paths + [tape]):
        with open(path, 'rb') as f:
            content = f.read()
        holders += [path for secret in secrets if secret.encode() in content]
    check(os.path.getsize(tape) > 1000 and holders == [],
          '%s keeps no secret %s' % (screen.name, holders))


def main():
    with clientlib.Lab() as lab, Stage(lab) as stage:
        alice, maria = (
            stage.screen(name, options=('--record', lab.path(name + '.tape')))
            for name in ('alice', 'maria'))
        steps.first_steps(alice, lab.tracker)
        steps.create_account(alice)
        steps.create_group(alice, GROUP)
        alice.keys('w')
        secrets = ['password of alice', steps.write_note(alice)]
        over = invite(alice)
        take_back(alice)
        line = invite(alice)
        words = maria_joins(maria, over, line)
        second_owner(alice)
        secrets += [bare(over)[-20:], bare(line)[-20:], words,
                    bare(line)[-20:].lower(),
                    computer_is_gone(maria, words)]
        for screen in (alice, maria):
            check_nothing_is_kept(screen, lab.path(screen.name + '.tape'),
                                  secrets)


if __name__ == '__main__':
    require_tmux()
    clientlib.run(main)
