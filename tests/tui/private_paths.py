#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The TUI leaves private paths out when several are marked or dropped, and asks about one."""
from pathlib import Path

from screenlib import Screen, Stage, clientlib, require_tmux
from clientlib import Lab, check, wait_for
from placelib import fill
from shelllib import Shell
from steps import paste, press_until_gone

QUESTION = r'Share it anyway\?'


def open_browser(screen: Screen) -> None:
    screen.keys('s')
    screen.wait('poster.pdf')


def type_command(screen: Screen, line: str) -> None:
    screen.keys(':')
    screen.type(line)
    screen.keys('Enter')


def main() -> None:
    require_tmux()
    with Lab() as lab, Stage(lab) as stage:
        anna, shell = lab.member('anna', 'club'), Shell(lab, 'anna')
        anna.stop()
        home = fill(shell.home, dict.fromkeys(('poster.pdf', 'salaries.ods', 'taxes/return.pdf',
                                               'taxes/.zarray'), 9))
        Path(home, '.p2pignore').write_text('salaries.ods\ntaxes/\n')
        screen = stage.screen('anna', options=('--config', lab.config, '--state-dir', anna.state,
                                               '-l', '127.0.0.1:0', *lab.tracker_options()))

        def names() -> set[str]:
            return {row['name'] for row in shell.do('ls', 'club')}

        screen.wait('Files club')
        open_browser(screen)
        screen.keys('*', 'F7')
        print(screen.wait('poster.pdf.*shared', 'salaries.ods.*left out', 'taxes.*left out'))
        screen.leave_dialog('left out')
        check(names() == {'poster.pdf'}, 'Mark all leaves the ignored entries out')

        open_browser(screen)
        paste(screen, '%s/salaries.ods %s/taxes' % (home, home))
        screen.wait('Share all 2')
        screen.keys('F7')
        screen.wait('salaries.ods.*left out', 'taxes.*left out')
        screen.leave_dialog('left out')
        check(names() == {'poster.pdf'}, 'so does a drop of several')

        for answer in 'n', 'y':
            open_browser(screen)
            paste(screen, home + '/salaries.ods')
            screen.wait('Share 1 file')
            screen.keys('F7')
            print(screen.wait(QUESTION, 'Keep private'))
            check(names() == {'poster.pdf'}, 'nothing is shared before the answer')
            press_until_gone(screen, answer, QUESTION)
        wait_for(lambda: 'salaries.ods' in names(), 'the file that was allowed')
        screen.wait('is shared with club')

        type_command(screen, 'serve %s/taxes club' % home)
        screen.wait(QUESTION)
        press_until_gone(screen, 'y', QUESTION)
        print(screen.wait(r'without hidden or temporary names: \.zarray'))
        check('return.pdf' in names(), 'a typed serve asks too')


clientlib.run(main)
