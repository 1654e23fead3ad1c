#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Equal files of a folder travel once, and arrive as independent files."""
import os
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, make_file, run, wait_for
from placelib import listed, tree

SIZES = {'tiny': 5, 'photo': 300_000, 'film': 3 << 20}
DISTINCT = sum(SIZES.values())


def publish(lab: Lab, anna: Client, bob: Client, take: int = 0) -> str:
    for folder in 'all', 'best', 'print':
        os.makedirs(lab.path('album', folder), exist_ok=True)
        for name, size in SIZES.items():
            make_file(lab.path('album', folder, name), size, name + str(take))
    version = anna.do('upload_file %s club' % lab.path('album'))[0]['hash']
    wait_for(lambda: listed(bob).get('album', {}).get('hash') == version, 'the version')
    return lab.path('album')


def fresh_and_updated(lab: Lab, anna: Client, bob: Client) -> None:
    for take in range(2):
        top = publish(lab, anna, bob, take)
        row, = bob.do('download_file club album')
        check(tree(row['path']) == tree(top) and row['total_down'] == DISTINCT,
              '%d bytes come' % row['total_down'])
    check(all(path.stat().st_nlink == 1 for path in Path(row['path']).glob('*/*')), 'no hard links')


def selected(lab: Lab, anna: Client, bob: Client) -> None:
    publish(lab, anna, bob)
    row, = bob.do('download_file club album --exclude all')
    check(len(tree(row['path'])) == 6 and row['total_down'] == DISTINCT, 'without the first name')


def from_a_partial_copy(lab: Lab, anna: Client, bob: Client) -> None:
    """The only member online has the last name of each file."""
    carol = lab.member('carol', 'club', anna)
    top = publish(lab, anna, bob)
    carol.do('download_file club album --only print')
    anna.stop()
    bob.do('follow club album')
    wait_for(lambda: (bob.transfer('album') or {}).get('have', 0) >= DISTINCT, 'what she has')
    anna.start()
    wait_for(lambda: tree(bob.transfer('album')['path']) == tree(top), 'the rest')


def time_left(lab: Lab, anna: Client, bob: Client) -> None:
    publish(lab, anna, bob)
    anna.do('limit up 256K')
    bob.do('follow club album')
    row = wait_for(lambda: (one := bob.transfer('album')) and one['have'] and one['eta'] and one,
                   'an estimate', 60)
    check(row['eta'] * row['rate_down'] < 2 * DISTINCT, 'copies do not count in the time left')


def after_a_kill(lab: Lab, anna: Client, bob: Client) -> None:
    top = publish(lab, anna, bob)
    anna.do('limit up 512K')
    bob.do('follow club album')
    wait_for(lambda: (bob.transfer('album') or {}).get('have'), 'a first piece')
    bob.kill()
    bob.start()
    anna.do('limit up none')
    row, = bob.do('download_file club album')
    check(tree(row['path']) == tree(top) and row['total_down'] <= DISTINCT, 'it goes on')


run(lambda: run_parts(fresh_and_updated, selected, from_a_partial_copy, time_left,
                      after_a_kill))
