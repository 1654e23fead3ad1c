#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The private keys that 0.10 has published stay as they were, and status names them from the first
start on. The sample is case-keys.tar.xz."""
import re
from pathlib import Path

from clientlib import Client, check, run, wait_for
from placelib import enter_namespace, listed
from publishlib import contents
from samplelib import CaseLab
from statuslib import entries, restart

FOLDERS = 'served', 'shared', 'watched'


def findings(alice: Client) -> list[str]:
    return [row['message'] for row in entries(alice, 'unpublished', 'still_published')]


def versions(alice: Client) -> dict[str, str]:
    return {name: row['hash'] for name, row in listed(alice).items()}


def main() -> None:
    with CaseLab('keys') as lab:
        alice = lab.online('alice')
        wait_for(lambda: len(findings(alice)) == len(FOLDERS), 'status to name each key')
        restart(alice)
        for name in 'shared', 'watched', 'single':
            alice.do('share %s club' % lab.path(name))
        alice.do('serve %s club' % lab.path('served'))
        check(versions(alice) == lab.facts['versions'], 'nothing is published or withdrawn')
        check(len(findings(alice)) == len(FOLDERS), 'and later scans still know the keys')

        for message in findings(alice):
            (file, line), = re.findall(r"In (\S+), the line '(.*?)'", message)
            Path(file).write_text(line + '\n')
        alice.do('share %s club' % lab.path('shared'))
        wait_for(lambda: not findings(alice) and 'deploy--id' not in listed(alice)
                 and all('deploy/id' not in contents(alice, name) for name in FOLDERS[1:]),
                 'the advice to withdraw them')
        with open(lab.path('single'), 'a') as single:
            single.write('\n')
        alice.do('share %s club' % lab.path('single'))
        check(versions(alice)['single'] != lab.facts['versions']['single'],
              'a key that was shared by itself continues')


enter_namespace()
run(main)
