#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The command that a rule advises for a removed file puts it back where it was."""
import re
import shlex
from pathlib import Path

from clientlib import Lab, check, run, wait_for
from placelib import fill, tree
from shelllib import Shell

FILES = ['raw/run1.h5', 'raw/two words.h5', 'it\'s/a "b".h5', '-dash/-n.h5', '-top.h5']


def advised(bob: Shell, group: str, into: str) -> list[list[str]]:
    reason = bob.do('follow', '--once', '--into', into, '--', group)[0]['reason'] or ''
    return [shlex.split(''.join(form)) for form in
            re.findall(r"you removed it; (?:'(get [^']*)'|\( (get .*?) \)) brings", reason)]


def brings_back(bob: Shell, group: str, into: str, served: str, what: str) -> None:
    commands = advised(bob, group, into)
    check(len(commands) == 1, '%s: %s' % (what, commands))
    bob.do(*commands[0])
    check(tree(into) == tree(served) and not advised(bob, group, into), 'it is back in its tree')


def main() -> None:
    with Lab() as lab:
        group, served, into = '-lab', lab.path('served'), lab.path('my data')
        anna = lab.member('anna', group)
        member = lab.member('bob', group, anna)
        bob = Shell(lab, 'bob')
        fill(served, dict.fromkeys(FILES, 10))
        anna.do('serve %s %s' % (served, group))
        wait_for(lambda: len(member.do('list_files ' + group)) == len(FILES), 'the served files')
        check(not advised(bob, group, into) and tree(into) == tree(served), 'the tree arrives')
        for path in FILES:
            Path(into, path).unlink()
            brings_back(bob, group, into, served, path + ' was deleted')
        for path in FILES:
            bob.do('remove', '--', group, str(Path(into, path)))
            brings_back(bob, group, into, served, path + ' was removed')


run(main)
