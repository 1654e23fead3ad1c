#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Downloads that a release left unfinished go on by themselves: no verified piece comes again, no
edit is lost, and nothing stays behind. So they do after kills in the migration.

The second half of the giver's big files is wrong meanwhile, so each download stops in the middle.
"""
import contextlib
import itertools
import os
import re
import signal
import struct

from clientlib import BUILD, Client, Failure, Lab, Staging, check, make_file, run, sha256, wait_for
from crashlib import IS_FULL, read
from placelib import tree
from releaselib import RELEASE_0_1, RELEASE_0_2, RELEASE_0_3, release_build
from samplelib import killat

PIECE = 16384
HALF = 4 * PIECE
SMALL = 'changes', 'clash', 'deleted', 'edited', 'same'  # less than a piece together
FILES = 'file', 'single', 'ordered'
FIRST = 'file', 'folder', 'extended'  # all that 0.1 can do
UPDATES = 'album', 'paused', 'single', 'followed', 'chosen', 'midway', 'skipping', 'moving'
ITEMS = *FIRST, *UPDATES, 'placed', 'overtaken', 'repaired', 'blocked', 'ordered'
CLASHES = 'album/clash', 'paused/clash', 'followed/clash', 'single'  # both have changed them
ABSENT = 'chosen/clash', 'chosen/deleted', 'chosen/edited', 'followed/deleted'


def big(item):
    """It has the item's first pieces."""
    return item + ('' if item in FILES else '/big')


class Giver:
    def __init__(self, lab):
        self.client = lab.member('giver', 'lab')
        self.tails = {}
        self.hashes = {}

    def path(self, *names):
        return os.path.join(self.client.home, *names)

    def publish(self, version, *items):
        for item in items:
            if item not in FILES:
                os.makedirs(self.path(item), exist_ok=True)
                for name in SMALL if version == 1 else ('changes', 'clash'):
                    make_file(self.path(item, name), 1000 + version, (item, name, version))
            with open(self.path(big(item)), 'wb') as f:
                f.write(os.urandom(2 * HALF))
            self.upload(item)

    def upload(self, item):
        row, = self.client.do('upload_file %s lab 16K' % self.path(item))
        self.hashes[item] = row['hash']

    def swap_tail(self, item, tail):
        with open(self.path(big(item)), 'r+b') as f:
            before = f.read()[HALF:]
            f.seek(HALF)
            f.write(tail)
        self.client.ask('verify lab ' + item)
        return before

    def withhold(self, *items):
        for item in items:
            self.tails[item] = self.swap_tail(item, bytes(HALF))

    def give_all(self):
        for item, tail in self.tails.items():
            self.swap_tail(item, tail)


class Taker:
    def __init__(self, lab, giver, name, release, items):
        self.lab, self.giver, self.release, self.items = lab, giver, release, items
        self.client = lab.member(name, 'lab', giver.client, build=release_build(release))
        self.fronts = []
        self.edits = {}

    def path(self, name):
        return os.path.join(self.client.home, name)

    def staging(self, item):
        return (self.path(item + '.part') if self.release in (RELEASE_0_1, RELEASE_0_2)
                else Staging(self.path(item)))

    def edit(self, *names):
        for name in names:
            self.edits[name] = sha256(make_file(self.path(name), 500, self.path(name)))

    def wait_listed(self):
        wait_for(lambda: {row['hash'] for row in self.client.do('list_files lab')}
                 == set(self.giver.hashes.values()), 'the newest versions')

    def begin(self, *items, command='download_file lab %s'):
        """The command does not return, so each gets a front end of its own."""
        self.wait_listed()
        for item in items:
            self.fronts.append(Client(self.lab, self.client.name, build=self.client.build))
            self.fronts[-1].send(command % item)

    def has_half(self, item):
        """In its staging and in its journal (store/journal.c)."""
        if (read(self.staging(item) + big(item)[len(item):]) or b'')[:HALF] != read(
                self.giver.path(big(item)))[:HALF]:
            return False
        places = self.client.state, self.giver.hashes[item]
        journal = read('%s/pieces/%s.journal' % places) or read('%s/items/%s/journal' % places)
        return all(struct.pack('<IQ', 1, piece) in (journal or b'')[64:]
                   for piece in range(HALF // PIECE))

    def wait_half(self, *items):
        for item in items:
            wait_for(lambda: self.has_half(item), 'half of %s at %s' % (item, self.client.name))

    def end(self, how):
        self.client.do('limit up 99M')  # its answer waits for a commit
        how(self.client)
        while self.fronts:
            self.fronts.pop().kill()


def first_versions(anna):
    anna.wait_listed()
    for words in ('album', 'paused', 'single', 'midway', 'skipping', 'repaired',
                  'chosen --only=big --only=changes --only=same'):
        anna.client.do('download_file lab ' + words)
    for words in 'followed --once', 'followed', 'moving --once', 'moving':
        anna.client.do('follow lab %s --into %s' % (words, anna.client.home))
    anna.edit(*CLASHES, 'album/edited', 'paused/edited', 'followed/edited')
    os.remove(anna.path('followed/deleted'))
    if 'blocked' in anna.items:
        anna.client.do('download_file lab blocked --only=same')
        anna.edit('blocked/edited')
        check(not anna.client.ask('download_file lab blocked')['ok'],
              'a file of hers is in the way')


def second_versions(anna):
    """Without a holder for the rest, the complete files get their names after some seconds."""
    anna.wait_half('midway', 'skipping', 'placed', 'overtaken')
    for name in 'midway/changes', 'midway/clash', 'placed/edited':
        wait_for(lambda: read(anna.path(name)) == read(anna.giver.path(name)), name)
    anna.end(Client.stop)
    anna.edit('midway/changes', 'placed/edited')


def last_versions(anna):
    anna.client.start()
    anna.begin('album', 'paused', 'single', 'chosen', 'skipping', 'overtaken')
    anna.begin('repaired', command='verify lab %s --repair')
    anna.wait_half(*UPDATES, 'overtaken', 'repaired')
    anna.client.do('pause lab paused')


def leave_unfinished(lab, giver, olga, annas):
    everybody = olga, *annas
    giver.publish(1, *ITEMS)
    giver.withhold('file', 'folder', 'extended', 'placed', 'overtaken')
    for anna in annas:
        first_versions(anna)
    for taker in everybody:
        taker.wait_listed()
        taker.client.do('download_file lab extended --only=same --only=edited')
    giver.publish(2, 'midway', 'skipping')
    giver.withhold('midway', 'skipping')
    for anna in annas:
        anna.begin('midway', 'skipping', 'placed', 'overtaken')
    for anna in annas:
        second_versions(anna)
    newer = [item for item in (*UPDATES, 'overtaken') if item != 'midway']
    giver.publish(3, *newer)
    giver.withhold(*newer, 'repaired')
    for anna in annas:
        make_file(anna.path('repaired/big'), 2 * HALF)  # before it can give that to the other
    for anna in annas:
        last_versions(anna)
    for taker in everybody:
        taker.begin(*FIRST)
    for taker in everybody:
        taker.wait_half(*FIRST)
        taker.edit('extended/edited')
    giver.client.kill()
    lab.tracker.stop()
    for anna in annas:
        anna.client.ask('download_file lab ordered')
        check(not os.path.exists(anna.staging('ordered')) and anna.client.transfer('ordered'),
              'an order has not begun')
    for taker in everybody:
        taker.end(Client.kill)
        taker.client.build = BUILD


def kill_first_starts(lab, client):
    """Each gets further than the last, until one has opened the downloads."""
    prefix = killat(lab)
    for number in itertools.count(1, 1 if IS_FULL else 4):
        client.prefix = prefix + ['KILLAT=%d' % number]
        client.start()
        with contextlib.suppress(Failure, BrokenPipeError):
            client.do('limit up 98M')
            wait_for(lambda: all(row['state'] != 'checking' for row in client.do('show_downloads')),
                     'the downloads to be opened')
            client.kill()
            break
        check(wait_for(client.process.poll, 'its end') == -signal.SIGKILL, 'killed at %d' % number)
    check(number > 1, 'a first start of several writes')
    client.prefix = []


def is_done(taker, item):
    return (read(taker.path(big(item))) == read(taker.giver.path(big(item)))
            and (taker.giver.hashes[item], 'sharing') in [
                (row['hash'], row['state']) for row in taker.client.do('show_downloads')])


def check_files(taker):
    wanted = {name: digest for name, digest in tree(taker.giver.path()).items()
              if name.split('/')[0] in taker.items and name not in ABSENT}
    for name, digest in taker.edits.items():
        wanted[name + ' (my changes)' if name in CLASHES else name] = digest
    found = {re.sub(r' [\d-]+\)$', ')', name): digest
             for name, digest in tree(taker.client.home).items()}
    check(found == wanted, 'the files and the edits: %s' % sorted(found.items() ^ wanted.items()))
    check(not [name for name in os.listdir(taker.client.home) if name.endswith('.part')],
          'no staging is left')


def goes_on(taker):
    """The giver is its only source, so no block is asked for twice."""
    client = taker.client
    client.start()
    if 'paused' in taker.items:
        wait_for(lambda: client.transfer('paused')['state'] == 'paused', 'the pause to hold')
        client.do('resume lab paused')
    for item in taker.items:
        wait_for(lambda: is_done(taker, item), '%s of %s' % (item, client.name))
    rows = client.do('show_downloads')
    check(sorted(row['name'] for row in rows) == sorted(taker.items), 'one row for each item')
    again = {row['name']: row['total_down'] for row in rows
             if row['total_down'] >= HALF + PIECE and row['name'] != 'ordered'}
    check(not again, 'only the second halves came %s' % again)
    check_files(taker)
    client.stop()


def main():
    with Lab() as lab:
        giver = Giver(lab)
        olga = Taker(lab, giver, 'olga', RELEASE_0_1, FIRST)
        anna, berta = [Taker(lab, giver, name, RELEASE_0_2, ITEMS) for name in ('anna', 'berta')]
        # No file blocks a download of 0.3.
        clara = Taker(lab, giver, 'clara', RELEASE_0_3, [i for i in ITEMS if i != 'blocked'])
        leave_unfinished(lab, giver, olga, (anna, berta, clara))
        for taker in berta, clara:
            kill_first_starts(lab, taker.client)
        lab.tracker.start()
        giver.client.start()
        giver.give_all()
        make_file(giver.path('moving/changes'), 2000)  # it overtakes the migrated update
        giver.upload('moving')
        for taker in olga, anna, berta, clara:
            goes_on(taker)


run(main)
