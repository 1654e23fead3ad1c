#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A version of a long manifest is stored as patches on the parts of its base: through kills, power
cuts and damage, and in a cluster with a node of 0.10."""
import contextlib
import os
import random
import select
import sqlite3
from typing import Any

import tracelib
from clientlib import allow_inspection
from clusterlib import Cluster, until
from patchlib import make_patch
from releaselib import release_build
from trackerlib import LIMIT, PART, PROGRAM, Tracker, check, manifest, publish_long, read_long
from trustlib import b64, sha256

DICE = random.Random(1)


def sql(tracker: Tracker, text: str) -> list[Any]:
    with contextlib.closing(sqlite3.connect(tracker.data + '/tracker.db', LIMIT)) as db, db:
        return [row[0] for row in db.execute(text)]


def is_patched(tracker: Tracker) -> bool:
    return sql(tracker, 'SELECT length(info) > 0 FROM items') == [1]


class Item:
    def __init__(self, tracker: Tracker) -> None:
        self.anna = tracker.member('anna')
        self.root, self.serial = self.anna.create('g').root, 1
        self.filler = DICE.randbytes(2 * PART - 60000)
        self.info = manifest('b', b'b', self.root, filler=self.filler)
        publish_long(self.anna, 'g', 'b', self.info)

    def change(self, tracker: Tracker, added: int, cut: int = 0) -> None:
        base, anna = self.info, self.anna.again(tracker.port)
        self.filler = DICE.randbytes(added) + self.filler[cut:]
        self.info = manifest('b', b'b', self.root, filler=self.filler)
        self.serial += 1
        anna.write('item.publish', **anna.signed('g', 'b', self.info, serial=self.serial),
                   replaces=sha256(base), patch=b64(make_patch(base, self.info)))
        check(self.read(tracker) == self.info, 'version %d comes back whole' % self.serial)

    def read(self, tracker: Tracker) -> bytes:
        anna = self.anna.again(tracker.port)
        found = anna.call('item.get', group='g', name='b')
        info = read_long(anna, found['hash'], found['parts'])
        check(sha256(info) == found['hash'], 'the parts have the listed hash')
        return info


def first_patch(tracker: Tracker, item: Item) -> None:
    """A loss of None is a kill."""
    base, trace = item.info, tracelib.Trace([tracker.data])
    tracker.program = tracelib.recorder(tracker.directory + '/trace') + ['-D', PROGRAM]
    item.change(tracker.start(), 100)
    with open('/proc/%d/status' % tracker.process.pid) as f:
        tracer = os.pidfd_open(int(f.read().split('TracerPid:')[1].split()[0]))
    tracker.kill()
    select.select([tracer], [], [], LIMIT)
    tracker.program = [PROGRAM]
    trace.read(tracker.directory + '/trace')
    written = sum(len(getattr(event, 'data', None) or b'') for event in trace.events)
    check(written < PART / 4, '%d bytes are written' % written)
    end = len(trace.events)
    cuts = [(cut, loss) for cut in range(end) for loss in (None, 'some')]
    for cut, loss in DICE.sample(cuts, 10) + [(end - 1, 'some'), (end, 'all')]:
        trace.restore(trace.image(cut, loss, DICE))
        found = item.read(tracker.start())
        tracker.kill()
        check(found == item.info or found == base and cut < end, 'cut %d, %s' % (cut, loss))


def folding(tracker: Tracker, item: Item) -> None:
    for added, cut, patched, parts in ((0, 700, True, 2), (56000, 0, False, 2), (50, 0, True, 2),
                                       (5000, 0, False, 3), (9, 9, True, 3)):
        item.change(tracker, added, cut)
        check(is_patched(tracker) == patched and
              sql(tracker, 'SELECT count(*) FROM parts') == [parts], '%d bytes more' % added)


def damage(tracker: Tracker, item: Item) -> None:
    for harm in 'items SET info = zeroblob(length(info))', 'parts SET data = zeroblob(9)':
        tracker.stop()
        sql(tracker, 'UPDATE ' + harm)
        anna = item.anna.again(tracker.start().port)
        check(anna.call('item.list', group='g')['items'] == [], 'unlisted after ' + harm)
        publish_long(anna, 'g', 'b', item.info)
        item.change(tracker, 10)


def alone() -> None:
    tracker = Tracker()
    try:
        item = Item(tracker.start())
        tracker.stop()
        first_patch(tracker, item)
        folding(tracker.start(), item)
        damage(tracker, item)
    finally:
        tracker.kill()
        tracker.remove()


def in_cluster() -> None:
    with Cluster() as cluster:
        first, second, _ = cluster.nodes
        second.use(release_build())
        cluster.found()
        item = Item(first)
        item.change(first, 100)
        for node in cluster.nodes:
            until('the patches', lambda: is_patched(node))
            check(item.read(node) == item.info, 'each member rebuilds it')


os.umask(0o077)  # for the key in a restored image
allow_inspection()
alone()
in_cluster()
