#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A share names the hidden files and secrets that it publishes. An interactive sign-up turns on
share.nested-ignore for its profile alone."""
import re
from pathlib import Path

from clientlib import Lab, check, run
from placelib import fill
from shelllib import Shell, converse


def interact(shell: Shell, *words: str, **answers: str) -> str:
    said = converse(shell.program + list(words), shell.home, shell.environment, answers)[1]
    print(said)
    return ' '.join(said.split())


def is_nested_on(shell: Shell) -> bool:
    return shell.do('set', 'share.nested-ignore')['share.nested-ignore'] == 'on'


def secret_itself(lab: Lab) -> None:
    ida = Shell(lab, 'ida')
    top = fill(lab.path('keys'), {'.ssh/key': 1, '.netrc': 2, '.aws/config': 3, '.envoy': 4})
    said = interact(ida, 'share', top + '/.ssh', Share='c', Tracker=lab.tracker_options()[1])
    check('.ssh may hold keys' in said.partition('[Enter: yes')[0] and '.p2pignore' not in said,
          'the question names a folder that is itself a secret')
    said += ' ' + interact(ida, 'share', top + '/.netrc')
    said += ' ' + interact(ida, 'share', top + '/.aws/config')
    check('may hold keys' not in interact(ida, 'share', top + '/.envoy'), 'other names are fine')
    for command in re.findall(r'To take it back: (unpublish \S+ \S+)', said):
        ida.do(*command.split())
    check([row['name'] for row in ida.do('ls')] == ['.envoy'], 'each warning has advice that works')


def main() -> None:
    with Lab() as lab:
        ann, bob, eve = (Shell(lab, name) for name in ('ann', 'bob', 'eve'))
        top = fill(lab.path('home'), dict.fromkeys(
            ['.a', '.b', '.c', '.d', '.ssh/key', 'code/.env', '.aws/key', 'album/private'], 1))
        Path(top, '.p2pignore').write_text('.aws\n')
        Path(top, 'album/.p2pignore').write_text('private\n')
        said = interact(ann, 'share', top, Share='c', Tracker=lab.tracker_options()[1])
        before, _, after = said.partition('[Enter: yes')
        check('.env, .ssh' in before and '.aws' not in before, 'the question names the secrets')
        check('(8 files, 19 B)' in after and '.env, .ssh, .a, .b, .c.' in after
              and 'To take them back' in after, 'the answer has count, size and names')
        Path(top, '.p2pignore').write_text('.aws\n.env\n.ssh\n')
        said = interact(ann, 'share', top)
        check('(.a, .b, .c)' in said and 'take them back' not in said, 'the advice works')

        bob.expect(0, *lab.tracker_options(), 'register', 'bob')
        interact(bob, 'login', 'bob')
        interact(eve, *lab.tracker_options(), 'register', 'eve')
        check([is_nested_on(one) for one in (ann, bob, eve)] == [True, False, True],
              "a script's profile keeps the old default")
        eve.expect(0, 'set', 'share.nested-ignore', 'off')
        check(not is_nested_on(eve), 'the configuration file wins')
    with Lab() as lab:
        secret_itself(lab)


run(main)
