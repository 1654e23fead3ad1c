#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What the releases from 0.2 on stored of the group "lab" opens whole and goes on
(tests/data/make-disk-sample.py tells what that is). As after an upgrade in place, inodes and change
times are those that the release saw."""
import json
import os
import shlex
import subprocess

import linklib
from clientlib import DEADLINE, Staging, check, make_file, run, sha256, wait_for
from placelib import enter_namespace, tree, wait_sharing
from samplelib import DISK_SAMPLES, DiskLab, expect, stamps, touched


def same_tree(lab, copy, name):
    check(tree(copy) == tree(lab.path('files', name))
          and not any(map(os.path.exists, (copy + '.part', Staging(copy)))), copy + ' is whole')


def profiles_alone(lab, facts):
    for name in 'alice', 'bob', 'carol':
        client = lab.person(name)
        expect(client, facts[name], is_alone=True)
        client.stop()


def nothing_is_hashed(lab, facts):
    before = stamps(lab.path('files'), lab.path('into'))
    profiles_alone(lab, facts)
    tracker = lab.server('tracker').start()
    check(tracker.order('state-hash') == facts['state'], "the tracker's state")
    alice = lab.person('alice')
    expect(alice, facts['alice'])
    check({row['name'] for row in alice.do('list_files lab') if row['watched']}
          == {'album', 'diary.bin'}, 'the watches')
    # These answer after a whole scan.
    alice.do('upload_file %s lab' % lab.path('files', 'album'))
    check(alice.do('changes lab diary.bin') == alice.do('changes lab season') == [], 'no changes')
    expect(alice, {'list_files lab': facts['alice']['list_files lab']})
    check(touched(before) == [], 'no file was hashed: %s' % touched(before))
    alice.do('verify lab diary.bin')
    wait_for(lambda: touched(before) == [lab.path('files', 'diary.bin')], 'a reading to show')
    alice.stop()


def half_in_place(lab):
    """Nobody else is online."""
    dave = lab.person('dave')
    wait_sharing(dave, 'papers')
    same_tree(lab, dave.home + '/papers', 'papers')
    rows = dave.do('trash')
    check(len({sha256(row['place']) for row in rows} - set(tree(dave.home).values())) == 6
          == len(rows), 'each old paper is in the trash')
    dave.stop()


def half_downloaded(lab):
    carol = lab.person('carol')
    copy = carol.home + '/season'
    old, inode = sha256(copy + '/second.bin'), os.stat(copy + '/first.bin').st_ino
    wait_for(lambda: carol.transfer('season')['state'] == 'waiting', 'the update to wait')
    before = carol.transfer('season')
    carol.do('limit down none')
    alice = lab.person('alice')
    wait_sharing(carol, 'season')
    came = carol.transfer('season')['total_down'] - before['total_down']
    check(0 < came == before['size'] - before['have'] < os.path.getsize(copy + '/second.bin'),
          'only the missing %d bytes came' % came)
    same_tree(lab, copy, 'season')
    check(os.stat(copy + '/first.bin').st_ino == inode, 'the unchanged file stays')
    check([sha256(row['place']) for row in carol.do('trash')] == [old], 'the old one is trash')
    carol.stop()
    return alice


def trash(lab, facts, bob):
    for name in 'one.bin', 'two.bin':
        bob.do('restore %s %s' % (lab.path('into', 'album', name), lab.path(name)))
        check(sha256(lab.path(name)) == facts['first album'][name], name + ' is restored')
    check(bob.do('trash') == [], 'the trash is empty')


def arrives(lab, name, original):
    path = lab.path('into', name)
    wait_for(lambda: os.path.isfile(path) and sha256(path) == sha256(original), name)


def rules_and_watches(lab, bob):
    for name in 'papers/5.bin', 'season/second.bin':  # published while he was off
        arrives(lab, name, lab.path('files', name))
    inode = os.stat(lab.path('into/album/one.bin')).st_ino
    os.remove(lab.path('files/album/deep/three.bin'))
    changes = {'album/deep/new.bin': '', 'diary.bin': '', 'sub/b.bin': 'public', 'c.bin': 'public'}
    paths = {name: make_file(lab.path('files', top, name), 5000, name)
             for name, top in changes.items()}
    for name, path in paths.items():
        arrives(lab, name, path)
    wait_for(lambda: not os.path.exists(lab.path('into/album/deep/three.bin')), 'the removal')
    wait_for(lambda: bob.do('follows')[0]['pending'] == 0, 'the rule to rest')
    same_tree(lab, lab.path('into', 'album'), 'album')
    check(os.stat(lab.path('into/album/one.bin')).st_ino == inode, 'the unchanged file stays')
    check(sorted(os.listdir(lab.path('into')))
          == ['a.bin', 'album', 'c.bin', 'diary.bin', 'papers', 'season', 'sub'],
          'there is no second copy, and the removed item does not come back')


def links(lab, made):
    words = shlex.split(made['file']['curl'])
    subprocess.run([words[0], '-q', '-s', '--noproxy', '*', *words[1:]], cwd=lab.dir, check=True,
                   timeout=DEADLINE)
    check(sha256(lab.path('diary.bin')) == sha256(lab.path('files', 'diary.bin')),
          'a link gives the newest version, under the pinned key')
    with open(lab.path('files/album/deep/new.bin'), 'rb') as f:
        check(linklib.get(made['folder']['url'] + 'deep/new.bin').body == f.read(),
              'the link to a folder')
    page = linklib.get(made['group']['url']).body
    check(b'album' in page and b'season' not in page, 'the link to the group covers what it did')
    check(linklib.get(made['ended']['url']).status == 404, 'an ended link stays so')


def story(archive):
    with DiskLab(archive) as lab:
        with open(lab.path('facts.json')) as f:
            facts = json.load(f)
        served = {path: stamp for path, stamp in stamps(lab.dir).items() if path.endswith('/a.bin')}
        nothing_is_hashed(lab, facts)
        half_in_place(lab)
        half_downloaded(lab)
        bob = lab.person('bob')
        trash(lab, facts, bob)
        rules_and_watches(lab, bob)
        check(len(served) == 2 and touched(served) == [], 'nobody has read the unchanged a.bin')
        links(lab, facts['links'])
        for client in lab.clients:
            check('damaged' not in client.log(), client.name + ' found no damage')


def main():
    for release, archive in DISK_SAMPLES.items():
        print('the sample of ' + release)
        story(archive)


enter_namespace()
run(main)
