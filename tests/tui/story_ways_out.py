#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""With the real engine: a directory is served no more through the question
about one of its files, and a name that is taken is mended from the refusal."""
import os

import steps
from screenlib import Stage, clientlib, require_tmux
from clientlib import check


def unserve(screen):
    screen.wait(steps.row('deep/', steps.HERE))
    screen.keys('Enter')
    screen.wait(steps.row('down.txt', steps.HERE))
    screen.keys('x')
    screen.wait('Stop serving the whole directory')
    steps.press_until_gone(screen, 'BTab', '> n  Cancel <')  # until it takes keys
    screen.keys('Down', 'Down')
    screen.wait(r'\(o\) Stop serving')
    screen.keys('y')
    screen.wait(steps.row('down.txt', 'stopped'))
    print('ok: a file in a subfolder leads to its served directory')


def rename(screen, path):
    screen.keys(':upload_file %s club' % path, 'Enter')
    screen.wait('Cannot share', '> Another name <')
    screen.keys('Enter')
    screen.wait('New name')
    screen.keys('second.txt', 'Enter')
    screen.wait('is shared with club')
    steps.press_until_gone(screen, 'Left', 'club › deep/')
    screen.wait('second.txt .*✓')
    check(os.listdir(os.path.dirname(path)) == [os.path.basename(path)],
          'it is shared under another name, and keeps its own')


def main():
    with clientlib.Lab() as lab, Stage(lab) as stage:
        for folder in 'served/deep', 'other':
            os.makedirs(lab.path(folder))
        clientlib.make_file(lab.path('served/deep/down.txt'), 100, 1)
        namesake = clientlib.make_file(lab.path('other/deep--down.txt'), 200, 2)
        alice = lab.member('alice', 'club')
        alice.do('serve %s club' % lab.path('served'))
        alice.stop()
        screen = stage.screen('alice', options=(
            '--config', lab.config, '--state-dir', alice.state,
            '-l', '127.0.0.1:0', *lab.tracker_options()))
        unserve(screen)
        rename(screen, namesake)
        steps.quit_all(screen)


if __name__ == '__main__':
    require_tmux()
    clientlib.run(main)
