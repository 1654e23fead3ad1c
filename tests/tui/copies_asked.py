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


def settle_counts(screen: Screen, cleo: Client) -> list[str]:
    """The tracker sends changed counts once a second, and those files are asked for again. Once
    cleo's copy of the selected film shows, all earlier counts have arrived. Returns the others."""
    films = ['film-%d' % n for n in range(FILMS)]
    text = screen.wait('▌ *film-', *(film + ' .* ada +1 ' for film in films))
    selected = re.findall(r'▌ *(film-\d)', text)[0]
    cleo.do('get club ' + selected)
    screen.wait(selected + ' .* ada +2 ', 'Has it +● ada +● cleo')
    return [film for film in films if film != selected]


def commands_keep_names(lab: Lab, screen: Screen, ada: Client, ben: Client) -> None:
    before = count_asked(ben)
    check(before >= FILMS, 'the log tells of the questions')
    ben.do('list_files club')
    ada.do('share %s club' % make_file(lab.path('late'), 100, FILMS))
    screen.wait('late .* ada +1 ')
    clientlib.wait_for(lambda: count_asked(ben) > before, 'the question for the new file')
    check(count_asked(ben) - before < FILMS, 'a command does not repeat all questions')


def large_group_asks_again(lab: Lab, screen: Screen, ada: Client, cleo: Client, film: str) -> None:
    os.mkdir(lab.path('served'))
    os.mkdir(lab.path('served', 'stills'))
    for n in range(KEEPERS_FILES):
        with open(lab.path('served', 'stills', str(n)), 'w') as still:
            still.write(str(n))
    ada.do('serve %s club' % lab.path('served'))
    screen.wait(r'stills/ .*1,?000')
    cleo.do('get club ' + film)
    text = screen.wait(film + ' .* ada +2 ')
    check(not re.search('▌.*' + film, text), 'the file is not selected')
    screen.keys('/')
    screen.type(film)
    screen.wait('▌.*' + film, 'Has it +● ada +● cleo')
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
        unselected = settle_counts(screen, cleo)
        commands_keep_names(lab, screen, ada, ben)
        large_group_asks_again(lab, screen, ada, cleo, unselected[0])


clientlib.run(main)
