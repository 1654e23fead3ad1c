#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What the user has changed in a download is noticed, outlasts `remove`, and does not stand in the
way of a clean copy."""
import os
import shutil

from clientlib import Client, Lab, check, make_file, run, sha256, wait_for
from placelib import fill, mounts, plugged, tree, try_namespace


def append(path: str) -> None:
    with open(path, 'a') as f:
        f.write('mine')


def fetch(alice: Client, bob: Client, source: str, to: str = '') -> str:
    name = os.path.basename(source)
    alice.do('upload_file %s club' % source)
    bob.do('download_file club %s %s/' % (name, to or bob.home))
    return os.path.join(to or bob.home, name)


@mounts
def same_stamp(lab: Lab, alice: Client, bob: Client) -> None:
    with plugged(lab, 'exfat', lab.path('stick')) as disk:
        top = fetch(alice, bob, fill(lab.path('pair'), {'edited': 5000, 'ours': 5000}), disk.point)
        status = os.stat(top + '/edited')
        with open(top + '/edited', 'r+b') as f:
            f.write(b'mine')
        os.utime(top + '/edited', ns=(status.st_atime_ns, status.st_mtime_ns))
        bob.do('remove club pair')
        check(list(tree(top)) == ['edited'], 'an edit that keeps size and mtime stays on exFAT')


def links(lab: Lab, alice: Client, bob: Client) -> None:
    source = fill(lab.path('linked'), {'file': 10, 'other': 10, 'sub/x': 10})
    for name in 'ours', 'bent':
        os.symlink('file', os.path.join(source, name))
    top = fetch(alice, bob, source)
    single = fetch(alice, bob, make_file(lab.path('single'), 10))
    whole = fetch(alice, bob, fill(lab.path('whole'), {'x': 10}))
    mine = [top + '/file', top + '/bent', top + '/sub', single, whole]
    for i, path in enumerate(mine):
        os.rename(path, lab.path('moved%d' % i))
        os.symlink(lab.path('moved%d' % i), path)
    for name in 'linked', 'single', 'whole':
        bob.do('remove club ' + name)
    lost = [path for path in mine if not os.path.islink(path)]
    check(not lost, 'links of the user stay: %s' % lost)
    check(sorted(os.listdir(top)) == ['bent', 'file', 'sub'], 'our own link and file go')
    check(os.path.exists(top + '/sub/x') and os.path.exists(whole + '/x'), 'no link is followed')


def once_empty(lab: Lab, alice: Client, bob: Client) -> None:
    paths = {'blank': fetch(alice, bob, make_file(lab.path('blank'), 0)),
             'mixed': fetch(alice, bob, fill(lab.path('mixed'), {'a': 10, 'e': 0})) + '/e'}
    for name, path in paths.items():
        append(path)
        bob.refused('download_file club ' + name, 'verify')
        bob.refused('verify club ' + name, 'verify')
    wait_for(lambda: bob.transfer('mixed')['state'] == 'sharing', 'the rest to be offered')
    check('changed on disk: e;' in bob.transfer('mixed')['reason'], 'the file is named')
    bob.kill()
    bob.start()
    for name, path in paths.items():
        wait_for(lambda: 'changed' in bob.do('info club ' + name).get('reason', ''), 'the change')
        os.truncate(path, 0)
        bob.do('verify club ' + name)
        check(not bob.transfer(name).get('reason'), name + ' is right again when it is empty')


def clean_copy(lab: Lab, alice: Client, bob: Client) -> None:
    song, album = make_file(lab.path('song'), 9000), fill(lab.path('album'), {'a': 10, 'b': 10})
    changed = [fetch(alice, bob, song), fetch(alice, bob, album) + '/a']
    for path, name in zip(changed, ('song', 'album')):
        append(path)
        mine = sha256(path)
        row, = bob.do('download_file club %s %s/' % (name, lab.path('fresh')))
        check(sha256(path) == mine and row['path'] == lab.path('fresh', name),
              'the changed %s stays, and the new one is shared' % name)
    check(sha256(lab.path('fresh', 'song')) == sha256(song)
          and tree(lab.path('fresh', 'album')) == tree(album), 'the copies are clean')


def receipt(lab: Lab, alice: Client, bob: Client) -> None:
    path = fetch(alice, bob, make_file(lab.path('film'), 90000))
    before = bob.transfer('film')
    bob.stop()
    moved = shutil.move(path, fill(lab.path('films'), {'other': 1}))
    bob.start()
    bob.do('upload_file %s club' % moved)
    bob.stop()
    bob.start()
    after = bob.transfer('film')
    check(after['path'] == moved and 'alice' in (after.get('givers') or '')
          and after['took_ms'] == before['took_ms'], 'a moved download keeps its receipt')


def main() -> None:
    with Lab() as lab:
        alice = lab.member('alice', 'club')
        bob = lab.member('bob', 'club', alice)
        for story in links, once_empty, clean_copy, receipt, same_stamp:
            story(lab, alice, bob)


try_namespace()
run(main)
