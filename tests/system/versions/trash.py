#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The trash of updates, also on a small disk of its own, which needs root."""
import os
import subprocess
import sys

from clientlib import Lab, Staging, check, make_file, run, sha256, wait_for
from placelib import tree

MIB = 1 << 20


def rule_3_trash_and_restore(lab, anna, bob, directory, name):
    source, copy = lab.path(name), os.path.join(directory, name)
    os.mkdir(source)
    old = [sha256(make_file(source + '/' + one, 40000, one)) for one in 'abc']
    anna.do('upload_file %s club' % source)
    bob.do('download_file club %s %s' % (name, copy))
    make_file(source + '/a', 40000, 'new')
    os.remove(source + '/b')
    anna.do('upload_file %s club' % source)
    bob.do('download_file club ' + name)
    rows = bob.do('trash')
    check([row['path'] for row in rows] == [copy + '/a', copy + '/b'], 'both are in the trash')
    check(all(os.stat(row['place']).st_dev == os.stat(copy).st_dev
              and not row['place'].startswith(copy + '/') for row in rows),
          'on the same file system, outside the item')
    check(not bob.ask('upload_file %s club' % rows[0]['place'])['ok'], 'it cannot be shared')
    check(not bob.ask('restore %s/a' % copy)['ok'], 'restore overwrites nothing')
    bob.do('restore %s/a %s' % (copy, lab.path(name + '-a')))
    bob.do('restore %s/b' % copy)
    check([sha256(lab.path(name + '-a')), sha256(copy + '/b')] == old[:2], 'both are back')
    check(bob.do('trash') == [], 'and have left the trash')
    os.rename(source + '/c', source + '/d')
    anna.do('upload_file %s club' % source)
    bob.do('download_file club ' + name)
    check(bob.do('trash') == [] and not os.path.exists(Staging(copy)), 'a rename leaves nothing')


def names_as_people_type_them(lab, anna, bob):
    source, copy = lab.path('names'), lab.path('got', 'names')
    typed = {'Gr\udcfcn': 'Gr\xfcn', 'wei\udcdf': 'wei\ufffd', 'cafe\u0301': 'caf\xe9'}
    os.mkdir(source)
    for name in ['stays', *typed]:
        make_file(source + '/' + name, 10, ascii(name))
    anna.do('upload_file %s club' % source)
    bob.do('download_file club names ' + copy)
    for name in typed:
        os.remove(source + '/' + name)
    anna.do('upload_file %s club' % source)
    bob.do('download_file club names')
    check(copy + '/caf' in bob.refused('restore names/caf\xe9', 'not_found'),
          'a path from another directory gets the right one named')
    for name in typed:
        bob.do('restore %s/%s' % (copy, typed[name]))
        check(os.path.exists(copy + '/' + name), ascii(name) + ' is back')


def emptied_and_thinned(lab, anna, bob):
    source, copy = lab.path('logs'), lab.path('got', 'logs')
    os.mkdir(source)
    for version in range(7):
        make_file(source + '/log', MIB + 1, version)
        anna.do('upload_file %s club' % source)
        bob.do('download_file club logs %s/' % lab.path('got'))
    check(len(bob.do('trash')) == 3, 'of a burst the first and the last content stay')
    refusal = bob.ask('restore ' + copy)
    check(not refusal['ok'] and 'older_in_trash' not in str(refusal),
          'a refused restore does not speak of restored content')
    check('older_in_trash' in str(bob.ask('restore %s %s' % (copy, lab.path('back')))),
          'restore says that there are older ones')
    own = sha256(make_file(copy + '/log', MIB + 1, 'my own'))
    bob.do('verify club logs --repair')
    bob.refused('trash --empty ' + lab.path('elsewhere'), 'not_found')
    bob.refused('trash ' + copy, 'usage')
    spared = bob.do('trash --empty ' + copy)
    check([sha256(row['place']) for row in spared] == [own] and len(bob.do('trash')) == 1,
          'emptying spares and names what the user wrote')
    check(spared[0]['until'] == bob.do('trash')[0]['until'], 'with the date that the list gives')
    check(bob.do('trash --empty --all') == [] == bob.do('trash'), '--all takes that too')


def rule_3_no_room(lab, anna, bob, small):
    def publish(seed):
        anna.do('upload_file %s club' % make_file(lab.path('film'), 3 * MIB, seed))
    for seed in 1, 2:
        publish(seed)
        bob.do('download_file club film %s/' % small)
    publish(3)
    bob.send('download_file club film')
    wait_for(lambda: 'the trash uses' in bob.log(), 'the update pauses and says why')
    bob.kill()
    check(len(tree(small + '/.p2ptui-trash')) == 1, 'the trash is still there')
    bob.options = [*bob.options, '--set', 'download.trash-yields=on']
    bob.start()
    bob.do('login bob')
    bob.do('download_file club film')
    check(sha256(small + '/film') == sha256(lab.path('film')), 'the oldest trash makes room')


def main():
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        rule_3_trash_and_restore(lab, anna, bob, lab.path('got'), 'near')
        names_as_people_type_them(lab, anna, bob)
        emptied_and_thinned(lab, anna, bob)
        small = lab.path('small')
        os.mkdir(small)
        if subprocess.call(['mount', '-t', 'tmpfs', '-o', 'size=8m', 'tmpfs', small]):
            print('only root can mount a tmpfs')
            sys.exit(77)
        try:
            rule_3_trash_and_restore(lab, anna, bob, small, 'far')
            rule_3_no_room(lab, anna, bob, small)
        finally:
            subprocess.call(['umount', '-l', small])


run(main)
