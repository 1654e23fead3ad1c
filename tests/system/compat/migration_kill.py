#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A tracker's first start on data of release 0.1, killed before each of its writes: the next start
has everything. upgrade_faults.py does the same to profiles."""
import contextlib
import itertools
import os
import shutil
import signal
import sqlite3
import subprocess

from clientlib import check, run
from samplelib import SampleLab, killat, unpack

COPY = '.before-upgrade'


def renew(lab, name):
    shutil.rmtree(lab.path(name), ignore_errors=True)
    return unpack(lab.dir, [name])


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


def main():
    with SampleLab() as lab:
        tracker(lab, killat(lab))
        no_room(lab)
        member(lab)


run(main)
