#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Versions of a folder so large that its manifest and stamps are stored in chunks, and its bitfield
travels as ranges."""
import contextlib
import os
import random
import sys
from pathlib import Path

from clientlib import Failure, Lab, Staging, check, run, wait_for
from profilelib import CHUNKED_FILES, change, chunked_tables, database, rows
from releaselib import release_build
from samplelib import killat

DOWNLOAD = 'download_file lab album'
CHUNK_ID = 20


class Album:
    def __init__(self, lab: Lab) -> None:
        self.lab = lab
        self.anna = lab.member('anna', 'lab')
        self.bob = lab.member('bob', 'lab', self.anna)
        self.source, self.copy = Path(lab.path('album')), Path(self.bob.home, 'album')
        self.source.mkdir()
        for number in range(CHUNKED_FILES):
            (self.source / str(number)).write_text(str(number))
        self.publish('first')
        self.bob.do(DOWNLOAD)

    def publish(self, name: str) -> None:
        (self.source / name).write_text('new ' + name)
        self.anna.do('upload_file %s lab' % self.source)

    def has(self, name: str) -> bool:
        return (self.copy / name).exists() and (self.copy / name).read_text() == 'new ' + name

    def check_chunks(self, what: str) -> None:
        """It stops the follower."""
        self.bob.do('verify lab album')
        self.bob.stop()
        stored = rows(self.bob, 'copies')
        lists = b''.join(value for key, value in stored.items() if key[:1] == b'y')
        check(chunked_tables(self.bob) == {'manifests', 'stamps'}
              and {lists[at:at + CHUNK_ID] for at in range(0, len(lists), CHUNK_ID)}
              == {key[1:] for key in stored if key[:1] == b'x'},
              what + ': no chunk is missing or left over')


def kills(album: Album) -> None:
    bob, plan = album.bob, album.lab.path('killat')
    dice = random.Random(int(os.environ.get('P2P_TEST_SEED', 1)))
    bob.stop()
    bob.prefix = killat(album.lab) + ['KILLAT_FILE=' + plan]
    interrupted = 0
    with open(plan, 'wb', 0) as f:
        f.write(bytes(8))
        bob.start()
        for number in range(6):
            album.publish('%da' % number)
            bob.do('list_files lab')
            write = 40 * number + dice.randint(1, 40)
            os.pwrite(f.fileno(), write.to_bytes(8, sys.byteorder), 0)
            interrupted += 1
            with contextlib.suppress(Failure, BrokenPipeError):
                bob.ask(DOWNLOAD)
                interrupted -= 1
            bob.kill()
            os.pwrite(f.fileno(), bytes(8), 0)
            bob.start()
            bob.do(DOWNLOAD)
            check(album.has('%da' % number) and 'damaged' not in bob.log(),
                  'a kill before write %d' % write)
    check(interrupted > 0, '%d updates were interrupted' % interrupted)
    album.check_chunks('kills')
    bob.prefix = []


def damage(album: Album) -> None:
    bob = album.bob
    for what, prefix in ('manifest', b'y\3'), ('stamps', b'y\4'), ('salvage', b'y\4'):
        key, ids = next(row for row in rows(bob, 'copies').items() if row[0].startswith(prefix))
        if what == 'salvage':
            change(bob, 'DELETE FROM copies WHERE key = ?', key)
            with open(database(bob), 'r+b') as f:
                f.write(bytes(4096))
        else:
            change(bob, "UPDATE copies SET value = x'00' WHERE key = ?", b'x' + ids[:CHUNK_ID])
        os.truncate(bob.log_path, 0)
        bob.start()
        wait_for(lambda: bob.ask('verify lab album')['ok'], 'the record to be restored')
        album.publish(what)
        bob.do(DOWNLOAD)
        check(album.has(what) and 'damaged' in bob.log(), what + ': said, and the next one comes')
        album.check_chunks(what)
    bob.start()


def edits(album: Album) -> None:
    bob = album.bob
    bob.do('verify lab album')
    (album.copy / '70').write_text('me')
    album.publish('once')
    reply = bob.ask('follow lab album --once')
    check(album.has('once') and 'changed on disk: 70' in str(reply), '--once finds an edit')
    bob.do('follow lab album')
    (album.copy / '71').write_text('my')
    (album.copy / '72').unlink()
    for name in 'beside', '71':
        album.publish(name)
        wait_for(lambda: album.has(name), name)
    wait_for(lambda: [one.read_text() for one in album.copy.glob('71 (my changes*')] == ['my'],
             'the edit to be kept')
    check((album.copy / '70').read_text() == 'me' and not (album.copy / '72').exists(),
          'other edits stay')
    wait_for(lambda: bob.transfer('album')['state'] == 'sharing', 'the end of the update')
    before = bob.transfer('album')['pieces_have']
    (album.copy / '2000').unlink()
    album.publish('last')
    wait_for(lambda: album.has('last') and bob.transfer('album')['pieces_have'] <= before and
             bob.transfer('album')['state'] == 'sharing', 'the update to miss one deleted file')


def edit_while_stalled(album: Album) -> None:
    """It is found only when the first files get their names."""
    lab, anna = album.lab, album.anna
    carol, dave = (lab.member(name, 'lab', anna) for name in ('carol', 'dave'))
    source, copy = Path(lab.path('notes')), Path(dave.home, 'notes')
    source.mkdir()
    for names, taker, choice in ('ab', dave, ''), ('cd', carol, ' --only c'):
        for name in names:
            (source / name).write_text(name)
        anna.do('upload_file %s lab' % source)
        taker.do('download_file lab notes' + choice)
    anna.stop()
    dave.do('follow lab notes')
    wait_for(lambda: os.path.exists(Staging(str(copy))), 'the update to begin')
    (copy / 'a').write_text('mine')
    wait_for((copy / 'c').exists, 'the file that is to be had')
    anna.start()
    wait_for((copy / 'd').exists, 'the rest')
    check((copy / 'a').read_text() == 'mine' and 'cannot examine' not in dave.log(),
          'a stalled update passes over an edit')


def partial_holder(album: Album) -> None:
    takers = [album.lab.member('taker%d' % number, 'lab', album.anna, build=build)
              for number, build in enumerate([None, release_build()])]
    album.anna.stop()
    for one in takers:
        one.do(DOWNLOAD + ' --only 73')
        check(Path(one.home, 'album', '73').read_text() == '73',
              '%s learns the pieces of a partial holder' % (one.build or 'this build'))
        one.stop()


def main() -> None:
    with Lab() as lab:
        album = Album(lab)
        for part in kills, damage, edits, edit_while_stalled, partial_holder:
            part(album)


run(main)
