#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Data of a newer format is refused with the advice to upgrade, and not one byte changes."""
import glob
import os
import shutil
import sqlite3
import subprocess
import sys

from clientlib import BUILD, DEADLINE, check, run
from releaselib import release_build
from samplelib import SampleLab, expect, tree, unpack

# It ends without a checkpoint, as after kill -9.
IN_THE_WAL = '''import os, sqlite3, sys
db = sqlite3.connect(sys.argv[1])
db.execute("PRAGMA user_version = 12")
os._exit(0)'''


def refuses(lab, command, program, what):
    before = tree(lab.dir)
    done = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True,
                          timeout=DEADLINE)
    check(done.returncode == 1 and 'newer version' in done.stderr
          and 'upgrade ' + program in done.stderr, '%s: %s' % (what, done.stderr.strip()))
    after = tree(lab.dir)
    check(after == before, 'untouched: %s' % sorted(
        path for path in {*before, *after} if before.get(path) != after.get(path)))


def database(lab, name):
    server = lab.server(name)
    start = server.command('--http', 'off', *server.options)
    subprocess.run([sys.executable, '-c', IN_THE_WAL, server.database], check=True)
    check(os.path.getsize(server.database + '-wal') > 0, 'the new version is in the WAL')
    refuses(lab, start, 'p2p-tracker', name + ' after a crash')
    db = sqlite3.connect(server.database)
    db.execute('ALTER TABLE users RENAME TO accounts')
    db.close()
    check(not os.path.exists(server.database + '-wal'), 'and now in the file')
    for gone in 'lock', 'tracker.key':  # neither may be made
        os.unlink(os.path.join(server.data, gone))
    refuses(lab, start, 'p2p-tracker', name)
    return server


def operator(lab, server):
    for words in (['--fingerprint'], ['backup', lab.path('copy')], ['new-cluster', server.address],
                  ['start', '--http', 'off', *server.options]):
        refuses(lab, server.command(*words), 'p2p-tracker', words[0])
    refuses(lab, [os.path.join(BUILD, 'p2p-tracker'), '--config', lab.config, '--data-dir',
                  lab.path('empty'), 'restore', server.data], 'p2p-tracker', 'restore')


def edit(path, old, new):
    with open(path, 'rb') as f:
        head, found, tail = f.read().rpartition(old)
    check(found, '%s has %s' % (os.path.basename(path), old))
    with open(path, 'wb') as f:
        f.write(head + new + tail)


def profile_is_refused(lab, name, what):
    for words in ['-c', 'show_downloads'], ['--plain'], ['--headless'], ['--background']:
        refuses(lab, [os.path.join(BUILD, 'p2ptui'), '--no-config', '--state-dir', lab.path(name),
                      '-l', '127.0.0.1:0', *words], 'p2ptui', '%s, %s' % (what, words[0]))


def profiles(lab, facts):
    bob = lab.person('bob')
    expect(bob, facts['bob'], is_alone=True)
    bob.stop()
    refuses(lab, [release_build() + '/p2ptui', '--no-config', '--state-dir', bob.state, '-l',
                  '127.0.0.1:0', '-c', 'show_downloads'], 'p2ptui', '0.10, on an upgraded profile')
    edit(lab.path('bob/format'), b'8\n', b'9\n')
    os.makedirs(lab.path('bob/items/.new-0'))  # a start would clean it away
    profile_is_refused(lab, 'bob', 'a newer profile')

    history, = glob.glob(lab.path('carol/groups/*/*/history'))
    shutil.copy(history, lab.path('history'))
    edit(history, b'p2p entry 1', b'p2p entry 3')
    carol = lab.person('carol')
    check('damaged_history' in str(carol.ask('members lab')), 'a flipped bit is no new format')
    carol.kill()
    shutil.copy(lab.path('history'), history)
    edit(history, b'p2p entry 1\t', b'p2p entry 2\tmore\t')
    profile_is_refused(lab, 'carol', 'a newer history')


def main():
    with SampleLab() as lab:
        facts = unpack(lab.dir)
        database(lab, 'member2')
        operator(lab, database(lab, 'tracker'))
        profiles(lab, facts)


run(main)
