#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A film night: Copies counts who has what, the lower panes stay with the cursor and in their
places during a download, and the grid shows a player that buffers or waits."""
import re
import urllib.request

from screenlib import Screen, Stage, clientlib, require_tmux
from clientlib import DEADLINE, Client, check, make_file
from steps import row

LONG, SHORT = 'Nosferatu (1922).mkv', 'The Kid (1921).mkv'


def places(text: str) -> list[tuple[int, int]]:
    """Of the panes' corners and the columns' titles."""
    return [(y, found.start()) for y, line in enumerate(text.splitlines())
            for found in re.finditer('[╭┏]|Size|Author|Copies|Progress|Status', line)]


def who_has_what(screen: Screen, ada: Client, anton: Client, cleo: Client) -> None:
    screen.wait(row(LONG, ' ada +1 '), re.escape(SHORT) + '.* cleo +1 ', '● anton ')
    anton.do('get club "%s"' % SHORT)
    screen.wait(re.escape(SHORT) + '.* cleo +2 ')
    cleo.stop()
    screen.wait('○ cleo', re.escape(SHORT) + '.* cleo +2 ')
    print('ok: a row that was never selected counts its copies')
    ada.do('limit up 100K')


def play(screen: Screen, ada: Client, url: str) -> None:
    idle = places(screen.text())
    with urllib.request.urlopen(url, timeout=DEADLINE) as player:
        player.read(1)
        screen.wait(r'▶ Buffering, playable to \d+%', row(LONG, r'▶ *\d+K +\d+ (s|min)'))
        print('ok: a player that gets data is not said to wait')
        ada.do('limit up 2K')
        text = screen.wait(r'▶ Player waits, playable to \d+%', row(LONG, '▶.* waiting'),
                           r'ada +■+ +(\d+%|low)')
        check(text.count('▶') > 2, 'the grid has a mark')
        check(places(text) == idle, 'a download moves no pane and no column')
        screen.keys('Down')
        text = screen.wait(row(SHORT, ''), r'Has it +● anton +○ cleo', '▶.* waiting')
        check(places(text) == idle, 'nor does the cursor')
        screen.keys('Left')
        screen.wait('Pieces Nosferatu', 'Player waits')
        screen.keys('Right', 'Up')
        screen.wait(row(LONG, ''))
        ada.do('limit up off')
        # The film is larger than the socket buffers, so the response stays open.
        screen.wait(row(LONG, ' 2 +✓'), '▶ Playing, playable to 100%')
    screen.wait('▶', gone=True)
    check(places(screen.wait('Has it +● ada +● you')) == idle, 'nor does its end')


def main() -> None:
    require_tmux()
    with clientlib.Lab() as lab, Stage(lab) as stage:
        ada = lab.member('ada', 'club')
        ben, cleo, anton = (lab.member(name, 'club', ada) for name in ('ben', 'cleo', 'anton'))
        cleo.do('share "%s" club' % make_file(lab.path(SHORT), 1 << 20))
        ada.do('share "%s" club' % make_file(lab.path(LONG), 32 << 20, 2))
        clientlib.wait_for(lambda: len(ben.do('list_files club')) == 2, 'both films')
        ben.do('seen')
        screen = stage.screen('ben', (120, 35), ('--config', lab.config, '--state-dir', ben.state))
        screen.wait('Files club', 'Nosferatu', 'The Kid')
        screen.keys('Home')
        who_has_what(screen, ada, anton, cleo)
        play(screen, ada, ben.do('link club "%s" --local' % LONG)['url'])


clientlib.run(main)
