# SPDX-License-Identifier: MIT
"""A tracker and five computers of one release, on which a script is played step by step.

A step is a line like "bob: download_file club album stick/". It is a command of p2ptui, or one of
ACTS, which is what the user does otherwise. Paths start at the computer's home, where `stick` is
a second file system. Alice has two computers; carol only tries what the group can download.
Dave has no profile until he joins with {invitation}.
{album@5} is the hash that the group's list had for album after step 5, and {@5} is that time.
Commands that are joined by && are several -c of one program. A line like "p2ptui get album" is run
as a subcommand. {problem@5} is the id of the first problem that `status` listed in step 5.
"terminal p2ptui get album <<< y" runs on a terminal, where each question is answered with y, or
without <<< by Enter.

A world has its own mounts, network and clock, so both releases see the same paths, ports and dates.
"""
import contextlib
import fcntl
import hashlib
import json
import os
import random
import re
import shlex
import shutil
import signal
import socket
import sqlite3
import stat
import struct
import subprocess
import time
from ctypes import get_errno
from typing import Any, BinaryIO, Callable, Collection, NamedTuple, Optional, Union

from clientlib import BUILD, Failure
from clock import Clock, libc
from placelib import drop_other_tests_mounts
from terminal import Terminal

USERS = {'alice': 'alice', 'laptop': 'alice', 'bob': 'bob', 'carol': 'carol', 'dave': 'dave'}
TRACKER = '127.0.0.1:16666'
# Virtual seconds. What a step sets going has the rest of its time to end.
STEP_S, TIMEOUT_S, PROBE_TIMEOUT_S = 23, 14, 2
SIZES = 9, 300, 20000, 40000
LONG_AGO = 1500000000
SHORT_NAMES = {'upload_file': 'share', 'download_file': 'get', 'stop_share': 'unshare'}
# As subcommands, these are also played without their group.
GROUP_FIRST = 'download_file', 'follow', 'revert', 'stop_share', 'unpublish', 'verify', 'wait'

CLONE_NEWNS, CLONE_NEWUSER, CLONE_NEWNET = 0x20000, 0x10000000, 0x40000000
MS_BIND, MS_REC, MS_PRIVATE, MNT_DETACH = 0x1000, 0x4000, 0x40000, 2
SIOCSIFFLAGS, IFF_UP = 0x8914, 1


class Site(NamedTuple):
    """What all worlds of a run have in common."""
    top: str  # an empty directory; each world mounts its own disk there
    library: str  # virtualclock.so
    epoch: int  # the date at which a world begins
    release: str  # the directory of the last release's programs


class Step(NamedTuple):
    computer: str
    line: str

    @classmethod
    def parse(cls, text: str) -> 'Step':
        return cls(*text.strip().split(': ', 1))

    @property
    def is_on_terminal(self) -> bool:
        return self.line.startswith('terminal ')

    @property
    def command(self) -> str:
        return self.line.removeprefix('terminal ').partition(' <<< ')[0]

    @property
    def typed(self) -> str:
        return self.line.partition(' <<< ')[2]

    @property
    def is_subcommand(self) -> bool:
        return self.command.startswith('p2ptui ')

    @property
    def words(self) -> list[str]:
        """As -c takes them: with the command's long name and its group."""
        if not self.is_subcommand:
            return shlex.split(self.command)
        _, name, *rest = shlex.split(self.command)
        name = {short: long for long, short in SHORT_NAMES.items()}.get(name, name)
        if name in (*GROUP_FIRST, 'upload_file') and 'club' not in rest:
            rest.insert(1 if name == 'upload_file' else 0, 'club')
        return [name, *rest]

    def __str__(self) -> str:
        return '%s: %s' % self


def call(name: str, *arguments: Any) -> None:
    words = [os.fsencode(one) if isinstance(one, str) else one for one in arguments]
    if getattr(libc, name)(*words) != 0:
        raise OSError(get_errno(), '%s: %s' % (name, os.strerror(get_errno())))


def mount_disk(point: str) -> None:
    os.makedirs(point, exist_ok=True)
    call('mount', 'none', point, 'tmpfs', 0, 'size=1g,mode=755')


def enter_namespaces() -> None:
    user, group = os.geteuid(), os.getegid()
    call('unshare', CLONE_NEWNS | CLONE_NEWNET | (CLONE_NEWUSER if user else 0))
    for name, text in [('setgroups', 'deny'), ('uid_map', '0 %d 1' % user),
                       ('gid_map', '0 %d 1' % group)] if user else []:
        with open('/proc/self/' + name, 'w') as f:
            f.write(text)
    call('mount', None, '/', None, MS_REC | MS_PRIVATE, None)
    drop_other_tests_mounts()
    with socket.socket() as any_socket:
        fcntl.ioctl(any_socket, SIOCSIFFLAGS, struct.pack('16sH22x', b'lo', IFF_UP))
    # BBR paces by real time. A container may forbid the change.
    with contextlib.suppress(OSError), open('/proc/sys/net/ipv4/tcp_congestion_control', 'w') as f:
        f.write('reno')


def describe(entry: os.DirEntry) -> dict:
    status = entry.stat(follow_symlinks=False)
    if stat.S_ISLNK(status.st_mode):
        return {'link': os.readlink(entry)}
    with open(entry, 'rb') as f:
        content = hashlib.sha256(f.read()).hexdigest()[:6]
    return {'content': '%d bytes, %s' % (status.st_size, content),
            'mode': stat.filemode(status.st_mode), 'modified': int(status.st_mtime)}


class Names(dict):
    """Unlike in an object of JSON, a further key is a difference."""


def files_below(top: str, prefix: str = '') -> Names:
    """Path -> description; a folder's path ends in a slash. How the program arranges its own
    data is no promise, so its trash is left out, and an unfinished download is only named."""
    found = Names()
    for entry in os.scandir(top):
        if entry.name.startswith('.p2ptui-'):
            continue
        if entry.name.endswith('.part'):
            found[prefix + entry.name.rsplit('.', 2)[0] + '.part'] = 'unfinished'
        elif entry.name.endswith(('-wal', '-shm')):  # SQLite salts them
            found[prefix + entry.name] = 'journal'
        elif entry.is_dir(follow_symlinks=False):
            found[prefix + entry.name + '/'] = 'folder'
            found.update(files_below(entry.path, prefix + entry.name + '/'))
        else:
            found[prefix + entry.name] = describe(entry)
    return found


def read_reply(line: bytes) -> dict:
    """The entries of `status` get keys, so that a new note is free and a new problem is not."""
    reply = json.loads(line)
    if reply['command'] == 'status' and 'result' in reply:
        rows = sorted(reply['result'], key=lambda row: (row['kind'], str(row['name'])))
        reply['result'] = {'problems': Names(), 'notes': {}}
        for row in rows:
            entries = reply['result']['problems' if row['problem'] else 'notes']
            entries['%(kind)s %(name)s %(cause)s' % row] = row
    return reply


class Computer:
    """Its engine reads the test's own questions line by line; the script's commands attach."""

    def __init__(self, world: 'World', name: str) -> None:
        self.world, self.name = world, name
        self.home = self.directory = world.path(name)
        self.address = '127.0.0.1:%d' % (20001 + list(USERS).index(name))
        self.engine: Optional[subprocess.Popen] = None
        self.answers: Optional[BinaryIO] = None
        self.held: list[Union[BinaryIO, sqlite3.Connection]] = []
        os.makedirs(self.path('stick'))
        os.mkdir(self.path('work'))
        mount_disk(world.path('sticks', name))
        self.plug()

    def path(self, name: str) -> str:
        return os.path.join(self.home, name)

    def addresses(self) -> list[str]:
        """Each computer names them in another of the possible ways."""
        own = self.address
        return {'alice': [*TRACKER.split(':'), own],
                'laptop': ['-l', own, *TRACKER.split(':')],
                'bob': [own, self.world.path('tracker_info.txt')],
                'carol': ['-t', TRACKER, '-l', own],
                'dave': ['-l', own]}[self.name]

    def p2ptui(self, options: list[str], **more: Any) -> subprocess.Popen:
        return self.world.spawn(
            self.name,
            ['p2ptui', '--no-config', '--state-dir', self.world.path('profiles', self.name),
             '--set', 'computer.name=' + self.name, '--set', 'disk.threads=2', *options],
            {'HOME': self.home, 'P2PTUI_PASSWORD': 'the password of ' + USERS[self.name]}, **more)

    def command(self, step: Step) -> dict:
        """As a script runs it. While the computer's engine is stopped, the command has its own."""
        options = ['--timeout=%d' % TIMEOUT_S]
        if self.engine:  # it would have to give way to one in the background
            options += ['--set', 'share.run-on=off']
        if step.is_subcommand:
            options += ['-l', self.address, *(re.sub('^~', self.home, word)
                                              for word in shlex.split(step.command)[1:])]
        else:
            options += [word for one in step.command.split(' && ') for word in ('-c', one)]
            options += self.addresses()
        return (self.run_on_terminal if step.is_on_terminal else self.run_with_json)(step, options)

    def run_with_json(self, step: Step, options: list[str]) -> dict:
        output = self.world.path('logs', 'output')
        with open(output, 'wb') as f:
            process = self.p2ptui(['--json', *options], stdin=subprocess.DEVNULL, stdout=f,
                                  cwd=self.directory)
        self.world.wait(lambda: process.returncode is not None, step.line)
        with open(output, 'rb') as f:
            return {'status': process.returncode, 'output': [read_reply(one) for one in f]}

    def run_on_terminal(self, step: Step, options: list[str]) -> dict:
        def has_ended() -> bool:
            while terminal.attend():
                self.world.clock.wait_for_rest()
            return process.returncode is not None

        with contextlib.closing(Terminal(step.typed)) as terminal:
            process = self.p2ptui(options, cwd=self.directory, **terminal.streams())
            self.world.wait(has_ended, step.line)
        return {'status': process.returncode, 'output': [], 'questions': terminal.questions,
                'message': terminal.text()}

    def send(self, line: str) -> None:
        self.engine.stdin.write(line.encode() + b'\n')

    def answer(self) -> dict:
        text = bytearray()

        def has_line() -> bool:
            text.extend(self.answers.readline())
            return text.endswith(b'\n')
        if not has_line():
            self.world.wait(has_line, 'an answer of ' + self.name)
        return json.loads(text)

    def ask(self, line: str) -> dict:
        self.send(line)
        return self.answer()

    def start(self) -> None:
        output = self.world.path('logs', self.name + '.json')
        with open(output, 'wb') as f:
            self.engine = self.p2ptui(
                ['--json', '--plain', '--timeout=%d' % PROBE_TIMEOUT_S, *self.addresses()],
                stdin=subprocess.PIPE, stdout=f, bufsize=0, cwd=self.home)
        self.answers = open(output, 'rb')

    def stop(self, how: int = signal.SIGTERM) -> None:
        self.engine.send_signal(how)
        self.world.wait(lambda: self.engine.returncode is not None, 'the end of ' + self.name)
        self.close_engine()

    def close_engine(self) -> None:
        if self.engine:
            self.engine.stdin.close()
            self.answers.close()
        self.engine = None

    def restart(self) -> None:
        self.stop()
        self.start()

    def crash(self) -> None:
        self.stop(signal.SIGKILL)
        self.start()

    def upgrade(self) -> None:
        """Up to this step the computer runs the release, in both worlds."""
        self.world.outdated.discard(self.name)
        self.restart()

    def plug(self) -> None:
        call('mount', self.world.path('sticks', self.name), self.path('stick'), None, MS_BIND, None)

    def unplug(self) -> None:
        call('umount2', self.path('stick'), MNT_DETACH)

    def cd(self, name: str) -> None:
        self.directory = self.path(name)

    def opened(self, name: str, mode: str) -> BinaryIO:
        """With content and date that only the step and the name decide."""
        os.makedirs(os.path.dirname(self.path(name)), exist_ok=True)
        chance = random.Random('%d %s' % (self.world.steps, name))
        f = open(self.path(name), mode, 0)
        f.write(chance.randbytes(chance.choice(SIZES)))
        os.utime(f.fileno(), (self.world.date, self.world.date))
        return f

    def write(self, *names: str) -> None:
        for name in names:
            self.opened(name, 'wb').close()

    def append(self, name: str) -> None:
        self.opened(name, 'ab').close()

    def hold(self, name: str) -> None:
        """A program appends to the file, and keeps it open."""
        self.held.append(self.opened(name, 'ab'))

    def touch(self, name: str, *lines: str) -> None:
        with open(self.path(name), 'a') as f:
            f.writelines(line + '\n' for line in lines)
        os.utime(self.path(name), (self.world.date, self.world.date))

    def sql(self, name: str, journal: str = 'delete') -> None:
        """Adds a row to a database."""
        with contextlib.closing(sqlite3.connect(self.path(name))) as db:
            db.executescript('PRAGMA journal_mode = %s; CREATE TABLE IF NOT EXISTS steps(number);'
                             'INSERT INTO steps VALUES (%d)' % (journal, self.world.steps))
        self.touch(name)

    def query(self, name: str) -> None:
        """A program reads the database, and keeps it open."""
        self.held.append(sqlite3.connect(self.path(name)))
        self.held[-1].execute('SELECT * FROM sqlite_master').fetchall()

    def fill(self, folder: str) -> None:
        """Thirty old files, which is enough for the rules about most files of a folder."""
        for number in range(30):
            name = '%s/%02d.tif.gz' % (folder, number)
            self.write(name)
            os.utime(self.path(name), (LONG_AGO, LONG_AGO))

    def archives(self, folder: str) -> list[str]:
        names = sorted(name for name in os.listdir(self.path(folder)) if name.endswith('.gz'))
        return [os.path.join(folder, name) for name in names]

    def cull(self, folder: str) -> None:
        for name in self.archives(folder)[:25]:
            self.rm(name)

    def encrypt(self, folder: str, suffix: str = '') -> None:
        for name in self.archives(folder):
            self.rm(name)
            self.write(name + suffix)

    def unpack(self, folder: str) -> None:
        for name in self.archives(folder):
            self.rm(name)
            self.write(name.removesuffix('.gz'))

    def release(self) -> None:
        while self.held:
            self.held.pop().close()

    def rm(self, name: str) -> None:
        (shutil.rmtree if os.path.isdir(self.path(name)) else os.remove)(self.path(name))

    def mv(self, name: str, new_name: str) -> None:
        os.makedirs(os.path.dirname(self.path(new_name)), exist_ok=True)
        os.rename(self.path(name), self.path(new_name))

    def cp(self, name: str, new_name: str) -> None:
        subprocess.run(['cp', '-aT', name, new_name], cwd=self.home, check=True)

    def chmod(self, name: str) -> None:
        os.chmod(self.path(name), os.stat(self.path(name)).st_mode ^ 0o111)

    def probe(self) -> Names:
        """Downloads each listed item afresh, and keeps nothing."""
        found = Names()
        for name in sorted(row['name'] for row in self.ask('list_files club')['result']):
            answer = self.ask('download_file club %s probe/' % shlex.quote(name))
            os.makedirs(self.path('probe'), exist_ok=True)
            found[name] = {'error': answer.get('error', {}).get('code'),
                           'files': files_below(self.path('probe'))}
            self.ask('remove club %s --delete' % shlex.quote(name))
            self.rm('probe')
        return found


ACTS = ('start', 'stop', 'restart', 'crash', 'plug', 'unplug', 'cd', 'write', 'append', 'hold',
        'release', 'rm', 'mv', 'cp', 'chmod', 'probe', 'upgrade', 'touch', 'sql', 'query', 'fill',
        'cull', 'encrypt', 'unpack')


class World:
    def __init__(self, site: Site, build: str, outdated: Collection[str] = ()) -> None:
        self.site, self.build = site, os.path.abspath(build)
        self.outdated = set(outdated)  # computers that still run the release
        self.computers: dict[str, Computer] = {}
        self.steps = 0
        self.lists: list[dict[str, str]] = [{}]  # after each step: name -> hash

    def __enter__(self) -> 'World':
        enter_namespaces()
        os.umask(0o022)
        mount_disk(self.site.top)
        os.mkdir(self.path('logs'))
        self.clock = Clock(self.path('clock'), self.site.epoch)
        with contextlib.ExitStack() as on_failure:
            on_failure.push(self)
            self.found_group()
            on_failure.pop_all()
        return self

    def __exit__(self, kind: Any, error: Optional[BaseException], trace: Any) -> None:
        self.clock.kill_all()
        for one in self.computers.values():
            one.release()
            one.close_engine()
        if isinstance(error, Failure):
            error.args = ('%s\n%s' % (error, self.logs()),)
        call('umount2', self.site.top, MNT_DETACH)

    def path(self, *parts: str) -> str:
        return os.path.join(self.site.top, *parts)

    @property
    def date(self) -> int:
        """Of the present step's beginning."""
        return self.site.epoch + self.steps * STEP_S

    def logs(self) -> str:
        text = ''
        for name in 'tracker', *self.computers:
            with contextlib.suppress(FileNotFoundError), open(self.path('logs', name)) as f:
                text += '--- log of %s ---\n%s' % (name, ''.join(f.readlines()[-8:]))
        return text

    def build_of(self, name: str) -> str:
        return self.site.release if name in self.outdated else self.build

    def spawn(self, name: str, words: list[str], variables: dict, **more: Any) -> subprocess.Popen:
        environment = dict(
            os.environ, **variables, LC_ALL='C.UTF-8', TZ='UTC', VIRTUALCLOCK=self.path('clock'),
            TERM='xterm', LD_PRELOAD=self.site.library,
            LD_LIBRARY_PATH=os.path.abspath(os.path.join(BUILD, 'tests/lib/fake')))
        with open(self.path('logs', name), 'ab') as log:
            process = subprocess.Popen([os.path.join(self.build_of(name), words[0]), *words[1:]],
                                       env=environment, **{'stderr': log, **more})
        self.clock.add(process)
        return process

    def wait(self, condition: Callable[[], bool], what: str) -> None:
        if not self.clock.run((self.steps + 1) * STEP_S * 1000, condition):
            raise Failure('the step has ended while waiting for ' + what)

    def found_group(self) -> None:
        self.tracker = self.spawn(
            'tracker', ['p2p-tracker', '--config', os.devnull, '--data-dir', self.path('tracker'),
                        '--listen', TRACKER, '--http', 'off'], {},
            stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL)
        with open(self.path('tracker_info.txt'), 'w') as f:
            f.write(TRACKER + '\n')
        self.computers = {name: Computer(self, name) for name in USERS}
        self.clock.wait_for_rest()
        for name in 'alice', 'laptop', 'bob', 'carol':
            self.computers[name].start()
        for text in ('alice: create_user alice', 'bob: create_user bob', 'carol: create_user carol',
                     'alice: create_group club', 'bob: join_group club', 'carol: join_group club',
                     'alice: accept_request club bob', 'alice: accept_request club carol',
                     'laptop: login alice', 'alice: invite club'):
            step = Step.parse(text)
            answer = self.computers[step.computer].ask(step.line)
            if not answer['ok']:
                raise Failure('%s: %s' % (step, answer))
        self.invitation = answer['result']['line']
        self.end_step()

    def end_step(self) -> None:
        self.steps += 1
        self.clock.run(self.steps * STEP_S * 1000)

    def end_background_engines(self) -> int:
        """Returns their number. They have had the rest of their step."""
        engines = self.clock.descendants()
        for one in engines:
            one.send_signal(signal.SIGTERM)
        if engines:
            self.wait(lambda: not self.clock.descendants(), 'the end of a background engine')
        return len(engines)

    def expand(self, reference: re.Match) -> str:
        name, step = reference[1], int(reference[2])
        if name:
            return self.lists[step].get(name, 'unlisted')[:8]
        date = self.site.epoch + (step + 1) * STEP_S - 1
        return time.strftime('%Y-%m-%dT%H:%M:%S', time.gmtime(date))

    def play(self, step: Step) -> dict:
        """Its outcome: the answer, and afterwards each computer's rows and files."""
        computer, (name, *arguments) = self.computers[step.computer], step.words
        if name in ACTS:
            answer = getattr(computer, name)(*arguments)
        else:
            line = step.line.replace('{invitation}', self.invitation)
            line = re.sub(r'{([^@]*)@(\d+)}', self.expand, line)
            answer = computer.command(step._replace(line=line))
        self.end_step()
        if name not in ACTS:
            answer['left_running'] = self.end_background_engines()
        rows = self.rows()
        files = {name: files_below(one.home) for name, one in self.computers.items()}
        self.lists.append({row['name']: row['hash'] for row in rows['carol']})
        if step.words == ['status'] and answer['output']:
            for row in list(answer['output'][0]['result']['problems'].values())[:1]:
                self.lists[-1]['problem'] = row['id']
        return {'answer': answer, 'rows': rows, 'files': files}

    def rows(self) -> dict:
        """For carol the group's list, for the other running engines their transfers."""
        running = {name: one for name, one in self.computers.items() if one.engine}
        for name, one in running.items():
            one.send('list_files club' if name == 'carol' else 'show_downloads')
        return {name: one.answer().get('result') for name, one in running.items()}
