#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Several terminals of one user, with a local cluster and a trackers file."""
import os

from screenlib import Stage, require_tmux
from clientlib import check, run
from userlib import new_user

QUESTION = r'second member.*--profile port-600\d'
CLIENT = 'p2ptui 127.0.0.1:%d tracker_info.txt'


def terminal(user, stage, name, line):
    os.symlink('.', user.path(name + '-home'))
    return stage.screen(name, options=line.split()[1:])


def enter(screen, line):
    screen.type(line)
    screen.keys('Enter')


def two_members(user, stage):
    user.write('tracker_info.txt', ''.join('127.0.0.1:500%d\n' % n for n in (1, 2, 3)))
    user.start('p2p-tracker tracker_info.txt 2').says('not answered yet')
    alice = terminal(user, stage, 'alice', CLIENT % 6000)
    print(alice.wait('waits for 127.0.0.1:5001, 127.0.0.1:5003'))
    for number in '13':
        user.start('p2p-tracker tracker_info.txt ' + number)
    for tracker in user.jobs:
        tracker.says('ready')
    bob = terminal(user, stage, 'bob', CLIENT % 6001)
    print(bob.wait(QUESTION))
    bob.keys('Enter')
    bob.wait('Ask to join')
    for screen in alice, bob:
        enter(screen, 'create_user %s bread-and-butter' % screen.name)
        screen.wait('You are in no group')
        enter(screen, 'create_group %ss' % screen.name)
        screen.wait('No files here')
    enter(bob, 'share tracker_info.txt')
    user.until('p2ptui -p port-6001 show_downloads', 'sharing')
    return alice, bob


def more_terminals(user, stage, alice, bob):
    terminal(user, stage, 'same', CLIENT % 6000).wait(r'\A.*alice')
    terminal(user, stage, 'again', CLIENT % 6001).wait(r'\A.*bob')
    check('--profile' in user.run('echo whoami | ' + CLIENT % 6002), 'a script is told')
    third = terminal(user, stage, 'third', CLIENT % 6002 + ' --plain')
    third.wait(QUESTION)
    enter(third, 'n')
    third.wait('without net.listen')
    enter(third, 'register carol cheese-and-crackers')
    print(alice.wait('Another terminal made you carol'))
    check('Another terminal' not in third.text(), 'who asked for it is not warned')
    bob.leave_dialog('Type a command')
    bob.keys('1', 'q')
    print(bob.wait('p2ptui -p port-6001 quit +ends it'))
    bob.keys('Enter')
    bob.wait_end()
    check('-p port-6001 quit' in stage.tmux('capture-pane', '-pJ', '-S', '-', '-t', bob.pane),
          'the farewell names the profile')
    user.run('p2ptui -p port-6001 quit')
    check(alice.engine() is not None, 'that leaves the first member running')


def two_trackers(user, alice):
    user.run('p2p-tracker remove-member 127.0.0.1:5003')
    user.run('p2ptui tracker forget 127.0.0.1:5003')
    enter(alice, 'trackers')
    print(alice.wait('No automatic failover'))


def main():
    require_tmux()
    with new_user() as user, Stage(user) as stage:
        alice, bob = two_members(user, stage)
        more_terminals(user, stage, alice, bob)
        two_trackers(user, alice)


run(main)
