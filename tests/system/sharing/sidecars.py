#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A database and its journals are published together, or not at all."""
import mmap
import os

from backloglib import growing
from clientlib import (Client, Lab, allow_inspection, check, make_file, restart_without_privileges,
                       run, wait_for)
from placelib import bytes_read, fill
from publishlib import check_download, contents, wait_listed


def sizes(top: str) -> dict:
    return {name: os.path.getsize(top + '/' + name) for name in os.listdir(top)}


def held_together(lab: Lab, anna: Client, bob: Client, name: str, first: dict, busy: str) -> None:
    """Only `busy` keeps changing; the others change once, or go."""
    top = fill(lab.path(name), dict(first, other=1))
    anna.do('upload_file %s club --watch' % top)
    with growing(top + '/' + busy):
        for member in set(first) - {busy}:
            if member == 'db':
                make_file(top + '/db', 9000)
            else:
                os.remove(top + '/' + member)
        fill(top, {'marker': 1})
        check(wait_listed(bob, name, 'marker') == dict(first, other=1, marker=1),
              name + ': the family keeps its old entries, and the rest goes ahead')
    wait_for(lambda: contents(bob, name) == sizes(top), 'the family, once it rests')


def written_through_mmap(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(lab.path('mapped'), {'db': 100, 'db-shm': 4096})
    with open(top + '/db-shm', 'r+b') as f, mmap.mmap(f.fileno(), 0) as index:
        index[:3] = b'one'
        anna.do('upload_file %s club' % top)
        index[:3] = b'two'
        check('bit rot' not in anna.refused('verify club mapped', 'verify'), '-shm: no decay')
        anna.do('upload_file %s club' % top)
        check_download(bob, top)


def unreadable_journal(lab: Lab, anna: Client) -> None:
    top = fill(lab.path('locked'), {'db': 100, 'db-journal': 100, 'other': 1})
    os.chmod(top + '/db-journal', 0)
    restart_without_privileges(anna)
    text = anna.refused('upload_file %s club' % top, 'io')
    check('db-journal (no permission' in text and ' db (it cannot be read' in text,
          'it is not called busy')
    anna.do('list')  # its last command gives the exit status


def beside_a_directory(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(lab.path('served'), {'travel/a': 4 << 20})
    anna.do('serve %s club' % top)
    before = bytes_read(anna)
    for name in 'travel-journal', 'last':
        fill(top, {name: 10})
        wait_for(lambda: name in [row['name'] for row in bob.do('list_files club')], name)
    check(bytes_read(anna) - before < 2 << 20, 'a directory is no database: it is not read')


def main() -> None:
    allow_inspection()
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        held_together(lab, anna, bob, 'wal', {'db': 100, 'db-wal': 200, 'db-shm': 50}, 'db-wal')
        held_together(lab, anna, bob, 'new-journal', {'db': 100}, 'db-journal')
        held_together(lab, anna, bob, 'old-journal', {'db': 100, 'db-journal': 200}, 'db')
        written_through_mmap(lab, anna, bob)
        beside_a_directory(lab, anna, bob)
        unreadable_journal(lab, anna)


run(main)
