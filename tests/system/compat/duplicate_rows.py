#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A copy that release 0.3 has updated under other spellings of its path is one copy here. The
sample is case-spellings.tar.xz."""
from clientlib import Client, check, run, wait_for
from placelib import enter_namespace, fill, listed, tree
from samplelib import CaseLab


def upgrade(lab: CaseLab, alice: Client, member: str, rows: list) -> None:
    """`rows` has the name of each copy, and whether it is the main one."""
    client = lab.person(member)
    if member == 'bob':
        check(client.ask('verify club dot')['ok'], 'the first command finds the copy sound')
    wait_for(lambda: sorted((row['name'], row['main']) for row in client.do('downloads --all'))
             == rows, 'one row for each place')
    for name in [name for name, is_main in rows if is_main]:
        client.do('verify club ' + name)
        alice.do('wait club ' + name)
        newest, = alice.do('upload_file %s club' % fill(lab.path('a', name), {'growing': 9}))
        wait_for(lambda: listed(client)[name]['hash'] == newest['hash'], 'the version')
        client.do('download_file club ' + name)


def main() -> None:
    with CaseLab('spellings') as lab:
        alice = lab.online('alice')
        upgrade(lab, alice, 'bob', [('dot', False), ('dot', True), ('three', True)])
        upgrade(lab, alice, 'carol', [('link', True)])  # in a profile without any backup
        check(tree(lab.path('b')) == tree(lab.path('a')), 'each is updated as the main copy')


enter_namespace()
run(main)
