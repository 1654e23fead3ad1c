#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A damaged copy gives its intact pieces, and is repaired from only the blocks that differ.
With the argument "full" the file with flipped bytes has 2 GiB."""
import os
import random
import signal
import sys
from typing import Iterable, List

from clientlib import (Client, Lab, Staging, check, freeze, make_file, restart_without_privileges,
                       run, sha256, wait_for)
from placelib import fill, listed, tree
from profilelib import journal_size, rows
from samplelib import restart_decaying

MIB = 1 << 20
BLOCK = 16384


def flip(path: str, offsets: Iterable[int]) -> None:
    with open(path, 'r+b') as f:
        for offset in offsets:
            byte = os.pread(f.fileno(), 1, offset)
            os.pwrite(f.fileno(), bytes([byte[0] ^ 0xff]), offset)


def intact_pieces_are_given(lab: Lab, alice: Client, bob: Client, carol: Client) -> None:
    os.mkdir(lab.path('archive'))
    source = make_file(lab.path('archive', 'film'), 8 * MIB)
    alice.do('serve %s club' % lab.path('archive'))
    bob.do('download_file club film')
    flip(bob.home + '/film', range(MIB, 4 * MIB, BLOCK))
    freeze(alice.process)  # an origin waits for a slow holder only briefly
    carol.send('download_file club film')
    wait_for(lambda: journal_size(carol) > 64, 'a piece of the damaged holder')
    alice.process.send_signal(signal.SIGCONT)
    check(carol.answer()['ok'], 'the download ends')
    check(sha256(carol.home + '/film') == sha256(source), 'the copy is right')
    givers = [row.get('from') for row in carol.do('pieces club film')]
    eighth = len(givers) // 8
    check(set(givers[eighth:4 * eighth]) == {'alice'}, 'the origin gives the damaged pieces')
    check('bob' in givers, 'the damaged holder gives others, though it learns of it only now')
    check('bad data' not in carol.log(), 'and no bad byte')


def flipped_bytes(lab: Lab, alice: Client, bob: Client, carol: Client) -> None:
    size = 2048 * MIB if sys.argv[1:] == ['full'] else 32 * MIB
    source = make_file(lab.path('image'), size, 2)
    right = sha256(source)
    alice.do('upload_file %s club' % source)
    bob.do('download_file club image')
    copy = bob.home + '/image'
    dice = random.Random(1)
    flip(copy, [n * BLOCK + dice.randrange(BLOCK) for n in dice.sample(range(size // BLOCK), 100)])
    damaged = sha256(copy)
    carol.do('download_file club image')
    check(sha256(carol.home + '/image') == right, 'no receiver takes a flipped byte')
    bob.refused('verify club image', 'verify')
    check(sha256(copy) == damaged, 'a change with a new stamp is not repaired unasked')
    bob.do('verify club image --repair')
    check(sha256(copy) == right, 'the repair finds all')
    fetched = size - bob.transfer('image')['reused']
    check(fetched == 100 * BLOCK, '100 blocks are fetched: %d bytes' % fetched)
    check(damaged in trashed(bob), 'the old content is in the trash')
    flip(source, [0])
    alice.refused('verify club image --repair', 'invalid')
    os.remove(copy)
    bob.do('verify club image --repair')
    check(sha256(copy) == right, 'a copy that is gone is downloaded again')


def told_once(lab: Lab, alice: Client) -> None:
    """An idle item is checked as it is opened, and then again for `verify`."""
    for name, notice in ('edited', 'edited: 1 piece on disk'), ('touched', 'touched is verified'):
        path = make_file(lab.path(name), 3 * BLOCK, name)
        alice.do('upload_file %s club' % path)
        flip(path, [0] if name == 'edited' else [0, 0])
        alice.ask('verify club ' + name)
        alice.do('whoami')
        check(alice.log().count(notice) == 1, 'verify says once: ' + notice)


def trashed(client: Client) -> List[str]:
    return [sha256(row['place']) for row in client.do('trash')]


def changed_folder(lab: Lab, alice: Client, bob: Client) -> None:
    source = fill(lab.path('album'), {'cut': MIB, 'grown': 70000, 'sub/gone': 500, 'empty': 0,
                                      'same': 9000})
    alice.do('upload_file %s club' % source)
    bob.do('download_file club album')
    top = bob.home + '/album'
    os.truncate(top + '/cut', MIB // 2 + 5)
    os.truncate(top + '/grown', 80000)
    os.remove(top + '/sub/gone')
    os.remove(top + '/empty')
    make_file(top + '/own', 10)
    same = os.stat(top + '/same')
    bob.do('verify club album --repair')
    os.remove(top + '/own')
    check(tree(top) == tree(source), 'cut, grown and deleted files are right again')
    check(os.stat(top + '/same').st_ctime_ns == same.st_ctime_ns, 'an intact file is not touched')
    check(bob.transfer('album')['reused'] == MIB // 2 + 70000, 'what was left of them is reused')
    bob.do('verify club album --repair')
    bob.do('verify club album')


def changed_blocks_travel(lab: Lab, alice: Client, bob: Client) -> None:
    source = make_file(lab.path('disk'), 8 * MIB + 100, 3)
    alice.do('upload_file %s club' % source)
    bob.do('download_file club disk')
    flip(source, [0, 5 * BLOCK, 3 * MIB])
    with open(source, 'ab') as f:
        f.write(b'x' * MIB)
    alice.do('upload_file %s club' % source)
    bob.do('download_file club disk')
    check(sha256(bob.home + '/disk') == sha256(source), 'the next version is right')
    check(bob.transfer('disk')['reused'] == 8 * MIB - 3 * BLOCK, 'only changed blocks travel')


def repair_during_an_update(lab: Lab, alice: Client, bob: Client) -> None:
    source = fill(lab.path('diary'), {'edited': 100, 'grows': 100})
    alice.do('upload_file %s club' % source)
    bob.do('download_file club diary')
    make_file(bob.home + '/diary/edited', 100, 'mine')
    alice.do('upload_file %s club' % fill(source, {'grows': 200}))
    alice.do('stop_share club diary')
    bob.do('follow club diary')
    wait_for(lambda: os.path.exists(Staging(bob.home + '/diary')), 'the update to begin')
    bob.send('verify club diary --repair')
    wait_for(lambda: 'diary waits' in bob.log(), 'the repair to wait for it')
    alice.do('resume club diary')
    check(bob.answer()['ok'] and tree(bob.home + '/diary') == tree(source),
          'a repair that waited for an update still repairs')
    bob.do('unfollow club diary')


def repair_that_failed_once(lab: Lab, alice: Client) -> None:
    fred = lab.member('fred', 'club', alice)
    source = fill(lab.path('scans'), {'a': 100, 'sub/b': 100, 'sub/c': 100})
    alice.do('upload_file %s club' % source)
    fred.do('download_file club scans')
    restart_without_privileges(fred)
    top = fred.home + '/scans'
    os.truncate(top + '/sub/b', 0)
    os.chmod(top + '/sub', 0)
    check(not fred.ask('verify club scans --repair')['ok'], 'a repair fails in a closed folder')
    os.chmod(top + '/sub', 0o755)
    fred.do('list')
    fred.stop()
    fred.start()
    wait_for(lambda: fred.ask('verify club scans --repair')['ok'], 'the next repair')
    check(tree(top) == tree(source), 'it succeeds only when the copy is whole')

    os.truncate(top + '/a', 0)
    alice.do('upload_file %s club' % fill(source, {'new': 1}))
    wait_for(lambda: listed(fred)['scans']['update'], 'the next version')
    check("'get'" in fred.refused('verify club scans --repair', 'not_found'),
          'it does not wait for a version that nobody offers')
    fred.do('list')  # its last command gives the exit status


def rule_10_decay(lab: Lab, alice: Client) -> None:
    dora = lab.member('dora', 'club', alice)
    erin = lab.member('erin', 'club', alice)
    source = fill(lab.path('letters'), {'rots': 300000, 'edited': 100, 'deleted': 100})
    erin.do('upload_file %s club' % source)
    dora.do('download_file club letters')
    top = dora.home + '/letters'
    mine = sha256(make_file(top + '/edited', 100, 9))
    os.remove(top + '/deleted')
    dora.refused('verify club letters', 'verify')
    wait_for(lambda: b'scrub' in rows(dora, 'meta'), 'the first look')
    inode = os.stat(top + '/rots').st_ino
    os.symlink(top + '/rots', lab.path('dora.rot'))
    erin.do('stop_share club letters')
    restart_decaying(lab, dora, 31)
    wait_for(lambda: 'has bit rot' in dora.log(), 'the background check')
    wait_for(lambda: os.path.exists(Staging(top)), 'the repair to begin')
    dora.stop()
    dora.start()
    erin.do('resume club letters')
    wait_for(lambda: os.stat(top + '/rots').st_ino != inode, 'the repair, after a restart')
    os.remove(lab.path('dora.rot'))
    check(sha256(top + '/rots') == sha256(source + '/rots'), 'decay is repaired unasked')
    wait_for(lambda: [row['path'] for row in dora.do('trash')] == [top + '/rots'], 'the trash')
    check(sha256(top + '/edited') == mine and sorted(os.listdir(top)) == ['edited', 'rots'],
          'what the user changed or deleted stays so')

    restart_decaying(lab, erin, 0)
    os.symlink(source + '/rots', lab.path('erin.rot'))
    inode = os.stat(source + '/rots').st_ino
    erin.refused('verify club letters', 'verify')
    wait_for(lambda: 'has bit rot' in erin.log(), 'the owner of an original to be told')
    check(erin.transfer('letters')['have'] == 200, 'the decayed file is not offered')
    check(os.stat(source + '/rots').st_ino == inode, 'and not replaced')


def main() -> None:
    with Lab() as lab:
        alice = lab.member('alice', 'club')
        bob = lab.member('bob', 'club', alice)
        carol = lab.member('carol', 'club', alice)
        told_once(lab, alice)
        intact_pieces_are_given(lab, alice, bob, carol)
        changed_blocks_travel(lab, alice, bob)
        flipped_bytes(lab, alice, bob, carol)
        changed_folder(lab, alice, bob)
        repair_during_an_update(lab, alice, bob)
        rule_10_decay(lab, alice)
        repair_that_failed_once(lab, alice)


run(main)
