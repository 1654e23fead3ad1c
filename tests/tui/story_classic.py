#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The classic lines with typed commands: what leads on when a step is missing, logging out,
starting a second time, and the tracker that a bare start offers."""
import os
import re
import select
import socket

from screenlib import Screen, Stage, require_tmux
from clientlib import check, run
from shelllib import converse
from userlib import User, new_user

CLASSIC = '127.0.0.1 5001 6000'
TYPING = 'Type a command'


def terminal(user: User, stage: Stage, name: str, words: str) -> Screen:
    os.symlink('.', user.path(name + '-home'))
    return stage.screen(name, options=words.split())


def enter(screen: Screen, line: str, *shown: str) -> None:
    screen.type(line)
    screen.keys('Enter')
    print(screen.wait(*shown))


def second_start(user: User, stage: Stage) -> None:
    first = terminal(user, stage, 'first', CLASSIC)
    first.wait('Ask to join')
    enter(first, 'share example.txt', 'Type: register NAME')
    enter(first, 'create_user alice apples-and-pears', 'alice is created')
    enter(first, 'share example.txt', 'create_group')
    first.leave_dialog('create_group')
    enter(first, 'Create_Group lab', 'lab is created. Everybody at the tracker sees its name')
    enter(first, 'logout', 'You are logged out', TYPING)
    user.until('p2ptui whoami', 'not logged in')

    second = terminal(user, stage, 'second', CLASSIC)
    second.wait(TYPING)
    enter(second, 'create_user alice apples-and-pears', 'This name is taken', 'Log in')
    second.keys('Tab', 'Enter')
    second.wait(r'Name +\[alice ')
    enter(second, 'apples-and-pears', 'Files lab')
    enter(second, 'create_group lab', 'already yours', r'Another name.*Show members')
    second.leave_dialog('already yours')
    enter(second, 'logout', 'You are logged out', TYPING)
    enter(second, 'login alice apples-and-pears', 'Files lab')
    enter(second, 'create_group choir --hidden', 'choir is created; you are')
    check(TYPING not in terminal(user, stage, 'bare', '').wait('Files (lab|choir)'),
          'another kind of start has keys')
    second.leave_dialog(TYPING)
    check(TYPING not in terminal(user, stage, 'third', CLASSIC).wait('Files (lab|choir)'),
          'Esc holds for later starts')


def missing_steps(user: User) -> None:
    bob = 'p2ptui -p bob -t 127.0.0.1:5001 '
    check('register USER' in user.run(bob + '-c "share example.txt"', 2), 'no account')
    user.run(bob + 'register bob')
    check("'create_group GROUP'" in user.run(bob + 'share example.txt', 2), 'no group')
    user.run(bob + 'join ' + user.run('p2ptui invite lab 2>/dev/null').strip())
    said = user.run('p2ptui share example.txt bob', 5)
    check('group of two' in said and 'two' not in user.run('p2ptui share example.txt eve', 5),
          'a member is no group')
    advice = said.replace('GROUP', 'pair').replace('PATH', 'example.txt')
    create, invite, share = ('p2ptui ' + line for line in re.findall("'(.*?)'", advice))
    check('Everybody at the tracker sees its name' in
          converse(['sh', '-c', create], user.home, user.environment, {})[1], 'a terminal is told')
    user.run(bob + 'join ' + user.run(invite + ' 2>/dev/null').strip())
    user.run(share)
    user.run(bob + 'get pair example.txt copy.txt && cmp example.txt copy.txt')


def first_page(stage: Stage, name: str) -> Screen:
    screen = stage.screen(name)
    screen.wait('No invitation')
    return screen


def no_tracker_offered(stage: Stage) -> None:
    for name, uid in ('own', 0), ('stranger', 1234):
        os.seteuid(uid)
        listener = socket.socket()
        os.seteuid(0)
        with listener:
            listener.bind(('127.0.0.1', 16666))
            listener.listen()
            check('127.0.0.1' not in first_page(stage, name).text(), 'it is not offered')
            check(bool(select.select([listener], [], [], 0)[0]) == (uid == 0),
                  "only the user's own socket is called")


def tracker_offered(user: User, stage: Stage) -> None:
    user.start('p2p-tracker --data-dir usual --http off').says('listening')
    carol, dora, erik = (first_page(stage, name) for name in ('carol', 'dora', 'erik'))
    print(carol.wait('Ask to join .* at 127.0.0.1'))
    check(user.run('p2ptui --state-dir %s trackers' % carol.state).count('127.0.0.1') == 0,
          'an offer stores nothing')
    enter(carol, 'Register carol cheese-and-crackers', 'carol is created')
    enter(dora, 'register dora', 'Make an account', r'Tracker +\[127.0.0.1')
    enter(dora, '', 'dora is created')
    enter(dora, 'logout', 'Recovery note', 'Enter also logs you out')
    erik.keys('a')
    erik.wait('Make an account', r'Tracker +\[127.0.0.1')
    enter(erik, '', 'erik is created|Ask to join a group')


def main() -> None:
    require_tmux()
    with new_user() as user, Stage(user) as stage:
        user.start('p2p-tracker 5001').says('listening')
        user.write('example.txt', 'some text')
        second_start(user, stage)
        missing_steps(user)
        no_tracker_offered(stage)
        tracker_offered(user, stage)


run(main)
