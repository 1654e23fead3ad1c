#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The upgrade of a profile of each release is killed, and runs out of space. The next start then
leaves the same rows and files as an upgrade that was left alone; the tests of the samples show that
those are whole. Meanwhile, an older release refuses the profile or finds it unchanged.

The short form covers every release, with a kill in every commit of its profiles. "full" tries more
profiles, every write, and every block of free space."""
import contextlib
import itertools
import os
import shutil
import signal
import socket
import sqlite3
import subprocess
from pathlib import Path

import crashlib
import samplelib
from clientlib import BUILD, DEADLINE, Failure, Lab, check, run
from placelib import enter_namespace
from samplelib import DISK_SAMPLES, FIRST_SAMPLE, SAMPLE, DiskLab, SampleLab, case_sample

# For each sample, the profiles of the short form, and those that "full" adds.
FILE_SAMPLES = {FIRST_SAMPLE: ('bob', 'alice'), SAMPLE: ('bob hana', 'alice carol')}
IMAGES = {
    DISK_SAMPLES['0.2']: ('dave', 'alice bob carol'),
    DISK_SAMPLES['0.3']: ('gina', 'frank erin bob dave'),
    **{DISK_SAMPLES[release]: ('bob', 'alice gina') for release in ('0.4', '0.5', '0.6')},
    DISK_SAMPLES['0.7']: ('alice', 'bob gina sven'),
    DISK_SAMPLES['0.8']: ('vera', 'bob gina walt'),
    DISK_SAMPLES['0.9']: ('xena', 'bob gina zeno'),
    DISK_SAMPLES['0.10']: ('nora', 'bob gina otto pia'),
    case_sample('states'): ('', 'bob'),
    case_sample('unfinished'): ('carol', 'dave'),
    case_sample('parents'): ('bob', ''),
    case_sample('decay'): ('alice', ''),
    case_sample('latin'): ('alice', ''),
}
NEWEST = list(DISK_SAMPLES.values())[-1]
WRITE_STRIDE = 1 if crashlib.IS_FULL else 4  # a commit has at least that many writes
BLOCK_STRIDE = 1 if crashlib.IS_FULL else 8
SCRATCH = 'profile.db', 'lock', 'log', 'items.obsolete'  # names that begin so are not compared


def varies(table: str, key: bytes) -> bool:
    """Whether the row has the number of commits, or the time of the upgrade."""
    if table == 'copies':
        return key.startswith(b'\xff')
    return table == 'members' or (table, key) == ('meta', b'commits')


def comparable(table: str, key: bytes, value: bytes) -> bytes:
    if varies(table, key):
        return b''
    is_trash_proof = table == 'copies' and key.startswith(b'u')
    return bytes(sorted(value)) if is_trash_proof else value  # its files are in no fixed order


class Trial:
    """Upgrades copies of one profile. The port is taken, so the program ends after the upgrade."""

    def __init__(self, lab: Lab, disk: Path, taken: str, name: str) -> None:
        self.source, self.disk, self.state = lab.path(name), disk, disk / 'profile'
        self.command = [os.path.join(BUILD, 'p2ptui'), '--no-config', '--state-dir', self.state,
                        '-l', taken, '--headless']
        self.copy = Path(lab.path('copy'))
        self.renew()
        self.old_rows = self.rows()
        self.finish()
        self.wanted = self.contents()
        # Each step leaves a mark. The last release's profile may need no step.
        self.has_steps = any(key[0] == 'meta' for key in self.wanted.keys() - self.old_rows.keys())

    def renew(self) -> None:
        shutil.rmtree(self.state, ignore_errors=True)
        shutil.copytree(self.source, self.state, ignore=shutil.ignore_patterns(
            'socket', 'control', 'bulletin'))

    def start(self, *prefix: str) -> subprocess.CompletedProcess:
        return subprocess.run([*prefix, *self.command], stdin=subprocess.DEVNULL,
                              capture_output=True, text=True, timeout=DEADLINE)

    def finish(self) -> None:
        said = self.start().stderr
        if 'in use' not in said or 'damaged' in said:
            raise Failure('%s: %s' % (self.source, said))

    def rows(self) -> dict:
        """Read from a copy, since opening a database completes its last commit."""
        shutil.rmtree(self.copy, ignore_errors=True)
        self.copy.mkdir()
        for path in self.state.glob('profile.db*'):
            shutil.copy(path, self.copy)
        with contextlib.closing(sqlite3.connect(self.copy / 'profile.db')) as db:
            tables = db.execute("SELECT name FROM sqlite_master WHERE type = 'table'").fetchall()
            return {(table, key): comparable(table, key, value)
                    for table, in tables
                    for key, value in db.execute('SELECT key, value FROM "%s"' % table)}

    def contents(self) -> dict:
        files = {path: found for path, found in samplelib.tree(self.state).items()
                 if not path.startswith(SCRATCH)}
        return {**files, **self.rows()}

    def recovers(self, what: str) -> None:
        if crashlib.read(self.state / 'format') != b'8\n':
            self.compare(self.rows(), self.old_rows, what + ', for an older release')
        self.finish()
        self.compare(self.contents(), self.wanted, what)

    def compare(self, found: dict, wanted: dict, what: str) -> None:
        """The table `files` has copies of small files, which every release makes at its start."""
        wrong = [key for key in {*found, *wanted}
                 if found.get(key) != wanted.get(key) and key[0] != 'files']
        if wrong:
            raise Failure('%s, %s: %s' % (self.source, what, wrong))

    def kills(self, killat: list, first: int) -> int:
        for count, number in enumerate(itertools.count(first, WRITE_STRIDE)):
            self.renew()
            if self.start(*killat, 'KILLAT=%d' % number).returncode != -signal.SIGKILL:
                break
            self.recovers('killed at write %d' % number)
        return count

    def full_disks(self) -> int:
        for count, blocks in enumerate(itertools.count(0, BLOCK_STRIDE)):
            self.renew()
            samplelib.leave_free(self.disk, blocks)
            said = self.start().stderr
            samplelib.resize(self.disk, 64 << 20)
            if 'in use' not in said and 'space' not in said and 'full' not in said:
                raise Failure('%s: the cause is not named: %s' % (self.source, said))
            self.recovers('%d free blocks' % blocks)
            if 'in use' in said:
                break
        return count


def try_profiles(lab: Lab, archive: str, names: tuple, first: int) -> None:
    disk, killat = Path(lab.path('small')), samplelib.killat(lab)
    disk.mkdir()
    subprocess.run(['mount', '-t', 'tmpfs', '-o', 'size=64m', 'tmpfs', disk], check=True)
    try:
        with socket.create_server(('127.0.0.1', 0)) as taken:
            for name in ' '.join(names if crashlib.IS_FULL else names[:1]).split():
                trial = Trial(lab, disk, '%s:%d' % taken.getsockname(), name)
                kills, full = trial.kills(killat, first), trial.full_disks()
                is_current = archive == NEWEST and not trial.has_steps
                check(is_current or (kills > 0 and full > 0), '%s of %s: %d kills, %d full disks'
                      % (name, os.path.basename(archive), kills, full))
    finally:
        subprocess.run(['umount', '-l', disk], check=True)


def main() -> None:
    random = crashlib.seeded()
    for archive, names in FILE_SAMPLES.items():
        with SampleLab() as lab:
            samplelib.unpack(lab.dir, archive=archive)
            try_profiles(lab, archive, names, random.randint(1, WRITE_STRIDE))
    for archive, names in IMAGES.items():
        with DiskLab(archive) as lab:
            try_profiles(lab, archive, names, random.randint(1, WRITE_STRIDE))


enter_namespace()
run(main)
