#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A tracker in the foreground ends with its terminal. For any other, SIGHUP is a reload."""
import os
import signal
import tempfile
from pathlib import Path

from clientlib import check, run, wait_for
from userlib import Job, User

TRACKER = 'p2p-tracker --config conf --data-dir data --http off --listen 127.0.0.1:0'
# The shell tells the tracker's process id, and becomes the tracker.
TOLD = "sh -c 'echo $$ >pid; exec %s'"


class Terminal:
    """A shell with job control runs `script` on it."""

    def __init__(self, user: User, script: str) -> None:
        self.master, terminal = os.openpty()
        user.write('script', 'set -m\n%s\nexec sleep 600\n' % script)
        self.job = Job(user, 'setsid --ctty sh script', terminal, terminal)
        user.jobs.append(self.job)
        os.close(terminal)
        self.job.says('listening')
        self.pid = int(Path(user.path('pid')).read_text())

    def close(self) -> None:
        os.close(self.master)
        self.job.process.wait()

    def check_reloads(self) -> None:
        os.kill(self.pid, signal.SIGHUP)
        wait_for(lambda: 'reloaded' in self.job.text(), 'the reload')
        check('stopping' not in self.job.text(), 'it goes on')


def foreground(user: User, options: str = '') -> None:
    terminal = Terminal(user, TOLD % (TRACKER + options))
    terminal.check_reloads()
    terminal.close()
    wait_for(lambda: 'stopping on signal 1' in terminal.job.text(), 'its end')
    wait_for(lambda: user.attempt('p2p-tracker status --data-dir data').returncode, 'its exit')


def sandboxed(user: User) -> None:
    foreground(user, ' --sandbox')


def background(user: User) -> None:
    terminal = Terminal(user, TOLD % TRACKER + ' &')
    terminal.close()
    terminal.check_reloads()


def sent_to_background(user: User) -> None:
    terminal = Terminal(user, TOLD % TRACKER + '\nbg\n: >continued')
    os.write(terminal.master, b'\x1a')  # Ctrl-Z
    wait_for(lambda: os.path.exists(user.path('continued')), 'bg')
    user.run('p2p-tracker status --data-dir data')
    terminal.close()
    terminal.check_reloads()


def with_nohup(user: User) -> None:
    terminal = Terminal(user, TOLD % ('nohup ' + TRACKER))
    terminal.close()
    terminal.check_reloads()


def main() -> None:
    for part in foreground, sandboxed, background, sent_to_background, with_nohup:
        with tempfile.TemporaryDirectory(prefix='p2p-') as home:
            user = User(os.path.realpath(home))
            user.write('conf', '')
            try:
                part(user)
            finally:
                user.end_all()


run(main)
