#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An item has one original and one main download: after `undo`, and in a profile in which
release 0.7 left two (case-mains.tar.xz). The copy that loses keeps its files."""
import os
import shutil
import subprocess

from clientlib import BUILD, Client, Lab, check, run, wait_for
from placelib import fill, listed, may_mount, tree, try_namespace
from samplelib import CaseLab


def roles(client: Client) -> dict:
    return {row['path']: row['main'] for row in client.do('downloads --all')}


def undo_beside_newer_copies(lab: Lab, anna: Client, bob: Client) -> list[str]:
    """Each removes version 1, gets version 2 at another path, and undoes the removal.
    Returns what `undo` prints."""
    anna.do('share %s club' % fill(lab.path('old', 'album'), {'a': 10, 'b': 20}))
    bob.do('get club album %s/' % lab.path('first'))
    bob.do('remove club album')
    anna.do('remove club album --delete')
    newest = anna.do('share %s club --replace' % fill(lab.path('new', 'album'), {'c': 30}))
    wait_for(lambda: listed(bob).get('album', {}).get('hash') == newest[0]['hash'], 'version 2')
    bob.do('get club album %s/' % lab.path('second'))
    return [subprocess.check_output(
        [BUILD + '/p2ptui', '--config', lab.config, '--state-dir', client.state,
         '-c', 'undo'], stderr=subprocess.STDOUT, text=True) for client in (anna, bob)]


def check_roles(lab: Lab, anna: Client, bob: Client) -> None:
    old, new, first, second = (lab.path(x, 'album') for x in ('old', 'new', 'first', 'second'))
    wait_for(lambda: roles(anna) == {new: True}, 'the older original to be forgotten')
    check(roles(bob) == {first: False, second: True}, 'the older download is secondary')
    check(sorted(tree(old)) == ['a', 'b'] and tree(first) == tree(old)
          and sorted(tree(new)) == ['c'] and tree(second) == tree(new), 'all files are there')


def check_former_original_stays(lab: Lab, anna: Client) -> None:
    old = lab.path('old', 'album')
    before = tree(old)
    anna.refused('remove club album --at ' + old, 'not_found')
    anna.do('remove club album')
    anna.ask('remove club album')
    check(tree(old) == before and os.path.exists(lab.path('new', 'album', 'c')),
          'remove deletes neither the original nor the former one')


def check_restarts(lab: Lab, anna: Client, bob: Client) -> None:
    """The second start reads what the first has stored."""
    check_roles(lab, anna, bob)
    for client in anna, bob:
        client.stop()
        client.start()
    check_roles(lab, anna, bob)
    check_former_original_stays(lab, anna)
    anna.do('downloads')  # its last command gives the exit status


def after_undo() -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        annas, bobs = undo_beside_newer_copies(lab, anna, bob)
        check(lab.path('old', 'album') + ' is forgotten, and any files stay' in annas
              and lab.path('first', 'album') + ' stays as a secondary' in bobs,
              'the answers say what became of the restored copies')
        check_restarts(lab, anna, bob)


def undo_beside_same_version() -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        old, new = fill(lab.path('old', 'album'), {'a': 10}), lab.path('new', 'album')
        shutil.copytree(old, new)
        for line in 'share %s club' % old, 'remove club album --delete', 'share %s club' % new:
            anna.do(line)
        anna.do('undo')
        wait_for(lambda: roles(anna) == {new: True}, 'the restored original to be forgotten')
        bob = lab.member('bob', 'club', anna)
        bob.do('get club album')
        check(tree(bob.home + '/album') == tree(old) == tree(new), 'the other is still served')


def share_from_new_path() -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        old, new = (fill(lab.path(x, 'album'), {x: 10}) for x in ('old', 'new'))
        anna.do('share %s club' % old)
        said = subprocess.check_output(
            [BUILD + '/p2ptui', '--config', lab.config, '--state-dir', anna.state,
             '-c', 'share %s club --replace' % new], stderr=subprocess.STDOUT, text=True)
        check('album is updated in club' in said and old + ' is forgotten' in said,
              'the answer names the update and the former original: ' + said)


def main() -> None:
    share_from_new_path()
    undo_beside_same_version()
    after_undo()
    if may_mount('the sample'):
        with CaseLab('mains') as lab:
            check_restarts(lab, lab.online('alice'), lab.online('bob'))


try_namespace()
run(main)
