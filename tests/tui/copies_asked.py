#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The names in Peers cost a question only for files whose copies change. In a large group, a
file's names are current once it is selected."""
import os
import re

from screenlib import Screen, Stage, clientlib, require_tmux
from clientlib import Client, Lab, check, make_file

FILMS = 8
KEEPERS_FILES = 1000


def count_asked(client: Client) -> int:
    with open(client.log_path) as log:
        return sum(map(int, re.findall(r'asking who has (\d+) ', log.read())))


def commands_keep_names(lab: Lab, screen: Screen, ada: Client, ben: Client) -> None:
    screen.wait(*(r'film-%d .* ada +1 ' % n for n in range(FILMS)))
    screen.wait('Has it +● ada')
    # A file's names are asked for a moment after its count has arrived.
    clientlib.wait_for(lambda: count_asked(ben) >= FILMS, 'a question for each file')
    before = count_asked(ben)
    ben.do('list_files club')
    ada.do('share %s club' % make_file(lab.path('late'), 100, FILMS))
    screen.wait('late .* ada +1 ', *(r'film-%d .* ada +1 ' % n for n in range(FILMS)))
    check(count_asked(ben) - before < FILMS, 'a command does not repeat all questions')


def large_group_asks_again(lab: Lab, screen: Screen, ada: Client, cleo: Client) -> None:
    os.mkdir(lab.path('served'))
    os.mkdir(lab.path('served', 'stills'))
    for n in range(KEEPERS_FILES):
        with open(lab.path('served', 'stills', str(n)), 'w') as still:
            still.write(str(n))
    ada.do('serve %s club' % lab.path('served'))
    screen.wait(r'stills/ .*1,?000')
    cleo.do('get club film-5')
    text = screen.wait('film-5 .* 2 ')
    check(not re.search('▌.*film-5', text), 'the file is not selected')
    screen.keys('/')
    screen.type('film-5')
    screen.wait('▌.*film-5', 'Has it +● ada +● cleo')
    print('ok: a large group shows no names that are out of date')


def main() -> None:
    require_tmux()
    os.environ['P2P_TRACE'] = 'keepers'
    with Lab() as lab, Stage(lab) as stage:
        ada = lab.member('ada', 'club')
        ben, cleo = (lab.member(name, 'club', ada) for name in ('ben', 'cleo'))
        for n in range(FILMS):
            ada.do('share %s club' % make_file(lab.path('film-%d' % n), 100, n))
        clientlib.wait_for(lambda: len(ben.do('list_files club')) == FILMS, 'the films')
        ben.do('seen')
        screen = stage.screen('ben', (120, 35), ('--config', lab.config, '--state-dir', ben.state))
        screen.wait('Files club')
        # Until the first key, a file that is shared in the screen's first second opens the news.
        screen.keys('/')
        screen.wait('Files club /')
        screen.leave_dialog('Files club /')
        commands_keep_names(lab, screen, ada, ben)
        large_group_asks_again(lab, screen, ada, cleo)


clientlib.run(main)
