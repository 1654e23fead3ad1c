#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Two users of one computer, each with a uid of her own, host a tracker each."""
import os
import re
import select
import shutil
import socket
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from clientlib import BUILD, check, end_engines, run, wait_for
from netlab import Host
from shelllib import converse
from userlib import User, new_user


class Person(User):
    def __init__(self, top: str, name: str, uid: int) -> None:
        super().__init__(os.path.join(top, name))
        os.mkdir(self.home)
        self.write('photo', name)
        for path in self.home, self.path('photo'):
            os.chown(path, uid, uid)
        self.prefix = ['setpriv', '--reuid=%d' % uid, '--regid=%d' % uid, '--clear-groups']
        self.environment.update(LOGNAME=name, TERM='xterm', PATH=top + ':/usr/bin:/bin')
        self.state = self.path('.local/state/p2ptui/default')
        self.config = Path(self.state, 'tracker/p2p-tracker.conf')

    def do(self, words: str, status: int = 0) -> str:
        return self.run(' '.join(self.prefix + [words]), status)

    def begin(self) -> str:
        status, said = converse(self.prefix + ['p2ptui', 'share', 'photo'], self.home,
                                self.environment, {})
        check(status == 0 and 'p2ptui join' in said, 'the first share: ' + said)
        return said

    def power_off(self) -> None:
        end_engines(self.home)
        self.do('p2p-tracker stop --data-dir %s/tracker' % self.state)

    def port(self) -> int:
        return int(re.search(r'^listen = (\d+)', self.config.read_text(), re.M)[1])


def count_calls(listener: socket.socket) -> int:
    count = 0
    while select.select([listener], [], [], 0)[0]:
        listener.accept()[0].close()
        count += 1
    return count


def moves(anna: Person, otto: Person) -> None:
    anna.begin()
    anna.power_off()
    otto.begin()
    check(anna.port() == otto.port() == 16666, 'both have chosen the usual port')
    check(':16668' in anna.do('p2ptui invite'), "anna's very next command works, on another port")
    anna.do('p2ptui --background')
    wait_for(lambda: ':16668' in anna.do('p2ptui history friends'), 'her group to be told')
    check('16666' not in anna.do('p2ptui trackers'), 'she has forgotten the old port')
    anna.do('p2ptui status')
    otto.do('p2ptui invite')


def retries(anna: Person) -> None:
    log = Path(anna.state, 'tracker/log')
    anna.power_off()
    anna.config.write_text('http = off\nlisten = 16680\n')  # where her engine does not log in
    with socket.create_server(('', 16680)) as silent:
        log.unlink()
        anna.do('p2ptui --background')
        for _ in range(2):
            wait_for(log.exists, 'an attempt to start her tracker')
            log.unlink()
        check(count_calls(silent) == 1, 'a silent program is waited for only once')
    wait_for(Path(anna.state, 'tracker/bulletin').exists, 'a start at the free port')


def stays(anna: Person, otto: Person) -> None:
    def is_refused(what: str) -> None:
        before = anna.port()
        said = anna.do('p2ptui host start', 6)
        check("'listen'" in said and str(anna.config) in said and anna.port() == before, what)

    anna.do('p2ptui host stop')
    with socket.create_server(('', 16668)):
        is_refused('a program that is no tracker moves nothing')
    chosen = anna.config.read_text()
    anna.config.write_text(chosen.replace('listen = 16668', 'listen = 16666'))
    is_refused('a port that she wrote stays')
    anna.config.write_text(chosen.replace('16668', '16666') + 'address = home.example\n')
    is_refused('and so does one that has an address')
    anna.config.write_text(chosen.replace('listen = 16668', 'listen = 7000'))
    anna.do('p2ptui host start')
    check(':7000' in anna.do('p2ptui invite'), 'the advice works')

    anna.do('p2ptui host stop')
    anna.config.write_text('http = off\nlisten = 16666\n')
    check(':16668' in anna.do('p2ptui host start'), 'the choice of release 0.5 moves too')


def lost_address(anna: Person, neighbour: Host) -> None:
    """The address at which she listened is now that of another computer."""
    anna.do('p2ptui host stop')
    anna.config.write_text('http = off\nlisten = %s:16666\n' % neighbour.address)
    with ThreadPoolExecutor(1, initializer=neighbour.enter) as there:
        listener = there.submit(socket.create_server, ('', 16666)).result()
    with listener:
        anna.do('p2ptui host start', 6)
        check(count_calls(listener) == 0, 'another computer is not probed')


def main() -> None:
    with new_user() as root, tempfile.TemporaryDirectory(prefix='p2p-', dir='/tmp') as top:
        os.chmod(top, 0o755)
        for program in 'p2ptui', 'p2p-tracker':  # others may not enter the build directory
            os.chmod(shutil.copy(os.path.join(BUILD, program), top), 0o755)
        anna, otto, eva = people = [Person(top, name, 61001 + n)
                                    for n, name in enumerate(('anna', 'otto', 'eva'))]
        try:
            moves(anna, otto)
            stays(anna, otto)
            with socket.create_server(('127.0.0.1', 16667)):  # a tracker's HTTP port
                check(':16670' in eva.begin(), 'a first share beside all their ports')
            retries(anna)
            lost_address(anna, root.net.host('neighbour'))
        finally:
            for person in people:
                person.end_all()


run(main)
