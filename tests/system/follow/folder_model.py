#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A folder lives through random changes at its publisher, while the follower's user edits and
adds files, versions are skipped, and both programs are killed before random writes. By its seed,
the user also writes in the middle of an update or a repair, the follower has a standing rule, and
the publisher a watch. The first seeds are played again with EXDEV for each move of the follower.

With --turns the publisher has two computers, and edits on both. She keeps a file open, and renames
the folder for a moment when its program is killed. By its seed, the second computer has exFAT.

With --twins she has folders on exFAT that differ only in their bytes. She shares and renames them,
and puts one in place of another that is gone.

With --status a watched and followed folder meets ordinary trouble. Wherever a disk then differs
from what is published, `status` on that computer must name the folder.

Usage: folder_model.py [--turns | --twins | --status] [FIRST_SEED [COUNT [JOBS]]]
Many seeds mostly wait, so they are quicker with 8 jobs and TMPDIR=/dev/shm.
"""
import collections
import contextlib
import functools
import itertools
import os
import random
import select
import shutil
import signal
import struct
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor

from clientlib import AS_OTHERS, Failure, Lab, Staging, check, run, wait_for
from placelib import enter_namespace, plugged
from profilelib import rows
from samplelib import killat
from statuslib import entries, jump, pass_days, restart, use_jumping_clock

SEEDS = 12
SEEDS_A_LAB = 50  # the trash grows with each
# A check with no piece to hash; a name that the user takes just before its rename; a kill after
# an update of a folder whose files he has all edited.
RARE_SEEDS = 224, 506, 1247
ROUNDS, WATCHED_ROUNDS = 4, 2  # a watch waits for two quiet seconds
RACING, STANDING, WATCHED = {1, 2, 3, 6, 7, 8}, {2, 3, 7}, {3}  # last digits of seeds
NAMES = ['a', 'b', 'c', 'A', 'photo 1.jpg', 'café', 'x:y']
NOT_ON_FAT = 'A', 'x:y'
DOWNLOAD, FOLLOW = 'download_file club %s %s/', 'follow club %s --once --into %s'
TROUBLES = ['add', 'add', 'edit', 'delete', 'empty', 'move', 'move to hidden', 'hidden',
            'share hidden', 'unreadable', 'pause original', 'resume', 'withdraw', 'edit copy',
            'delete in copy', 'move copy', 'pause copy', 'remove copy']
ENDINGS = ['delete_group club', 'remove_member club alice', 'holder stays off']
SIZES = [0, 1, 300, 16384, 40000, 200000]


def files(top):
    return sorted(os.path.relpath(os.path.join(folder, name), top)
                  for folder, _, names in os.walk(top) for name in names
                  if not name.startswith(('.p2ptui-move', '.fuse_hidden')))


def read(*path):
    with open(os.path.join(*path), 'rb') as f:
        return f.read()


def contents(top):
    return {name: read(top, name) for name in files(top)}


class Victim:
    """A client that can be killed, or stopped for a moment, before its n-th write from now.
    `on_cut` runs while its files stand still."""

    def __init__(self, lab, client, must_copy=False):
        self.client = client
        self.plan = open(lab.path(client.name + '.killat'), 'wb', 0)
        self.cuts = collections.Counter()
        self.on_cut = lambda how: None
        self.cut_before(0)
        client.do('list')
        client.stop()
        client.prefix = killat(lab) + ['KILLAT_FILE=' + self.plan.name]
        client.prefix += ['KILLAT_EXDEV=1'] * must_copy
        client.start()

    def close(self):
        """The garbage collector may come too late for select(), which takes low descriptors."""
        for stream in self.plan, self.client.process.stdin, self.client.process.stdout:
            stream.close()

    def cut_before(self, write, stops=False):
        os.pwrite(self.plan.fileno(), struct.pack('qq', write, stops), 0)

    def cut(self, how):
        self.cuts[self.client.name, how] += 1
        self.on_cut(how)

    def is_stopped(self):
        """Once for each time that all its threads have stopped."""
        with contextlib.suppress(ChildProcessError):  # it is killed
            return os.waitid(os.P_PID, self.client.process.pid, os.WSTOPPED | os.WNOHANG)

    def has_answer(self):
        select.select([self.client.process.stdout], [], [], 0.02)
        if self.is_stopped():
            try:
                self.cut('stopped')
            finally:
                self.client.process.send_signal(signal.SIGCONT)
        return self.client.has_answer()

    def ask(self, line):
        """None when it was killed; it runs again then."""
        try:
            self.client.send(line)
            wait_for(lambda: any(self.has_answer() for _ in range(50)), line)
            return self.client.answer()
        except (Failure, BrokenPipeError):
            with contextlib.suppress(Failure):
                wait_for(lambda: self.client.process.poll() is not None, 'its end', 5)
            if self.client.process.returncode != -signal.SIGKILL:
                raise
        self.cut_before(0)
        self.cut('killed')
        self.client.start()
        return None

    def do(self, line, may_fail_with=None):
        """Its result; it is repeated after a kill."""
        reply = self.ask(line) or self.ask(line)
        if not reply['ok'] and reply['error']['code'] != may_fail_with:
            raise Failure('%s: %s' % (line, reply['error']))
        return reply.get('result')

    def spare(self):
        self.cut_before(0)
        self.do('list')

    @contextlib.contextmanager
    def held(self):
        """Stopped at whatever it does; or dead, which the next command finds."""
        self.client.process.send_signal(signal.SIGSTOP)
        wait_for(lambda: self.is_stopped() or self.client.process.poll() is not None, 'it to stop')
        try:
            yield
        finally:
            self.client.process.send_signal(signal.SIGCONT)


class Story:
    def __init__(self, lab, alice, bob, seed):
        self.random = random.Random(seed)
        self.races, self.stands, self.watches = (
            seed % 10 in digits for digits in (RACING, STANDING, WATCHED))
        self.alice, self.bob = alice, bob
        self.name = 'folder%d' % seed
        self.source = lab.path(self.name)
        self.into = lab.path('into%d' % seed)
        self.copy = os.path.join(self.into, self.name)
        self.published = set()  # every content that a version may have had
        self.version = None
        self.marks = []  # what bob wrote
        self.raced = set()  # what he wrote during an update: it may be in the trash
        self.log = []
        self.names = NAMES
        alice.on_cut = lambda how: self.log.append('alice is ' + how)
        bob.on_cut = self.on_cut

    def data(self):
        return self.random.randbytes(self.random.choice(SIZES))

    def free_path(self, top):
        """A path that is not taken, with its directories; or None."""
        path = os.path.join(top, *self.random.choices(self.names, k=self.random.randint(1, 3)))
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
            # FUSE keeps the directory of a file that a stopped engine has open.
            with tempfile.TemporaryDirectory(dir=os.path.dirname(self.source),
                                             ignore_cleanup_errors=True) as outside:
                os.rename(folder, outside + '/deleted')
            with open(folder, 'wb') as f:
                f.write(self.data())
        else:
            os.remove(path)
            if kind == 'to directory':
                os.mkdir(path)
                other = self.add(path, self.data())
        return self.log.append((kind, path, other))

    def change_copy(self, races=False):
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
            self.raced |= {mark} if races else set()
            self.log.append(('bob writes', path))

    def on_cut(self, how):
        self.log.append('bob is ' + how)
        self.expect_whole_files()
        for _ in range(self.random.randint(1, 3) if self.races else 0):
            self.change_copy(races=True)

    def plan_cut(self, victim, is_likely=False):
        is_cut = self.random.random() < (0.8 if is_likely else 0.3)
        write = self.random.randint(1, 40) if is_cut else 0
        stops = victim is self.bob and self.races and self.random.random() < 0.5
        self.log.append((victim.client.name, 'stops' if stops else 'dies', write))
        victim.cut_before(write, stops)

    def publish(self, option=''):
        self.published.update(contents(self.source).values())
        self.plan_cut(self.alice)
        self.version = self.alice.do('upload_file %s club %s' % (self.source, option))[0]['hash']
        self.alice.spare()
        self.log.append('published')

    def take(self, is_cut=False, ways=(DOWNLOAD, FOLLOW)):
        """False when bob was killed. A copy that he has changed is not called complete."""
        if is_cut:
            self.plan_cut(self.bob, self.races)
        line = self.random.choice(ways) % (self.name, self.into)
        self.log.append(line)
        kills = self.bob.cuts['bob', 'killed']
        reply = self.bob.ask(line)
        self.bob.spare()
        self.expect(not reply or reply['ok'] or self.marks and (
            reply['error']['code'] == 'verify' or 'changed on disk' in reply['error']['message']),
            str(reply))
        return kills == self.bob.cuts['bob', 'killed']

    def wait(self, condition, what):
        """With no command that would help either program."""
        def has_come():
            self.alice.do('list')
            self.bob.do('list')
            return condition()
        try:
            wait_for(has_come, what)
        except Failure as failure:
            self.expect(False, '%s; %s' % (failure, self.bob.do('follows')))

    def has_version(self):
        return any(row['hash'] == self.version and row['state'] == 'sharing'
                   for row in self.bob.do('show_downloads'))

    def has_source(self):
        with contextlib.suppress(FileNotFoundError, NotADirectoryError, IsADirectoryError):
            return not self.differences()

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

    def trash(self, one=None):
        return [read(row['place']) for row in (one or self.bob).do('trash')
                if row['name'] == self.name and os.path.isfile(row['place'])]

    def expect_marks(self, places, marks):
        for mark in marks:
            self.expect(any(mark in data for data in places), '%r is lost' % mark)

    def differences(self):
        """But for the files that hold what bob wrote."""
        source, copy = contents(self.source), contents(self.copy)
        return [name for name in source.keys() | copy.keys() if copy.get(name) != source.get(name)
                and not self.is_bobs(copy.get(name, b''))]

    def expect_source(self):
        """An edit that goes to the trash takes the earlier ones of its file along."""
        self.expect(not self.differences(), '%s differ' % self.differences())
        raced = [data for data in self.trash() if any(mark in data for mark in self.raced)]
        self.expect_marks([*contents(self.copy).values(), *raced], self.marks)

    def by_commands(self):
        is_at_rest = True
        for _ in range(ROUNDS):
            for _ in range(self.random.randint(1, 4)):
                self.change_source()
            self.publish()
            for _ in range(self.random.randint(0, 2) if is_at_rest else 0):
                self.change_copy()
            if self.random.random() < 0.7:
                is_at_rest = self.take(is_cut=True)
        self.take(ways=[DOWNLOAD])

    def by_rule(self):
        self.bob.do('follow club %s --into %s' % (self.name, self.into))
        for _ in range(WATCHED_ROUNDS if self.watches else ROUNDS):
            with self.bob.held():
                for _ in range(self.random.randint(0, 2)):
                    self.change_copy(races=True)
            self.plan_cut(self.bob, True)
            for _ in range(self.random.randint(1, 4)):
                with self.alice.held():
                    self.change_source()
                    self.published.update(contents(self.source).values())
            if self.watches:
                self.plan_cut(self.alice, True)
                self.wait(self.has_source, 'the watched change')
                self.alice.spare()
            else:
                self.publish()
            if not self.watches and self.random.random() < 0.7:
                self.wait(self.has_version, 'the version')
            self.bob.spare()
        if self.watches:
            self.alice.do('unwatch club ' + self.name)
            self.publish()
        self.wait(self.has_version, 'the last version')
        self.bob.do('unfollow club ' + self.name)

    def make_source(self):
        os.mkdir(self.source)
        with open(os.path.join(self.source, 'readme'), 'w') as f:
            f.write(self.name)
        for _ in range(6):
            self.add(self.source, self.data())

    def play(self):
        self.make_source()
        self.publish('--watch' if self.watches else '')
        self.take()
        (self.by_rule if self.stands else self.by_commands)()
        self.expect_source()
        self.repair()

    def repair(self):
        line = 'verify club %s --repair' % self.name
        self.log.append(line)
        if self.races:
            self.plan_cut(self.bob, True)
            self.bob.do(line, 'verify')
            self.bob.spare()
            self.bob.do(line, 'verify')  # it may only join the one that was cut
        self.bob.do(line)
        copy = contents(self.copy)
        self.expect(contents(self.source).items() <= copy.items(), 'the repair is not whole')
        self.expect_marks([*copy.values(), *self.trash()], self.marks)
        self.expect(not os.path.exists(Staging(self.copy)), 'a .part is left')
        self.bob.do('forget club ' + self.name)
        self.alice.do('unpublish club ' + self.name)


class Turns(Story):
    """Both computers follow the folder; with an odd seed they watch it, too."""

    def __init__(self, lab, alice, laptop, bob, seed):
        super().__init__(lab, alice, bob, seed)
        self.lab, self.races, self.watches = lab, False, seed % 2 == 1
        self.tops = {alice: self.source, laptop: lab.path('lap%d' % seed, self.name)}
        self.on_exfat = laptop if has_exfat(seed) else None
        self.dates = itertools.count(1600000000, 10)
        self.hidden = {}  # by computer: where its folder is meanwhile
        bob.on_cut = alice.on_cut
        for one in self.tops:
            one.on_cut = functools.partial(self.hide_folder, one)

    def hide_folder(self, one, how):
        """Under a name that no watch follows."""
        self.log.append('%s is %s' % (one.client.name, how))
        if one not in self.hidden and self.random.random() < 0.3:
            self.log.append('its folder is renamed')
            self.hidden[one] = os.path.join(os.path.dirname(self.tops[one]), '.' + self.name)
            os.rename(self.tops[one], self.hidden[one])

    def show_folders(self):
        while self.hidden:
            one, hidden = self.hidden.popitem()
            one.spare()  # so it has started without the folder
            self.expect(not os.path.exists(self.tops[one]), 'the folder is split')
            os.rename(hidden, self.tops[one])

    def upload(self, one, option=''):
        """Refused while it is behind."""
        reply = None
        while reply is None:
            self.show_folders()
            reply = one.ask('upload_file %s club %s' % (self.tops[one], option))
        self.expect(reply['ok'] or reply['error']['code'] == 'exists', str(reply))

    def edit(self, one):
        self.source = self.tops[one]
        self.names = [name for name in NAMES if one is not self.on_exfat or name not in NOT_ON_FAT]
        before = contents(self.source)
        for _ in range(self.random.randint(1, 3)):
            self.change_source()
        now = contents(self.source)
        for name, data in now.items() if one is self.on_exfat else ():
            if before.get(name, data) != data:  # there only size and date tell of a change
                os.utime(os.path.join(self.source, name), (next(self.dates),) * 2)
        return set(now.values())

    def is_like_copy(self, one, top):
        if one is self.on_exfat:
            return sorted(contents(top).values()) == sorted(contents(self.copy).values())
        return contents(top) == contents(self.copy)

    def needs_consent(self, one):
        """A watch stops when the other computer's version undoes its mass change."""
        log = one.client.log()
        if 'has undone a mass change' not in log:
            return False
        self.expect('most of its files' in log, 'a watch has stopped without a mass change')
        return any(entry['cause'] == 'undone' for entry in one.do('status'))

    def rests(self):
        """All three have one version, from which nothing differs."""
        hashes = set()
        self.show_folders()
        for one in self.tops:
            if not self.watches or self.needs_consent(one):
                self.upload(one)
        for one in *self.tops, self.bob:
            hashes |= {(row['hash'], row['state']) for row in one.do('show_downloads')}
        with contextlib.suppress(OSError):
            return [state for _, state in hashes] == ['sharing'] and all(
                self.is_like_copy(one, top) and
                one.do('changes club ' + self.name, 'not_found') == []  # an update may have begun
                for one, top in self.tops.items())

    def publish_apart(self):
        """Without the tracker, and with one computer running at a time."""
        self.log.append('apart')
        self.lab.tracker.stop()
        for one in *self.tops, self.bob:
            one.client.kill()
        for one in self.tops:
            one.client.start()
            self.upload(one)
            one.client.kill()
        self.lab.tracker.start()
        for one in self.random.sample([*self.tops, self.bob], 3):
            one.client.start()

    def round(self):
        before = set(contents(self.copy).values())
        desk, laptop = self.tops
        with desk.held(), laptop.held():
            mine, other = self.edit(desk), self.edit(laptop)
            top = self.random.choice([*self.tops.values()])
            program = open(os.path.join(top, self.random.choice(files(top))), 'ab')
        if self.random.random() < 0.5:
            self.publish_apart()
        for one in self.tops:
            self.plan_cut(one, True)
        self.wait(self.rests, 'one version')
        for one in self.tops:
            one.spare()
        self.wait(self.rests, 'them to stay so')
        now = set(contents(self.copy).values())
        self.expect((mine | other) - before <= now, 'the version lacks what one has added')
        self.expect(not any(os.stat(os.path.join(self.copy, name)).st_mode & 0o100
                            for name in files(self.copy)), 'a file has become executable')
        for one, held in (desk, mine), (laptop, other), (self.bob, before):
            self.expect(held <= now | {b'', *self.trash(one)}, one.client.name + ' has lost a file')
        mark = b'<saved %d>' % self.random.getrandbits(64)
        with program:
            program.write(mark)
        self.wait(self.rests, 'what her program has saved')
        self.expect_marks(contents(self.copy).values(), [mark])

    def play(self):
        self.make_source()
        for one, top in self.tops.items():
            if one is not self.alice:
                one.do(DOWNLOAD % (self.name, os.path.dirname(top)))
            self.upload(one, '--watch' if self.watches else '')
            one.do('follow club ' + self.name)
        self.bob.do('follow club %s --into %s' % (self.name, self.into))
        self.wait(self.rests, 'the first version')
        for _ in range(WATCHED_ROUNDS):
            self.round()


class Twins(Story):
    """All folders have the same names, sizes and dates, as if unpacked from one archive."""

    def __init__(self, lab, alice, bob, seed):
        super().__init__(lab, alice, bob, seed)
        self.names = [name for name in NAMES if name not in NOT_ON_FAT]
        self.make_source()
        self.pattern = contents(self.source)
        self.paths = (lab.path('card', 'twin%d-%d' % (seed, i)) for i in itertools.count())
        self.tops = {}  # by the name of their item

    def make_twin(self):
        for name, data in self.pattern.items():
            path = os.path.join(self.source, name)
            os.makedirs(os.path.dirname(path), exist_ok=True)
            with open(path, 'wb') as f:
                differs = name == 'readme' or self.random.random() < 0.3
                f.write(self.random.randbytes(len(data)) if differs else data)
            os.utime(path, (1600000000,) * 2)

    def step(self, is_renamed, replaces):
        self.source = next(self.paths)
        self.name = os.path.basename(self.source)
        self.log.append((self.name, is_renamed, replaces))
        old = self.random.choice(sorted(self.tops)) if is_renamed or replaces else None
        if is_renamed:
            os.rename(self.tops.pop(old), self.source)
        else:
            self.make_twin()
            if replaces:
                shutil.rmtree(self.tops.pop(old), ignore_errors=True)
        self.name = old if replaces else self.name
        self.tops[self.name] = self.source
        self.copy = os.path.join(self.into, self.name)
        self.publish('--as %s --replace' % old if replaces else '')
        self.take(ways=[DOWNLOAD])
        self.expect_source()
        self.alice.do('verify club ' + self.name)

    def play(self):
        self.step(False, False)
        for kind in self.random.sample([*itertools.product((False, True), repeat=2)], 4):
            self.step(*kind)


class Troubles:
    """Each change of a file changes its size, so a list of sizes tells the versions apart."""

    def __init__(self, lab, seed):
        self.lab, self.seed, self.random, self.log = lab, seed, random.Random(seed), []
        self.carol = lab.member('carol', 'club')
        self.alice, self.bob = (lab.member(name, 'club', self.carol) for name in ('alice', 'bob'))
        self.alice.prefix = AS_OTHERS
        restart(self.alice)
        use_jumping_clock(lab, self.bob)
        self.source, self.copy = lab.path('a', 'album'), lab.path('b', 'album')
        self.numbers, self.edited = itertools.count(1), set()

    def write(self, top, name=None):
        size = next(self.numbers)
        path = os.path.join(top, name or '%d.jpg' % size)
        os.makedirs(os.path.dirname(path), exist_ok=True)
        with open(path, 'ab') as f:
            f.write(self.random.randbytes(size))
        return path

    def some_file(self, top):
        return os.path.join(top, self.random.choice(files(top)))

    def act(self, kind):
        source, copy, n = self.source, self.copy, next(self.numbers)
        commands = {'pause original': (self.alice, 'pause'), 'resume': (self.alice, 'resume'),
                    'pause copy': (self.bob, 'pause'), 'remove copy': (self.bob, 'remove'),
                    'withdraw': (self.carol, 'unpublish')}
        self.log.append(kind)
        if kind in commands:
            commands[kind][0].ask(commands[kind][1] + ' club album')
        elif not files(copy if 'copy' in kind else source):
            self.log.append('but it has no files')
        elif kind == 'add':
            self.write(source)
        elif kind in ('edit', 'edit copy'):
            top = copy if 'copy' in kind else source
            with contextlib.suppress(PermissionError):
                self.edited.add(self.write(top, self.some_file(top)))
        elif kind in ('delete', 'delete in copy'):
            os.remove(self.some_file(copy if 'copy' in kind else source))
        elif kind == 'empty':
            for name in files(source):
                os.remove(os.path.join(source, name))
        elif kind in ('move', 'move copy'):
            os.rename(copy if 'copy' in kind else source, self.lab.path('moved%d' % n))
        elif kind == 'move to hidden':
            os.rename(self.some_file(source), '%s/.moved%d' % (source, n))
        elif kind == 'unreadable':
            os.chmod(self.write(source), 0)
        else:
            self.write(source, '.hidden%d' % n)
            if kind == 'share hidden':  # a withdrawal has ended the watch
                self.alice.ask('upload_file %s club --watch' % source)

    def settle(self):
        """Two versions of another watched folder take longer than one of the album."""
        for _ in range(2):
            name = os.path.basename(self.write(self.lab.path('a', 'beacon')))
            wait_for(lambda: name in files(self.lab.path('b', 'beacon')), 'the beacon')

    def is_bobs(self, name):
        """An update keeps his edits beside the version, as files of his own."""
        return '(my changes' in name or os.path.join(self.copy, name) in self.edited

    def untold(self):
        reply = self.carol.ask('contents club album')
        published = {row['name']: row['size'] for row in reply.get('result') or ()}
        for one, top in (self.alice, self.source), (self.bob, self.copy):
            sizes = {name: os.path.getsize(os.path.join(top, name)) for name in files(top)
                     if name in published or one is self.alice or not self.is_bobs(name)}
            # That others lack the newest version says nothing about this disk.
            told = [row for row in one.do('status') if row['kind'] != 'only_copy']
            if (sizes != published and (published or one is self.alice)
                    and not any(row['name'] == 'album' for row in told)):
                return '%s has %s, not %s; status: %s' % (one.name, sizes, published, told)
        return None

    def is_told(self):
        with contextlib.suppress(FileNotFoundError):
            return self.untold() is None

    def play(self):
        for top in [self.source] * 4 + [self.lab.path('a', 'beacon')]:
            self.write(top)
        for name in 'album', 'beacon':
            self.alice.do('upload_file %s club --watch' % self.lab.path('a', name))
        for name in ('album', 'beacon') if self.seed % 2 else ('',):
            self.bob.do('follow club %s --into %s' % (name, self.lab.path('b')))
        wait_for(lambda: files(self.copy) == files(self.source), 'the album')
        for _ in range(WATCHED_ROUNDS):
            kinds = self.random.sample(TROUBLES, 2)
            for kind in kinds:
                with contextlib.suppress(FileNotFoundError):  # an update was faster
                    self.act(kind)
            self.settle()
            if any('copy' in kind for kind in kinds):
                jump(self.bob, 1)  # a copy is looked at only after some minutes
            try:
                wait_for(self.is_told, 'an entry')
            except Failure:
                raise Failure('seed %d, after %s: %s' % (self.seed, self.log, self.untold()))
        self.carol.do('list')  # her exit status is that of her last command
        self.end(ENDINGS[self.seed % len(ENDINGS)])

    def end(self, kind):
        """Whatever has happened to the album, the beacon is watched and held until now."""
        def wait_told(one):
            causes = 'removed', 'author_left'
            wait_for(lambda: any(row['name'] == 'beacon' or row['cause'] in causes
                                 for row in one.do('status') if row['kind'] != 'only_copy'),
                     '%s to hear of: %s' % (one.name, kind))

        if kind == 'holder stays off':
            # The jump of his clock may have cut him off before he reported the last version.
            wait_for(lambda: any(row['name'] == 'beacon' and row['copies'] == 2
                                 for row in self.alice.fresh('list_files club')['result']),
                     'the tracker to count his copy')
            self.bob.stop()
            pass_days(self.lab, self.alice, 8)
            wait_for(lambda: entries(self.alice, 'only_copy', 'silent'), kind)
        else:
            self.carol.do(kind)
            wait_told(self.alice)
            wait_told(self.bob)


def play_troubles(seed):
    with Lab() as lab:
        Troubles(lab, seed).play()


def play_twins(seeds):
    for seed in seeds:
        with Lab() as lab, plugged(lab, 'exfat', lab.path('card')):
            owner = lab.member('alice', 'club')
            two = [Victim(lab, one) for one in (owner, lab.member('bob', 'club', owner))]
            Twins(lab, *two, seed).play()
        for one in two:
            one.close()


def has_exfat(seed):
    return seed % 3 == 0


def play_turns(seeds):
    cuts = collections.Counter()
    for seed in seeds:
        with Lab() as lab, (plugged(lab, 'exfat', lab.path('lap%d' % seed)) if has_exfat(seed)
                            else contextlib.nullcontext()):
            owner, laptop = lab.member('alice', 'club'), lab.client('laptop')
            laptop.do('login alice "password of alice"')
            three = [Victim(lab, one) for one in (owner, laptop, lab.member('bob', 'club', owner))]
            Turns(lab, *three, seed).play()
        for one in three:
            cuts += one.cuts
            one.close()
    return cuts


def play(seeds, must_copy=False):
    with Lab() as lab:
        owner = lab.member('alice', 'club')
        alice = Victim(lab, owner)
        bob = Victim(lab, lab.member('bob', 'club', owner), must_copy)
        for seed in seeds:
            try:
                Story(lab, alice, bob, seed).play()
            except Failure as failure:
                raise Failure('seed %d: %s' % (seed, failure))
        bob.client.stop()
        if rows(bob.client, 'items'):
            raise Failure('seeds %s: an older version is still in the profile' % seeds)
        return alice.cuts + bob.cuts


def main():
    if sys.argv[1:2] == ['--twins']:
        enter_namespace()
        first, count = [*map(int, sys.argv[2:]), 1, 1][:2]
        play_twins(range(first, first + count))
        return
    if sys.argv[1:2] == ['--status']:
        numbers = [*map(int, sys.argv[2:])]
        first, count, jobs = numbers + [1, 4, 4][len(numbers):]
        with ThreadPoolExecutor(jobs) as pool:
            list(pool.map(play_troubles, range(first, first + count)))
        print('%d seeds' % count)
        return
    turns = sys.argv[1:2] == ['--turns']
    numbers = [*map(int, sys.argv[1 + turns:])]
    if turns:
        enter_namespace()
    first, count, jobs = numbers + [1, SEEDS, 1][len(numbers):]
    seeds = sorted({*range(first, first + count), *(() if turns else RARE_SEEDS)})
    size = min(SEEDS_A_LAB, -(-len(seeds) // jobs))
    with ThreadPoolExecutor(jobs) as pool:
        cuts = sum(pool.map(play_turns if turns else play,
                            [seeds[i:i + size] for i in range(0, len(seeds), size)]),
                   collections.Counter())
    if not turns:
        cuts += play(seeds[:max(4, count // 4)], must_copy=True)
    check(count < SEEDS or len(cuts) == 3 - turns, '%d seeds: %s' % (count, ', '.join(
        '%s %s %d times' % (*key, cuts[key]) for key in sorted(cuts))))


if __name__ == '__main__':
    run(main)
