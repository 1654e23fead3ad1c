# SPDX-License-Identifier: MIT
"""The tracker and the members' computers, and the processes that run on them."""
import collections
import contextlib
import json
import os
import re
import shlex
import signal
import socket
import subprocess
import tempfile
import threading
import time
from pathlib import Path
from typing import IO, Any, Callable, NamedTuple

from clientlib import Failure, engine_of, is_running
from sandbox import EXPECTED_SIGNALS, HOMES, LIBRARIES, PROGRAMS, REPORTS, send_signal
from verdict import PATIENCE, count, fail_with_hang, log, wait_until

TRACKER_ADDRESS = ('127.0.0.1', 16666)
SLOW_DISK_SWITCH = Path('/tmp/slow-disk')
# Exit statuses of p2ptui(1).
NOT_AUTHORISED, NOT_FOUND, TIMED_OUT, HAS_PROBLEM = 4, 5, 7, 8
DOCUMENTED_STATUSES = {*range(9), 130}


def program_environment() -> dict[str, str]:
    # Without TZ, libc reloads the time zone at each use, under a lock that TSan cannot see.
    inherited = ('LD_LIBRARY_PATH', 'LSAN_OPTIONS', 'UBSAN_OPTIONS', 'TZ')
    return dict(
        {name: os.environ[name] for name in inherited if name in os.environ},
        PATH='/usr/bin:/bin', LC_ALL='C.UTF-8', TERM='xterm-256color',
        EDITOR='true', VISUAL='true', PAGER='true', XDG_CONFIG_DIRS='/nonexistent',
        P2PTUI_PASSWORD='stress-password-12345', P2PTUI_NET_ROUTER='off', P2PTUI_NET_DHT='off',
        P2PTUI_DOWNLOAD_RESERVE='1',  # so that the small disks take downloads
        P2P_TEST_REPORTS=REPORTS, SLOWDISK=str(SLOW_DISK_SWITCH),
        LD_PRELOAD=' '.join('%s/%s.so' % (PROGRAMS, name) for name in LIBRARIES),
        # Without ASan, a use after free meets spoiled memory. Cached chunks would stay intact.
        GLIBC_TUNABLES='glibc.malloc.perturb=165:glibc.malloc.tcache_count=0:glibc.malloc.mxfast=0',
        ASAN_OPTIONS=os.environ['ASAN_OPTIONS'] + ':quarantine_size_mb=64:malloc_context_size=15',
        TSAN_OPTIONS=os.environ['TSAN_OPTIONS'] + ':halt_on_error=1')


class Process:
    """A program whose output, unless it has a terminal, goes into a temporary file."""

    def __init__(self, host: 'Host', what: str, words: list[str], text: str = '',
                 terminal: int | None = None) -> None:
        self.host = host
        self.what = what
        self.file: IO[bytes] = tempfile.TemporaryFile(dir=HOMES)
        output = self.file.fileno() if terminal is None else terminal
        with tempfile.TemporaryFile(dir=HOMES) as script:
            script.write(text.encode())
            script.seek(0)
            self.child = subprocess.Popen(
                words, stdin=script if terminal is None else terminal, stdout=output,
                stderr=output, cwd=host.home, env=dict(program_environment(), HOME=host.home))
        self.name = '%s[%d]' % (host.name, self.child.pid)
        log('%s starts: %s' % (self.name, what))

    def has_ended(self, within: float = 0) -> bool:
        with contextlib.suppress(subprocess.TimeoutExpired):
            self.child.wait(within)
        return self.child.returncode is not None

    def send_signal(self, number: signal.Signals) -> None:
        log('%s gets %s' % (self.name, number.name))
        self.child.send_signal(number)

    def finish(self, seconds: float = 0) -> 'Result':
        """Waits for the end, which is due in so many seconds. Fails at a crash or a hang."""
        if not self.has_ended(seconds + PATIENCE):
            fail_with_hang('%s does not end: %s' % (self.name, self.what),
                           self.child.pid, self.host.server_pid())
        with self.file:
            self.file.seek(0)
            result = Result(self.child.returncode, self.file.read().decode(errors='replace'))
        log('%s ends with %d %s' % (self.name, result.status, result.error()))
        if result.status not in DOCUMENTED_STATUSES and -result.status not in EXPECTED_SIGNALS:
            raise Failure('%s ended with %d: %s\n%s'
                          % (self.name, result.status, self.what, result.output[-6000:]))
        return result


class Result(NamedTuple):
    status: int
    output: str

    def answers(self) -> list[dict[str, Any]]:
        """Its lines of JSON. A signal may have cut the last one."""
        found = []
        for line in self.output.split('\n'):
            if line.startswith('{'):
                with contextlib.suppress(json.JSONDecodeError):
                    found.append(json.loads(line))
        return found

    def value(self) -> Any:
        """The result of a command that has succeeded."""
        return self.answers()[-1]['result']

    def error(self) -> str:
        messages = re.findall(r'"message": ?"((?:[^"\\]|\\.)*)', self.output)
        return messages[-1] if self.status and messages else ''


class Host:
    """It runs one server: an engine or the tracker."""

    def __init__(self, name: str) -> None:
        self.name = name
        self.home = '%s/%s' % (HOMES, name)
        self.server: Process | None = None
        self.lock = threading.RLock()  # held to start the server, or to keep it down
        os.makedirs(self.home, exist_ok=True)

    def server_words(self) -> list[str]:
        raise NotImplementedError

    def server_pid(self) -> int | None:
        """None unless it accepts connections."""
        raise NotImplementedError

    def collect_server(self) -> None:
        with self.lock:
            if self.server and self.server.has_ended():
                server, self.server = self.server, None
                server.finish()

    def keep_running(self) -> None:
        with self.lock:
            self.collect_server()
            if self.server or self.server_pid():
                return
            server = self.server = Process(self, 'server', self.server_words())
            if not wait_until(lambda: server.has_ended() or self.server_pid()):
                fail_with_hang(server.name + ' does not start', server.child.pid)

    def wait_for_end(self, pid: int) -> None:
        if not wait_until(lambda: not is_running(pid)):
            fail_with_hang('the server %s[%d] does not end' % (self.name, pid), pid)
        self.collect_server()

    def stop(self, number: signal.Signals) -> bool:
        """False if no server was running."""
        with self.lock:
            pid = self.server_pid()
            if pid:
                log('%s[%d] gets %s' % (self.name, pid, number.name))
                send_signal(pid, number)
                self.wait_for_end(pid)
            return bool(pid)


class Tracker(Host):
    def server_words(self) -> list[str]:
        return [PROGRAMS + '/p2p-tracker', '--config', '/dev/null', '--http', 'off',
                '--data-dir', self.home + '/data', '--listen', '%s:%d' % TRACKER_ADDRESS]

    def server_pid(self) -> int | None:
        server = self.server
        with socket.socket() as probe:
            is_listening = probe.connect_ex(TRACKER_ADDRESS) == 0
        return server.child.pid if server and is_listening else None


class Computer(Host):
    """While its engine is down, a shell or a TUI may start one, or become one itself."""

    def __init__(self, name: str, account: str) -> None:
        super().__init__(name)
        self.account = account
        self.state = self.home + '/state'
        self.words = [PROGRAMS + '/p2ptui', '-t', '%s:%d' % TRACKER_ADDRESS,
                      '--state-dir', self.state]
        # From recent answers, for later commands and for guests.
        self.versions: collections.deque[str] = collections.deque(maxlen=10)
        self.problems: collections.deque[str] = collections.deque(maxlen=10)
        self.links: collections.deque[str] = collections.deque(maxlen=3)
        os.mkdir(self.state, 0o700)
        os.mkdir(self.home + '/dl')

    def server_words(self) -> list[str]:
        return self.words + ['--headless']

    def server_pid(self) -> int | None:
        return engine_of(self.state)

    def start(self, command: str, *options: str) -> Process:
        return Process(self, command, [*self.words, *options, *shlex.split(command)])

    def start_script(self, commands: list[str], *options: str) -> Process:
        return Process(self, 'script: ' + '; '.join(commands),
                       [*self.words, '--plain', '--json', *options],
                       ''.join(command + '\n' for command in commands))

    def finish(self, process: Process, seconds: float = 0) -> Result:
        result = process.finish(seconds)
        self.links.extend(re.findall(r'http://127\.0\.0\.1:\d+/[^\s"\\\']+', result.output))
        for answer in result.answers():
            text = json.dumps(answer.get('result'))
            if answer.get('command') == 'versions':
                self.versions.extend(re.findall(r'"(?:hash|version)": "([0-9a-f]{8})', text))
            elif answer.get('command') == 'status':
                self.problems.extend(re.findall(r'"id": "([^"]+)"', text))
        return result

    def run(self, command: str, timeout: int = 20) -> Result:
        """The command may fail: other actors are at work."""
        count('commands')
        return self.finish(self.start(command, '--json', '--timeout=%d' % timeout), timeout)

    def require(self, commands: list[str]) -> None:
        result = self.finish(self.start_script(commands))
        if [answer.get('ok') for answer in result.answers()] != [True] * len(commands):
            raise Failure('a command of %s has failed:\n%s' % (self.name, result.output))

    def insist(self, command: str, is_done: Callable[[Result], bool]) -> Result:
        """Repeats the command, since p2ptui gives up on a busy engine after some seconds."""
        deadline = time.monotonic() + PATIENCE
        while not is_done(result := self.run(command)):
            if time.monotonic() > deadline:
                fail_with_hang('%s: %s keeps ending with %d\n%s' % (self.name, command, *result),
                               self.server_pid())
            time.sleep(1)
        return result

    def user(self) -> str | None:
        """Who is logged in, if the engine says so. A TUI's keys can register any name."""
        result = self.run('whoami')
        return result.value().get('user') if result.status == 0 else None

    def check_responsive(self) -> None:
        self.insist('downloads', lambda result: result.status != TIMED_OUT)

    def quit(self) -> None:
        with self.lock:
            if pid := self.server_pid():
                self.insist('quit', lambda result: result.status == 0 or not is_running(pid))
                self.wait_for_end(pid)
