#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A finished download keeps its senders and their colours over a restart, is no longer new,
and its files stay here when the author adds one."""
import os
import re

import steps
from screenlib import Stage, clientlib, require_tmux
from clientlib import check, wait_for


def write(path, text):
    with open(path, 'w') as out:
        out.write(text)


def colour_of_ann(screen):
    """That of her dot among the people, which the legend and the grid must have too."""
    screen.wait('■ from ann', '● ann', '✓ complete')
    text = screen.stage.tmux('capture-pane', '-ep', '-t', screen.pane)
    found = set(re.findall(r'38;5;(\d+)m[●■](?:\x1b\[[\d;]*m| )+ann', text))
    return len(found) == 1 and re.search('38;5;%sm[■█]{2}' % min(found), text) and min(found)


def check_older_files(ann, bob, album):
    write(album + '/added.txt', 'added')
    write(album + '/changed.txt', 'after')
    ann.do('upload_file %s lab' % album)
    wait_for(lambda: len(bob.do('contents lab album')) == 3, 'the new version')
    have = {row['name']: row['have'] for row in bob.do('contents lab album')}
    check(have == {'added.txt': 0, 'changed.txt': 0, 'same.txt': 4},
          'only the unchanged file is listed as here')
    check(bob.do('look lab album changed.txt')[0]['lines'] == ['after'],
          'a changed file is not shown from the old copy')
    ann.stop()
    check(bob.do('look lab album same.txt')[0]['lines'] == ['same'],
          'the unchanged one is shown without its author')
    for name in 'added.txt', 'changed.txt':
        bob.refused('open lab album ' + name, 'not_found')
    bob.do('open lab album same.txt')
    opened = bob.lab.path('opened')
    wait_for(lambda: os.path.islink(opened), 'the viewer')
    check(os.readlink(opened) == bob.home + '/album/same.txt', 'and opens from the old copy')


def main():
    require_tmux()
    with clientlib.Lab() as lab, Stage(lab) as stage:
        ann = lab.member('ann', 'lab')
        bob = lab.member('bob', 'lab', ann)
        album = ann.home + '/album'
        os.mkdir(album)
        for name in 'album/same.txt', 'album/changed.txt', 'letter.txt', 'list.txt':
            write(os.path.join(ann.home, name), 'same')
        for name in 'album', 'letter.txt', 'list.txt':
            ann.do('upload_file %s/%s lab' % (ann.home, name))
        bob.do('download_file lab album')
        check(len(bob.do('news')) == 3, 'for a script, only "seen" makes a file old')
        bob.stop()
        colours = set()
        for is_first in True, False:
            screen = stage.screen('bob', (120, 36), (
                '--config', lab.config, '--state-dir', bob.state, '--download-dir', bob.home,
                '--color', '256', *lab.tracker_options()))
            if is_first:
                screen.wait('What is new +2 new', 'new to you', '─ Pieces', '─ Peers')
                screen.type(':find list\nd')
                screen.wait('What is new +1 new', '▌  list.txt .*✓')
                screen.type(':find letter\n\n')
                screen.wait('▌  letter.txt')
                screen.leave_dialog('Preview')
                print('ok: what is downloaded or opened is not new, and keeps its row')
            screen.wait('album/')
            screen.type(':find album\n')
            screen.wait(steps.row('album/', '✓'))
            colours.add(wait_for(lambda: colour_of_ann(screen), 'one colour for ann'))
            steps.quit_all(screen)
        check(len(colours) == 1, 'the grid has the same colour after each restart')
        write(lab.path('xdg-open'), '#!/bin/sh\nln -s "$1" "%s"\n' % lab.path('opened'))
        os.chmod(lab.path('xdg-open'), 0o755)
        os.environ.update(DISPLAY=':77', PATH=lab.dir + ':' + os.environ['PATH'])
        bob.start()
        check_older_files(ann, bob, album)


clientlib.run(main)
