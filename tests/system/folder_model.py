#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A folder lives through random changes at its publisher, while the follower's user edits and
adds files, versions are skipped, and both programs are killed before random writes.

Usage: folder_model.py [FIRST_SEED [COUNT]]
"""
import contextlib
import os
import random
import shutil
import signal
import subprocess
import sys

from clientlib import Failure, Lab, check, run
from samplelib import killat

SEEDS = 12
GROWN_EMPTY_FILE = 224  # a seed with a check that has no piece to hash
ROUNDS = 4
NAMES = ['a', 'b', 'c', 'A', 'photo 1.jpg', 'café', 'x:y']
DOWNLOAD, FOLLOW = 'download_file club %s %s/', 'follow club %s --once --into %s'
SIZES = [0, 1, 300, 16384, 40000, 200000]


def files(top):
    return sorted(os.path.relpath(os.path.join(folder, name), top)
                  for folder, _, names in os.walk(top) for name in names)


def read(*path):
    with open(os.path.join(*path), 'rb') as f:
        return f.read()


def contents(top):
    return {name: read(top, name) for name in files(top)}


class Victim:
    """A client that can be killed before its n-th write from now."""

    def __init__(self, lab, client):
        self.client = client
        self.plan = open(lab.path(client.name + '.killat'), 'wb', 0)
        self.kills = 0
        self.kill_before(0)
        client.do('list')
        client.stop()
        client.prefix = killat(lab) + ['KILLAT_FILE=' + self.plan.name]
        client.start()

    def kill_before(self, write):
        os.pwrite(self.plan.fileno(), write.to_bytes(8, sys.byteorder), 0)

    def do(self, line, write=0, may_fail_with=None):
        """False when it was killed; it runs again then."""
        self.kill_before(write)
        try:
            reply = self.client.ask(line)
            if not reply['ok'] and reply['error']['code'] != may_fail_with:
                raise Failure('%s: %s' % (line, reply['error']))
            self.kill_before(0)
            self.client.do('list')
            return True
        except (Failure, BrokenPipeError):
            with contextlib.suppress(subprocess.TimeoutExpired):
                self.client.process.wait(5 if write else 0)
            if self.client.process.returncode != -signal.SIGKILL:
                raise
        self.kills += 1
        self.kill_before(0)
        self.client.start()
        return False


class Story:
    def __init__(self, lab, alice, bob, seed):
        self.random = random.Random(seed)
        self.alice, self.bob = alice, bob
        self.name = 'folder%d' % seed
        self.source = lab.path(self.name)
        self.into = lab.path('into%d' % seed)
        self.copy = os.path.join(self.into, self.name)
        self.published = set()  # every content that a version had
        self.marks = []  # what bob wrote
        self.log = []

    def data(self):
        return self.random.randbytes(self.random.choice(SIZES))

    def free_path(self, top):
        """A path that is not taken, with its directories; or None."""
        path = os.path.join(top, *self.random.choices(NAMES, k=self.random.randint(1, 3)))
        try:
            os.makedirs(os.path.dirname(path), exist_ok=True)
        except (FileExistsError, NotADirectoryError):
            return None
        return None if os.path.lexists(path) else path

    def add(self, top, data):
        path = self.free_path(top)
        if path:
            with open(path, 'wb') as f:
                f.write(data)
        return path

    def change_source(self):
        names = [name for name in files(self.source) if name != 'readme']
        kind = self.random.choice(['add', 'add', 'edit', 'append', 'copy', 'rename', 'move',
                                   'exchange', 'delete', 'to directory', 'to file'])
        if kind == 'add' or not names:
            return self.log.append(('add', self.add(self.source, self.data())))
        path = os.path.join(self.source, self.random.choice(names))
        folder = os.path.dirname(path)
        other = None
        if kind in ('edit', 'append'):
            with open(path, 'r+b') as f:
                size = os.path.getsize(path)
                f.seek(size if kind == 'append' else self.random.randint(0, size))
                f.write(self.random.randbytes(self.random.choice([1, 20000])))
        elif kind == 'copy':
            other = self.add(self.source, read(path))
        elif kind in ('rename', 'move'):
            path = folder if kind == 'move' and folder != self.source else path
            other = self.free_path(self.source)
            if other and not other.startswith(path + '/'):
                os.rename(path, other)
        elif kind == 'exchange':
            other = os.path.join(self.source, self.random.choice(names))
            if other != path:
                for old, new in (path, path + '+'), (other, path), (path + '+', other):
                    os.rename(old, new)
        elif kind == 'to file' and folder != self.source:
            shutil.rmtree(folder)
            with open(folder, 'wb') as f:
                f.write(self.data())
        else:
            os.remove(path)
            if kind == 'to directory':
                os.mkdir(path)
                other = self.add(path, self.data())
        return self.log.append((kind, path, other))

    def change_copy(self):
        mark = b'<bob %d>' % self.random.getrandbits(64)
        names = files(self.copy)
        if names and self.random.random() < 0.6:
            path = os.path.join(self.copy, self.random.choice(names))
            with open(path, 'ab') as f:
                f.write(mark)
        else:
            path = self.add(self.copy, mark)
        if path:
            self.marks.append(mark)
            self.log.append(('bob writes', path))

    def write_to_die_at(self):
        return self.random.randint(1, 40) if self.random.random() < 0.3 else 0

    def publish(self):
        line = 'upload_file %s club' % self.source
        self.published.update(contents(self.source).values())
        if not self.alice.do(line, self.write_to_die_at()):
            self.log.append('alice is killed')
            self.alice.do(line)
        self.log.append('published')

    def take(self, write, ways=(DOWNLOAD, FOLLOW)):
        """A copy that bob has changed is not called verified when no version is due."""
        line = self.random.choice(ways) % (self.name, self.into)
        self.log.append((line, write))
        if not self.bob.do(line, write, 'verify' if self.marks else None):
            self.log.append('bob is killed')
            self.bob.do('pause')  # so that the files stand still
            self.expect_whole_files()
            self.bob.do('resume')
            return False
        return True

    def expect(self, condition, what):
        if not condition:
            raise Failure('%s: %s, after\n%s' % (self.name, what, '\n'.join(map(str, self.log))))

    def is_bobs(self, data):
        return any(mark in data for mark in self.marks)

    def expect_whole_files(self):
        for name in files(self.copy):
            with contextlib.suppress(FileNotFoundError, NotADirectoryError, IsADirectoryError):
                data = read(self.copy, name)
                self.expect(data in self.published or self.is_bobs(data), name + ' is torn')

    def expect_marks(self, places):
        for mark in self.marks:
            self.expect(any(mark in data for data in places), '%r is lost' % mark)

    def expect_source(self):
        """But for the files that hold what bob wrote."""
        source, copy = contents(self.source), contents(self.copy)
        for name in source.keys() | copy.keys():
            self.expect(copy.get(name) == source.get(name) or self.is_bobs(copy.get(name, b'')),
                        name + ' differs')
        self.expect_marks(copy.values())

    def play(self):
        os.mkdir(self.source)
        with open(os.path.join(self.source, 'readme'), 'w') as f:
            f.write(self.name)
        for _ in range(6):
            self.add(self.source, self.data())
        self.publish()
        is_at_rest = self.take(0)
        for _ in range(ROUNDS):
            for _ in range(self.random.randint(1, 4)):
                self.change_source()
            self.publish()
            for _ in range(self.random.randint(0, 2) if is_at_rest else 0):
                self.change_copy()
            if self.random.random() < 0.7:
                is_at_rest = self.take(self.write_to_die_at())
        self.take(0, [DOWNLOAD])
        self.expect_source()
        self.repair()

    def repair(self):
        self.bob.do('verify club %s --repair' % self.name)
        copy = contents(self.copy)
        self.expect(contents(self.source).items() <= copy.items(), 'the repair is not whole')
        trash = [read(row['place']) for row in self.bob.client.do('trash')
                 if row['name'] == self.name and os.path.isfile(row['place'])]
        self.expect_marks([*copy.values(), *trash])
        self.expect(not os.path.exists(self.copy + '.part'), 'a .part is left')
        self.bob.do('forget club ' + self.name)
        self.alice.do('unpublish club ' + self.name)


def main():
    first = int(sys.argv[1]) if len(sys.argv) > 1 else 1
    count = int(sys.argv[2]) if len(sys.argv) > 2 else SEEDS
    with Lab() as lab:
        owner = lab.member('alice', 'club')
        alice, bob = Victim(lab, owner), Victim(lab, lab.member('bob', 'club', owner))
        for seed in sorted({*range(first, first + count), GROWN_EMPTY_FILE}):
            Story(lab, alice, bob, seed).play()
        check(count < SEEDS or alice.kills > 0 and bob.kills > 0,
              '%d seeds, with %d kills of the publisher and %d of the follower'
              % (count, alice.kills, bob.kills))


if __name__ == '__main__':
    run(main)
