#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An author replaces her account and continues her album: members get it beside the old one."""
import os

from screenlib import Screen, Stage, clientlib, require_tmux
from clientlib import Client, Lab, check, wait_for
from placelib import fill, tree
import steps


def open_files(stage: Stage, member: Client) -> Screen:
    member.stop()
    screen = stage.screen(member.name, size=(80, 24), options=(
        '--state-dir', member.state, '--download-dir', member.home, '-l', '127.0.0.1:0',
        *member.lab.tracker_options()))
    screen.wait('family')
    screen.type(':list_files family\n')
    screen.wait('Files family')
    return screen


def follow_dialog(screen: Screen, size: str) -> str:
    """Names and order depend on who has signed the old album."""
    text = screen.wait('album/ +10 B', 'album/ +30 B')
    is_first = size in next(line for line in text.splitlines() if '/album/' in line)
    screen.keys('Home' if is_first else 'End', 'F')
    return screen.wait(r'Follow \w+/album', 'Cancel ]')


def main() -> None:
    require_tmux()
    os.environ['P2PTUI_NEW_PASSWORD'] = 'a new password of ann'
    with Lab() as lab, Stage(lab) as stage:
        old = tree(fill(lab.path('album'), {'one.jpg': 10}))
        desk, laptop = lab.member('ann', 'family'), lab.client('laptop')
        laptop.do('login ann "password of ann"')
        laptop.do('upload_file %s family' % lab.path('album'))
        ben, cat = (lab.member(name, 'family', laptop) for name in ('ben', 'cat'))
        for member, what in (ben, 'family'), (cat, 'family album'), (desk, 'family album'):
            member.do('download_file family album %s/' % member.home)
            member.do('follow %s --into %s' % (what, member.home))
        laptop.stop()

        desk.do('replace_account ann2')
        wait_for(lambda: 'ann2 removed ann' in ben.log(), 'the news')
        ann, album = open_files(stage, desk), desk.home + '/album'
        print(ann.wait('Its author has left'))
        ann.keys('m', 'v')
        ann.wait('Keep up to date')
        ann.keys(*['Down'] * 4, 'Enter')
        print(ann.wait('Continue it as yours', 'All of ~/album'))
        steps.press_until_gone(ann, 'y', 'Continue it as yours')
        wait_for(lambda: tree(ben.home + '/album (ann2)') == old, 'the unchanged album')
        check('album from ann2 goes to' in ben.log(), 'the follower learns its place')
        fill(album, {'two.jpg': 20})
        wait_for(lambda: tree(ben.home + '/album (ann2)') == tree(album), 'a new photo')
        check(tree(ben.home + '/album') == old, 'the old album stays')
        print(ann.wait('30 B.*⇧'))

        screen = open_files(stage, cat)
        check('Unfollow' not in follow_dialog(screen, '30 B'), 'a rule is for one author')
        steps.press_until_gone(screen, 'Enter', 'Cancel ]')
        wait_for(lambda: tree(cat.home + '/album (ann2)') == tree(album), 'the album by its rule')
        check('Unfollow' in follow_dialog(screen, '10 B'), 'the old rule is found')
        screen.keys('Down', 'Down', 'Enter')
        screen.wait('10 B.*↻', gone=True)
        screen.wait('30 B.*↻')


clientlib.run(main)
