#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Shares and downloads on a disk that is unplugged are away: not offered, not forgotten, and
taken up by themselves when it is back. Nothing is written into the empty mount point."""
import os

from clientlib import Client, Lab, check, make_file, run, sha256, wait_for
from placelib import (bytes_read, enter_namespace, fill, listed, plugged, tree, wait_away,
                      wait_sharing)

LARGE = 12 << 20


def shares(lab: Lab, alice: Client, bob: Client, kind: str) -> None:
    point = lab.path('shares-' + kind)
    film, album = kind + '.mkv', kind + '-album'
    with plugged(lab, kind, point) as disk:
        want = sha256(make_file(os.path.join(point, film), LARGE, kind))
        fill(os.path.join(point, album), {'a': 1000, 'sub/b': 70000})
        for name in film, album:
            alice.do('upload_file %s/%s club' % (point, name))
        told = len(alice.log())
        disk.unplug()
        row = wait_away(alice, film)
        check(row['state'] == 'failed' and point in row['reason'], kind + ': ' + row['reason'])
        wait_away(alice, album)
        wait_for(lambda: '1 more item are unavailable' in alice.log()[told:], 'the notice')
        check(alice.log()[told:].count(' unavailable') == 1, 'one notice covers both')
        wait_for(lambda: listed(bob)[film]['seeders'] == 0, 'it to be listed, but not held')
        for command in 'verify', 'resume', 'open':
            message = alice.ask('%s club %s' % (command, film))['error']['message']
            check(point in message, '%s says: %s' % (command, message))
        alice.refused('verify club ' + film, 'io')
        check(not alice.ask('look club ' + film)['ok'], 'look shows nothing')
        alice.do('clear')
        alice.stop()
        alice.start()
        wait_away(alice, film)
        alice.refused('verify club ' + film, 'io')
        before = bytes_read(alice)
        disk.plug(point)
        wait_sharing(alice, film)
        wait_sharing(alice, album)
        check(alice.do('info club ' + film)['state'] == 'sharing'
              and bytes_read(alice) - before < LARGE // 2, 'mounted late, and nothing is hashed')
        for name in film, album:
            bob.do('download_file club ' + name)
        check(sha256(os.path.join(bob.home, film)) == want, 'it is served again')


def downloads(lab: Lab, alice: Client, bob: Client, name: str, words: str = '',
              is_killed: bool = True) -> None:
    point = lab.path('target-' + name)
    source = fill(lab.path(name), {'d%d/f%d' % (i % 5, i): 100000 for i in range(30)})
    alice.do('upload_file %s club' % source)
    with plugged(lab, 'bind', point) as disk:
        bob.do('limit down 100K')
        bob.send('download_file club %s %s/ %s' % (name, point, words))
        wait_for(lambda: len(tree(point)) > 1, 'the download to begin')
        disk.unplug()
        wait_for(lambda: name + ' is unavailable' in bob.log(), 'the notice')
        if is_killed:
            bob.kill()
        else:
            bob.process.terminate()
            message = bob.answer()['error']['message']
            check(point in message and 'the same command' in message, 'stopped: ' + message)
            bob.process.wait()
        bob.start()
        bob.do('limit down off')
        wait_away(bob, name)
        bob.send('download_file club %s %s/ %s' % (name, point, words))
        wait_for(lambda: bob.log().count('no disk is mounted at ' + point) >= 2, 'the reason')
        check(os.listdir(point) == [], 'the mount point stays empty')
        disk.plug(point)
        check(bob.answer()['ok'], 'the waiting command ends when the disk is back')
        found = tree(os.path.join(point, name))
        check(found.items() <= tree(source).items() and len(found) == (12 if words else 30),
              'with all files')


def sent_elsewhere(lab: Lab, alice: Client, bob: Client) -> None:
    source = make_file(lab.path('song'), 100000)
    alice.do('upload_file %s club' % source)
    with plugged(lab, 'bind', lab.path('stick')) as disk:
        bob.do('download_file club song %s/' % disk.point)
        disk.unplug()
        bob.do('download_file club song %s/' % lab.path('other'))
        check(sha256(lab.path('other', 'song')) == sha256(source),
              'what is on an unplugged disk can be downloaded to another place')


def main() -> None:
    with Lab() as lab:
        alice = lab.member('alice', 'club')
        bob = lab.member('bob', 'club', alice)
        shares(lab, alice, bob, 'bind')
        downloads(lab, alice, bob, 'whole')
        downloads(lab, alice, bob, 'part', '--only d1 --only d2')
        downloads(lab, alice, bob, 'stopped', is_killed=False)
        sent_elsewhere(lab, alice, bob)
        shares(lab, alice, bob, 'exfat')


enter_namespace()
run(main)
