#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Files that were deleted, moved or touched: each answer rests on a look at the disk."""
import os
import shutil
import subprocess

from clientlib import (BUILD, Client, Lab, Staging, allow_inspection, check, make_file, run, sha256,
                       wait_for)
from placelib import bytes_read, fill, tree, wait_away, wait_sharing

ALBUM = {'a.jpg': 100000, 'empty': 0, 'sub/b.jpg': 300000, 'sub/c.txt': 10}
LARGE = 16 << 20


def downloaded_again(lab: Lab, alice: Client, bob: Client) -> None:
    source, here = fill(lab.path('album'), ALBUM), bob.home + '/album'
    alice.do('upload_file %s club' % source)
    bob.do('download_file club album')
    for gone in ['a.jpg'], ['empty'], ['sub/b.jpg', 'sub/c.txt'], list(ALBUM):
        for name in gone:
            os.remove(os.path.join(here, name))
        bob.do('download_file club album')
        check(tree(here) == tree(source), 'deleted and asked for again: %s' % gone)
    os.remove(here + '/a.jpg')
    bob.refused('verify club album', 'verify')
    bob.do('download_file club album')
    check(tree(here) == tree(source), 'also after verify has found it missing')
    shutil.rmtree(here)
    for _ in 'finds it missing', 'knows it':
        bob.refused('verify club album', 'io')
    bob.do('download_file club album')
    check(tree(here) == tree(source), 'the whole folder')
    os.rename(here, here + '-mine')
    bob.do('download_file club album %s/' % lab.path('elsewhere'))
    check(tree(lab.path('elsewhere', 'album')) == tree(source) == tree(here + '-mine'),
          'moved, and asked for in another place')


def folder_deleted_half_way(lab: Lab, alice: Client, bob: Client) -> None:
    source = make_file(lab.path('film'), 3000000)
    alice.do('upload_file %s club' % source)
    bob.do('limit down 100K')
    bob.send('download_file club film %s/' % lab.path('first'))
    wait_for(lambda: os.path.exists(Staging(lab.path('first', 'film'))), 'the download to begin')
    bob.kill()
    shutil.rmtree(lab.path('first'))
    bob.start()
    bob.do('limit down off')
    bob.do('download_file club film %s/' % lab.path('second'))
    check(sha256(lab.path('second', 'film')) == sha256(source), 'it can be sent elsewhere')


def answers(lab: Lab, alice: Client, bob: Client) -> None:
    path = lab.path('note.txt')
    with open(path, 'w') as f:
        f.write('a note\n')
    alice.do('upload_file %s club' % path)
    for command in 'info', 'why', 'open', 'verify', 'resume':
        os.rename(path, path + '~')
        reply = alice.ask(command + ' club note.txt')
        said = reply['result']['reason'] if reply['ok'] else reply['error']['message']
        check(path + ' is missing' in said, '%s: %s' % (command, said))
        wait_away(alice, 'note.txt')
        alice.refused('verify club note.txt', 'io')
        os.rename(path + '~', path)
        if command != 'info':  # or it comes back by itself
            alice.do('resume club note.txt')
        wait_sharing(alice, 'note.txt')
    bob.do('download_file club note.txt')
    alice.stop()
    os.rename(path, path + '~')
    alice.start()
    wait_away(alice, 'note.txt')


def shared_again(lab: Lab, alice: Client, bob: Client) -> None:
    top = fill(lab.path('old', 'photos'), {'large': LARGE, 'sub/small': 10})
    want = tree(top)
    first, = alice.do('upload_file %s club' % top)
    os.rename(lab.path('old'), lab.path('new'))
    before = bytes_read(alice)
    row, = alice.do('upload_file %s club' % lab.path('new', 'photos'))
    check(row['path'] == lab.path('new', 'photos') and row['hash'] == first['hash'],
          'a moved folder takes its new path')
    os.rename(lab.path('new', 'photos'), lab.path('new', 'holiday'))
    alice.do('upload_file %s club' % lab.path('new', 'holiday'))
    check(bytes_read(alice) - before < LARGE // 2, 'neither move nor rename is hashed')
    for name in 'photos', 'holiday':
        bob.do('download_file club ' + name)
        check(tree(bob.home + '/' + name) == want, name + ' is served from the new path')

    path = make_file(lab.path('old.bin'), 100000, 'moved')
    alice.do('upload_file %s club' % path)
    os.rename(path, lab.path('new', 'old.bin'))
    make_file(path, 100, 'another')
    row, = alice.do('upload_file %s club' % lab.path('new', 'old.bin'))
    check(row['path'] == lab.path('new', 'old.bin'), 'a moved file, whose old name is taken')
    shutil.copy2(lab.path('new', 'old.bin'), lab.path('old.bin'))
    row, = alice.do('upload_file %s club' % path)
    check(row['path'] == lab.path('new', 'old.bin'), 'a second copy changes nothing')


def shared_while_wanted(lab: Lab, alice: Client, bob: Client) -> None:
    top = fill(lab.path('desk', 'taxes'), {'a.pdf': 5000, 'sub/b.pdf': 10})
    want = tree(top)
    alice.do('upload_file %s club' % top)
    os.rename(lab.path('desk'), lab.path('drawer'))
    subprocess.run([os.path.join(BUILD, 'p2ptui'), '--config', lab.config, '--state-dir',
                    alice.state, '--timeout', '1', '-c',
                    'download_file club taxes %s/' % alice.home],
                   stdin=subprocess.DEVNULL, capture_output=True)
    wait_for(lambda: alice.do('info club taxes').get('cause') == 'no_holder', 'it to wait')
    row, = alice.do('upload_file %s club' % lab.path('drawer', 'taxes'))
    check(row['path'] == lab.path('drawer', 'taxes'), 'a whole copy replaces an empty download')
    bob.do('download_file club taxes')
    check(tree(bob.home + '/taxes') == want, 'and is served')


def ctimes(lab: Lab, alice: Client, bob: Client) -> None:
    paths = [make_file(lab.path(name), 200000, name) for name in ('touched', 'edited')]
    for path in paths:
        alice.do('upload_file %s club' % path)
    os.chmod(paths[0], 0o600)
    os.link(paths[0], lab.path('link'))
    bob.do('download_file club touched')
    check(sha256(bob.home + '/touched') == sha256(paths[0]), 'chmod and link end no share')
    status = os.stat(paths[1])
    with open(paths[1], 'r+b') as f:
        f.write(b'edit')
    os.utime(paths[1], ns=(status.st_atime_ns, status.st_mtime_ns))
    wait_for(lambda: 'changed' in alice.do('info club edited').get('reason', ''),
             'the edit that keeps size and mtime')


def main() -> None:
    allow_inspection()
    with Lab() as lab:
        alice = lab.member('alice', 'club')
        bob = lab.member('bob', 'club', alice)
        for story in (downloaded_again, folder_deleted_half_way, answers, shared_again,
                      shared_while_wanted, ctimes):
            story(lab, alice, bob)


run(main)
