#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Every call that writes or syncs fails once, in turn, during a share, a
download and a copy. Success is never reported with wrong bytes on the disk, and
a second try ends right. tests/lib/lossydisk.c says what a failure destroys."""
import collections
import errno
import fcntl
import itertools
import os
import struct
import subprocess
from functools import partial

from clientlib import Failure, Lab, Staging, check, make_file, run, sha256, wait_for

HERE = os.path.dirname(os.path.abspath(__file__))
PLAN = struct.Struct('4q24s24s256s')
# Parts of the names of calls.
SYNCS = ('fdatasync', 'fsync', 'syncfs')
KINDS = SYNCS + ('write', 'copy_file_range', 'close', 'rename', 'mkdir', 'symlink',
                 'utimens', 'truncate', 'allocate', 'chmod')
EVERY_TURN = -1
SHAPES = {
    'piece': 10000,
    'file': 600000,
    'folder': {'big': 300000, 'empty': 0, 'sub/small': 100},
    'many': {'%02d' % i: 100 for i in range(70)},  # enough for syncfs()
}
numbers = itertools.count()


def files_below(top):
    if os.path.isfile(top):
        return [top]
    return [os.path.join(folder, name)
            for folder, _, names in os.walk(top) for name in names]


def contents(top):
    return {os.path.relpath(path, top): sha256(path) for path in files_below(top)}


def without(spans, low, high):
    parts = [part for a, b in spans for part in ((a, min(b, low)), (max(a, high), b))]
    return [(a, b) for a, b in parts if a < b]


class Disk:
    """The disk of one member."""

    def __init__(self, lab, member):
        self.path = lab.path(member.name + '.disk')
        self.dirty = collections.defaultdict(list)
        self.lost = collections.defaultdict(list)
        with open(self.path, 'wb') as f, open(self.path + '.log', 'w'):
            f.write(bytes(PLAN.size))
        self.log = open(self.path + '.log')
        member.stop()
        member.prefix = [
            'env', 'LD_PRELOAD=' + lab.path('lossydisk.so'), 'LOSSYDISK=' + self.path,
            'ASAN_OPTIONS=verify_asan_link_order=0:' + os.environ.get('ASAN_OPTIONS', '')]
        member.start()

    def fail(self, turn, kind='', area='', error=errno.EIO, lasts=False):
        """Returns the call that failed under the plan before, or ''."""
        with open(self.path, 'r+b') as f:
            fcntl.flock(f, fcntl.LOCK_EX)
            call = PLAN.unpack(f.read())[-2].rstrip(b'\0').decode()
            f.seek(0)
            f.write(PLAN.pack(turn, error, lasts, 0, kind.encode(), b'', area.encode()))
        return call

    def repair(self):
        return self.fail(0)

    def replay(self):
        for line in self.log.readlines():
            what, *values = line.split()
            inode, at, size = map(int, values)
            for one in [inode] if inode else list(self.dirty):
                if what == 'write':
                    self.lost[one] = without(self.lost[one], at, at + size)
                    self.dirty[one].append((at, at + size))
                    continue
                spans = self.dirty.pop(one, [])
                if what == 'lose':
                    self.lost[one] += spans
                elif what == 'new':
                    self.lost[one] = []

    def drop_cache(self, top, unsynced_too):
        """Zeros take the place of what the disk does not have."""
        self.replay()
        for path in files_below(top):
            try:
                status = os.stat(path)
            except FileNotFoundError:  # a temporary file of the profile
                continue
            spans = self.lost.pop(status.st_ino, [])
            spans += self.dirty.pop(status.st_ino, []) if unsynced_too else []
            for low, high in without(spans, status.st_size, 1 << 62):
                with open(path, 'r+b') as f:
                    f.seek(low)
                    f.write(bytes(high - low))


class Story:
    def __init__(self, lab):
        subprocess.run(['cc', '-shared', '-fPIC', '-o', lab.path('lossydisk.so'),
                        HERE + '/../../lib/lossydisk.c', '-ldl'], check=True)
        self.lab = lab
        self.shared = []
        self.giver = lab.member('giver', 'club')
        self.taker = lab.member('taker', 'club', self.giver)
        self.giver_disk = Disk(lab, self.giver)
        self.disk = Disk(lab, self.taker)

    def make(self, shape):
        seed = next(numbers)
        name = '%s%d' % (shape, seed)
        sizes = SHAPES[shape]
        for below, size in sizes.items() if isinstance(sizes, dict) else [('', sizes)]:
            path = os.path.normpath(self.lab.path(name, below))
            os.makedirs(os.path.dirname(path), exist_ok=True)
            make_file(path, size, (seed, below))
        return name

    def share(self, shape):
        name = self.make(shape)
        self.giver.do('upload_file %s club' % self.lab.path(name))
        return name

    def expect_whole(self, name, what, place=None):
        path = os.path.join(place or self.taker.home, name)
        self.disk.drop_cache(path, unsynced_too=True)
        if contents(path) != contents(self.lab.path(name)):
            raise Failure('%s: success with wrong bytes after %s' % (name, what))

    def in_turn(self, title, attempt, *must_fail, kinds=KINDS):
        """`attempt` returns the call that failed; '' when there were too few. The
        number of calls varies from run to run, which would make a turn skip a call
        of another kind, so each kind is counted apart."""
        calls = [call for kind in kinds for call in itertools.takewhile(
            bool, map(partial(attempt, kind), itertools.count(1)))]
        check(calls and set(must_fail) <= set(calls),
              '%s: %s' % (title, dict(collections.Counter(calls))))

    def sharing(self, shape, kind, turn):
        name = self.make(shape)
        command = 'upload_file %s club' % self.lab.path(name)
        self.giver_disk.fail(turn, kind)
        is_ok = self.giver.ask(command)['ok']
        call = self.giver_disk.repair()
        if not is_ok:
            self.giver.do(command)
        self.shared.append((name, call))
        return call

    def shares_survive(self):
        self.giver.kill()
        self.giver_disk.drop_cache(self.giver.state, unsynced_too=False)
        self.giver.start()
        for name, call in self.shared:
            self.taker.do('download_file club ' + name)
            self.expect_whole(name, 'a failed %s of the sharer' % call)

    def download(self, shape, area, kind, turn, kills=False):
        name = self.share(shape)
        command = 'download_file club ' + name
        self.disk.fail(turn, kind, area, lasts=kills)
        is_ok = self.taker.ask(command)['ok']
        if kills:  # nothing could be written since the failure
            self.taker.kill()
        call = self.disk.repair()
        what = 'failed call %d, %s' % (turn, call)
        if is_ok:
            self.expect_whole(name, what)
        if kills:
            self.taker.start()
        self.taker.do(command)
        self.expect_whole(name, what)
        self.taker.do('remove club ' + name)
        return call

    def copy(self, name, kind, turn):
        place = self.lab.path('copy%d' % next(numbers))
        command = 'download_file club %s %s/' % (name, place)
        self.disk.fail(turn, kind, place)
        is_ok = self.taker.ask(command)['ok']
        call = self.disk.repair()
        if not is_ok:
            self.taker.do(command)
        self.expect_whole(name, 'failed call %d, %s' % (turn, call), place)
        return call

    def lost_in_the_middle(self, error):
        """The sync of a running download fails, and half a piece is written."""
        name = 'slow%d' % error
        make_file(self.lab.path(name), 12 << 20, error)
        self.giver.do('upload_file %s club 2M' % self.lab.path(name))
        self.taker.do('limit down 1M')
        self.taker.send('download_file club ' + name)
        part = Staging(os.path.join(self.taker.home, name))
        wait_for(lambda: os.path.exists(part), 'the download to begin')
        self.taker.kill()  # it goes on without a waiting command
        self.taker.start()
        wait_for(lambda: self.taker.transfer(name)['have'], 'a first piece')
        self.disk.fail(1, 'sync', str(part), error)
        row = wait_for(lambda: (lambda r: r['cause'] in ('disk_full', 'quota') and r)(
            self.taker.transfer(name)), 'the failed sync')
        check(row['have'] == 0, 'unsynced pieces do not count: ' + row['reason'])
        self.taker.do('limit down off')
        self.taker.do('download_file club ' + name)
        self.expect_whole(name, errno.errorcode[error])

    def syncs_keep_failing(self):
        """The disk shows free space all the while, as a thin volume does."""
        name = self.share('file')
        self.disk.fail(EVERY_TURN, 'sync', '.part', errno.ENOSPC)
        self.taker.send('download_file club ' + name)
        wait_for(lambda: name + ': next try in 10 s' in self.taker.log(), 'a longer pause')
        self.taker.kill()
        self.disk.repair()
        self.taker.start()
        self.taker.do('download_file club ' + name)
        self.expect_whole(name, 'failed syncs')


def main():
    with Lab() as lab:
        s = Story(lab)
        home = s.taker.home
        # Counted by area, since saves in the background would shift the turns.
        for shape in 'piece', 'file', 'folder':
            s.in_turn('data of a ' + shape, partial(s.download, shape, home),
                      'fdatasync', 'close', 'renameat2')
            s.in_turn('its record', partial(s.download, shape, '/profile.db'), 'fdatasync')
            s.in_turn('a sync, all writes after it, and a kill',
                      partial(s.download, shape, home, kills=True), 'fdatasync', kinds=SYNCS)
        check(s.download('many', home, 'sync', 1), 'many files')
        name = s.share('folder')
        s.taker.do('download_file club ' + name)
        s.in_turn('copy', partial(s.copy, name), 'fdatasync', 'close')
        for shape in 'file', 'folder':
            s.in_turn('share of a ' + shape, partial(s.sharing, shape), 'fdatasync', 'rename')
        s.shares_survive()
        s.lost_in_the_middle(errno.ENOSPC)
        s.syncs_keep_failing()
        for member in s.giver, s.taker:
            member.kill()  # or it ends with the status of a refusal


run(main)
