#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""With keys only: a friend's photo gets into the album, which is then renamed and moved."""
import os

import steps
from screenlib import Screen, Stage, clientlib, require_tmux
from clientlib import Client, Lab, check, wait_for
from placelib import fill


def open_screen(stage: Stage, lab: Lab, member: Client) -> Screen:
    member.stop()
    screen = stage.screen(member.name, size=(80, 24), options=(
        '--config', lab.config, '--state-dir', member.state, '--download-dir',
        member.home, '-l', '127.0.0.1:0', *lab.tracker_options()))
    screen.wait('trip')
    screen.type(':list_files trip\n')
    screen.wait('Files trip', 'photos/')
    return screen


def share_and_take(carol: Screen, bob: Screen) -> None:
    bob.wait(steps.row('photos/', '1 of yours, not shared'))
    bob.keys('s')
    bob.wait('Share your additions')
    bob.keys('Enter')
    bob.wait(r'photos \(\+bob\)/.*↑ auto')
    carol.wait(r'photos \(\+bob\)/.*additions')
    carol.type('/bob\n')
    carol.wait('S Take in', 'Has it +● bob')
    carol.keys('S', 'Escape')
    bob.wait(r'photos \(\+bob\)/', gone=True)


def share_renamed(carol: Screen, path: str) -> None:
    carol.type(':share "%s" trip\n' % path)
    carol.wait('The group knows "photos 2026" as "photos"')


def continue_moved(carol: Screen) -> None:
    carol.wait(steps.row('photos/', '(missing|stalled)'))
    carol.keys('s')
    carol.wait('Share files')
    carol.type('~/alb')
    carol.wait('Find: alb', '[▌>] *album/')
    carol.keys('Escape')
    carol.wait('Find: ', gone=True)
    carol.keys('Space', 'F7')
    carol.wait('knows this folder as photos', 'Continue it')
    carol.keys('Enter')
    carol.wait(steps.row('photos/', '↑ auto'), '"album" is shared with trip as "photos"')


def main() -> None:
    require_tmux()
    with Lab() as lab, Stage(lab) as stage:
        first = lab.member('carol', 'trip')
        second = lab.member('bob', 'trip', first)
        folder = fill(lab.path('disk/photos'), {'1.jpg': 100000, '2.jpg': 200000})
        first.do('upload_file %s trip --watch' % folder)
        copy = second.do('download_file trip photos')[0]['path']
        second.do('follow trip photos')
        fill(copy, {'bob.jpg': 300000})
        carol, bob = open_screen(stage, lab, first), open_screen(stage, lab, second)
        share_and_take(carol, bob)
        check(os.path.exists(folder + '/bob.jpg'), 'she has his photo')
        os.rename(folder, folder + ' 2026')
        fill(folder + ' 2026', {'3.jpg': 3})
        wait_for(lambda: os.path.exists(copy + '/3.jpg'), 'a photo after the rename')
        share_renamed(carol, folder + ' 2026')
        os.rename(folder + ' 2026', carol.home + '/album')
        fill(carol.home + '/album', {'4.jpg': 4})
        continue_moved(carol)
        wait_for(lambda: os.path.exists(copy + '/4.jpg'), 'a photo after the move')
        steps.quit_all(bob, carol)


clientlib.run(main)
