#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A member browses with the arrows and Enter: previews of folders, one file out of a folder,
a film from a seeder without a limit, and the members who are online."""
import os
import re
import shlex

from screenlib import Screen, Stage, clientlib, require_tmux
from clientlib import check, make_file, sha256, wait_for
from steps import HERE, row

FILM = 'Wedding of Maria and Tom (full).mkv'
FILES = 150  # more than the engine sends for a preview


def one_file_of_a_folder(screen: Screen, album: str, home: str) -> None:
    screen.wait(row('album/', ''))
    screen.keys('Enter')
    screen.wait(row('000.txt', ''))
    screen.keys('Enter')
    screen.wait(r'Enter downloads it \(2.0 KiB\)')
    check(not os.path.exists(home + '/album'), 'the first Enter downloads nothing')
    screen.keys('Enter')
    screen.wait(row('000.txt', HERE))
    check(os.listdir(home + '/album') == ['000.txt'], 'one file')
    check(sha256(home + '/album/000.txt') == sha256(album + '/000.txt'), 'its content')
    screen.keys('Left')
    screen.resize(200, 240)
    screen.wait('Preview album', '099.txt', 'and 50 more files')
    screen.resize(120, 35)


def film(screen: Screen) -> None:
    screen.wait('Preview album')
    screen.keys('Down', 'Enter')
    screen.wait(r'Enter downloads it \(20 MiB\)')
    screen.keys('Enter')
    screen.wait(row(FILM, r'\d%'), r'ann +■+ +(low|\d+%) ')


def copies_fit(stage: Stage, state: str) -> None:
    command = shlex.join((os.path.abspath(clientlib.BUILD + '/p2ptui'), '--state-dir', state,
                          '-c', 'copies trip'))
    pane = stage.tmux('new-session', '-d', '-P', '-x', '80', '-y', '40',
                      command + '; echo END; cat').strip()

    def output() -> str:
        text = stage.tmux('capture-pane', '-pJ', '-t', pane)
        return text if re.search('(?m)^END', text) else ''
    text = wait_for(output, 'the list of copies')
    check(FILM in text and all(len(line.rstrip()) < 80 for line in text.splitlines()), text)


def main() -> None:
    require_tmux()
    with clientlib.Lab() as lab, Stage(lab) as stage:
        ann = lab.member('ann', 'trip')
        ben, cleo, dora = (lab.member(name, 'trip', ann) for name in ('ben', 'cleo', 'dora'))
        dora.stop()
        ann.do('share "%s" trip' % make_file(lab.path(FILM), 20 << 20))
        os.mkdir(lab.path('album'))
        for n in range(FILES):
            make_file(lab.path('album', '%03d.txt' % n), 2048, n)
        ann.do('share %s trip' % lab.path('album'))
        ben.do('limit down 200K')
        ben.do('seen')
        ben.stop()
        screen = stage.screen('ben', (120, 35), (
            '--config', lab.config, '--state-dir', ben.state, '--download-dir', ben.home,
            '-l', '127.0.0.1:0', *lab.tracker_options()))
        screen.wait('album/')
        screen.keys(':list_files trip', 'Enter')
        screen.wait('Files trip', 'Wedding')
        screen.keys('Home')
        one_file_of_a_folder(screen, lab.path('album'), ben.home)
        film(screen)
        copies_fit(stage, ben.state)
        screen.keys('3')
        screen.wait('3 of 4 online')
        cleo.do('leave_group trip')
        screen.wait('2 of 3 online')


clientlib.run(main)
