#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Sharing again publishes what changed as the next version."""
import os
import shutil

from clientlib import (Client, Lab, allow_inspection, check, make_file, restart_without_privileges,
                       run, wait_for)
from placelib import bytes_read, fill, listed
from publishlib import changes, check_download, contents, version

LARGE = 24 << 20


def folder(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(lab.path('photos'), {'large': LARGE, 'a': 40000, 'b': 10, 'sub/c': 70000, 'z': 0})
    anna.do('upload_file %s club 32K' % top)
    first = version(bob, 'photos')
    os.utime(top + '/a', (1, 1))
    check(not changes(anna, 'photos'), 'a date is no change')
    anna.do('upload_file %s/. club' % top)
    check(version(bob, 'photos') == first, 'and gives no version')
    fill(top, {'0new': 50000, 'a': 40001})
    os.rename(top + '/large', top + '/sub/moved')
    os.remove(top + '/b')
    found = {('0new', 'new'), ('a', 'changed'), ('b', 'removed'), ('sub/moved', 'renamed')}
    check(changes(anna, 'photos') == found, 'the changes on the disk')
    for turn in 'one check', 'two checks':
        anna.refused('verify club photos', 'verify')
        wait_for(lambda: listed(anna)['photos']['state'] != 'checking', 'its end')
        check(changes(anna, 'photos') == found, 'and the same after ' + turn)
    row = listed(anna)['photos']
    check([row['files_' + k] for k in ('new', 'changed', 'removed')] == [1, 2, 1], str(row))
    check(version(bob, 'photos') == first, 'nothing is published unasked')
    anna.do('upload_file %s club' % top)
    check('1 new, 1 changed, 1 renamed, 1 removed' in anna.log(), 'the notice')
    check(listed(bob)['photos']['piece_length'] == 32768, 'the piece length stays')
    wait_for(lambda: len(anna.do('show_downloads')) == 1, 'the old version to go')
    check(not changes(anna, 'photos') and 'withdrawn' not in anna.log(), 'all is published')
    check_download(bob, top)


def changed_then_renamed(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(lab.path('drafts'), {'a': 40000, 'b': 10})
    anna.do('upload_file %s club' % top)
    make_file(top + '/a', 40000, 'other')
    anna.refused('verify club drafts', 'verify')
    os.rename(top + '/a', top + '/c')
    anna.refused('verify club drafts', 'verify')
    check(changes(anna, 'drafts') == {('a', 'removed'), ('c', 'new')},
          'a file that changed before its rename is new')
    anna.do('upload_file %s club' % top)
    check_download(bob, top)


def only_an_untouched_file_keeps_its_hash(lab: Lab, anna: Client, bob: Client) -> None:
    for name, is_checked in ('music', False), ('songs', True):
        top = fill(lab.path(name), {'dir/large': LARGE, 'tagged': 40000, 'reborn': 40000, 'z': 1})
        anna.do('upload_file %s club' % top)
        for old, new in ('tagged', 'retagged'), ('reborn', 'newborn'):
            status = os.stat(top + '/' + old)
            if old == 'reborn':  # the next file usually gets its inode
                os.remove(top + '/' + old)
            else:
                os.rename(top + '/' + old, top + '/' + new)
            if is_checked:
                anna.refused('verify club ' + name, 'verify')
            make_file(top + '/' + new, 40000, new)
            os.utime(top + '/' + new, ns=(status.st_atime_ns, status.st_mtime_ns))
        os.rename(top + '/dir', top + '/folder')
        if is_checked:
            anna.refused('verify club ' + name, 'verify')
        read = bytes_read(anna)
        anna.do('upload_file %s club' % top)
        check(bytes_read(anna) - read < LARGE // 2, 'a renamed folder is not hashed')
        check_download(bob, top)


def modes_and_links(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(lab.path('tools'), {'a': 1, 'b': 2})
    os.symlink('a', top + '/link')
    anna.do('upload_file %s club' % top)
    os.chmod(top + '/b', 0o755)
    os.remove(top + '/link')
    os.symlink('b', top + '/link')
    check(changes(anna, 'tools') == {('b', 'changed'), ('link', 'changed')}, 'they make a version')
    anna.do('upload_file %s club' % top)
    check(not changes(anna, 'tools'), 'and are no change after it')


def newer_than_a_copy(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(lab.path('notes'), {'a': 10, 'b': 20})
    anna.do('upload_file %s club' % top)
    copy = bob.do('download_file club notes')[0]['path']
    bob.stop()
    fill(top, {'c': 30})
    anna.do('upload_file %s club' % top)
    bob.start()
    fill(copy, {'a': 11})
    check({(r['path'], r['change'], r['source']) for r in bob.do('changes club notes')} ==
          {('a', 'changed', 'disk'), ('c', 'new', 'newest')}, 'both kinds of change')
    newest = version(anna, 'notes')
    bob.do('upload_file %s club' % copy)
    rows = [row for name, row in listed(anna).items() if name.endswith('notes')]
    check(len(rows) == 2 and newest in [row['hash'] for row in rows], "bob's is his own item")


def file_and_replace(lab: Lab, anna: Client, bob: Client) -> None:
    path, other = lab.path('song'), fill(lab.path('other'), {'song': 300}) + '/song'
    for size in 100000, 200000:
        make_file(path, size)
        anna.do('upload_file %s club' % path)
        check_download(bob, path)
    check('--replace' in anna.refused('upload_file %s club' % other, 'exists'), 'the way out')
    anna.do('upload_file %s club --replace' % other)
    check_download(bob, other)
    check(os.path.getsize(path) == 200000, 'the former file stays')


def changed_original(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(lab.path('album'), {'same': 70000, 'edited': 70000})
    anna.do('upload_file %s club' % top)
    fill(top, {'edited': 80000})
    anna.refused('verify club album', 'verify')
    wait_for(lambda: 'share it again' in (anna.transfer('album')['reason'] or ''), 'the advice')
    bob.do('download_file club album --only same')
    anna.do('upload_file %s club' % top)
    check(contents(bob, 'album')['edited'] == 80000, 'a checked file is hashed again')


def other_computer(lab: Lab, anna: Client, bob: Client) -> None:
    """It was faster while this one was off."""
    top, there = fill(lab.path('work'), {'a': 1}), fill(lab.path('there', 'work'), {'b': 2})
    anna.do('upload_file %s club' % top)
    anna.kill()
    laptop = lab.client('laptop')
    laptop.do('login anna "password of anna"')
    laptop.do('upload_file %s club --replace' % there)
    anna.start()
    fill(top, {'c': 3})
    anna.refused('upload_file %s club' % top, 'exists')
    check(contents(bob, 'work') == {'b': 2}, 'its version stays')
    anna.do('upload_file %s club --replace' % top)
    check_download(bob, top)


def killed(lab: Lab, anna: Client, bob: Client) -> None:
    """At each number of looks at the list; the files change again meanwhile."""
    top = lab.path('crash')
    for looks in range(12):
        fill(top, {'a%d' % looks: 100})
        anna.do('list_files club')
        anna.send('upload_file %s club' % top)
        for _ in range(looks):
            listed(bob)
        anna.kill()
        fill(top, {'b%d' % looks: 100})
        anna.start()
        anna.do('upload_file %s club' % top)
        check(set(contents(bob, 'crash')) == set(os.listdir(top)), 'after kill %d' % looks)
    check_download(bob, top)


def rule_6_unreadable_and_ignored(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(lab.path('mixed'), {'a': 1, 'secret': 2, 'deep/closed/b': 3, 'old.log': 4})
    anna.do('upload_file %s club' % top)
    if not restart_without_privileges(anna):
        return
    fill(top, {'secret': 20})
    with open(top + '/.p2pignore', 'w') as f:
        f.write('*.log\n')
    for path in 'secret', 'deep/closed':
        os.chmod(os.path.join(top, path), 0)
    answer = anna.refused('upload_file %s club' % top, 'io')
    check('secret' in answer and 'deep/closed' in answer, 'both are reported')
    want = {'.p2pignore': 6, 'a': 1, 'secret': 2, 'deep/closed/b': 3}
    check(contents(bob, 'mixed') == want, 'they keep their entries; the ignored file leaves')
    for path in 'secret', 'deep/closed':
        os.chmod(os.path.join(top, path), 0o700)
    anna.do('upload_file %s club' % top)
    check(contents(bob, 'mixed') == dict(want, secret=20), 'what can be read again')
    shutil.rmtree(top)
    os.mkdir(top)
    anna.refused('upload_file %s club' % top, 'invalid')
    check(len(contents(bob, 'mixed')) == 4, 'an empty directory deletes nothing')
    anna.do('list_files club')


def main() -> None:
    allow_inspection()
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        for part in (folder, changed_then_renamed, only_an_untouched_file_keeps_its_hash,
                     modes_and_links, newer_than_a_copy,
                     file_and_replace, changed_original,
                     other_computer, killed, rule_6_unreadable_and_ignored):
            part(lab, anna, bob)


run(main)
