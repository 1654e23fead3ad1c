#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A withdrawn download stays in `downloads`, and can be removed, while its files exist."""
import os
import shutil
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, make_file, run, wait_for
from placelib import fill, tree
from statuslib import restart, shell


def is_withdrawn(member: Client, name: str) -> bool:
    row = member.transfer(name)
    return row is not None and 'withdrawn' in (row['reason'] or '')


def withdraw(author: Client, member: Client, name: str) -> None:
    author.do('unpublish club ' + name)
    wait_for(lambda: is_withdrawn(member, name), name + ' to be listed as withdrawn')


def download(lab: Lab, author: Client, member: Client, name: str) -> Path:
    path = lab.path(name)
    if '.' in name:
        make_file(path, 3000)
    else:
        fill(path, {'a': 3000, 'sub/b': 100})
    author.do('share %s club' % path)
    member.do('get club ' + name)
    return Path(member.home, name)


def remove_and_undo(lab: Lab, anna: Client, bob: Client) -> None:
    folder, single = (download(lab, anna, bob, name) for name in ('app', 'app.tar'))
    for copy in folder, single:
        withdraw(anna, bob, copy.name)
    restart(bob)
    check(all(is_withdrawn(bob, copy.name) for copy in (folder, single)), 'also after a restart')
    check(not bob.do('list') and not bob.do('status'), 'it is neither shared nor in the status')
    check('withdrawn' in bob.refused('resume club app', 'not_found'), 'resume says why it cannot')
    bob.do('info club app')
    bob.do('verify club app')
    for copy in folder, single:
        bob.do('remove club ' + copy.name)
        check(not copy.exists() and not bob.transfer(copy.name), 'remove takes ' + copy.name)
        bob.do('undo')
        wait_for(lambda: is_withdrawn(bob, copy.name), 'undo to list it again')
    check(tree(str(folder)) == tree(lab.path('app')) and single.exists(), 'undo restores the files')
    check(not bob.do('list'), 'and shares nothing')
    for line, copy in ('remove app', folder), ('remove ' + str(single), single):
        done = shell(bob, 'p2ptui ' + line)
        check(done.returncode == 0 and not copy.exists(), 'without a group: ' + done.stderr)


def forget_clear_and_delete(lab: Lab, anna: Client, bob: Client) -> None:
    copies = {name: download(lab, anna, bob, name) for name in ('one', 'two', 'three')}
    for name in copies:
        withdraw(anna, bob, name)
    bob.do('forget club one')
    check(not bob.transfer('one') and copies['one'].exists(), 'forget leaves the files')
    shutil.rmtree(copies['two'])
    restart(bob)
    check([row['name'] for row in bob.do('downloads')] == ['three'], 'a deleted one is not listed')
    bob.do('clear')
    check(not bob.do('downloads') and copies['three'].exists(), 'clear forgets it too')


def served_file(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(lab.path('share'), {'sub/old.txt': 100, 'new.txt': 200})
    anna.do('serve %s club' % top)
    bob.do('follow club --into ' + bob.home)
    copy = Path(wait_for(lambda: list(Path(bob.home).rglob('old.txt')), 'the served file')[0])
    wait_for(lambda: bob.do('list') and not bob.do('follows')[0]['pending'], 'the rule to rest')
    name, = (row['name'] for row in bob.do('downloads') if row['path'] == str(copy))
    os.remove(top + '/sub/old.txt')
    wait_for(lambda: is_withdrawn(bob, name), 'the served file to be withdrawn')
    bob.do('remove club %s' % copy)
    check(not copy.exists(), 'a served file is removed too')


def namesake(lab: Lab, anna: Client, bob: Client) -> None:
    old = download(lab, anna, bob, 'notes.txt')
    withdraw(anna, bob, 'notes.txt')
    carl = lab.member('carl', 'club', anna)
    carl.do('share %s club' % make_file(carl.home + '/notes.txt', 500, 2))
    new = Path(bob.home, 'of-carl.txt')
    bob.do('get club notes.txt %s' % new)
    check(is_withdrawn(bob, 'anna/notes.txt'), "it gets its author's name beside a namesake")
    bob.do('remove club notes.txt')
    check(old.exists() and not new.exists(), 'the bare name means the published item')
    bob.do('remove club anna/notes.txt')
    check(not old.exists(), 'and the listed name the withdrawn one')


run(lambda: run_parts(remove_and_undo, forget_clear_and_delete, served_file, namesake))
