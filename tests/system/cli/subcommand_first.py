#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""share and join on a new profile: questions on a terminal, printed commands without one."""
import os
import re
import shlex
import shutil
import signal
import subprocess
from pathlib import Path
from typing import Any

from clientlib import DEADLINE, HomeLab, check, engine_of, reserve_port, run, skip_part, wait_for
from shelllib import Shell, converse

ALBUM = "2026 Anna's"
GROUP = "our \\'; echo ran #"


def on_terminal(shell: Shell, *words: str, status: int = 0, **answers: Any) -> str:
    ended, said = converse(shell.program + list(words), shell.home, shell.environment, answers)
    print(said)
    check(ended == status, '%s ends with %d' % (words[0], status))
    return said


def commands_in(said: str) -> list[list[str]]:
    line, = re.findall(r'^    (p2ptui .*)', said, re.M)
    return [shlex.split(part)[1:] for part in line.split('&&')]


def make_album(shell: Shell) -> None:
    os.mkdir(Path(shell.home, ALBUM))
    Path(shell.home, ALBUM, 'beach.jpg').write_text('sand')


def with_questions(alice: Shell, bob: Shell) -> None:
    make_album(alice)
    check(']: ' not in on_terminal(alice, 'share', 'typo', status=5)
          and not os.path.exists(alice.state + '/account'), 'a wrong path makes no account')
    wait_for(lambda: not engine_of(alice.state), 'the engine to end')
    said = on_terminal(alice, 'share', ALBUM, Share='c', group=' %s ' % GROUP)
    check('Recovery note' in said and said.count('reboot') == 1, 'note and engine')
    check(alice.do('ls')[0]['watched'], 'the folder is kept up to date')
    join, get = commands_in(said)
    if shutil.which('fish'):
        printed = re.findall('p2ptui +(get.*)', said)[0]
        words = subprocess.run(
            ['fish', '--no-config', '-c', "printf '%s\\n' " + printed],
            env=alice.environment, capture_output=True, text=True, timeout=DEADLINE).stdout
        check(words.splitlines() == get and get[-1] == 'alice/' + ALBUM,
              'fish reads the same words')
    else:
        skip_part('fish is not installed')
    check('Recovery note' in on_terminal(bob, *join, Join=' Y ') and engine_of(bob.state),
          'bob is in')
    check('Saved ~/%s (' % ALBUM in on_terminal(bob, *get), 'get says where')
    check(Path(bob.home, ALBUM, 'beach.jpg').read_text() == 'sand', 'and has the album')
    check(']: ' not in on_terminal(alice, 'share', ALBUM), 'the second time nothing is asked')


def with_wrong_answers(erik: Shell, tracker: str) -> None:
    """At a tracker that has a group "lab"."""
    make_album(erik)
    nowhere = '127.0.0.1:%d' % reserve_port()
    said = on_terminal(erik, 'share', ALBUM, status=-signal.SIGINT, **{
        'Share': 'c', 'group [friends': 'x' * 65, 'of the group [friends': 'lab',
        'password': 'short', 'Tracker': nowhere, 'this computer': tracker, 'lab2': '\x03'})
    for complaint in 'A name is', 'A password has', 'cannot be reached', 'There is a lab':
        check(complaint in said, 'an answer is refused when it is given: ' + complaint)
    check([row['address'] for row in erik.do('trackers')] == [tracker], 'no wrong address is kept')
    said = on_terminal(erik, 'share', ALBUM)
    check(said.count(']: ') == 1 and 'p2p:' in said and re.search('Name +erik\n +Password', said),
          'the same command finishes the set-up')
    check('p2p:' not in on_terminal(erik, 'share', ALBUM), 'once')
    Path(erik.state, 'first-command').write_text(os.path.realpath(Path(erik.home, ALBUM)))
    erik.do('create_group', 'work')
    check(']: ' not in on_terminal(erik, 'share', ALBUM, 'work') and erik.do('ls', 'work')
          and not Path(erik.state, 'first-command').exists(),
          'an unfinished set-up takes a group that was made since')


def with_several_files(fay: Shell, gus: Shell) -> None:
    """Neither has a name to propose."""
    fay.environment['LOGNAME'] = gus.environment['LOGNAME'] = 'root'
    for name in 'a.jpg', 'b.jpg':
        Path(fay.home, name).write_text(name)
    said = on_terminal(fay, 'share', 'a.jpg', 'b.jpg', Share='fay')
    check(said.count(']: ') == 1 and re.search('Name +fay\n', said) and '2 items' in said,
          'the name is the one question, and the last file is not taken for the group')
    join, get = commands_in(said)
    on_terminal(gus, *join, 'gus')
    check(engine_of(gus.state), 'a join that names the user leaves p2ptui running too')
    on_terminal(gus, *get)
    check(len(list(Path(gus.home).rglob('?.jpg'))) == 2, 'the printed command brings both')


def with_a_notice(hal: Shell, tracker: str) -> None:
    def answer() -> str:
        hal.do('tracker', 'add', tracker)
        hal.do('register', 'other')
        return 'y'
    make_album(hal)
    said = converse(hal.program + ['share', ALBUM], hal.home, hal.environment, {'Share': answer})[1]
    check(']: y\n' in said and 'Another terminal' in said, 'a notice waits for the answer: ' + said)


def one_shot(carol: Shell, dora: Shell) -> None:
    """dora's engine ends with each command."""
    wait_for(lambda: not engine_of(dora.state), 'the engine to end')
    wait_for(lambda: 'dora' in [row['user'] for row in carol.do('copies', ALBUM)],
             'the tracker to count her')
    said = on_terminal(dora, '--background') + on_terminal(dora, 'quit')
    wait_for(lambda: not engine_of(dora.state), 'the engine to end')
    check('reboot' in said and 'reboot' not in on_terminal(dora, '--background'),
          'she hears once that a reboot ends it')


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
    follow_advice(dora, dora.expect(4, 'join', line).stderr, INVITATION=line, USER='dora')
    dora.do('get', ALBUM)
    check(Path(dora.home, ALBUM, 'beach.jpg').exists(), 'the printed commands work')


def with_a_tracker_address(carol: Shell, ida: Shell, joe: Shell, gus: Shell) -> None:
    """Gus has an account at another tracker."""
    host = carol.do('host')
    said = on_terminal(ida, 'join', host['line'])
    check(said.count(']: ') == 1 and 'Recovery note' in said, 'an address makes an account')
    advice = re.search(r"'p2ptui (.*?)'", said)[1].replace('GROUP', 'lab').split()
    joe.do('join', host['tracker'], 'joe')
    gus.do('join', host['line'])
    for shell in ida, joe, gus:
        shell.do(*advice)
    check(sorted(row['user'] for row in carol.do('requests')) == ['gus', 'ida', 'joe'],
          'each has asked at that tracker')
    check(gus.do('ls', 'friends'), 'the group at the other tracker stays')
    check('no such' in joe.run('join', 'room:101').stderr, "a group's name is no address")


def main() -> None:
    with HomeLab() as lab:
        alice, bob, carol, dora, erik, fay, gus, hal = (
            Shell(lab, name) for name in 'alice bob carol dora erik fay gus hal'.split())
        try:
            with_questions(alice, bob)
            without_questions(carol, dora)
            one_shot(carol, dora)
            with_wrong_answers(erik, carol.do('host')['tracker'])
            with_several_files(fay, gus)
            with_a_notice(hal, carol.do('host')['tracker'])
            with_a_tracker_address(carol, Shell(lab, 'ida'), Shell(lab, 'joe'), gus)
        finally:
            for host in alice, carol, fay, hal:
                lab.operate(host, 'stop')


run(main)
