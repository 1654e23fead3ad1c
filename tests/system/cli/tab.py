#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Tab in bash, zsh and fish: the words that the program gets after it, whatever members name their
files; and no waiting for an engine that is not there."""
import fcntl
import os
import pty
import re
import select
import shlex
import shutil
import signal
import subprocess
import termios
from pathlib import Path

from clientlib import (DEADLINE, Failure, Lab, before_timeout, check, freeze, run, skip_part,
                       wait_for)
from shelllib import Shell

DATA = os.path.abspath(os.path.join(os.environ.get('srcdir', '.'), 'data'))
ODD = 'odd $(touch ran) `touch ran` "it\'s" !! *;.txt'
ODD_GROUP = 'q$((a[$(touch ran)]))/'
SHELLS = {
    'bash': (['--norc'], '. %s/bash-completion/p2ptui'),
    'zsh': (['-f'], 'fpath=(%s/zsh-completion $fpath); autoload compinit; compinit -uD'),
    'fish': (['--no-config'], 'set fish_function_path $__fish_data_dir/functions; '
             'source %s/fish-completion/p2ptui.fish')}
# It stands for the program, and notes the arguments of all but a completion.
WRAPPER = """#!/bin/sh
[ "$1" != --complete ] || exec %s --complete "p2ptui --state-dir %s ${2#p2ptui}"
printf '%%s\\0' "$@" >got.new && mv got.new got
"""


class Terminal:
    def __init__(self, name: str, user: Shell) -> None:
        self.name, self.got = name, Path(user.home, 'got')
        self.master, terminal = pty.openpty()
        self.seen = b''
        environment = {key: value for key, value in user.environment.items()
                       if not key.startswith('XDG_')}
        self.process = subprocess.Popen(
            [name, *SHELLS[name][0]], cwd=user.home, stdin=terminal, stdout=terminal,
            stderr=terminal, start_new_session=True,
            env=dict(environment, TERM='vt100', PATH=user.home + '/bin:' + os.environ['PATH']),
            preexec_fn=lambda: fcntl.ioctl(0, termios.TIOCSCTTY, 0))
        os.close(terminal)

    def has_run(self) -> bool:
        while select.select([self.master], [], [], 0)[0]:
            self.seen += os.read(self.master, 65536)
        return self.got.exists()

    def type(self, line: str) -> list:
        """Keys that come before the line editor is ready would be the terminal's."""
        wait_for(lambda: self.has_run() or not termios.tcgetattr(self.master)[3] & termios.ICANON,
                 'the prompt')
        os.write(self.master, line.encode() + b'\r')
        try:
            wait_for(self.has_run, '%s to run %r' % (self.name, line))
        except Failure:
            print(self.seen.decode(errors='replace'))
            raise
        words = self.got.read_text().split('\0')[:-1]
        self.got.unlink()
        return words

    def expect(self, typed: str, *words: str) -> None:
        """On a busy machine the program may give the engine up: then it is typed again."""
        for _ in range(5):
            got = self.type('p2ptui ' + typed)
            if got == list(words):
                return print('ok: %s: %r' % (self.name, typed))
        raise Failure('%s: %r gives %r' % (self.name, typed, got))


def in_shell(name: str, user: Shell, version: str) -> None:
    t = Terminal(name, user)
    try:
        t.type(SHELLS[name][1] % shlex.quote(DATA) + '; p2ptui ready')
        t.expect('unwa\t', 'unwatch')
        t.expect('host sta\t', 'host', 'start')
        t.expect('get --ado\t', 'get', '--adopt')
        t.expect('--color=nev\t', '--color=never')
        t.expect('ls our\t', 'ls', 'our lab')
        t.expect('get our\\ lab od\t', 'get', 'our lab', ODD)
        for quote in '"', "'":
            t.expect('get ' + quote + 'od\t', 'get', ODD)
        t.expect('revert pho\t %s\t' % version[0], 'revert', 'photos', version)
        t.expect('get photos --version %s\t' % version[0], 'get', 'photos', '--version', version)
        t.expect('share ~/my\t', 'share', user.home + '/my file')
        t.expect('share My\\ Films/2\t', 'share', 'My Films/2026.mkv')
        t.expect('share my\t our\t', 'share', 'my file', 'our lab')
        t.expect('share my\t %sx\t' % re.sub(r'(\W)', r'\\\1', ODD_GROUP), 'share', 'my file',
                 ODD_GROUP + 'xyz')
        check(not os.path.exists(user.home + '/ran'), name + ' ran nothing of a name')
    finally:
        t.process.kill()
        t.process.wait()
        os.close(t.master)


def offered(user: Shell, line: str) -> list:
    done = subprocess.run([user.program[0], '--complete', 'p2ptui --state-dir %s %s'
                           % (user.state, line)], env=user.environment, capture_output=True,
                          text=True, check=True, timeout=DEADLINE)
    check(done.stderr == '', '%r: nothing on standard error' % line)
    return done.stdout.splitlines()[1:]


def short_help_first(user: Shell) -> None:
    usages = re.findall(r'^    ([a-z].*?)  ', user.expect(0, 'help').stdout, re.M)
    first = [usage.split()[0] for line in usages for usage in line.split(', ')
             if not usage.startswith('p2ptui')]
    words = offered(user, '')
    check(len(first) > 10 and words[:len(first)] == first, "the short help's commands come first")
    check(words[len(first):] == sorted(set(words) - set(first)), 'and then each other one')


def without_engine(user: Shell) -> None:
    def profile() -> dict:
        return {path: path.stat().st_mtime_ns for path in Path(user.state).rglob('*')}
    before = profile()
    check(offered(user, 'ls ') == ['our lab'], 'groups are offered without an engine')
    check(offered(user, 'get pho') == offered(user, 'get "our lab" pho') == ['photos'], 'items')
    check(profile() == before, 'the profile is only read')


def main() -> None:
    with Lab() as lab:
        client, alice = lab.member('alice', '"our lab"'), Shell(lab, 'alice')
        os.mkdir(alice.home + '/bin')
        Path(alice.home, 'bin/p2ptui').write_text(WRAPPER % (alice.program[0], alice.state))
        os.chmod(alice.home + '/bin/p2ptui', 0o755)
        Path(alice.home, 'my file').touch()
        os.mkdir(alice.home + '/My Films')
        Path(alice.home, 'My Films/2026.mkv').touch()
        for name in ODD, 'photos', '--quiet', 'take--1', 'take--2':
            Path(lab.path(name)).write_text(name)
            client.do('upload_file ' + shlex.quote(lab.path(name)))
        lab.member('bob', shlex.quote(ODD_GROUP + 'xyz'))
        client.do('join_group ' + shlex.quote(ODD_GROUP + 'xyz'))  # listed, but not hers yet
        version, = wait_for(lambda: offered(alice, 'revert photos '), 'a version')
        check(client.do('versions "our lab" photos')[0]['hash'].startswith(version), 'a version')
        check('--quiet' in offered(alice, 'copies -- ') and '--quiet' not in
              offered(alice, 'copies '), 'a name is not offered where it would be an option')
        wait_for(lambda: sorted(offered(alice, 'copies ta')) == ['take--1', 'take--2'],
                 'names that were never paths, as they are')
        short_help_first(alice)
        for name in SHELLS:
            if shutil.which(name):
                in_shell(name, alice, version)
            else:
                skip_part(name + ' is not installed')
        freeze(client.process)
        with before_timeout(15, 'an engine that hangs is given up'):
            check(offered(alice, 'ls ') == [], 'and nothing is offered')
        client.process.send_signal(signal.SIGCONT)
        client.stop()
        without_engine(alice)
        nobody = Shell(lab, 'nobody')
        check(offered(nobody, 'ls ') == [] and not os.path.exists(nobody.state), 'none is started')


run(main)
