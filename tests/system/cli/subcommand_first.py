#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""share and join on a new profile: questions on a terminal, printed commands without one."""
import os
import re
import shlex
import shutil
import subprocess
from pathlib import Path

from clientlib import DEADLINE, HomeLab, check, engine_of, run, skip_part, wait_for
from shelllib import Shell, converse

ALBUM = "2026 Anna's"
GROUP = "our \\'; echo ran #"


def on_terminal(shell: Shell, *words: str, status: int = 0, **answers: str) -> str:
    ended, said = converse(shell.program + list(words), shell.home, shell.environment, answers)
    print(said)
    check(ended == status, '%s ends with %d' % (words[0], status))
    return said


def make_album(shell: Shell) -> None:
    os.mkdir(Path(shell.home, ALBUM))
    Path(shell.home, ALBUM, 'beach.jpg').write_text('sand')


def with_questions(alice: Shell, bob: Shell) -> None:
    make_album(alice)
    check(']: ' not in on_terminal(alice, 'share', 'typo', status=5)
          and not os.path.exists(alice.state + '/account'), 'a wrong path makes no account')
    wait_for(lambda: not engine_of(alice.state), 'the engine to end')
    for last in ALBUM + '/beach.jpg', ALBUM + '/':
        check('is a path' in on_terminal(alice, 'share', ALBUM, last, status=2),
              'a path is not proposed as the group')
    said = on_terminal(alice, 'share', ALBUM, group=GROUP)
    check('Recovery note' in said and said.count("'p2ptui quit' ends it") == 1, 'note and engine')
    check(alice.do('ls')[0]['watched'], 'the folder is kept up to date')
    join, get = (shlex.split(line) for line in re.findall(r'^    p2ptui (.*)', said, re.M))
    if shutil.which('fish'):
        printed = re.findall('p2ptui (get.*)', said)[0]
        words = subprocess.run(
            ['fish', '--no-config', '-c', "printf '%s\\n' " + printed],
            env=alice.environment, capture_output=True, text=True, timeout=DEADLINE).stdout
        check(words.splitlines() == get and GROUP in get, 'fish reads the same words')
    else:
        skip_part('fish is not installed')
    said = on_terminal(bob, *join)
    check('Recovery note' in said and [get] == [
        shlex.split(line) for line in re.findall(r'^    p2ptui (.*)', said, re.M)], 'bob is in')
    check('Saved as %s\n' % Path(bob.home, ALBUM) in on_terminal(bob, *get), 'get says where')
    check(Path(bob.home, ALBUM, 'beach.jpg').read_text() == 'sand', 'and has the album')
    check(']: ' not in on_terminal(alice, 'share', ALBUM), 'the second time nothing is asked')


def follow_advice(shell: Shell, said: str, **values: str) -> str:
    for line in said.split('run: ')[1].split('; '):
        out = shell.expect(0, *(values.get(word, word) for word in line.split()[1:])).stdout
    return out


def without_questions(carol: Shell, dora: Shell) -> None:
    make_album(carol)
    said = carol.expect(4, 'share', ALBUM).stderr
    check(not os.path.exists(carol.state), 'without a terminal nothing is made')
    line = follow_advice(carol, said, USER='carol', GROUP='lab', PATH=ALBUM).strip()
    address = carol.do('host')['tracker']
    said = on_terminal(dora, '-t', address, 'share', '.', status=4)
    check('register' in said and 'host start' not in said, 'a named tracker gets no questions')
    follow_advice(dora, dora.expect(4, 'join', line).stderr, LINE=line, USER='dora')
    dora.do('get', ALBUM)
    check(Path(dora.home, ALBUM, 'beach.jpg').exists(), 'the printed commands work')


def main() -> None:
    with HomeLab() as lab:
        alice, bob, carol, dora = (Shell(lab, name) for name in ('alice', 'bob', 'carol', 'dora'))
        try:
            with_questions(alice, bob)
            without_questions(carol, dora)
        finally:
            for host in alice, carol:
                lab.operate(host, 'stop')


run(main)
