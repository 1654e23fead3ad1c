#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The first start on data of release 0.1, killed before one of its writes: the next start has
everything. Each write of a tracker is tried; of a profile a seeded choice, larger with "full"."""
import contextlib
import itertools
import os
import shutil
import signal
import sqlite3
import subprocess

import crashlib
from clientlib import Failure, check, run, wait_for
from samplelib import SampleLab, expect, killat, tree, unpack

COPY = '.before-upgrade'
KEPT = ('account', 'history')
OLD = ('items', 'items.upgraded', 'not-upgraded', 'upgrading', 'notes', 'serials', 'served')


def renew(lab, name):
    for folder in name, name + '-home':
        shutil.rmtree(lab.path(folder), ignore_errors=True)
    return unpack(lab.dir, (name, name + '-home'))


def dump(path):
    with contextlib.closing(sqlite3.connect(path)) as db:
        return list(db.iterdump()), db.execute('PRAGMA user_version').fetchall()


def is_killed(server, prefix):
    """Or has it come to the end of its start?"""
    with subprocess.Popen(prefix + server.command('--http', 'off', *server.options),
                          stdin=subprocess.DEVNULL, stderr=subprocess.PIPE) as process:
        if any(b'listening on' in line for line in process.stderr):
            process.kill()
            return False
    check(process.returncode == -signal.SIGKILL, 'killed at ' + prefix[-1])
    return True


def tracker(lab, prefix):
    facts = renew(lab, 'tracker')['tracker']
    server = lab.server('tracker')
    old = dump(server.database)
    for number in itertools.count(1):
        renew(lab, 'tracker')
        was_killed = is_killed(server, prefix + ['KILLAT=%d' % number])
        state = server.start().order('state-hash')
        server.kill()
        check(state == facts['state-hash'] and dump(server.database + COPY) == old
              and not os.path.exists(server.database + COPY + '.new'), 'the state and the copy')
        if not was_killed:
            break
    check(number > 20 and dump(server.database) != old, 'a migration of %d writes' % number)
    check(os.stat(server.database + COPY).st_mode & 0o77 == 0, 'the copy is private')
    os.unlink(server.database + COPY)
    server.start().kill()
    check(not os.path.exists(server.database + COPY), 'and is made only once')


def no_room(lab):
    """A directory of that name stands for any cause."""
    renew(lab, 'tracker')
    server = lab.server('tracker')
    obstacle = server.database + COPY + '.new'
    os.mkdir(obstacle)
    server.start().said('at a later start')
    server.kill()
    waiting = dump(server.database)
    check(all(line.endswith(',NULL);') for line in waiting[0] if 'INTO "users"' in line),
          'without a copy it runs, and changes no row')
    os.rmdir(obstacle)
    server.start().kill()
    check(dump(server.database + COPY) == waiting != dump(server.database), 'it catches up')


def member(lab):
    renew(lab, 'member2')
    unpack(lab.dir, ['trackers'])
    server = lab.server('member2')
    old = dump(server.database)
    server.start().kill()
    changed = set(dump(server.database)[0]) ^ set(old[0])
    check(all('INTO "raft"' in line or 'INTO "meta"' in line for line in changed),
          "a member's database needs no migration")


def first_start(lab, name, facts, prefix=()):
    client = lab.person(name, prefix=prefix)
    try:
        expect(client, facts, is_alone=True)
        client.stop()
    except (Failure, BrokenPipeError):
        if not prefix or wait_for(client.process.poll, 'its end', 10) != -signal.SIGKILL:
            raise
    lab.clients.remove(client)
    return client.process.returncode


def profile(lab, name, prefix, random):
    number = kills = 0
    while True:
        number += random.randint(1, 7 if crashlib.IS_FULL else 24)
        facts = renew(lab, name)[name]
        old, home = tree(lab.path(name)), tree(lab.path(name + '-home'))
        status = first_start(lab, name, facts, prefix + ['KILLAT=%d' % number])
        first_start(lab, name, facts)
        now = tree(lab.path(name))
        check(tree(lab.path(name + '-home')) == home
              and all(now[path] == old[path] for path in old if os.path.basename(path) in KEPT)
              and not [path for path in now if os.path.basename(path) in OLD],
              '%s, write %d: the second start finishes' % (name, number))
        if status == 0:
            break
        kills += 1
    check(kills > 3, '%s: %d kills' % (name, kills))


def main():
    with SampleLab() as lab:
        prefix, random = killat(lab), crashlib.seeded()
        unpack(lab.dir, ['files'])
        tracker(lab, prefix)
        no_room(lab)
        member(lab)
        for name in 'bob', 'carol', 'alice':
            profile(lab, name, prefix, random)


run(main)
