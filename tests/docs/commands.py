#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Every command in README.md and docs/guide.md works, as the page has it.

The guide's examples are one session of two people, each with a home of their own.
"""
import contextlib
import fcntl
import filecmp
import json
import os
import pty
import re
import select
import shlex
import shutil
import struct
import subprocess
import sys
import tempfile
import termios

TOP = os.path.abspath(os.environ.get('srcdir', '.'))
sys.path.insert(0, os.path.join(TOP, 'tests/system/lib'))
from clientlib import (BUILD, DEADLINE, Failure, check, end_engines, engine_of,  # noqa: E402
                       make_file, run, wait_for)
from shelllib import converse  # noqa: E402

PROGRAMS = os.path.abspath(BUILD)


def read(path):
    with open(os.path.join(TOP, path), encoding='utf-8') as f:
        return f.read()


class Person:
    def __init__(self, top, name):
        self.home = os.path.join(top, name)
        self.state = os.path.join(self.home, '.local/state/p2ptui/default')
        os.makedirs(self.path('Pictures'))
        inherited = {key: value for key, value in os.environ.items()
                     if not key.startswith(('XDG_', 'P2PTUI_', 'DBUS_', 'LANGUAGE'))}
        self.environment = dict(
            inherited, HOME=self.home, XDG_CONFIG_DIRS=self.home, LC_ALL='C.UTF-8', TERM='xterm',
            LOGNAME=name,
            PATH=PROGRAMS + os.pathsep + os.environ['PATH'],
            P2PTUI_PASSWORD='password of ' + name, P2PTUI_LISTEN='127.0.0.1:0',
            P2PTUI_NET_ROUTER='off', P2PTUI_LAN_DISCOVERY='off')

    def path(self, name):
        return os.path.join(self.home, name)

    def shell(self, line, typed=''):
        done = subprocess.run(line, shell=True, input=typed, cwd=self.home, env=self.environment,
                              capture_output=True, text=True, timeout=DEADLINE)
        if done.returncode != 0:
            raise Failure('%s: status %d\n%s' % (line, done.returncode, done.stdout + done.stderr))
        print('ok: ' + line)
        return done.stdout

    def rows(self, command):
        return json.loads(self.shell('p2ptui --json ' + command))['result']

    def screen(self, words, expected):
        """Start the full screen, and end it once it shows that text."""
        master, terminal = pty.openpty()
        fcntl.ioctl(master, termios.TIOCSWINSZ, struct.pack('4H', 24, 80, 0, 0))
        process = subprocess.Popen(words, cwd=TOP, env=self.environment, stdin=terminal,
                                   stdout=terminal, stderr=terminal, start_new_session=True)
        seen = bytearray()

        def is_shown():
            if select.select([master], [], [], 0)[0]:
                seen.extend(os.read(master, 65536))
            elif process.poll() is not None:
                raise Failure('%s ended: %r' % (words, seen))
            return expected in seen
        try:
            wait_for(is_shown, '%s to show %s' % (words, expected))
        finally:
            process.kill()
            process.wait()
            os.close(master)
            os.close(terminal)
        print('ok: ' + ' '.join(words))


def first_screen(sharing, joining, sharer, friend):
    """Two new users, who answer every question with Enter."""
    def on_terminal(person, line):
        status, said = converse(['sh', '-c', line], person.home, person.environment, {})
        print(said)
        check(status == 0, line)
        return said
    os.mkdir(sharer.path('photos'))
    photo = make_file(sharer.path('photos/beach.jpg'), 100000)
    invitation = re.search(r'p2ptui join (\S+)', on_terminal(sharer, sharing))[1]
    on_terminal(friend, joining.replace('INVITATION', invitation, 1))
    check(filecmp.cmp(photo, friend.path('photos/beach.jpg'), shallow=False), 'the album arrives')


def readme(person, friend):
    """Its commands are the lines of its sh blocks."""
    text = read('README.md')
    lines = ''.join(re.findall(r'^```sh\n(.*?)^```', text, re.M | re.S)).splitlines()
    usage = person.shell(shlex.quote(TOP + '/quickstart') + ' help')
    check(len(lines) >= 7, 'README.md has commands')
    start = next(n for n, line in enumerate(lines) if line.startswith('p2ptui'))
    check(any(line.startswith('./quickstart install') for line in lines[:start]),
          'p2ptui is installed before it is used')
    first_screen(*lines[start:start + 2], person, friend)
    for line in lines[:start] + lines[start + 2:]:
        words = shlex.split(line, comments=True)
        if words[0] == './quickstart':  # it would run this test again
            check(re.search(re.escape(' '.join(words)) + r'( [ \[]|\n)', usage),
                  'quickstart knows ' + line)
        elif '--demo' in words:
            person.screen([words[0].replace('build', PROGRAMS, 1)] + words[1:], b'Norway')
        else:
            person.shell(line, typed='version\n')
    for page in re.findall(r'^\| `man (\S+)`', text, re.M):
        check(any(name.rsplit('.', 1)[0] == page for name in os.listdir(TOP + '/man')),
              'there is a man page ' + page)


def examples():
    """(person, line) of all that the guide shows in blocks."""
    for block in re.findall(r'^```\w*\n(.*?)^```', read('docs/guide.md'), re.M | re.S):
        for line in block.splitlines():
            prompt = re.fullmatch(r'(alice|bob)\$ (.*)', line)
            if not prompt:
                raise Failure('nobody runs this line of the guide: ' + line)
            yield prompt.groups()


def guide(alice, bob):
    os.makedirs(alice.path('photos/raw'))
    for seed, name in enumerate(('photos/beach.jpg', 'photos/raw/1.dng', 'notes.txt')):
        make_file(alice.path(name), 100000, seed)
    invitation = ''
    for who, line in examples():
        if 'host stop' in line:
            check([row['user'] for row in alice.rows('members lab')] == ['alice'], 'bob is out')
            check([row['name'] for row in alice.rows('ls lab')] == ['photos'],
                  'the notes are unpublished')
        said = {'alice': alice, 'bob': bob}[who].shell(line.replace('INVITATION', invitation))
        if said.startswith('p2p:'):
            invitation = said.split()[0]
    for name in 'photos/beach.jpg', 'photos/raw/1.dng':
        check(filecmp.cmp(alice.path(name), bob.path('Pictures/' + name), shallow=False),
              'bob has ' + name)
    wait_for(lambda: not engine_of(alice.state) and not engine_of(bob.state), 'both to quit')


def mentioned(person):
    """Commands and options that the guide only names in its text exist."""
    text = re.sub(r'^```.*?^```', '', read('docs/guide.md'), flags=re.M | re.S)
    known = person.shell('p2ptui help all') + person.shell('p2ptui --help')
    for span in re.findall(r'`([^`]*)`', text):
        for word in re.findall(r'^[a-z_]{3,}(?= |$)|--[a-z-]+', span):
            if not re.search(r'(?<![\w-])%s(?![\w-])' % word, known):
                raise Failure('the guide names %s, which p2ptui does not know' % word)


def main():
    top = tempfile.mkdtemp(prefix='p2p-test.')
    alice, bob, reader, friend = (Person(top, name)
                                  for name in ('alice', 'bob', 'reader', 'friend'))
    try:
        readme(reader, friend)
        mentioned(reader)
        guide(alice, bob)
    finally:
        end_engines(top)
        for host in alice, reader:
            with contextlib.suppress(Failure):
                host.shell('p2p-tracker stop --data-dir ' + shlex.quote(host.state + '/tracker'))
        shutil.rmtree(top, ignore_errors=True)


run(main)
