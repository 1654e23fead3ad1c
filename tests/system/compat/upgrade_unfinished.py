#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Downloads that a release left unfinished go on by themselves: no verified piece comes again, no
edit is lost, and nothing stays behind. So they do after kills in the migration.
The sample is case-unfinished.tar.xz, with downloads of 0.1, 0.2 and 0.3."""
import contextlib
import itertools
import os
import re
import signal
from pathlib import Path

from clientlib import Client, Failure, check, make_file, run, wait_for
from crashlib import IS_FULL, read
from placelib import enter_namespace, tree
from samplelib import CaseLab, killat
from unfinishedlib import CLASHES, HALF, PIECE, TAKERS, big, swap_tail

ABSENT = 'chosen/clash', 'chosen/deleted', 'chosen/edited', 'followed/deleted'


def kill_first_starts(lab, name):
    """Each gets further than the last, until one has opened the downloads."""
    prefix = killat(lab)
    for number in itertools.count(1, 1 if IS_FULL else 4):
        client = lab.person(name, prefix=prefix + ['KILLAT=%d' % number])
        with contextlib.suppress(Failure, BrokenPipeError):
            client.do('limit up 98M')
            wait_for(lambda: all(row['state'] != 'checking' for row in client.do('show_downloads')),
                     'the downloads to be opened')
            client.kill()
            break
        check(wait_for(client.process.poll, 'its end') == -signal.SIGKILL, 'killed at %d' % number)
    check(number > 1, 'a first start of several writes')


def give_all(lab: CaseLab) -> Client:
    giver = lab.online('alice')
    for tail in Path(lab.path('tails')).iterdir():
        swap_tail(giver, tail.name, tail.read_bytes())
    make_file(giver.home + '/moving/changes', 2000)  # it overtakes the migrated update
    row, = giver.do('upload_file %s/moving club 16K' % giver.home)
    lab.facts['hashes']['moving'] = row['hash']
    return giver


def is_done(lab, giver, client, item):
    return (read(os.path.join(client.home, big(item))) == read(os.path.join(giver.home, big(item)))
            and (lab.facts['hashes'][item], 'sharing') in [
                (row['hash'], row['state']) for row in client.do('show_downloads')])


def check_files(giver, client, items, edits):
    wanted = {name: digest for name, digest in tree(giver.home).items()
              if name.split('/')[0] in items and name not in ABSENT}
    for name, digest in edits.items():
        wanted[name + ' (my changes)' if name in CLASHES else name] = digest
    found = {re.sub(r' [\d-]+\)$', ')', name): digest
             for name, digest in tree(client.home).items()}
    check(found == wanted, 'the files and the edits: %s' % sorted(found.items() ^ wanted.items()))
    check(not [name for name in os.listdir(client.home) if name.endswith('.part')],
          'no staging is left')


def goes_on(lab, giver, name, items):
    """The giver is its only source, so no block is asked for twice."""
    client = lab.person(name)
    if 'paused' in items:
        wait_for(lambda: client.transfer('paused')['state'] == 'paused', 'the pause to hold')
        client.do('resume club paused')
    for item in items:
        wait_for(lambda: is_done(lab, giver, client, item), '%s of %s' % (item, name))
    rows = client.do('show_downloads')
    check(sorted(row['name'] for row in rows) == sorted(items), 'one row for each item')
    again = {row['name']: row['total_down'] for row in rows
             if row['total_down'] >= HALF + PIECE and row['name'] != 'ordered'}
    check(not again, 'only the second halves came %s' % again)
    check_files(giver, client, items, lab.facts[name])
    client.stop()


def main():
    for is_killed in False, True:
        with CaseLab('unfinished') as lab:
            if is_killed:
                lab.servers[0].stop()
                for name in TAKERS:
                    kill_first_starts(lab, name)
                lab.servers[0].start()
            giver = give_all(lab)
            for name, (_, items) in TAKERS.items():
                goes_on(lab, giver, name, items)


enter_namespace()
run(main)
