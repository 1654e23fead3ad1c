#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Somebody with a group of her own pastes a wrapped invitation to another of the same name, moves
a group and hands one over. She never types the password that was generated for her."""
import os

import steps
from screenlib import Stage, clientlib, require_tmux
from clientlib import check, wait_for
from shelllib import Shell, converse


def command(screen, line):
    screen.type(':' + line)
    screen.keys('Enter')


def quoted_mail(line):
    return '> p2ptui join\r\n> %s\r\n> %s && p2ptui ls\r\n' % (line[:-30], line[-30:])


def join(screen, gus):
    mail = quoted_mail(gus.do('invite')['line'])
    for keys in [':'], []:
        screen.keys(*keys)
        steps.paste(screen, mail)
        screen.wait('gus invites you to friends', r'You join as ida, at the tracker \d')
        steps.press_until_gone(screen, 'Escape' if keys else 'Enter', 'gus invites you')
    screen.wait('friends@gus', 'friends@ida')
    for name in 'friends@ida', 'friends@gus':
        command(screen, 'ls ' + name)
        screen.wait('▌' + name)
    gus.do('share', clientlib.make_file(gus.home + '/tram.jpg', 9))
    screen.wait('tram.jpg')
    command(screen, 'search tram')
    screen.wait('in all groups / tram', r'tram\.jpg .*@gus')
    command(screen, 'ls friends@ida')
    screen.wait('▌friends@ida')
    command(screen, 'invite friends@ida --uses 3')
    screen.wait('The first 3 who use it join')
    screen.leave_dialog('Good for')


def hand_over(screen, ida, gus):
    gus.do('join', ida.do('invite', 'friends@ida')['line'])
    command(screen, 'transfer_group friends@ida gus')
    screen.wait('over to gus')
    steps.press_until_gone(screen, 'y', 'over to gus')
    screen.wait(r'still\s+uses')
    screen.leave_dialog(r'still\s+uses')
    wait_for(lambda: {row['owner'] for row in ida.do('mygroups')} == {'gus'}, 'the handover')


def move(screen, ida):
    with clientlib.Lab() as other:
        address = '127.0.0.1:%d' % other.tracker.port
        command(screen, 'move_group friends ' + address)
        screen.wait('Move friends', 'your account go to the tracker')
        steps.press_until_gone(screen, 'Enter', 'Move friends')
        wait_for(lambda: address in [row['tracker'] for row in ida.do('mygroups')], 'the move')


def main():
    with clientlib.HomeLab() as lab, Stage(lab) as stage:
        gus, ida = Shell(lab, 'gus'), Shell(lab, 'ida')
        del ida.environment['P2PTUI_PASSWORD']
        try:
            for words in ('host', 'start'), ('register', 'gus'), ('create_group', 'friends'):
                gus.do(*words)
            os.mkdir(ida.home + '/songs')
            clientlib.make_file(ida.home + '/songs/a', 10)
            check(converse(ida.program + ['share', 'songs'], ida.home, ida.environment, {})[0] == 0,
                  'ida has followed README')
            screen = stage.screen('ida', options=ida.program[1:])
            screen.wait('songs')
            join(screen, gus)
            hand_over(screen, ida, gus)
            move(screen, ida)
        finally:
            for host in gus, ida:
                lab.operate(host, 'stop')


if __name__ == '__main__':
    require_tmux()
    clientlib.run(main)
