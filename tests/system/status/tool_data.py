#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The data of tools, and files that a new pattern withdraws, are not taken for lost files."""
import os
import shutil

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from placelib import listed, tree
from statuslib import entries, problems, wait_problem, write


def wait_files(client: Client, count: int) -> None:
    wait_for(lambda: listed(client).get('code', {}).get('files') == count, '%d files' % count)


def repacked(lab: Lab, anna: Client, bob: Client) -> None:
    top = write(lab.path('code'), range(2), 1, dated=True)
    stores = [write(os.path.join(top, name), range(25), 2 + n, dated=True)
              for n, name in enumerate(['.git/objects', '.hg', 'lib/.svn', 'lib/.cache/a'])]
    for store in stores:
        write(store, range(99, 100), 9)
    anna.do('share %s club --watch' % top)
    bob.do('follow club code --hidden --into ' + bob.home)
    wait_for(lambda: tree(bob.home + '/code') == tree(top), 'the copy')
    for store in stores:
        for n in range(25):
            os.remove('%s/%d.jpg' % (store, n))
    wait_files(bob, 6)
    wait_for(lambda: tree(bob.home + '/code') == tree(top), 'the update')
    for client in anna, bob:
        check(not problems(client) and not entries(client, 'files_lost')
              and 'most of its files' not in client.log(), client.name + ' is not alarmed')
    check(not entries(anna, 'files_removed'), 'the author is not advised to revert')


def damage_beside_repository(lab: Lab, anna: Client, bob: Client) -> None:
    top = write(lab.path('code'), range(8), 1, dated=True)
    write(top + '/.git', range(40), 2, dated=True)
    anna.do('share %s club' % top)
    bob.do('follow club code --hidden --into ' + bob.home)
    wait_for(lambda: tree(bob.home + '/code') == tree(top), 'the copy')
    write(top, range(8), 3)
    anna.do('share %s club' % top)
    check('8 of the 8 files' in wait_problem(bob, 'mass_change')['message'],
          'a large repository hides no damage')


def mostly_ignored(lab: Lab, anna: Client, bob: Client) -> None:
    top = write(lab.path('code'), range(2), 1, dated=True)
    write(top + '/private', range(30), 2, dated=True)
    write(top + '/work', range(25), 3, dated=True)
    with open(top + '/.p2pignore', 'w') as f:
        f.write('*.o\n')
    anna.do('share %s club --watch' % top)
    with open(top + '/.p2pignore', 'a') as f:
        f.write('/private\n')
    wait_files(bob, 28)
    check(not problems(anna), 'the watch withdraws the files, and keeps running')
    shutil.rmtree(top + '/work')
    wait_for(lambda: listed(anna)['code']['cause'] == 'vanished', 'a real loss to stop it')


run(lambda: run_parts(repacked, damage_beside_repository, mostly_ignored))
