#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A share names the hidden files that it publishes, and the secrets that it leaves out."""
import re
from pathlib import Path

from clientlib import Lab, check, run
from placelib import fill
from shelllib import Shell, converse


def interact(shell: Shell, *words: str, **answers: str) -> str:
    said = converse(shell.program + list(words), shell.home, shell.environment,
                    {'anyway': 'y', **answers}, ending=rb'\]:? ')[1]
    print(said)
    return ' '.join(said.split())


def secret_itself(lab: Lab) -> None:
    ida = Shell(lab, 'ida')
    top = fill(lab.path('keys'), {'.ssh/key': 1, '.netrc': 2, '.aws/config': 3, '.envoy': 4})
    said = interact(ida, 'share', top + '/.ssh', Share='c', Tracker=lab.tracker_options()[1])
    said += ' ' + interact(ida, 'share', top + '/.netrc')
    said += ' ' + interact(ida, 'share', top + '/.aws/config')
    check('may hold keys' not in interact(ida, 'share', top + '/.envoy'), 'other names are fine')
    for command in re.findall(r'To take it back: (unpublish \S+ \S+)', said):
        ida.do(*command.split())
    check([row['name'] for row in ida.do('ls')] == ['.envoy'], 'each warning has advice that works')


def main() -> None:
    with Lab() as lab:
        ann = Shell(lab, 'ann')
        top = fill(lab.path('home'), dict.fromkeys(
            ['.a', '.b', '.c', '.d', '.ssh/key', 'code/.env', '.aws/key', 'album/private'], 1))
        Path(top, '.p2pignore').write_text('.aws\n')
        Path(top, 'album/.p2pignore').write_text('private\n')
        said = interact(ann, 'share', top, Share='c', Tracker=lab.tracker_options()[1])
        check('(6 files, 17 B)' in said and '.a, .b, .c.' in said, 'count, size and names')
        check('.ssh (it may hold keys or passwords)' in said, 'the answer names a secret')
    with Lab() as lab:
        secret_itself(lab)


run(main)
