# SPDX-License-Identifier: MIT
"""One user's shell, on a computer of its own where all default ports are free."""
import contextlib
import os
import signal
import subprocess
import tempfile
from typing import Iterator, List, Optional

from clientlib import BUILD, DEADLINE, check, end_engines, wait_for
from netlab import Net


class Job:
    """A command that keeps running."""

    def __init__(self, user: 'User', line: str, stdin: int = subprocess.DEVNULL,
                 stdout: Optional[int] = None) -> None:
        self.log = user.path('job-%d' % len(user.jobs))
        with open(self.log, 'w') as log:
            self.process = subprocess.Popen(
                'exec ' + line, shell=True, cwd=user.home, env=user.environment,
                stdin=stdin, stdout=stdout or log, stderr=log)

    def text(self) -> str:
        with open(self.log) as log:
            return log.read()

    def says(self, text: str) -> None:
        wait_for(lambda: text in self.text() or self.process.poll() is not None, text)
        check(text in self.text(), text)

    def interrupt(self) -> None:
        self.process.send_signal(signal.SIGINT)
        self.process.wait(DEADLINE)

    def kill(self) -> None:
        self.process.kill()
        self.process.wait()


class User:
    net: Net  # of new_user()

    def __init__(self, home: str) -> None:
        self.home = home
        self.jobs: List[Job] = []
        self.environment = {key: value for key, value in os.environ.items()
                            if not key.startswith(('XDG_', 'STATE_', 'LANG'))}
        self.environment.update(
            HOME=home, LC_ALL='C.UTF-8', P2PTUI_PASSWORD='a long password',
            PATH=os.path.abspath(BUILD) + ':' + os.environ['PATH'])

    def path(self, name: str) -> str:
        return os.path.join(self.home, name)

    def write(self, name: str, text: str) -> None:
        with open(self.path(name), 'w', encoding='utf-8') as f:
            f.write(text)

    def attempt(self, line: str) -> subprocess.CompletedProcess:
        return subprocess.run(line, shell=True, cwd=self.home, env=self.environment, text=True,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, timeout=DEADLINE)

    def run(self, line: str, status: int = 0) -> str:
        done = self.attempt(line)
        check(done.returncode == status, '%s: %d: %s' % (line, done.returncode, done.stdout))
        return done.stdout

    def until(self, line: str, text: str) -> None:
        wait_for(lambda: text in self.attempt(line).stdout, '%s to say %s' % (line, text))

    def start(self, line: str, stdin: int = subprocess.DEVNULL) -> Job:
        self.jobs.append(Job(self, line, stdin))
        return self.jobs[-1]

    def start_on_terminal(self, line: str) -> Job:
        """Only standard error goes to the job's log. The terminal stays open until we exit."""
        _, terminal = os.openpty()
        self.jobs.append(Job(self, 'setsid --ctty ' + line, terminal, terminal))
        os.close(terminal)
        return self.jobs[-1]

    def end_all(self) -> None:
        end_engines(self.home)
        for job in self.jobs:
            job.kill()
            print(job.text())
        for folder, _, names in os.walk(self.home):
            if 'bulletin' in names:
                self.attempt('p2p-tracker stop --data-dir "%s"' % folder)


@contextlib.contextmanager
def new_user() -> Iterator[User]:
    with Net() as net, tempfile.TemporaryDirectory(prefix='p2p-') as home:
        net.host('here').enter()
        user = User(home)
        user.net = net
        try:
            yield user
        finally:
            user.end_all()
