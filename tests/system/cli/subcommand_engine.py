#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Subcommands that need a running program start one. -c starts none, and says what that means."""
import os
import subprocess
from pathlib import Path

from clientlib import DEADLINE, Lab, check, engine_of, is_running, run, wait_for
from shelllib import Shell

STAYS = "'p2ptui quit' ends it"


def end(shell: Shell) -> None:
    pid = engine_of(shell.state)
    shell.expect(0, 'quit')
    wait_for(lambda: not is_running(pid), 'the engine to end')


def nothing_stays(alice: Shell) -> None:
    for words in (['-c', 'share a lab', '-c', 'share b lab'], ['-c', 'serve served lab'],
                  ['--set', 'share.run-on=off', 'share', 'a', 'b', 'lab']):
        done = alice.expect(0, '--json', *words)
        check(done.stderr.count("'p2ptui --background'") == 1 and STAYS not in done.stderr
              and all('not_running' in line for line in done.stdout.splitlines())
              and not engine_of(alice.state), '%s: nobody serves it, which is said once' % words)
    version = alice.do('versions', 'a')[0]['hash']
    check('not_running' in alice.answers('revert', 'a', version, '--watch')[0]['warnings'],
          'nor does anybody watch it')
    for words in ['ls'], ['follow', '--once']:
        check(STAYS not in alice.expect(0, *words).stderr and not engine_of(alice.state),
              '%s leaves nothing running' % words)
    alice.expect(0, '--background')
    check('warnings' not in alice.answers('-c', 'share a lab')[0], 'the advice ends the warning')
    end(alice)


def engine_stays(alice: Shell, bob: Shell) -> None:
    for words in (['serve', 'served'], ['follow'], ['link', 'a', '--local'],
                  ['share', 'a', 'b', 'lab']):
        said = alice.expect(0, *words).stderr
        check(said.count(STAYS) == 1 and '--background' not in said and engine_of(alice.state),
              '%s starts the engine, and says so once' % words[0])
        check(STAYS not in alice.expect(0, *words).stderr, 'and not when it runs already')
        if words[0] == 'share':
            bob.do('get', 'b')
            check(Path(bob.home, 'b').read_text() == 'b', 'a friend gets the file')
        end(alice)


def headless(alice: Shell) -> None:
    with subprocess.Popen(alice.program + ['--json', '--headless', 'serve', 'served', 'lab'],
                          cwd=alice.home, env=alice.environment, stdout=subprocess.PIPE) as server:
        answer, pid = server.stdout.readline(), engine_of(alice.state)
        alice.expect(0, 'quit')
        check(b'"ok":true' in answer and b'not_running' not in answer and pid == server.pid
              and server.wait(DEADLINE) == 0, '--headless runs the command, and serves itself')


def main() -> None:
    with Lab() as lab:
        for client in (owner := lab.member('alice', 'lab')), lab.member('bob', 'lab', owner):
            client.stop()
        alice, bob = Shell(lab, 'alice'), Shell(lab, 'bob')
        os.mkdir(alice.home + '/served')
        for name in 'a', 'b', 'served/c':
            Path(alice.home, name).write_text(name)
        nothing_stays(alice)
        engine_stays(alice, bob)
        headless(alice)
        alice.do('logout')
        check(STAYS not in alice.expect(4, 'share', 'a', 'lab').stderr, 'logged out, share fails')
        wait_for(lambda: not engine_of(alice.state), 'the useless engine to end')


run(main)
