#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""'follow --once' succeeds only over copies that are whole and newest, but for what the user
deleted. A rule's row names the others."""
import os
import shutil

from clientlib import Client, Lab, check, make_file, run, sha256, wait_for
from placelib import fill, tree

ONCE = 'follow club --once'


def is_named(bob: Client, words: str, what: str) -> None:
    message = bob.refused(ONCE, 'io')
    check(words in message and 'verify --repair' in message, '%s: %s' % (what, message))


def repair(bob: Client, name: str) -> None:
    bob.do('verify club %s --repair' % name)
    bob.do(ONCE)


def overwrite(path: str) -> None:
    """With size and date kept."""
    before = os.stat(path)
    make_file(path, before.st_size, 'edit')
    os.utime(path, ns=(before.st_atime_ns, before.st_mtime_ns))


def folder(lab: Lab, anna: Client, bob: Client, into: str) -> None:
    top, copy = fill(lab.path('photos'), {'a': 9000, 'b': 9000, 'empty': 0}), into + '/photos'
    anna.do('upload_file %s club' % top)
    bob.do(ONCE)
    for number, (name, size) in enumerate([('a', 0), ('empty', 5)]):
        make_file(copy + '/' + name, size)
        is_named(bob, 'photos: changed on disk: %s;' % name, 'without a new version')
        repair(bob, 'photos')
        make_file(copy + '/' + name, size)
        anna.do('upload_file %s club' % fill(top, {'new%d' % number: 10}))
        is_named(bob, 'photos: changed on disk: %s;' % name, 'with a new version')
        check(os.path.exists(copy + '/new%d' % number)
              and os.path.getsize(copy + '/' + name) == size, 'the rest is updated')
        bob.do('list')  # its last command gives the exit status
        bob.stop()
        bob.start()
        is_named(bob, 'photos: changed on disk: %s;' % name, 'after a restart')
        repair(bob, 'photos')
        check(tree(copy) == tree(top), 'the way out works')
    overwrite(copy + '/a')
    os.remove(copy + '/b')
    is_named(bob, 'photos: changed on disk: a;', 'a deleted file is not named')
    os.remove(copy + '/a')
    bob.do(ONCE)
    anna.do('upload_file %s club' % fill(top, {'last': 10}))
    bob.do(ONCE)
    check(not {'a', 'b'} & set(os.listdir(copy)), 'it is no failure, and does not come back')


def single_files(lab: Lab, anna: Client, bob: Client, into: str) -> None:
    anna.do('upload_file %s club' % make_file(lab.path('film'), 50000))
    anna.do('serve %s club' % fill(lab.path('served'), {'trip/%d' % i: 100 for i in range(80)}))
    bob.do(ONCE)
    for name, path in ('film', 'film'), ('trip--7', 'trip/7'):
        for damage in overwrite, lambda path: os.truncate(path, 0):
            damage(into + '/' + path)
            is_named(bob, name + ': changed on disk', path)
            repair(bob, name)
    bob.do('list')  # its last command gives the exit status
    bob.stop()
    overwrite(into + '/film')
    bob.start()
    is_named(bob, 'film: changed on disk', 'changed while it did not run')
    repair(bob, 'film')


def row_of_a_rule(lab: Lab, anna: Client, bob: Client, into: str) -> None:
    top = fill(lab.path('album'), {'a': 9000, 'b': 10})
    anna.do('upload_file %s club' % top)
    bob.do('follow club album --into ' + into)
    wait_for(lambda: tree(into + '/album') == tree(top) and bob.do('follows')[0]['pending'] == 0,
             'the download')
    os.truncate(into + '/album/a', 0)
    anna.do('upload_file %s club' % fill(top, {'b': 11}))
    wait_for(lambda: sha256(into + '/album/b') == sha256(top + '/b')
             and 'changed on disk: a;' in (bob.do('follows')[0]['reason'] or ''), 'the reason')
    check(bob.do('follows')[0]['pending'] == 1, 'it counts as behind')
    wait_for(lambda: bob.ask('verify club album --repair')['ok'], 'the repair')
    wait_for(lambda: bob.do('follows')[0]['reason'] is None, 'the reason to go')
    bob.do('unfollow club album')


def hidden_beside_a_rule(lab: Lab, anna: Client, bob: Client, into: str) -> None:
    bob.do('follow club --into ' + into)
    anna.do('upload_file %s club' % fill(lab.path('project'), {'.profile': 10}))
    check('project' in bob.refused(ONCE, 'io'), '--once ends beside a rule that also leaves it')
    bob.do('unfollow club')
    anna.do('unpublish club project')


def older_original(lab: Lab, anna: Client, bob: Client, into: str) -> None:
    anna.do('upload_file %s club' % make_file(lab.path('twin'), 100))
    bob.do('upload_file %s club' % shutil.copy2(lab.path('twin'), into))
    bob.do(ONCE)
    anna.do('upload_file %s club' % make_file(lab.path('twin'), 200))
    check('twin: your copy is an original' in bob.refused(ONCE, 'io'), 'an older original is named')
    bob.do('download_file club twin %s/' % lab.path('elsewhere'))
    bob.do(ONCE)


def main() -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        for part in folder, single_files, row_of_a_rule, hidden_beside_a_rule, older_original:
            part(lab, anna, bob, bob.home + '/club')


run(main)
