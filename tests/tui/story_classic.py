#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The classic lines with typed commands: logging out, and starting a second time."""
import os

from screenlib import Screen, Stage, require_tmux
from clientlib import check, run
from userlib import User, new_user

CLASSIC = '127.0.0.1 5001 6000'
TYPING = 'Type a command'


def terminal(user: User, stage: Stage, name: str, words: str) -> Screen:
    os.symlink('.', user.path(name + '-home'))
    return stage.screen(name, options=words.split())


def enter(screen: Screen, line: str, *shown: str) -> None:
    screen.type(line)
    screen.keys('Enter')
    print(screen.wait(*shown))


def second_start(user: User, stage: Stage) -> None:
    first = terminal(user, stage, 'first', CLASSIC)
    first.wait('Ask to join')
    enter(first, 'create_user alice apples-and-pears', 'alice is created')
    enter(first, 'create_group lab', 'lab is created')
    enter(first, 'logout', 'You are logged out', TYPING)
    user.until('p2ptui whoami', 'not logged in')

    second = terminal(user, stage, 'second', CLASSIC)
    second.wait(TYPING)
    enter(second, 'login alice apples-and-pears', 'Files lab')
    enter(second, 'create_group choir', 'choir is created')
    check(TYPING not in terminal(user, stage, 'bare', '').wait('Files (lab|choir)'),
          'another kind of start has keys')
    second.leave_dialog(TYPING)
    check(TYPING not in terminal(user, stage, 'third', CLASSIC).wait('Files (lab|choir)'),
          'Esc holds for later starts')


def main() -> None:
    require_tmux()
    with new_user() as user, Stage(user) as stage:
        user.start('p2p-tracker 5001').says('listening')
        second_start(user, stage)


run(main)
