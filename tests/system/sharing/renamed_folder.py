#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A folder that is renamed or moved stays the same item."""
import os
import shutil
import subprocess

from backloglib import run_parts
from clientlib import BUILD, DEADLINE, Client, Lab, check, run, wait_for
from placelib import fill, listed, tree
from publishlib import PublicationGate, version, wait_listed

SIZES = {'a': 70000, 'sub/b': 2, 'c': 3}


def watch(lab: Lab, anna: Client) -> str:
    top = fill(lab.path('top'), SIZES)
    anna.do('upload_file %s club --watch' % top)
    anna.do('wait club top --copies=1')
    return top


def warnings(client: Client, line: str) -> list:
    answer = client.ask(line)
    check(answer['ok'], line)
    return answer.get('warnings', [])


def watch_follows(lab: Lab, anna: Client, bob: Client) -> None:
    top, before = watch(lab, anna), version(bob, 'top')
    os.rename(top, top + '2')
    wait_for(lambda: anna.do('show_downloads')[0]['path'] == top + '2', 'the new path')
    row, = bob.do('download_file club top')
    check(tree(row['path']) == tree(top + '2') and row['hash'] == before, 'served from there')
    anna.kill()
    os.rename(top + '2', top + '3')
    fill(top + '3', {'while-off': 1})
    anna.start()
    wait_listed(bob, 'top', 'while-off')
    anna.do('wait club top --copies=1')  # a version is listed before it is stored
    os.rename(top + '3', top + '4')
    check(not warnings(anna, 'upload_file %s4/ club' % top), 'shared before the watch has looked')
    fill(top + '4', {'sub/next': 1})
    wait_listed(bob, 'top', 'sub/next')
    check(list(listed(bob)) == ['top'], 'one item')


def shared_at_once(lab: Lab, anna: Client, bob: Client) -> None:
    """The watch knows its folder by its id, however much has changed in it."""
    top = watch(lab, anna)
    for size, options in enumerate(('--as top --watch', '--as top', ''), 10):
        renamed = lab.path('top%d' % size)
        os.rename(top, renamed)
        top = fill(renamed, dict.fromkeys(SIZES, size))
        check(not warnings(anna, 'share %s club %s' % (top, options)), 'no warning')
        check(list(listed(anna)) == ['top'], 'one item')
        fill(top, {'next%d' % size: 1})
        wait_listed(bob, 'top', 'next%d' % size)
        anna.do('wait club top --copies=1')


def stranger_is_not_followed(lab: Lab, anna: Client, bob: Client) -> None:
    top, before = watch(lab, anna), version(bob, 'top')
    anna.stop()
    shutil.rmtree(top)
    fill(lab.path('private'), {**SIZES, 'diary': 1})  # ext4 gives it the same inode
    anna.start()
    wait_for(lambda: listed(anna)['top'].get('cause') == 'away', 'the watch to stall')
    check(version(bob, 'top') == before, 'nothing is published')


def moved_elsewhere(lab: Lab, anna: Client, bob: Client) -> None:
    top, there = watch(lab, anna), lab.path('disk/album')
    shutil.copytree(top, there)
    shutil.rmtree(top)
    anna.do('upload_file %s club --as top --replace' % there)
    fill(there, {'next': 1})
    wait_listed(bob, 'top', 'next')
    check(list(listed(bob)) == ['top'], 'one item, and its watch goes on')


def unwatched(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(lab.path('top'), SIZES)
    anna.do('upload_file %s club' % top)
    os.rename(top, top + '2')
    other = fill(lab.path('other'), {'a': 5, 'c': 3})
    check(not warnings(anna, 'upload_file %s club' % other), 'another folder')
    check(warnings(anna, 'upload_file %s2 club' % top) == ['moved'], 'the warning')
    check(set(listed(bob)) == {'top', 'top2', 'other'}, 'a new item')
    anna.do('unpublish club top2')
    anna.do('upload_file %s2 club --as top --replace' % top)
    anna.do('upload_file %s club' % fill(top + '2', {'next': 1}))
    wait_listed(bob, 'top', 'next')
    check(set(listed(bob)) == {'top', 'other'}, 'its advice works')


def renamed_while_publishing(lab: Lab) -> None:
    bob = lab.member('bob', 'club')
    gate = PublicationGate(lab)
    anna = lab.member('anna', 'club', bob)
    top = watch(lab, anna)
    gate.is_armed.set()
    os.rename(fill(lab.path('new'), {'%0200d' % i: 1 for i in range(20)}), top + '/new')
    wait_for(gate.is_held.is_set, 'the publication')
    os.rename(top, top + '2')
    with subprocess.Popen([BUILD + '/p2ptui', '--config', lab.config, '--state-dir', anna.state,
                           'share', fill(top + '2', {'later': 3}), 'club', '--as', 'top'],
                          text=True, stdin=subprocess.DEVNULL, stderr=subprocess.PIPE) as sharing:
        try:
            check(any('Waiting for the sharing of top' in line for line in sharing.stderr or []),
                  'the command says what it waits for')
        finally:
            gate.may_pass.set()
        check(sharing.wait(DEADLINE) == 0, 'it goes on after the watch')
    wait_listed(bob, 'top', 'later')
    check(list(listed(anna)) == ['top'] and listed(anna)['top']['watched'], 'one watched item')


def main() -> None:
    run_parts(watch_follows, shared_at_once, stranger_is_not_followed, moved_elsewhere, unwatched)
    with Lab() as lab:
        renamed_while_publishing(lab)


run(main)
