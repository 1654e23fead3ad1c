#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A folder in use is watched and followed: it holds a live SQLite database, a git checkout and a
growing log. The follower's database is intact between updates, and whenever `wait` succeeds he has
all that it did not name. With `full` the folder is /usr/share/doc, and is changed for a minute.

Another folder has a database and a checkout that are used on two computers."""
import collections
import contextlib
import os
import random
import shutil
import signal
import sqlite3
import subprocess
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor

from clientlib import Failure, Lab, Staging, check, freeze, make_file, run, wait_for
from databaselib import add_row, rows_in
from folderlib import entries
from placelib import fill
from turnlib import computers

IS_FULL = sys.argv[1:] == ['full']
SECONDS = 60 if IS_FULL else 15
SEED = int(os.environ.get('P2P_TEST_SEED', 1))
DATABASE, LOG = 'live/catalog.db', 'live/app.log'
DATABASE_FILES = DATABASE, DATABASE + '-wal', DATABASE + '-shm'
RENAMES_S = 10  # no update takes that long to put its files in place
OVERDUE_S = 30  # on an idle machine, `wait` needs a few seconds


def git(top, *words):
    environment = {key: value for key, value in os.environ.items() if not key.startswith('GIT_')}
    subprocess.run(['git', '-C', top + '/checkout', '-c', 'user.name=Alice', '-c', 'gc.auto=0',
                    '-c', 'user.email=alice@example.org', *words], check=True,
                   stdout=subprocess.DEVNULL, env=dict(
                       environment, GIT_CONFIG_GLOBAL=os.devnull, GIT_CONFIG_NOSYSTEM='1'))


def make_folder(top):
    if IS_FULL:
        shutil.copytree('/usr/share/doc', top, symlinks=True)
    else:
        fill(top, {'package%d/file%d' % (i % 10, i): 300 * i for i in range(100)})
        os.symlink('package1', top + '/alias')
        os.symlink('/usr/share/common-licenses/GPL', top + '/package1/copyright')
    documents = sorted(path for path, content in tree(top).items() if content[0] == 'file')
    fill(top, {LOG: 0, **{'checkout/src/%d.c' % i: 2000 for i in range(20)}})
    git(top, 'init', '-q', '-b', 'main')
    git(top, 'add', '.')
    git(top, 'commit', '-m', 'first')
    return documents


def tree(top):
    """Without dates, since a file that is only touched is not published."""
    return {path: (content,) if isinstance(content, str) else
            content if content[0] == 'link' else ('file', content[0])
            for path, content in entries(top).items()}


class Programs:
    """What writes the database and the log, also while `wait` runs."""

    def __init__(self, top):
        self.top = top
        self.end = threading.Event()
        self.commits = self.logged = 0
        self.wait_began = None

    def rest(self, seconds):
        """On a slow machine each version can be outdated before it arrives, and then `wait` cannot
        end. So a rest lasts until an overdue `wait` has ended."""
        self.end.wait(seconds)
        while (began := self.wait_began) and time.monotonic() - began > OVERDUE_S:
            if self.end.wait(0.1):
                return

    def commit(self, db, rng, rows):
        with db:
            db.executemany('INSERT INTO photos(name, data) VALUES (?, ?)',
                           [(rng.randbytes(20).hex(), rng.randbytes(1500)) for _ in range(rows)])
            db.execute('DELETE FROM photos WHERE id % 50 = ?', [rng.randrange(50)])
            db.execute('UPDATE progress SET commits = commits + 1')
        self.commits += 1

    def write_database(self):
        """After a checkpoint the database rests while its WAL is busy. Then both rest, open or
        closed."""
        rng = random.Random(SEED)
        while not self.end.is_set():
            with contextlib.closing(sqlite3.connect(os.path.join(self.top, DATABASE))) as db:
                db.executescript('''PRAGMA journal_mode = WAL; PRAGMA wal_autocheckpoint = 0;
                    CREATE TABLE IF NOT EXISTS photos(id INTEGER PRIMARY KEY, name, data);
                    CREATE INDEX IF NOT EXISTS names ON photos(name);
                    CREATE TABLE IF NOT EXISTS progress AS SELECT 0 AS commits''')
                for checkpoint in 'TRUNCATE', 'RESTART', 'PASSIVE':
                    self.commit(db, rng, 200)
                    db.execute('PRAGMA wal_checkpoint(%s)' % checkpoint).fetchall()
                    for _ in range(1 if checkpoint == 'TRUNCATE' else rng.randint(12, 20)):
                        self.commit(db, rng, 2)
                        self.end.wait(0.25)
                    self.rest(rng.uniform(3, 6))
            self.end.wait(rng.uniform(0, 5))

    def write_log(self):
        with open(os.path.join(self.top, LOG), 'ab', buffering=0) as log:
            while not self.end.wait(0.1):
                self.logged += log.write(b'%f all is well\n' % time.time())


class User:
    """Works in the checkout and on the documents."""

    def __init__(self, top, documents):
        self.top, self.documents = top, documents
        self.rng = random.Random(SEED)
        self.steps = 0

    def work(self):
        self.steps += 1
        self.program()
        self.tidy(self.documents.pop(self.rng.randrange(len(self.documents))))

    def program(self):
        git(self.top, 'switch', '-qc', 'topic%d' % self.steps)
        make_file('%s/checkout/src/%d.c' % (self.top, self.rng.randrange(30)), 2000, self.steps)
        git(self.top, 'add', '.')
        git(self.top, 'commit', '-m', 'step %d' % self.steps)
        git(self.top, 'switch', '-q', 'main')
        if self.steps % 3:
            git(self.top, 'merge', 'topic%d' % self.steps)
        if self.steps % 7 == 0:
            git(self.top, 'gc', '-q')

    def tidy(self, name):
        path = os.path.join(self.top, name)
        before = os.stat(path)
        if self.steps % 4 == 0:
            os.remove(path)
        elif self.steps % 4 == 1:  # as a tag editor does
            make_file(path, before.st_size, self.steps)
            os.utime(path, ns=(before.st_atime_ns, before.st_mtime_ns))
            os.rename(path, path + '.tagged')
        elif self.steps % 4 == 2:
            os.replace(make_file(path + '.new', 5000, self.steps), path)
        else:
            fill(self.top, {'photos/%d/new.jpg' % self.steps: 500000})


class Follower:
    def __init__(self, lab, bob, copy):
        self.bob, self.copy, self.scratch = bob, copy, lab.path('look')
        self.lock = threading.RLock()
        self.looks, self.seen = 0, set()

    @contextlib.contextmanager
    def held(self):
        """So that what is read is of one moment."""
        with self.lock:
            freeze(self.bob.process)
            try:
                yield
            finally:
                self.bob.process.send_signal(signal.SIGCONT)

    def copy_database(self):
        shutil.rmtree(self.scratch, ignore_errors=True)
        shutil.copytree(os.path.join(self.copy, 'live'), self.scratch + '/live')

    def commits(self):
        """Of the copied database, or None if it is malformed."""
        with contextlib.closing(sqlite3.connect(os.path.join(self.scratch, DATABASE))) as db, \
                contextlib.suppress(sqlite3.DatabaseError):
            if db.execute('PRAGMA integrity_check').fetchall() == [('ok',)]:
                return db.execute('SELECT commits FROM progress').fetchone()[0]
        return None

    def look(self):
        """An update that is stalled has NAME.part too, and is no excuse."""
        with self.lock:
            with self.held():
                self.copy_database()
                is_updating = os.path.exists(Staging(self.copy))
            commits = self.commits()
        if commits is None and not is_updating:
            raise Failure("bob's database is malformed between updates")
        if commits is not None:
            self.looks += 1
            self.seen.add(commits)
        return commits

    def intact(self):
        return wait_for(self.look, "bob's malformed database to be replaced", RENAMES_S)

    def keep_looking(self, end):
        while not end.wait(0.3):
            self.intact()


def named_by_wait(alice, top):
    """The paths that it calls not published, or None if it has failed."""
    began = time.monotonic()
    reply = alice.ask('wait club doc')
    left_out = reply.get('left_out', [])
    print('wait took %.1f s:' % (time.monotonic() - began),
          reply.get('error') or dict(collections.Counter(one['cause'] for one in left_out)))
    named = {os.path.relpath(one['path'], top) for one in left_out}
    if not reply['ok']:
        check(named, 'a failure names files')
        return None
    if bool(named) != ('not_published' in reply.get('warnings', [])):
        raise Failure('the warning and the list disagree: %s' % reply)
    return named


def is_below(path, names):
    return path in names or ('/' in path and is_below(os.path.dirname(path), names))


def wait_and_compare(alice, follower, programs):
    """What is written meanwhile must be at least as new as it was before."""
    commits, logged = programs.commits, programs.logged
    programs.wait_began = time.monotonic()
    named = named_by_wait(alice, programs.top)
    programs.wait_began = None
    if named is None:
        return None
    with follower.held():
        found = tree(follower.copy)
        with open(os.path.join(follower.copy, LOG), 'rb') as f:
            log = f.read()
    wanted = wait_for(lambda: steady_tree(programs.top), 'a reading of the original')
    differing = {path for path, _ in found.items() ^ wanted.items()}
    if not programs.end.is_set():
        differing -= {LOG, *DATABASE_FILES}
        with open(os.path.join(programs.top, LOG), 'rb') as f:
            if len(log) < logged or not f.read().startswith(log):
                differing.add(LOG)
        if follower.intact() < commits and named.isdisjoint(DATABASE_FILES):
            differing.add(DATABASE)
    unnamed = sorted(path for path in differing if not is_below(path, named))
    check(not unnamed, '%d entries are equal, %d differ, and of those wait has not named: %s'
          % (len(found.items() & wanted.items()), len(differing), unnamed[:10]))
    return differing


def steady_tree(top):
    with contextlib.suppress(FileNotFoundError):  # the WAL goes when the database is closed
        return tree(top)
    return None


def use(alice, follower, programs, user, jobs):
    end = time.monotonic() + SECONDS
    while time.monotonic() < end or len(follower.seen) < 2:
        for _ in range(user.rng.randint(1, 4)):
            time.sleep(user.rng.uniform(0, 2))
            user.work()
        wait_and_compare(alice, follower, programs)
        for job in jobs:
            if job.done():
                job.result()
        if time.monotonic() > end + 120:
            raise Failure("bob's database never gets newer")


def work_on(one, name, rng):
    add_row(one.top / 'catalog.db', name, closes=rng.random() < 0.5)
    one.write(**{'checkout/' + name: name})
    git(str(one.top), 'add', name)
    git(str(one.top), 'commit', '-m', name)
    if rng.random() < 0.3:
        git(str(one.top), 'gc', '-q')


def check_sound(one, committed):
    git(str(one.top), 'fsck', '--no-dangling', '--no-progress')
    git(str(one.top), 'log', '--all')
    lost = committed - set().union(*rows_in(one.top).values())
    if lost:
        raise Failure('no database in %s has %s' % (one.top, lost))


def on_two_computers(rounds):
    """In turn, and each third time on both."""
    rng = random.Random(SEED)
    with Lab() as lab:
        desk, lap = computers(lab, lab.member('anna', 'club'), {'checkout/first': '1'})
        git(str(desk.top), 'init', '-q', '-b', 'main')
        committed = set()
        for number in range(rounds):
            first, second = (lap, desk) if number % 2 else (desk, lap)
            for one in (first, second) if number % 3 == 2 else (first,):
                name = '%s-%d' % (one.client.name, number)
                work_on(one, name, rng)
                committed.add(name)
            for giver, taker in (first, second), (second, first):
                giver.publish()
                taker.client.do(taker.download)
                check_sound(taker, committed)
        check(len(rows_in(desk.top)) == 1 + rounds // 3,
              '%d rounds on two computers keep a second database only after a conflict' % rounds)


def main():
    if shutil.which('git') is None or (IS_FULL and not os.path.isdir('/usr/share/doc')):
        print('git or /usr/share/doc is missing')
        sys.exit(77)
    on_two_computers(18 if IS_FULL else 6)
    with Lab() as lab, ThreadPoolExecutor(3) as pool:
        alice = lab.member('alice', 'club')
        bob = lab.member('bob', 'club', alice)
        top = lab.path('doc')
        user, programs = User(top, make_folder(top)), Programs(top)
        follower = Follower(lab, bob, lab.path('into', 'doc'))
        try:
            jobs = [pool.submit(programs.write_database)]
            wait_for(lambda: programs.commits >= 2, 'the database')
            alice.do('upload_file %s club --watch' % top, 600)
            jobs.append(pool.submit(programs.write_log))
            bob.do('follow club --hidden --into ' + lab.path('into'))
            wait_for(lambda: os.path.exists(os.path.join(follower.copy, DATABASE)), 'a copy', 600)
            jobs.append(pool.submit(follower.keep_looking, programs.end))
            use(alice, follower, programs, user, jobs)
        finally:
            programs.end.set()
        for job in jobs:
            job.result()
        differing = wait_and_compare(alice, follower, programs)
        check(differing is not None and all(os.path.islink(top + '/' + path) for path in differing),
              'at rest, only links that lead outside are missing')
        check(follower.intact() == programs.commits, 'the database has all its commits')
        git(follower.copy, 'fsck', '--no-dangling')
        print('%d looks at %d states of the database; %d commits to it, and %d steps of the user'
              % (follower.looks, len(follower.seen), programs.commits, user.steps))


run(main)
