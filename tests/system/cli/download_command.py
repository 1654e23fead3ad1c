#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""download.command runs once for each version, one at a time, and tells of lost runs."""
import shlex
from pathlib import Path

from clientlib import Client, Lab, check, make_file, run, wait_for
from shelllib import Shell
from statuslib import entries, script, write

# A second run at the same time fails at mkdir. The file "hold" keeps a run from ending.
PROGRAM = '''cd "$HOME" && mkdir running && test -e "$P2P_PATH" || exit 9
while test -e hold; do sleep 0.05; done
rmdir running
printf '%s|' "$P2P_PATH" "$P2P_NAME" "$P2P_GROUP" "$P2P_AUTHOR" >>runs; echo $# >>runs'''


def runs(bob: Client) -> list[str]:
    return Path(bob.home, 'runs').read_text().split('\n')[:-1]


def share(anna: Client, *names: str) -> None:
    for name in names:
        Path(anna.home, name).write_text(name)
        Shell(anna.lab, 'anna').do('share', './' + name, 'club')


def versions(anna: Client, bob: Client, shell: Shell) -> None:
    for seed in 1, 2:
        anna.do('upload_file %s club' % write(anna.home + '/album', range(3), seed))
        bob.do('get club album')
        bob.do('get club album')
    bob.do('get club album %s/backup/' % bob.home)
    make_file(bob.home + '/album/1.jpg', 5)
    bob.do('verify club album --repair')
    bob.do('upload_file %s club' % make_file(bob.home + '/own', 9))
    odd = '$(touch x); `touch x` "é"'
    share(anna, odd)
    path = shell.do('get', 'club', odd)[0]['path']
    wait_for(lambda: len(runs(bob)) >= 3, 'three runs')
    check(runs(bob) == [bob.home + '/album|album|club|anna|0'] * 2
          + ['%s|%s|club|anna|0' % (path, odd)], 'one run a version: %s' % runs(bob))
    check(not entries(bob, 'command_failed'), 'none has failed')


def dropped(anna: Client, bob: Client) -> None:
    for end in bob.kill, lambda: (bob.do('quit'), bob.stop()):
        count = len(runs(bob))
        Path(bob.home, 'hold').touch()
        for name in 'first%d' % count, 'second%d' % count:
            share(anna, name)
            bob.do('get club ' + name)
        bob.do('pause club ' + name)  # answered after the profile's next commit
        end()
        Path(bob.home, 'hold').unlink()
        bob.start()
        note, = entries(bob, 'command_failed')
        check(note['cause'] == 'dropped' and name in note['message'], note['message'])
        bob.do('dismiss ' + note['id'])
        wait_for(lambda count=count: len(runs(bob)) == count + 1, 'the first run to go on')


def one_shot(anna: Client, shell: Shell) -> None:
    share(anna, 'letter', 'bill', 'card')
    shell.environment['P2P_PATH'] = 'inherited'
    mover = script(shell.home + '/mover', shlex.join(shell.program) + ' mygroups && sleep 1 && '
                   'mv "$P2P_PATH" "$HOME/filed"')
    shell.do('set', 'download.command', mover)
    shell.do('get', 'club', 'letter')
    check(Path(shell.home, 'filed').exists(), 'get waits for a program that itself runs p2ptui')
    for program, name, cause in ('false', 'bill', 'status 1'), ('/missing', 'card', '/missing'):
        shell.do('--set', 'download.command=' + program, 'get', 'club', name)
        said = shell.run('status').stdout
        check(name in said and cause in said, 'a failure is a note: ' + said)


def main() -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob, shell = lab.member('bob', 'club', anna), Shell(lab, 'bob')
        Path(bob.home, 'runs').touch()
        script(bob.home + '/my hook', PROGRAM)
        shell.do('set', 'download.command', './my hook')
        versions(anna, bob, shell)
        dropped(anna, bob)
        bob.stop()
        one_shot(anna, shell)


run(main)
