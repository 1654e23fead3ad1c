#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A first join on a terminal: "no" cancels it, and the engine that it leaves running gives way
to a later start, unless that engine is wanted for more."""
import os
import subprocess
from pathlib import Path

from clientlib import DEADLINE, Client, Lab, check, engine_of, run, wait_for
from shelllib import Shell, converse


def newcomer(lab: Lab, name: str) -> Shell:
    """No option is meant for the engine."""
    shell = Shell(lab, name)
    shell.program[1:] = ['--no-config', '--state-dir', shell.state]
    shell.environment['P2PTUI_LISTEN'] = '127.0.0.1:0'
    return shell


def join(shell: Shell, line: str, answer: str = '') -> tuple[int, str]:
    return converse(shell.program + ['join', line], shell.home, shell.environment, {'Join': answer})


def joined(lab: Lab, name: str, line: str) -> tuple[Shell, int]:
    shell = newcomer(lab, name)
    check(join(shell, line)[0] == 0 and engine_of(shell.state), 'join leaves an engine')
    return shell, engine_of(shell.state)


def refusals(lab: Lab, line: str) -> None:
    shell = newcomer(lab, 'nils')
    for name, answer in (('nils', 'nein'), ('nils', 'N'), ('nils', 'No, thanks'), ('nils', 'НЕ'),
                         ('root', 'Nein'), ('root', '否')):  # root is asked for a name
        shell.environment['LOGNAME'] = name
        status, said = join(shell, line, answer)
        check(status == 1 and said.count(']: ') == 1 and 'canceled' in said, answer + ': ' + said)
        check(not os.path.exists(shell.state + '/account'), 'no account is made')
        wait_for(lambda: not engine_of(shell.state), 'the engine to end')
    check(join(shell, line, 'Nina')[0] == 0 and shell.do('whoami')['user'] == 'Nina', 'a name')
    check(join(newcomer(lab, 'sara'), line, 'Sí')[1].count(']: ') == 1, 'a foreign yes')


def headless(lab: Lab, line: str) -> None:
    box, _ = joined(lab, 'box', line)
    box.do('get', 'scan.pdf')
    mirror = Path(box.home, 'mirror')
    with subprocess.Popen(box.program + ['--headless', 'follow', 'lab', '--into', str(mirror)],
                          env=box.environment, stdin=subprocess.DEVNULL) as process:
        try:
            wait_for(lambda: engine_of(box.state) == process.pid or process.poll() is not None,
                     '--headless to take over')
            check(process.poll() is None and box.do('whoami')['user'] == 'box', 'it runs')
            wait_for(lambda: box.do('follows'), 'its command to run')
            box.expect(1, '--headless')
        finally:
            process.terminate()
        check(process.wait(DEADLINE) == 0, 'it ends well')


def background(lab: Lab, line: str) -> None:
    dora, first = joined(lab, 'dora', line)
    dora.expect(0, '--background', '--set', 'limit.up=100K')
    second = engine_of(dora.state)
    check(second not in (None, first), 'options replace the engine')
    check('already running' not in dora.expect(0, '--set', 'limit.up=100K', 'whoami').stderr,
          'and are in effect')
    dora.expect(0, '--background', '--set', 'limit.up=200K')
    check(engine_of(dora.state) == second, 'one that was started on purpose stays')


def wanted(lab: Lab, line: str) -> None:
    for name, words in ('erik', ['--background']), ('fay', ['share', 'mine.txt']):
        shell, engine = joined(lab, name, line)
        Path(shell.home, 'mine.txt').write_text(name)
        shell.expect(0, *words)
        check('already running' in shell.expect(1, '--headless').stderr
              and engine_of(shell.state) == engine, 'it stays after ' + words[0])


def invite(alice: Client, lab: Lab) -> str:
    Path(lab.path('scan.pdf')).write_text('one')
    alice.do('upload_file %s lab' % lab.path('scan.pdf'))
    return alice.do('invite lab --uses 10')['line']


def main() -> None:
    with Lab() as lab:
        line = invite(lab.member('alice', 'lab'), lab)
        for part in refusals, headless, background, wanted:
            part(lab, line)


run(main)
