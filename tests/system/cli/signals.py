#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Signals on a terminal: Ctrl-C in a script and at the question for a password, and nohup."""
import contextlib
import fcntl
import os
import pty
import select
import signal
import subprocess
import termios
from typing import Iterator, List

from clientlib import DEADLINE, Client, Lab, check, make_file, run, sha256, wait_for
from shelllib import Shell


class Job:
    """A program in the foreground of a terminal of its own."""

    def __init__(self, shell: Shell, argv: List[str]) -> None:
        self.master, self.terminal = pty.openpty()
        self.text = b''
        self.process = subprocess.Popen(
            ['env', '--default-signal=INT', '-u', 'P2PTUI_PASSWORD'] + argv, cwd=shell.home,
            env=shell.environment, stdin=self.terminal, stdout=self.terminal, stderr=self.terminal,
            start_new_session=True, preexec_fn=lambda: fcntl.ioctl(0, termios.TIOCSCTTY, 0))

    def shows(self, words: str) -> bool:
        while select.select([self.master], [], [], 0)[0]:
            self.text += os.read(self.master, 65536)
        return words.encode() in self.text

    def expect(self, words: str) -> None:
        wait_for(lambda: self.shows(words), repr(words))
        self.text = self.text.split(words.encode(), 1)[1]

    def ctrl_c(self) -> int:
        os.write(self.master, b'\x03')
        return self.process.wait(DEADLINE)

    def kill(self, number: int) -> int:
        self.process.send_signal(number)
        return self.process.wait(DEADLINE)


@contextlib.contextmanager
def started(shell: Shell, *words: str, before: tuple = ()) -> Iterator[Job]:
    job = Job(shell, [*before, *shell.program, *words])
    try:
        yield job
    finally:
        job.process.kill()
        job.process.wait()
        os.close(job.master)
        os.close(job.terminal)


def password(lab: Lab) -> None:
    laptop = Shell(lab, 'laptop')
    laptop.program += lab.tracker_options()
    for end, status in ((Job.ctrl_c, -signal.SIGINT), (lambda job: job.kill(signal.SIGINT), 130),
                        (lambda job: job.kill(signal.SIGTERM), 1)):
        with started(laptop, 'login', 'bob') as job:
            job.expect('Password: ')
            check(end(job) == status and termios.tcgetattr(job.master)[3] & termios.ECHO,
                  'the question ends with %d, and the echo is back' % status)
    with started(laptop, '--plain') as job:
        os.write(job.master, b'login bob\n')
        job.expect('Password: ')
        os.write(job.master, b'\x03')
        job.expect('canceled')
        job.expect('p2ptui> ')
        check(job.ctrl_c() == 130, '--plain goes back to its prompt, and ends there')


def state(client: Client) -> str:
    return (client.transfer('film') or {}).get('state', '')


def interrupted(bob: Client, shell: Shell) -> None:
    loop = 'bash', '-c', 'for i in 1 2; do "$@"; touch went-on; done', 'bash'
    with started(shell, 'get', 'film', before=loop) as job:
        job.expect('%')
        check(job.ctrl_c() == -signal.SIGINT and not os.path.exists(shell.home + '/went-on'),
              'Ctrl-C ends the loop around a command')


def nohup(alice: Client, bob: Client, shell: Shell) -> None:
    with started(shell, 'get', 'film', before=('env', '--ignore-signal=HUP')) as job:
        job.expect('%')
        job.process.send_signal(signal.SIGHUP)
        alice.do('limit up none')
        check(job.process.wait(DEADLINE) == 0
              and sha256(bob.home + '/film') == sha256(alice.home + '/film'),
              'an ignored SIGHUP stays ignored')


def main() -> None:
    with Lab() as lab:
        alice = lab.member('alice', 'club')
        bob = lab.member('bob', 'club', alice)
        make_file(alice.home + '/film', 16 << 20)
        alice.do('upload_file ~/film club')
        alice.do('limit up 50K')
        password(lab)
        interrupted(bob, Shell(lab, 'bob'))
        nohup(alice, bob, Shell(lab, 'bob'))


run(main)
