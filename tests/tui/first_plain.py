#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The first minute with --plain, on a terminal: starting a group, joining it
with the line as an argument and pasted, and logging in elsewhere."""
import os
import re

import steps
from screenlib import Stage, clientlib, require_tmux
from clientlib import check


def talk(screen, *turns):
    """Questions and answers by turns."""
    for question, answer in zip(turns[::2], turns[1::2]):
        screen.wait(question + r'\s*(\n(\* |warning|Norway).*\s*)*\Z')
        screen.type(answer + '\r')


def plain(stage, name, *options):
    return stage.screen(name, size=(200, 70),
                        options=('--plain', '-q', '-l', '127.0.0.1:0', *options))


def last_line(screen):
    return re.findall(r'p2p:\S+', screen.wait('p2p:'))[-1]


def main():
    with clientlib.Lab() as lab, Stage(lab) as stage:
        address = '127.0.0.1:%d' % lab.tracker.port
        alice = plain(stage, 'alice')
        path = clientlib.make_file(os.path.join(alice.home, 'Norway.mkv'), 1 << 20)
        talk(alice, 'or type start, login, demo or help:', 'start',
             'Name of the group:', 'holiday films',
             r'First file or folder \[later\]:', '~/Norway.mkv',
             r'Your name \[alice\]:', '', r'Your password \[generated: .*:', '',
             r'Tracker \[this computer\]:', address)

        maria = plain(stage, 'maria', last_line(alice))
        talk(maria, r'They share 1 file.\nYour name \[maria\]:', '',
             'Your password .*:', '',
             r'Download Norway.mkv, 1.0 MiB, into ~/Downloads\? \[Y/n\]', '')
        words = re.search(steps.WORDS, maria.wait('It is downloading', 'Recovery note', steps.WORDS))[0]
        copy = os.path.join(maria.home, 'Downloads', 'Norway.mkv')
        clientlib.wait_for(lambda: os.path.exists(copy), 'the file')
        check(clientlib.sha256(copy) == clientlib.sha256(path), 'maria has it')

        alice.type('invite "holiday films" --qr\r')
        alice.wait('█▀▀▀▀▀█')
        other = plain(stage, 'other')
        other.wait('Paste an invitation')
        steps.paste(other, last_line(alice) + '\nalice invites you.\nBye', True)
        talk(other, r'Your name \[other\]:', 'maria', 'Your password .*:',
             'a long one of my own', r'\[Y/n\]', 'n',
             r'How about maria2\?\nYour name \[maria2\]:', '')
        other.wait(r'You are in\.\n', 'Name +maria2\n +Five words +' + steps.WORDS)

        laptop = plain(stage, 'laptop')
        talk(laptop, 'or help:', 'login', 'Tracker:', address,
             'Your name .*:', 'maria', 'Password:', words)
        laptop.wait('Welcome back, maria. 1 group')
        for screen in stage.screens:
            screen.keys('C-d')
            check(screen.wait_end() == 0, screen.name + ' has left')


if __name__ == '__main__':
    require_tmux()
    clientlib.run(main)
