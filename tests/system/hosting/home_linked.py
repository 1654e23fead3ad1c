#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A hosted tracker whose key, database or data directory is a symbolic link."""
import glob
import os
import re
import shutil
from pathlib import Path

from clientlib import HomeLab, check, run, skip_part


def link(path, target):
    path.unlink(missing_ok=True)
    path.symlink_to(target)


def works(alice, group, what):
    check(alice.do('host start')['confined'] == 'yes', what + ': it starts, confined')
    alice.do('create_group ' + group)
    check('lab' in [row['group'] for row in alice.do('list_groups')], 'and has its groups')


def keys(alice, data, safe):
    (safe / 'diary').write_text('private')
    for name in 'tracker.key', 'tracker.crt':
        shutil.move(data / name, safe)
    link(data / 'tracker.crt', os.path.relpath(safe / 'tracker.crt', data))
    link(safe / 'current', 'tracker.key')
    link(data / 'tracker.key', safe / 'current')
    works(alice, 'one', 'a relative link, and a chain of links')
    alice.do('host stop')


def database(alice, data, safe, own):
    shutil.move(data / 'tracker.db', safe)
    link(data / 'tracker.db', safe / 'tracker.db')
    said = alice.refused('host start', 'io')
    advice = re.search(r'(\S+) is a link .* Move (\S+) to a directory of its own', said)
    check(advice and os.path.samefile(advice[1], data / 'tracker.db'), 'the error: ' + said)
    for path in glob.glob(advice[2]):
        shutil.move(path, own)
    link(Path(advice[1]), os.path.relpath(own / 'tracker.db', data))
    works(alice, 'two', 'the advice is followed')
    check((own / 'tracker.db-wal').exists(), 'the log of the database is beside it')
    alice.do('host stop')

    shutil.move(safe / 'tracker.key', own)
    link(data / 'tracker.key', own / 'tracker.key')
    for suffix in '-wal', '-shm':  # as a crash leaves them
        (own / ('tracker.db' + suffix)).touch()
    works(alice, 'three', 'key, -wal and -shm beside the database')
    alice.do('host stop')

    own.rename(own.with_name('unplugged'))
    check('tracker.db -> ' in alice.refused('host start', 'io'), 'a broken link is named')
    own.with_name('unplugged').rename(own)
    works(alice, 'four', 'with its target back')


def main():
    with HomeLab() as lab:
        alice = lab.client('alice')
        if alice.do('host start')['confined'] != 'yes':
            return skip_part('this system cannot confine a tracker')
        for line in 'create_user alice', 'create_group lab', 'host stop':
            alice.do(line)
        data, safe, own = (Path(lab.path(name)) for name in ('data', 'safe', 'own'))
        safe.mkdir()
        own.mkdir()
        shutil.move(alice.state + '/tracker', data)
        link(Path(alice.state, 'tracker'), data)
        works(alice, 'zero', 'a linked data directory')
        alice.do('host stop')
        keys(alice, data, safe)
        database(alice, data, safe, own)


run(main)
