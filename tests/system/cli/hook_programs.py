#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""download.command and status.command: a program that cannot run, fails or hangs is explained."""
import os
from collections.abc import Callable
from pathlib import Path

from clientlib import DEADLINE, Client, Lab, check, is_running, run, wait_for
from shelllib import Shell
from statuslib import entries, jump, restart, script, shell, use_jumping_clock

NOISY = '''env >"$0.env"
yes "progress $(printf %0999d 0)" | head -n 20000 >/dev/stderr
printf 'the disk is \\033[31mnot mounted' >&2; exit 3'''

# What it leaves behind writes more than a pipe holds, once the file "$0.go" exists.
LINGERING = '''(until test -e "$0.go"; do sleep 0.05; done
head -c 1000000 /dev/zero >&2 && touch "$0.done") &
touch "$0.began"; %s'''

SLOW = 'cd; echo $$ >>runs; while test -e hold; do sleep 0.05; done'


def download(anna: Client, bob: Client) -> str:
    name = 'file%d' % len(os.listdir(anna.home))
    Path(anna.home, name).write_text(name)
    anna.do('upload_file %s/%s club' % (anna.home, name))
    bob.do('get club ' + name)
    return name


def notes(bob: Client) -> str:
    return ' '.join(row['message'] for row in bob.do('status')
                    if row['kind'] in ('command_failed', 'alert_failed'))


def warnings(lab: Lab, key: str) -> None:
    shell = Shell(lab, 'carl')
    program = script(shell.home + '/my hook', 'true')
    Path(shell.home, 'text').touch()
    for value in '', 'true', program, './my hook', '~/my hook':
        check(not shell.expect(0, 'set', key, value).stderr, 'no warning for %r' % value)
    for value in 'sh ' + program, program + ' -v', 'no-such-program', './text', shell.home:
        check('warning: ' + key in shell.expect(0, 'set', key, value).stderr, 'one for ' + value)
    check(shell.answers('set', key, 'echo hello')[0]['warnings'] == ['no_program'], 'also in JSON')
    shell.do('unset', key)


def failures(bob: Client, key: str, trigger: Callable[[], object]) -> None:
    for name, text, cause in (('bare', 'true\n', 'must begin with #!'),
                              ('dos', '#!/bin/sh\r\ntrue\r\n', 'interpreter'),
                              ('noisy', '#!/bin/sh\n' + NOISY, 'not mounted')):
        program = Path(bob.home, key + name)
        program.write_bytes(text.encode())
        program.chmod(0o755)
        before = len(bob.log())
        bob.do('set %s %s' % (key, program))
        trigger()
        wait_for(lambda cause=cause: cause in notes(bob), '%s: %s' % (key, cause))
    logged = bob.log()[before:]
    check('progress' in logged and 'not mounted' in logged, 'the log has the first and last lines')
    check(len(logged) < 50000 and '\033' not in logged + notes(bob), 'bounded, and as safe text')
    check('PASSWORD' not in Path('%s.env' % program).read_text(), 'the program gets no password')


def lingering(bob: Client, key: str, trigger: Callable[[], object]) -> None:
    for name, last_line in ('ended', 'true'), ('killed', 'wait'):
        program = script('%s/%s%s' % (bob.home, key, name), LINGERING % last_line)
        bob.do('set %s %s' % (key, program))
        trigger()
        wait_for(Path(program + '.began').exists, 'the run')
        bob.do('unset ' + key)
        if name == 'killed':
            bob.kill()
            bob.start()
        Path(program + '.go').touch()
        wait_for(Path(program + '.done').exists, 'a process to write after its run has ' + name)


def dismiss_notes(bob: Client) -> None:
    for note in entries(bob, 'command_failed'):
        bob.do('dismiss ' + note['id'])


def hanging(lab: Lab, anna: Client, bob: Client) -> None:
    hold, runs = Path(bob.home, 'hold'), Path(bob.home, 'runs')
    bob.do('set download.command ' + script(bob.home + '/slow', SLOW))
    use_jumping_clock(lab, bob)
    dismiss_notes(bob)
    hold.touch()
    first = download(anna, bob)
    wait_for(runs.exists, 'the first run')
    jump(bob, 1)
    check(not entries(bob, 'command_failed'), 'a long run that holds up nothing is no note')
    second = download(anna, bob)

    def blocking() -> list:
        jump(bob, 1)
        return entries(bob, 'command_failed', 'blocking')
    note, = wait_for(blocking, 'a note about the run')
    check(not note['problem'] and all(word in note['message'] for word in
                                      (first, second, runs.read_text().strip())), note['message'])
    hold.unlink()
    wait_for(lambda: not entries(bob, 'command_failed'), 'the note to end with the run')
    wait_for(lambda: len(runs.read_text().split()) == 2, 'the second run')


def cut_off(anna: Client, bob: Client) -> None:
    hold, runs = Path(bob.home, 'hold'), Path(bob.home, 'runs')
    for end in bob.stop, bob.kill:
        wait_for(lambda: not any(is_running(int(pid)) for pid in runs.read_text().split()), 'rest')
        runs.write_text('')
        hold.touch()
        name = download(anna, bob)
        wait_for(runs.read_text, 'the run')
        bob.do('pause club ' + name)  # answered after the profile's next commit
        end()
        hold.unlink()
        bob.start()
        note, = entries(bob, 'command_failed')
        check(name in note['message'] and not note['problem'], note['message'])
        dismiss_notes(bob)
        restart(bob)
        check(not entries(bob, 'command_failed') and len(runs.read_text().split()) == 1,
              'it is reported once, and not repeated')


def holds_up_the_end(anna: Client, bob: Client) -> None:
    hold, clock = Path(bob.home, 'hold'), bob.state + '.jump'
    hold.touch()
    download(anna, bob)
    bob.process.stdin.close()

    def is_explained() -> bool:
        os.truncate(clock, os.path.getsize(clock) + 3600)
        shell(bob, 'p2ptui status')
        return 'holds up the end of p2ptui' in bob.log()
    wait_for(is_explained, 'a word about the wait')
    hold.unlink()
    check(bob.process.wait(DEADLINE) == 0, 'p2ptui ends with the run')


def main() -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        bob.prefix = ['env', 'P2PTUI_NEW_PASSWORD=secret']
        restart(bob)

        def alert() -> None:
            """Logging out is a problem, and logging in ends it."""
            bob.do('login bob' if entries(bob, 'logged_out') else 'logout')
        for key, trigger in (('download.command', lambda: download(anna, bob)),
                             ('status.command', alert)):
            warnings(lab, key)
            failures(bob, key, trigger)
            lingering(bob, key, trigger)
            dismiss_notes(bob)
        if entries(bob, 'logged_out'):
            bob.do('login bob')
        hanging(lab, anna, bob)
        cut_off(anna, bob)
        holds_up_the_end(anna, bob)


run(main)
