#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The first share prints its invitation before it has hashed, and a friend's `get` waits for it."""
import fcntl
import filecmp
import os
import pty
import re
import select
import signal
import struct
import subprocess
import termios
from pathlib import Path

from clientlib import DEADLINE, Failure, HomeLab, check, engine_of, make_file, run
from samplelib import preload
from shelllib import Shell, converse, visible

WAITING = 'friends has no files yet'


class Terminal:
    """A command that runs while the test goes on."""

    def __init__(self, shell: Shell, *words: str) -> None:
        self.master, slave = pty.openpty()
        fcntl.ioctl(slave, termios.TIOCSWINSZ, struct.pack('4H', 24, 300, 0, 0))
        self.process = subprocess.Popen(
            shell.program + list(words), cwd=shell.home, env=shell.environment, stdin=slave,
            stdout=slave, stderr=slave, start_new_session=True,
            preexec_fn=lambda: fcntl.ioctl(0, termios.TIOCSCTTY, 0))
        os.close(slave)
        self.seen = b''

    def read(self) -> bool:
        if not select.select([self.master], [], [], DEADLINE)[0]:
            raise Failure('it waits after %r' % self.seen)
        try:
            self.seen += os.read(self.master, 65536)
        except OSError:  # the program has closed the terminal
            return False
        return True

    def wait(self, pattern: str) -> 're.Match[str]':
        while not (found := re.search(pattern, visible(self.seen[:self.seen.rfind(b'\n') + 1]))):
            if not self.read():
                raise Failure('no %r in %r' % (pattern, self.seen))
        return found

    def press(self, keys: bytes) -> None:
        os.write(self.master, keys)

    def end(self) -> int:
        while self.read():
            pass
        os.close(self.master)
        print(visible(self.seen))
        return self.process.wait(DEADLINE)


def typed(shell: Shell, *words: str, **answers: str) -> tuple[int, str]:
    return converse(shell.program + list(words), shell.home, shell.environment,
                    {'Password': 'password of mine', **answers})


def begin_share(lab: HomeLab, ann: Shell, hold: Path) -> Terminal:
    os.mkdir(ann.home + '/photos')
    for name in 'a.jpg', 'held':
        make_file(ann.home + '/photos/' + name, 100000, len(name))
    hold.touch()
    ann.environment.update(HELDREAD=str(hold), LD_PRELOAD='%s %s' % (
        preload(lab, 'heldread'), os.environ.get('LD_PRELOAD', '')))
    share = Terminal(ann, 'share', 'photos')
    share.press(b'\n')
    return share


def has_photos(friend: Shell, ann: Shell) -> bool:
    return filecmp.cmp(ann.home + '/photos/held', friend.home + '/photos/held', shallow=False)


def early_friends(lab: HomeLab, ann: Shell, bob: Shell, cat: Shell) -> None:
    hold = Path(lab.path('hold'))
    share = begin_share(lab, ann, hold)
    line, get = share.wait(r"p2ptui join '?([^' ]+)'? && p2ptui (.*)\n").groups()
    check(get == 'get ann/photos', 'the invitation names the item while it is hashed')
    check(typed(bob, 'join', line)[0] == 0, 'the friend joins meanwhile')
    check(bob.run(*get.split()).returncode == 5, 'a script does not wait')
    given_up = Terminal(bob, 'get', 'ann/photos', 'unwanted')
    given_up.wait(WAITING)
    given_up.press(b'\003')
    check(given_up.end() != 0, 'Ctrl-C ends the wait')
    first = Terminal(bob, *get.split())
    first.wait(WAITING)

    # This friend has another group, and misses the tracker's notice.
    check(typed(cat, 'join', ann.do('invite')['line'])[0] == 0, 'another friend joins')
    cat.do('create_group', 'band')
    check('none of your groups' in typed(cat, 'get', 'phtos')[1], 'a word without its author fails')
    second = Terminal(cat, *get.split())
    second.wait(WAITING)
    os.kill(engine_of(cat.state), signal.SIGSTOP)
    try:
        ann.do('host', 'stop')
        ann.do('host', 'start')
        hold.unlink()
        check(share.end() == 0, 'the share ends well')
    finally:
        os.kill(engine_of(cat.state), signal.SIGCONT)
    said = visible(share.seen)
    check(said.count('p2ptui join') == 1 and 'Sharing photos (2 files' in said and
          'Recovery note' in said, 'its summary and the note follow the only invitation')
    check(first.end() == 0 and has_photos(bob, ann), 'the waiting friend gets the folder')
    check(second.end() == 0 and has_photos(cat, ann), 'and so does the one who reconnects')
    check(not os.path.exists(bob.home + '/unwanted'), 'a wait that was given up downloads nothing')
    check(typed(bob, 'get', 'ann/films')[0] == 5, 'get waits only in an empty group')


def refused(dan: Shell) -> None:
    Path(dan.home, '.ssh').mkdir()
    Path(dan.home, '.ssh/id_rsa').write_text('secret')
    status, said = typed(dan, 'share', 'missing')
    check(status != 0 and 'p2p:' not in said, 'a missing path gets no invitation')
    status, said = converse(dan.program + ['share', '.ssh'], dan.home, dan.environment,
                            {'anyway': 'n'}, ending=rb'\]:? ')
    check(status != 0 and 'anyway?' in said and 'p2p:' not in said, 'nor does a private one')
    check('Recovery note' in said, 'the new account still has its note')


def main() -> None:
    with HomeLab() as lab:
        people = [Shell(lab, name) for name in ('ann', 'bob', 'cat', 'dan')]
        try:
            refused(people[3])
            lab.operate(people[3], 'stop')
            early_friends(lab, *people[:3])
        finally:
            for person in people:
                lab.operate(person, 'stop')


run(main)
