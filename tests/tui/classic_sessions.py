#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Types the sessions of docs/classic.md in the TUI and through pipes, as printed and with a refused
command before each line. Each run has its own network namespace, for the page's ports."""
import concurrent.futures
import itertools
import json
import os
import re
import subprocess
import sys

from screenlib import Stage, require_tmux
from clientlib import DEADLINE, check, run, sha256, wait_for
from netlab import Net
from steps import finish_quit
from userlib import new_user

PAGE = os.path.join(os.path.dirname(os.path.abspath(__file__)), '../../docs/classic.md')
with open(PAGE, encoding='utf-8') as page:
    SETUP, *SESSIONS = [block.strip() for block in page.read().split('```')[1::2]]
PASSWORD = r'\w+-and-\w+'
# Each with a part of its refusal.
MISTAKES = [('join_group nowhere', 'no such group|no group nowhere'),
            ('regster eve fish-and-chips', 'no command'),
            ('download nothing.txt', 'has a file|no such file|not a member'),
            ('accept_request nowhere eve', 'no such group|no group nowhere')]
NO_ACCOUNT = 'log in first|not logged in|need an account'
# A query that shows the effect of a command, and a part of its answer. {1} is the first argument.
EFFECTS = {
    'register create_user login': ('whoami', '"user":"{1}"'),
    'create_group': ('members {1}', 'owner'),
    'join_group': ('list_groups', 'pending'),
    'accept_request accept_all': ('members lab', 'bob'),
    'upload_file share serve download_file download GET': ('show_downloads', '"sharing"'),
}
SHOWN = {'list': 'example.txt', 'list_groups': 'lab', 'list_requests': 'bob',
         'list_files': 'example.txt', 'show_downloads': '(example|copy).txt'}


class Piped:
    def __init__(self, user, stage, name, words):
        self.profile = name
        if '-p' not in words:
            words += ['-p', name]
        if '127.0.0.1' not in words[1]:
            advice = user.run('echo register eve fish-and-chips | ' + ' '.join(words), 3)
            check(advice.endswith('add --tracker 127.0.0.1\n'), 'the local tracker is named')
            words += advice.split()[-2:]
        self.job = user.start(' '.join(words), stdin=subprocess.PIPE)
        self.enter('')

    def enter(self, line):
        """Lines run in order, so the usage that follows marks the end of the answer."""
        self.start = len(self.job.text())
        self.job.process.stdin.write(line.encode() + b'\nunserve\n')
        self.job.process.stdin.flush()
        if line == 'quit':
            self.job.process.wait(DEADLINE)
        else:
            self.shows('usage: unserve')

    def text(self):
        return self.job.text()[self.start:]

    def shows(self, pattern):
        wait_for(lambda: re.search(pattern, self.text()), pattern)

    def check_success(self):
        check(self.text().count('p2ptui: ') == 1, 'only the marker is refused: ' + self.text())


class Typed:
    def __init__(self, user, stage, name, words):
        is_second = bool(stage.screens) and '-p' not in words
        self.profile = name if '-p' in words else 'default'
        os.symlink('.', user.path(name + '-home'))
        self.screen = stage.screen(name, options=words[1:])
        self.text, self.shows = self.screen.text, self.screen.wait
        if is_second:
            self.profile = re.search(r'port-\d+', self.shows(r'second member.*\[Y/n\]'))[0]
            self.screen.keys('Enter')
        self.shows('Ask to join')

    def enter(self, line):
        self.screen.type(line)
        typed = r'[:\[]' + line.split()[0]
        self.shows(typed)
        self.screen.keys('Enter')
        if line == 'quit':
            finish_quit(self.screen)
        else:
            self.screen.wait(typed, gone=True)

    def check_success(self):
        print(self.text())


def query(client, command):
    return 'p2ptui -p %s --json %s 2>/dev/null' % (client.profile, command)


def type_command(user, client, line):
    words = line.split()
    client.enter(line)
    for names, (command, answer) in EFFECTS.items():
        if words[0] in names.split():
            user.until(query(client, command.format(*words)), answer.format(*words))
    if line != 'quit':
        client.shows(SHOWN.get(words[0], ''))
        client.check_success()


def check_results(user, session, terminals):
    if 'GET' in session:
        for name, senders in ('alice', {'server'}), ('bob', {'alice'}), ('carol', {'alice', 'bob'}):
            pieces = json.loads(user.run(query(terminals[name], 'pieces data.txt')))['result']
            check({piece['from'] for piece in pieces} <= senders, '%s from %s' % (name, senders))
            user.run('cmp files/data.txt %s/data.txt' % name)
    else:
        check(sha256(user.path('copy.txt')) == sha256(user.path('example.txt')), 'the copy')
    if 'Ctrl-C' in session:
        user.until('p2p-tracker list-groups --data-dir state/p2p-tracker/cluster/1', 'club')
    user.run('grep -rsE "%s" state | (! grep .)' % '|'.join(re.findall(PASSWORD, session)))


def play(user, stage, session, kind, mistakes):
    state = user.run(SETUP + '\necho $XDG_STATE_HOME').strip()
    user.environment['XDG_STATE_HOME'] = stage.environment['XDG_STATE_HOME'] = state
    del user.environment['P2PTUI_PASSWORD']
    terminals = {}
    for name, prompt, line in re.findall(r'(\w+)([$>]?) +(.*)', session):
        print('---', name, line)
        if prompt == '>':
            for mistake, refusal in itertools.islice(mistakes, 1):
                terminals[name].enter(mistake)
                terminals[name].shows('(?i)%s|%s' % (refusal, NO_ACCOUNT))
            type_command(user, terminals[name], line)
            check(not re.search(PASSWORD, terminals[name].text()), 'no password is shown')
        elif line == '(press Ctrl-C)':
            terminals[name].interrupt()
        elif line.startswith('p2p-tracker'):
            terminals[name] = user.start_on_terminal(line)
            terminals[name].says('ready' if name == 'second' else 'listening')
        elif line.startswith('p2ptui'):
            terminals[name] = kind(user, stage, name, line.split())
        else:
            user.run(line)
    check_results(user, session, terminals)


def play_apart(arguments):
    done = subprocess.run([sys.executable, __file__, *arguments], text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    print('=====', *arguments, '\n' + done.stdout if done.returncode else 'passed')
    return done.returncode == 0


def main():
    require_tmux()
    if len(sys.argv) > 1:
        number, kind, manner = sys.argv[1:]
        first = int(number) - 1
        mistakes = MISTAKES[first:] + MISTAKES[:first] if manner == 'mistakes' else []
        with new_user() as user, Stage(user) as stage:
            play(user, stage, SESSIONS[first], {'tui': Typed, 'pipe': Piped}[kind],
                 itertools.cycle(mistakes))
        return
    Net()  # skips the test if namespaces cannot be created
    check(len(SESSIONS) == 4, 'the page has four sessions')
    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        runs = itertools.product('1234', ('tui', 'pipe'), ('printed', 'mistakes'))
        check(all(list(pool.map(play_apart, runs))), 'all runs pass')


run(main)
