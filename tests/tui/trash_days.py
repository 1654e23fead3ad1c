#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""`set download.trash-days` asks before it deletes files, and spares archived ones."""
from screenlib import Stage, clientlib, require_tmux
from clientlib import Client, Lab, check, wait_for
from shelllib import Shell, converse
from statuslib import write


def update(anna: Client, bob: Client, seed: int) -> None:
    anna.do('upload_file %s club' % write(anna.home + '/album', range(2), seed))
    bob.do('get club album')


def set_days(shell: Shell, *words: str, answer: str = '') -> tuple[int, str]:
    return converse(shell.program + ['set', 'download.trash-days', *words], shell.home,
                    shell.environment, {'Continue': answer})


def main() -> None:
    require_tmux()
    with Lab() as lab, Stage(lab) as stage:
        anna = lab.member('anna', 'club')
        bob, shell = lab.member('bob', 'club', anna), Shell(lab, 'bob')
        update(anna, bob, 1)
        update(anna, bob, 2)
        status, said = set_days(shell, '00')
        check(status != 0 and 'deletes 2 files' in said and len(bob.do('trash')) == 2,
              'Enter cancels, which is a failure: ' + said)
        for seed, words, answer in (3, ['0'], 'y'), (4, ['0', '-q'], 'n'):
            check(set_days(shell, *words, answer=answer)[0] == 0, 'a yes, or a script, goes on')
            wait_for(lambda: bob.do('trash') == [], 'the trash to be emptied')
            set_days(shell, '30')
            update(anna, bob, seed)
        status, said = set_days(shell, '7')
        check(status == 0 and '?' not in said and '"7"' in said and 'applies now' in said, said)

        shell.expect(0, 'unset', 'download.trash-days')
        bob.do('get club album --keep')
        update(anna, bob, 5)
        screen = stage.screen('bob', options=['--state-dir', bob.state])
        screen.wait('album')
        screen.keys(':trash', 'Enter')
        screen.wait(r'0\.jpg.*archived')
        screen.keys('Tab', 'Tab', 'Enter')
        screen.wait('last copies')
        screen.leave_dialog('Empty the trash')
        screen.keys(':set download.trash-days 0', 'Enter')
        print(screen.wait('deletes 2 files'))
        check(len(bob.do('trash')) == 4, 'the TUI asks too')
        # A question ignores keys at first.
        wait_for(lambda: screen.keys('y') or len(bob.do('trash')) == 2,
                 'only archived files to stay')


clientlib.run(main)
