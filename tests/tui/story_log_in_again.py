#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""By menus: a computer that was off during a move and a lock-out logs in again."""
from screenlib import Stage, clientlib, require_tmux
from awaylib import homes
from clientlib import wait_for
from rescuelib import come_back, destroy, wait_holders

PASSWORD = 'the new password of alice'


def main() -> None:
    require_tmux()
    with homes() as town, Stage(town.lab) as stage:
        bob, desk = town.friend('bob', True), town.home('desk', True)
        desk.do('tracker add ' + town.alice.do('host')['line'])
        desk.do('login alice "password of alice"')
        desk.load(bob, 'bob.bin')
        wait_holders(town.alice, 'bob')
        desk.stop()
        destroy(town.alice)
        new, host = town.home('new', False), bob.start_tracker()
        wait_for(lambda: come_back(new, host['line'], town.words)['ok'], 'the recovery')
        new.do('move_group lab ' + host['line'])
        new.do('passwd --stolen "%s" "%s"' % (town.words, PASSWORD))
        wait_for(lambda: 'password' in str(bob.do('history lab')), 'bob to hear of it')

        screen = stage.screen('desk', host=desk.host,
                              options=['--state-dir', desk.state] + desk.options)
        print(screen.wait(r'your\s+new\s+recovery\s+note'))
        screen.keys(':login', 'Enter')
        print(screen.wait('This tracker does not answer'))
        screen.keys('BTab', 'BTab', 'C-u', host['addresses'].split()[0])
        screen.wait('This tracker does not answer', gone=True)
        screen.keys('Tab', 'Tab', PASSWORD, 'Enter')
        print(screen.wait('Welcome back'))
        bob.share('later.bin')
        screen.wait('later.bin')


clientlib.run(main)
