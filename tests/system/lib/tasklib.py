# SPDX-License-Identifier: MIT
"""A background engine whose commands can be kept waiting, by its tracker or by a slow holder."""
import contextlib
import json
import os
import re
import socket
import subprocess
import threading
from typing import Iterator, List, Set

from clientlib import BUILD, DEADLINE, NO_TIMEOUTS, Lab, check, engine_of, wait_for
from samplelib import preload
from revertlib import publish, write

SIZE = 2 << 20  # of a file that keeps a command waiting
SLOW = 'limit up 32K'


class Proxy:
    """Holds back the calls to a tracker while `is_open` is clear. Its notices still arrive."""

    def __init__(self, port: int) -> None:
        self.is_open = threading.Event()
        self.is_open.set()
        self.shortest_held = 0  # bytes
        self.has_held = False
        self.listener = socket.create_server(('127.0.0.1', 0))
        threading.Thread(target=self.accept, args=(port,), daemon=True).start()

    def accept(self, port: int) -> None:
        with contextlib.suppress(OSError):
            while True:
                client = self.listener.accept()[0]
                tracker = socket.create_connection(('127.0.0.1', port))
                for way in (client, tracker, True), (tracker, client, False):
                    threading.Thread(target=self.copy, args=way, daemon=True).start()

    def copy(self, source: socket.socket, sink: socket.socket, may_hold: bool) -> None:
        with contextlib.suppress(OSError):
            sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while data := source.recv(65536):
                if may_hold and len(data) >= self.shortest_held:
                    self.has_held |= not self.is_open.is_set()
                    self.is_open.wait()
                sink.sendall(data)
            sink.shutdown(socket.SHUT_WR)


class World:
    """Bob owns the group `family`. Alice is an admin, and her engine runs in the background."""

    def __init__(self, lab: Lab) -> None:
        self.lab = lab
        self.processes: List[subprocess.Popen] = []
        self.bob = lab.member('bob', 'family')
        self.proxy = Proxy(lab.tracker.port)
        self.state = lab.path('alice')
        self.program = [os.path.abspath(BUILD + '/p2ptui'), '--config', lab.config,
                        '--state-dir', self.state]
        tracker = ['-t', '127.0.0.1:%d' % self.proxy.listener.getsockname()[1]]
        with open(lab.path('engine.log'), 'w') as log:
            self.engine = subprocess.Popen(
                self.program + tracker + ['--headless', '-l', '127.0.0.1:0'] + NO_TIMEOUTS,
                stdin=subprocess.DEVNULL, stderr=log, env=dict(
                    os.environ, P2P_TRACE='engine', HOME=lab.dir, BITROT=lab.path('rot'),
                    LD_PRELOAD='%s %s' % (preload(lab, 'bitrot'), os.getenv('LD_PRELOAD', '')),
                    ASAN_OPTIONS=os.getenv('ASAN_OPTIONS', '') + ':verify_asan_link_order=0'))
        wait_for(lambda: os.path.isdir(self.state) and engine_of(self.state), 'the engine')
        self.alice = lab.member('alice', 'family', self.bob, tracker)
        self.bob.do('set_role family alice admin')

    def start(self, line: str, *options: str) -> subprocess.Popen:
        """A command of Alice in a shell of its own."""
        self.processes.append(subprocess.Popen(
            ['env', '--default-signal', *self.program, '--json', *options, '-c', line], text=True,
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL,
            cwd=self.lab.dir,
            env=dict(os.environ, LC_ALL='C', P2PTUI_PASSWORD='password of alice',
                     P2PTUI_NEW_PASSWORD='another password of alice')))
        return self.processes[-1]

    def trace(self) -> str:
        with open(self.lab.path('engine.log'), errors='replace') as log:
            return log.read()

    def notes(self, kind: str) -> Set[str]:
        return {row['name'] for row in self.alice.do('status') if row['kind'] == kind}

    def two_versions(self, name: str) -> str:
        """Share a folder of Alice twice. Returns the first version, which only Bob has."""
        write(self.lab.path(name), 'file', 1, SIZE)
        first = publish(self.alice, self.lab.path(name), [self.bob])
        write(self.lab.path(name), 'file', 2)
        publish(self.alice, self.lab.path(name))
        return first

    def stop(self) -> None:
        self.alice.kill()
        self.engine.terminate()
        check(self.engine.wait(DEADLINE) == 0 and 'the disk is slow' not in self.trace(),
              'nothing keeps the engine from ending')
        asked = re.findall(r'command (?!QUIT)[A-Z_]+ ([0-9a-f]+)$', self.trace(), re.M)
        answered = re.findall(r'answer ([0-9a-f]+)$', self.trace(), re.M)
        wrong = [request for request in asked if answered.count(request) != 1]
        check(asked and not wrong, '%d commands have one answer each %s' % (len(asked), wrong))


@contextlib.contextmanager
def new_world() -> Iterator[World]:
    with Lab() as lab:
        world = World(lab)
        try:
            yield world
        except Exception:
            print('--- log of the engine ---\n' + world.trace()[-4000:])
            raise
        finally:
            for process in world.processes:
                process.kill()
                process.wait()
            if os.path.isdir(world.state + '/tracker'):  # of 'host start'
                subprocess.run([os.path.join(BUILD, 'p2p-tracker'), 'stop', '--config', lab.config,
                                '--data-dir', world.state + '/tracker'], capture_output=True)


def answer(process: subprocess.Popen) -> dict:
    """Its one answer; a second line is no JSON."""
    return json.loads(process.communicate(timeout=DEADLINE)[0])
