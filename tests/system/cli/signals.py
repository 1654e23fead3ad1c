#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Signals on a terminal: Ctrl-C in a script and at the question for a password, and nohup."""
import contextlib
import fcntl
import os
import pty
import select
import signal
import struct
import subprocess
import termios
from typing import Callable, Iterator, List

from clientlib import DEADLINE, Client, Lab, check, make_file, run, sha256, wait_for
from shelllib import Shell


class Job:
    """A program in the foreground of a terminal of its own."""

    def __init__(self, shell: Shell, argv: List[str]) -> None:
        self.master, self.terminal = pty.openpty()
        fcntl.ioctl(self.terminal, termios.TIOCSWINSZ, struct.pack('4H', 24, 300, 0, 0))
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


def state(bob: Shell) -> str:
    return str(bob.do('info', 'film')['state'])


def interrupted(bob: Shell) -> None:
    loop = 'bash', '-c', 'for i in 1 2; do "$@"; touch went-on; done', 'bash'
    with started(bob, 'get', 'film', before=loop) as job:
        job.expect('%')
        check(job.ctrl_c() == -signal.SIGINT and not os.path.exists(bob.home + '/went-on'),
              'Ctrl-C ends the loop around a command')
        check(not job.shows('running p2ptui'), 'the answer promises no more')
    wait_for(lambda: state(bob) == 'paused', 'the pause of the download that it began')

    def end(how: Callable[[Job], int], status: int, goes_on: bool, *words: str) -> None:
        with started(bob, *words) as job:
            job.expect('%')
            wait_for(lambda: state(bob) != 'paused', 'the same command to continue')
            check(how(job) == status, '%r ends with %d' % (words, status))
            wait_for(lambda: job.shows('in the running p2ptui' if goes_on
                                       else 'same command to continue'), 'the answer')
            check(job.shows('Paused at') != goes_on, 'it says "paused" only if that is so')
        wait_for(lambda: (state(bob) != 'paused') == goes_on, 'what the answer says')

    end(Job.ctrl_c, -signal.SIGINT, False, 'get', 'film')
    end(lambda job: job.kill(signal.SIGINT), 130, True, 'get', 'film')
    end(Job.ctrl_c, -signal.SIGINT, True, 'get', 'film')  # it was under way before
    bob.do('pause', 'film')
    end(Job.ctrl_c, -signal.SIGINT, True, '-c', 'get film')
    bob.do('pause', 'film')
    end(lambda job: job.kill(signal.SIGTERM), 1, True, 'get', 'film')


def nohup(alice: Client, bob: Shell) -> None:
    with started(bob, 'get', 'film', before=('env', '--ignore-signal=HUP')) as job:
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
        bob.stop()
        shell = Shell(lab, 'bob')
        shell.expect(0, '--background')
        interrupted(shell)
        nohup(alice, shell)


run(main)
