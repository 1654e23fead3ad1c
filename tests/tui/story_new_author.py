#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An author replaces her account and continues her album: followers agree, and go on in it."""
import os

from screenlib import Screen, Stage, clientlib, require_tmux
from clientlib import Client, Lab, check, wait_for
from placelib import fill, tree
from shelllib import Shell, converse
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


def invited(stage: Stage, member: Client, line: str, album: dict) -> None:
    """Both albums are listed."""
    wait_for(lambda: len(member.do('list_files family')) == 2, 'a holder to sign the old one')
    screen = stage.screen('dan', options=('-l', '127.0.0.1:0', line))
    screen.wait('Download now')
    steps.press_until_gone(screen, 'Enter', 'Download now')
    wait_for(lambda: album in [tree(top) for top, _, _ in os.walk(screen.home)
                               if top.endswith('/album')], "an invitation's first download")


def former_author(lab: Lab, stage: Stage) -> None:
    """Cat keeps the folder listed, and is not taken for its author."""
    eve = lab.member('eve', 'family')
    ben, cat = (lab.member(name, 'family', eve) for name in ('benjamin', 'cat'))
    fill(lab.path('results'), {'one.csv': 10})
    ben.do('upload_file %s family' % lab.path('results'))
    cat.do('download_file family results %s/' % cat.home)
    ben.do('leave_group family')
    wait_for(lambda: [f['publisher'] for f in eve.do('list_files family')] == ['cat'],
             'cat to sign it')
    shell = Shell(lab, 'eve')
    for words in ['ls'], ['news'], ['search', 'one'], ['-c', 'list_files family']:
        said = converse(shell.program + words, shell.home, shell.environment, {})[1]
        check('benjamin (left)' in said and ' cat' not in said, 'the author is in ' + said)
    check(' cat ' in shell.run('ls').stdout, 'a pipe has the publisher')
    for member in eve, cat:
        screen = open_files(stage, member)
        screen.resize(130, 30)
        print(screen.wait(r'results/.* benjamin \(left\) '))


def main() -> None:
    require_tmux()
    with Lab() as lab, Stage(lab) as stage:
        former_author(lab, stage)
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
        line = desk.do('invite family')['line']
        wait_for(lambda: 'ann2 removed ann' in ben.log(), 'the news')
        ann, album = open_files(stage, desk), desk.home + '/album'
        print(ann.wait('Its author has left'))
        ann.keys('m', 'k')
        ann.wait('Auto-share changes')
        steps.press_until_shown(ann, 'Down', '▌Auto-share changes')
        ann.keys('Enter')
        print(ann.wait('Continue it as yours', 'All of ~/album'))
        steps.press_until_gone(ann, 'y', 'Continue it as yours')
        wait_for(lambda: tree(ben.home + '/album (ann2)') == old, 'the unchanged album')
        check('album from ann2 goes to' in ben.log(), 'the follower learns its place')
        fill(album, {'two.jpg': 20})
        wait_for(lambda: tree(ben.home + '/album (ann2)') == tree(album), 'a new photo')
        check(tree(ben.home + '/album') == old, 'the old album stays')
        print(ann.wait('30 B.*↑ auto'))
        wait_for(lambda: ann.text().count('album/') == 1, 'one album on her screen')

        screen = open_files(stage, cat)
        print(screen.wait(' album/ +30 B', 'ann2 continues it'))
        wait_for(lambda: screen.text().count('album/') == 1, 'one album on his screen')
        check(tree(cat.home + '/album') == old, 'nothing changes before he agrees')
        screen.keys('F')
        print(screen.wait('Go on in your folder'))
        steps.press_until_gone(screen, 'y', 'Go on in your folder')
        wait_for(lambda: tree(cat.home + '/album') == tree(album), 'the album in his folder')
        screen.wait('30 B.*↓ auto')
        invited(stage, ben, line, tree(album))


clientlib.run(main)
