#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Types "Everything on one computer" of docs/tracker.md, and opens further terminals."""
import os

from screenlib import Stage, require_tmux
from clientlib import check, run, sha256
from userlib import new_user

PAGE = os.path.join(os.path.dirname(os.path.abspath(__file__)), '../../docs/tracker.md')
QUESTION = r'second member.*--profile port-600\d'
# What the screen shows after a command, and what another command then finds.
RESULTS = {
    'create_user': ('You are in no group', 'whoami', 'User ID'),
    'create_group': ('No files here', 'list_groups', 'lab'),
    'list_groups': ('lab', 'list_groups', 'lab'),
    'list_requests': ('bob', 'list_requests lab', 'bob'),
    'list_files': (r'notes\.txt', 'list_files lab', 'notes.txt'),
    'join_group': ('Copy the numbers', 'list_groups', 'lab'),
    'accept_request': ('Type a command', 'members lab', 'bob'),
    'upload_file': (r'notes\.txt', 'show_downloads', 'sharing'),
    'download_file': (r'notes\.txt', 'show_downloads', 'sharing'),
    'show_downloads': (r'(?s)Done.*(notes|copy)\.txt.*\n.*\n.*Type a command',
                       'show_downloads', '100%'),
}


def blocks():
    with open(PAGE, encoding='utf-8') as f:
        section = f.read().split('## Everything on one computer')[1].split('\n## ')[0]
    return [block.strip().splitlines() for block in section.split('```')[1::2]]


def terminal(user, stage, name, line):
    os.symlink('.', user.path(name + '-home'))
    return stage.screen(name, options=line.split()[1:])


def enter(screen, line):
    screen.type(line)
    screen.keys('Enter')


def walk_through(user, stage):
    addresses, starts, commands = blocks()
    user.write('tracker_info.txt', '\n'.join(addresses) + '\n')
    user.write('notes.txt', 'some text\n' * 1000)
    user.start(starts[1]).says('not answered yet')
    alice = terminal(user, stage, 'alice', starts[3])
    print(alice.wait('waits for 127.0.0.1:5001, 127.0.0.1:5003'))
    for tracker in user.start(starts[0]), user.start(starts[2]), user.jobs[0]:
        tracker.says('ready')
    bob = terminal(user, stage, 'bob', starts[4])
    print(bob.wait(QUESTION))
    bob.keys('Enter')
    bob.wait('Ask to join')
    for line in commands:
        who, command = line.split(None, 1)
        screen, profile = (alice, 'default') if who == 'alice>' else (bob, 'port-6001')
        shown, question, answer = RESULTS[command.split()[0]]
        enter(screen, command)
        user.until('p2ptui -p %s %s 2>/dev/null' % (profile, question), answer)
        print(screen.wait(shown))
    check(sha256(user.path('copy.txt')) == sha256(user.path('notes.txt')), 'the copy is right')
    user.run('grep -r bread-and-butter .local', 1)
    return alice, bob


def more_terminals(user, stage, alice, bob):
    line = 'p2ptui 127.0.0.1:%d tracker_info.txt'
    terminal(user, stage, 'same', line % 6000).wait(r'\A.*alice')
    terminal(user, stage, 'again', line % 6001).wait(r'\A.*bob')
    check('--profile' in user.run('echo whoami | ' + line % 6002), 'a script is told')
    third = terminal(user, stage, 'third', line % 6002 + ' --plain')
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


def main():
    require_tmux()
    with new_user() as user, Stage(user) as stage:
        more_terminals(user, stage, *walk_through(user, stage))


run(main)
