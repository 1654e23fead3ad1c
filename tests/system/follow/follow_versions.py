#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""'follow' takes new versions where the copy lies, and served files with their
tree, within its directory and its limit."""
import os
import shutil

from clientlib import (Lab, Staging, check, make_file, restart_without_privileges, run, sha256,
                       wait_for)


def write(top, path, seed, size=20000):
    os.makedirs(os.path.dirname(os.path.join(top, path)), exist_ok=True)
    return make_file(os.path.join(top, path), size, seed)


def arrives(path, original):
    wait_for(lambda: os.path.isfile(path) and sha256(path) == sha256(original), path)


def is_left(member, text):
    wait_for(lambda: text in (member.do('follows')[0]['reason'] or ''), text)


def once_updates_where_it_lies(lab, anna, bob):
    top, copy = lab.path('far'), lab.path('elsewhere', 'far')
    for name in 'ab':
        write(top, name, name)
    anna.do('upload_file %s club' % top)
    bob.do('download_file club far %s/' % lab.path('elsewhere'))
    os.unlink(copy + '/b')
    for seed in 1, 2:
        write(top, 'a', seed)
        anna.do('upload_file %s club' % top)
        bob.stop()
        bob.start()
        bob.do('follow club --once')
        check(sha256(copy + '/a') == sha256(top + '/a'), 'status 0 means that it is here')
    check(os.listdir(copy) == ['a'], 'a deleted file does not come back')
    check(not os.path.exists(bob.home + '/club/far'), 'no second copy is made')
    shutil.rmtree(copy)
    write(top, 'a', 3)
    anna.do('upload_file %s club' % top)
    check('you removed it' in bob.do('follow club --once')[0]['reason']
          and not os.path.exists(copy), 'nor does a deleted folder')


def rule_9_later_versions(lab, anna, bob, into):
    top = lab.path('album')
    for name in 'abc':
        write(top, name, name)
    anna.do('upload_file %s club' % top)
    bob.do('follow club --into %s --max 90000' % into)
    arrives(into + '/album/c', top + '/c')
    write(top, 'a', 1)
    anna.do('upload_file %s club' % top)
    arrives(into + '/album/a', top + '/a')
    wait_for(lambda: bob.do('follows')[0]['used'] == 80000, 'the trash to count')
    old = sha256(top + '/a')
    write(top, 'a', 2)
    anna.do('upload_file %s club' % top)
    is_left(bob, 'would pass --max')
    write(top, 'x/.hook', 3)
    anna.do('upload_file %s club' % top)
    check(sha256(into + '/album/a') == old, 'that version is not taken')
    bob.do('follow club --max 0')
    is_left(bob, '--hidden')
    arrives(into + '/album/a', top + '/a')
    check(sorted(os.listdir(into + '/album')) == list('abc'), 'the hidden file is left out')
    bob.do('follow club --hidden')
    arrives(into + '/album/x/.hook', top + '/x/.hook')


def rule_9_served_tree(lab, anna, bob, into):
    carl = lab.member('carl', 'club', anna)
    top, outside = lab.path('served'), lab.path('outside')
    for path in outside, into + '/mine':
        os.mkdir(path)
    os.symlink(outside, into + '/link')
    write(into, 'mine/own', 1)
    for path in 'trip/day/a.jpg', 'trip/b', 'mine/c', 'link/d', 'album/e':
        write(top, path, path)
    anna.do('serve %s club' % top)
    for path in 'trip/day/a.jpg', 'trip/b':
        arrives(into + '/' + path, top + '/' + path)
    for name in 'mine', 'link', 'album':
        is_left(bob, name + ' exists already')
    check(os.listdir(outside) + os.listdir(into + '/mine') == ['own']
          and not os.path.exists(into + '/album/e'), 'no other directory is entered')
    write(lab.path('of-carl'), 'trip/b', 5)
    carl.do('serve %s club' % lab.path('of-carl'))
    arrives(into + '/trip (carl)/b', lab.path('of-carl', 'trip', 'b'))
    bob.kill()
    bob.start()
    for path in 'trip/b', 'trip/day/new':
        arrives(into + '/' + path, write(top, path, 6))


def ignore_file_is_ours(lab, anna, bob, into):
    top = lab.path('tidy')
    write(top, 'a', 1)
    with open(top + '/.p2pignore', 'w') as f:
        f.write('*.xmp\n')
    bob.do('follow club')
    anna.do('upload_file %s club' % top)
    arrives(into + '/tidy/.p2pignore', top + '/.p2pignore')
    dora = lab.member('dora', 'club', anna)
    dora.do('download_file club tidy')
    dora.stop()


def replaced_while_it_comes(lab, anna, bob, into):
    top = lab.path('slow')
    bob.do('limit down 20K')
    write(top, 'a', 1, 2000000)
    anna.do('upload_file %s club' % top)
    wait_for(lambda: os.path.exists(Staging(into + '/slow')), 'the download to begin')
    write(top, 'a', 2)
    anna.do('upload_file %s club' % top)
    arrives(into + '/slow/a', top + '/a')


def failed_update_is_resumed(lab, anna, bob, into):
    if not restart_without_privileges(bob):
        return
    top = lab.path('locked')
    source = write(top, 'x/a', 1)
    anna.do('upload_file %s club' % top)
    arrives(into + '/locked/x/a', source)
    os.chmod(into + '/locked/x', 0o555)
    write(top, 'x/a', 2)
    anna.do('upload_file %s club' % top)
    wait_for(lambda: sum(line.startswith('*') and 'locked: cannot update' in line
                         for line in bob.log().splitlines()) > 1, 'the update to fail again')
    is_left(bob, 'Permission denied')
    os.chmod(into + '/locked/x', 0o755)
    bob.do('follow club locked --once')
    check(sha256(into + '/locked/x/a') == sha256(source), 'the update goes on')


def main():
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        once_updates_where_it_lies(lab, anna, bob)
        rule_9_later_versions(lab, anna, bob, lab.path('into'))
        rule_9_served_tree(lab, anna, bob, lab.path('into'))
        ignore_file_is_ours(lab, anna, bob, lab.path('into'))
        replaced_while_it_comes(lab, anna, bob, lab.path('into'))
        bob.do('limit down off')
        failed_update_is_resumed(lab, anna, bob, lab.path('into'))


run(main)
