#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A login under a second name asks first if, and only if, another terminal is open."""
import os
import re

from screenlib import Screen, Stage, require_tmux
from clientlib import Lab, check, run
from steps import press_until_gone

QUESTION = r'Log alice out\?'


def enter(screen: Screen, line: str, *shown: str) -> str:
    screen.type(line)
    screen.keys('Enter')
    return screen.wait(*shown)


def user(name: str) -> str:
    return r'\A.* %s ●' % name


def main() -> None:
    require_tmux()
    with Lab() as lab, Stage(lab) as stage:
        first = stage.screen('first', options=lab.tracker_options())
        first.wait('Ask to join')
        enter(first, 'register carol cheese-and-crackers', user('carol'))
        enter(first, 'register alice apples-and-pears', user('alice'))
        for name in 'second', 'third':
            os.symlink(first.home, lab.path(name + '-home'))

        second = stage.screen('second', options=lab.tracker_options())
        second.wait(user('alice'), 'Type a command')
        text = enter(second, 'register bob bread-and-butter', QUESTION, 'Enter Cancel')
        print(text)
        press_until_gone(second, 'Enter', QUESTION)
        advice = re.findall(r'p2ptui (-p) (\w+)', text)[0]
        third = stage.screen('third', options=[*advice, *lab.tracker_options()])
        third.wait('Ask to join')
        enter(third, 'register bob bread-and-butter', user('bob'))
        check(re.search(user('alice'), first.text()), 'Enter declines, and the advice works')

        enter(second, 'login bob', 'Password')
        enter(second, 'bread-and-butter', QUESTION)
        press_until_gone(second, 'y', QUESTION)
        first.wait(user('bob'))


run(main)
