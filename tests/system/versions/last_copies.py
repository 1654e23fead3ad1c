#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Nothing irreplaceable is deleted, all else expires, and `wait` succeeds only when that is true.

Each seed has a folder that Alice publishes and Bob downloads. The test knows every content by its
hash. After each step, a computer must still have whatever was written there and never published,
and whatever --keep or an open alarm holds. Once they are released and the period has passed,
the trash must have no published content left. If both remove the folder at the same time, one of
them must be able to restore each file.

The seeds of a batch share their programs, settings and clock. The settings depend on the seed, and
the clock jumps in fixed rounds, so a seed plays the same steps alone.

Usage: last_copies.py [FIRST_SEED COUNT [JOBS]]
Without seeds it plays a few, and checks that planted faults are found.
"""
import collections
import errno
import fcntl
import hashlib
import os
import random
import struct
import subprocess
import sys
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path
from typing import Callable, Iterable, Optional

from clientlib import BUILD, NO_TIMEOUTS, Client, Failure, Lab, check, make_file, run, wait_for
from samplelib import preload
from statuslib import LONG_AGO

SEEDS = [*range(1, 9),
         1170049,  # a new download after `--no-keep` and `remove`
         1170114,  # days pass after `revert --local`
         1170122,  # `revert --local` meets a disk error
         2170531]  # as 1170049, where kept files have stayed
BATCH = 12
SETTINGS = ([], ['--set', 'download.trash-days=3'], ['--set', 'download.trash-days=0'],
            ['--set', 'download.trash-yields=on'])
DAYS_AFTER_ROUND = 2, 40, 100
STEPS = 6  # in each round
DAY, PERIOD = 86400, 30  # seconds; days
PATIENCE = int(os.environ.get('P2P_TEST_PATIENCE', 120))  # seconds
DISK_PLAN = struct.Struct('4q24s24s256s')  # of tests/lib/lossydisk.c
LOST, UNEXPIRED, UNSAFE, STUCK = 'loss', 'file that never expires', 'false wait', 'other failure'

Files = dict[str, str]  # path -> hash


def digest(data: bytes) -> str:
    return hashlib.sha256(data).hexdigest()


def read_files(top: Path) -> Files:
    files = {}
    for directory, _, names in os.walk(top):
        for name in names:
            path = Path(directory, name)
            try:
                files[str(path.relative_to(top))] = digest(path.read_bytes())
            except FileNotFoundError:  # it has just expired
                pass
    return files


def is_private(path: str) -> bool:
    return path.startswith('private') or path in ('.env', 'Thumbs.db')


def is_excused(path: str) -> bool:
    return path.startswith('private') or path == 'Thumbs.db'


class Computer:
    """What one computer has of a seed's folder, and what it must not lose."""

    def __init__(self, client: Client, item: str) -> None:
        self.client, self.item = client, item
        self.top = Path(client.home, item)
        self.restored = Path(client.home, 'restored', item)
        self.version: Files = {}  # the one that its copy has
        self.unpublished: set[str] = set()
        self.kept: set[str] = set()
        self.last_good: set[str] = set()
        self.last_copy: set[str] = set()
        self.alarm = ''  # the id of the oldest open one

    def holds(self) -> dict[str, set[str]]:
        return {'unpublished': self.unpublished, 'kept': self.kept, 'last good': self.last_good,
                'last copy': self.last_copy}

    def trash(self) -> set[str]:
        return {content for top in Path(self.client.state).glob('trash/*/%s*' % self.item)
                for content in read_files(top).values()}

    def contents(self) -> set[str]:
        """An update may move a file either way meanwhile, so the folder is read twice."""
        return {*read_files(self.top).values(), *self.trash(), *read_files(self.top).values(),
                *read_files(self.restored).values()}

    def start_in_shell(self, *words: str) -> subprocess.Popen:
        """If the client is stopped, the command has an engine of its own."""
        client = self.client
        return subprocess.Popen(
            [*client.prefix, os.path.join(BUILD, 'p2ptui'), '--config', client.lab.config,
             '--state-dir', client.state, *client.listen, *client.options, *words],
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
            env=dict(os.environ, HOME=client.home, P2PTUI_PASSWORD='password of ' + client.name))

    def is_intact(self, version: Files) -> bool:
        return self.version == version and version.items() <= read_files(self.top).items()

    def delete(self, name: str) -> None:
        path = self.top / name
        if path.exists():
            for contents in self.holds().values():
                contents.discard(digest(path.read_bytes()))
            path.unlink()

    def write(self, name: str, data: bytes) -> None:
        self.delete(name)
        path = self.top / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(data)
        self.unpublished.add(digest(data))

    def alarms(self) -> list[dict]:
        return [row for row in self.client.do('status')
                if row['kind'] == 'mass_change' and row['name'] == self.item]

    def plan_fault(self, turn: int = 0, kind: str = '', error: int = 0) -> bool:
        """Let one call on this folder fail. Returns whether the plan before has struck."""
        with open(self.client.state + '.disk', 'r+b') as f:
            fcntl.flock(f, fcntl.LOCK_EX)
            has_struck = DISK_PLAN.unpack(f.read())[3] > 0
            f.seek(0)
            f.write(DISK_PLAN.pack(turn, error, 0, 0, kind.encode(), b'', self.item.encode()))
        return has_struck


class Play:
    def __init__(self, seed: int, alice: Client, bob: Client) -> None:
        self.seed, self.random, self.item = seed, random.Random(seed), 'seed%dalbum' % seed
        self.alice, self.bob = Computer(alice, self.item), Computer(bob, self.item)
        self.versions: dict[str, Files] = {}  # by hash, in their order
        self.published: set[str] = set()
        self.origins: dict[str, str] = collections.defaultdict(lambda: '.p2pignore')
        self.keeps = False
        self.removed_by_all: Files = {}
        self.steps: list[str] = []
        self.findings: dict[str, str] = {}
        self.counts: collections.Counter = collections.Counter()

    # ---- Commands ----

    def ask(self, computer: Computer, line: str) -> dict:
        reply = computer.client.ask(line.replace('ITEM', 'club ' + self.item), PATIENCE)
        self.steps.append('%s$ %s%s' % (computer.client.name, line,
                                        '' if reply['ok'] else ': %s' % reply['error']['message']))
        return reply

    def change_copy(self, computer: Computer, line: str, may_break: bool = True) -> dict:
        """Run a command, sometimes on a failing disk first, and note what an alarm now holds."""
        before = computer.contents()
        reply = None
        if may_break and self.random.random() < 0.25:
            fault = (self.random.randint(1, 6), self.random.choice(['rename', 'write', 'sync', '']),
                     self.random.choice([errno.EIO, errno.ENOSPC]))
            computer.plan_fault(*fault)
            reply = self.ask(computer, line)
            if computer.plan_fault():
                self.steps.append('  call %d of kind "%s" failed with errno %d' % fault)
                self.counts['disk errors'] += 1
        if reply is None or not reply['ok']:
            reply = self.ask(computer, line)
        self.note_alarm(computer, before)
        return reply

    def note_alarm(self, computer: Computer, before: set[str]) -> None:
        problems = [row for row in computer.alarms() if row['problem']]
        if not problems or problems[0]['id'] != computer.alarm:
            computer.last_good = set()
        computer.alarm = problems[0]['id'] if problems else ''
        for word in (problems[0]['argv'] or []) if problems else []:
            for name, files in self.versions.items():
                if len(word) >= 8 and name.startswith(word):
                    computer.last_good |= before & set(files.values())
        computer.last_good -= set(read_files(computer.top).values())

    def note_version(self, files: Files, reply: dict) -> None:
        self.versions.pop(reply['result'][0]['hash'], None)
        self.versions[reply['result'][0]['hash']] = self.alice.version = files
        self.published.update(files.values())
        self.alice.unpublished -= self.published

    # ---- Steps ----

    def save(self, computer: Computer, names: Iterable[str]) -> None:
        for name in names:
            self.steps.append('%s writes %s' % (computer.client.name, name))
            data = self.random.randbytes(self.random.randint(200, 3000))
            self.origins[digest(data)] = '%s of step %d' % (name, len(self.steps))
            computer.write(name, data)

    def photos(self, computer: Computer) -> list[str]:
        return sorted(path for path in read_files(computer.top) if path.endswith('.jpg'))

    def edit(self, computer: Computer) -> None:
        photos, choice = self.photos(computer), self.random.random()
        if choice < 0.45 and photos:
            self.save(computer, [self.random.choice(photos)])
        elif choice < 0.65 and len(photos) > 6:
            name = self.random.choice(photos)
            self.steps.append('%s deletes %s' % (computer.client.name, name))
            computer.delete(name)
        elif choice < 0.85:
            self.save(computer, [self.random.choice(['%d.jpg', 'trip/%d.jpg'])
                                 % self.random.randrange(14)])
        else:
            self.save(computer, [self.random.choice(['private.txt', '.notes', 'draft.tmp',
                                                     'Thumbs.db', '.env'])])

    def alice_edits(self) -> None:
        self.edit(self.alice)

    def bob_edits(self) -> None:
        if self.bob.version:
            self.edit(self.bob)

    def share(self) -> None:
        files = {path: content for path, content in read_files(self.alice.top).items()
                 if not is_private(path)}
        reply = self.change_copy(self.alice, 'share %s club' % self.alice.top, may_break=False)
        if not reply['ok']:
            raise Failure('share fails')
        self.note_version(files, reply)

    def get(self, option: str = '') -> None:
        bob = self.bob
        if not self.alice.is_intact(self.alice.version):
            self.share()
        had = bob.version.items() & read_files(bob.top).items()
        reply = self.change_copy(bob, 'get ITEM %s/ %s' % (bob.client.home, option))
        self.keeps = {'--keep': True, '--no-keep': False}.get(option, self.keeps)
        if not reply['ok'] and reply['error']['code'] not in ('verify', 'exists'):  # his edits
            raise Failure('get fails')
        bob.version = self.alice.version
        bob.kept = bob.kept | {content for _, content in had} if self.keeps else set()
        bob.kept -= set(bob.version.values())
        self.counts['updates'] += 1

    def update(self) -> None:
        self.alice_edits()
        self.share()
        self.get()

    def switch_keep(self) -> None:
        self.get('--no-keep' if self.keeps else '--keep')

    def mass_change(self) -> None:
        self.get()
        self.save(self.alice, self.photos(self.alice)[1:])
        self.share()
        self.get()

    def dismiss(self) -> None:
        for computer in self.alice, self.bob:
            for row in computer.alarms():
                self.ask(computer, 'dismiss ' + row['id'])
            computer.last_good, computer.alarm = set(), ''

    def repair(self) -> None:
        self.get()
        self.bob_edits()
        self.counts['repairs'] += self.change_copy(self.bob, 'verify ITEM --repair')['ok']

    def choose_version(self, computer: Computer) -> Optional[str]:
        """One that needs no download."""
        here = computer.contents()
        names = [name for name, files in self.versions.items()
                 if files != computer.version and set(files.values()) <= here]
        choice = self.random.random()
        return names[int(choice * len(names))] if names and computer.version else None

    def revert(self) -> None:
        """With --exact, the folder and the new version have just the files of the old one."""
        name = self.choose_version(self.alice)
        if name is not None:
            reply = self.change_copy(self.alice, 'revert ITEM %s --exact' % name)
            if reply['ok']:
                self.note_version(self.versions[name], reply)
                self.counts['reverts'] += 1

    def revert_locally(self) -> None:
        name = self.choose_version(self.bob)
        if name and self.change_copy(self.bob, 'revert ITEM %s --local' % name)['ok']:
            self.bob.version = self.versions[name]
            self.bob.kept -= set(self.bob.version.values())
            self.counts['reverts'] += 1

    def remove(self) -> None:
        if self.bob.version:
            self.ask(self.bob, 'remove ITEM')
            self.bob.version = {}
            self.note_alarm(self.bob, set())
            self.counts['removals'] += 1
            # The files that stay there would make the next download choose another name.
            self.get('--adopt' + ' --keep' * self.keeps)

    def empty(self) -> None:
        for computer in self.alice, self.bob:
            self.ask(computer, 'trash --empty %s' % computer.top)

    def wait(self) -> None:
        """It gets little time where it could only wait in vain."""
        version = self.alice.version
        if self.random.random() < 0.7:
            self.get()
        if self.random.random() < 0.5:
            self.alice_edits()
        can_succeed = self.alice.is_intact(version) and self.bob.is_intact(version)
        self.check_wait(PATIENCE // 2 if can_succeed else 1)

    def check_wait(self, seconds: int) -> None:
        client = self.alice.client
        status = subprocess.run(
            [os.path.join(BUILD, 'p2ptui'), '--config', client.lab.config,
             '--state-dir', client.state, 'wait', 'club', self.item, '--timeout', str(seconds)],
            capture_output=True, timeout=PATIENCE).returncode
        self.steps.append('alice$ wait: status %d' % status)
        self.counts['waits that succeed' if status == 0 else 'waits that fail'] += 1
        missing = [path for path, _ in read_files(self.alice.top).items()
                   - read_files(self.bob.top).items() if not is_excused(path)]
        if status == 0 and missing:
            self.find(UNSAFE, 'Bob lacks %s' % sorted(missing))

    # ---- The course of a seed ----

    def start(self) -> None:
        self.save(self.alice, ['%d.jpg' % n for n in range(8)])
        self.alice.write('.p2pignore', b'private*\n# %d\n' % self.seed)
        for path in self.alice.top.iterdir():
            os.utime(path, LONG_AGO)
        self.share()
        self.get(self.random.choice(['', '--keep']))

    def step(self) -> None:
        steps = {self.alice_edits: 3, self.bob_edits: 3, self.update: 5, self.share: 1,
                 self.switch_keep: 1, self.mass_change: 1.5, self.dismiss: 0.5, self.repair: 3,
                 self.revert: 3, self.revert_locally: 1.5, self.remove: 1, self.empty: 2,
                 self.wait: 3}
        self.random.choices(list(steps), list(steps.values()))[0]()

    def remove_last_copy(self) -> None:
        self.save(self.alice, ['last.jpg'])
        self.share()
        self.alice_edits()
        self.dismiss()
        self.alice.last_copy = (set(self.alice.version.values())
                                & set(read_files(self.alice.top).values()))
        self.ask(self.alice, 'remove ITEM --delete')

    def remove_together(self) -> None:
        """The seed decides whose engine does not run. Bob's copy may have been adopted, so he
        needs --delete too."""
        stopped = [[], [self.alice, self.bob], [self.bob], [self.alice]][self.seed // 3 % 4]
        self.save(self.alice, ['last.jpg'])
        self.share()
        self.get()
        self.dismiss()
        self.removed_by_all = self.alice.version
        for computer in stopped:
            stop(computer.client)
        shells = {}
        for computer in sorted([self.alice, self.bob], key=lambda one: one not in stopped):
            shell = computer.start_in_shell('remove', 'club', self.item, '--delete')
            shells[computer] = shell
            if computer in stopped and len(stopped) == 1 and self.seed % 2 == 0:
                shell.wait(PATIENCE)  # otherwise the running engine is always the quicker one
        for computer, shell in shells.items():
            self.steps.append('%s$ remove, at the same time, %s an engine: %s' % (
                computer.client.name, 'without' if computer in stopped else 'with',
                shell.communicate(timeout=PATIENCE)[0].strip()))
        start([computer.client for computer in stopped])
        if any(shell.returncode != 0 for shell in shells.values()):
            raise Failure('remove fails')
        self.counts['joint removals %s engines' % ('without' if stopped else 'with')] += 1

    def release(self) -> None:
        """End every hold. Then Alice deletes a version that only she has, or both delete theirs."""
        self.get('--no-keep')
        if self.seed % 3 == 0:
            self.remove_last_copy()
        else:
            self.remove_together()
        self.dismiss()

    def restore_removed(self) -> None:
        if not self.removed_by_all:
            return
        lost = set(self.removed_by_all.items())
        for computer in self.alice, self.bob:
            self.ask(computer, 'restore %s %s' % (computer.top, computer.restored))
            lost -= read_files(computer.restored).items() | read_files(computer.top).items()
        if lost:
            self.find(LOST, 'nobody can restore %s' % sorted(path for path, _ in lost))

    def find(self, kind: str, text: str) -> None:
        if kind not in self.findings:
            self.findings[kind] = '%s, after step %d' % (text, len(self.steps))

    def find_files(self, kind: str, computer: Computer, what: str, contents: set[str]) -> None:
        self.find(kind, '%s, %s: %s' % (computer.client.name, what,
                                        sorted(self.origins[content] for content in contents)))
        self.steps += ['trash: %s' % row for row in computer.client.do('trash')
                       if self.item in row['path']]
        self.steps += ['status: %s' % row for row in computer.alarms()]

    def check_holds(self) -> None:
        for computer in self.alice, self.bob:
            here = computer.contents()
            for kind, contents in computer.holds().items():
                self.counts['checks of files: ' + kind] += len(contents)
                if contents - here:
                    self.find_files(LOST, computer, kind, contents - here)

    def check_expiry(self) -> None:
        """For a computer on which nothing holds published files any more."""
        for computer in self.alice, self.bob:
            if computer.alarm or (computer is self.bob and self.keeps):
                continue
            self.counts['checks of expiry'] += 1
            if left := computer.trash() & self.published:
                self.find_files(UNEXPIRED, computer, 'in the trash', left)

    def attempt(self, action: Callable[['Play'], None]) -> None:
        if self.findings:
            return
        try:
            action(self)
            self.check_holds()
        except Failure as failure:
            self.find(STUCK, str(failure)[:300])
            if 'does not answer' in str(failure) or ' ended (' in str(failure):
                print(self.report(), flush=True)
                raise

    def report(self) -> str:
        return 'seed %d: %s\n%s' % (self.seed, self.findings, ''.join(
            '  %3d %s\n' % pair for pair in enumerate(self.steps, 1)))


def start_programs(lab: Lab, settings: list[str]) -> list[Client]:
    """With one clock that can jump, and disks that can fail."""
    def prefix(*libraries: str) -> list[str]:
        return ['env', 'CLOCKSLEEP=' + lab.path('clock'),
                'ASAN_OPTIONS=%s:verify_asan_link_order=0' % os.environ.get('ASAN_OPTIONS', ''),
                'LD_PRELOAD=' + ' '.join([*libraries, os.environ.get('LD_PRELOAD', '')])]

    make_file(lab.path('clock'), 0)
    clock, disk = preload(lab, 'clockshift'), preload(lab, 'lossydisk')
    lab.tracker.stop()
    lab.tracker.prefix = prefix(clock)
    lab.tracker.start()
    alice = lab.member('alice', 'club', None, NO_TIMEOUTS + settings)
    clients = [alice, lab.member('bob', 'club', alice, NO_TIMEOUTS + settings)]
    for client in clients:
        Path(client.state + '.disk').write_bytes(bytes(DISK_PLAN.size))
        client.prefix = [*prefix(clock, disk), 'LOSSYDISK=%s.disk' % client.state]
    restart(clients)
    return clients


def stop(client: Client) -> None:
    client.do('list')  # its last command gives the exit status
    client.stop()


def start(clients: list[Client]) -> None:
    for client in clients:
        client.start()
    for client in clients:
        wait_for(lambda client=client: client.fresh('list_files club')['ok'], 'the tracker')


def restart(clients: list[Client]) -> None:
    for client in clients:
        stop(client)
    start(clients)


def pass_days(lab: Lab, clients: list[Client], days: int) -> None:
    os.truncate(lab.path('clock'), os.path.getsize(lab.path('clock')) + days * DAY)
    for client in clients:
        client.do('trash')  # it deletes what has expired
    restart(clients)  # for new certificates


def find_planted() -> None:
    """Each check meets a state that breaks its rule, since the users act without the model."""
    with Lab() as lab:
        play = Play(1, *start_programs(lab, []))
        alice, bob = play.alice, play.bob

        def replace(name: str, option: str) -> None:
            play.save(alice, [name])
            play.share()
            play.get(option)

        play.start()
        replace('0.jpg', '--no-keep')
        play.check_holds()
        check(not play.findings, 'no finding before the plants')
        play.check_expiry()
        check(UNEXPIRED in play.findings, 'a published file that stays in the trash is found')
        replace('1.jpg', '--keep')
        bob.client.do('trash --empty %s --all' % bob.top)
        play.check_holds()
        check(LOST in play.findings, 'the loss of a kept file is found')
        alice.write('.p2pignore', b'unshared\n')
        play.share()
        play.get()
        play.save(alice, ['unshared'])
        play.check_wait(PATIENCE // 2)
        check(UNSAFE in play.findings, 'a wait that succeeds while Bob lacks a file is found')


def play_batch(seeds: list[int]) -> collections.Counter:
    """Counts what was played and found. A seed ends at its first finding."""
    def each(action: Callable[[Play], None]) -> None:
        for play in plays:
            play.attempt(action)

    def later(days: int) -> None:
        pass_days(lab, clients, days)
        for play in plays:
            play.steps.append('-- %d days pass' % days)
        each(Play.check_holds)

    with Lab() as lab:
        clients = start_programs(lab, SETTINGS[seeds[0] % len(SETTINGS)])
        plays = [Play(seed, *clients) for seed in seeds]
        each(Play.start)
        for days in DAYS_AFTER_ROUND:
            for _ in range(STEPS):
                each(Play.step)
            later(days)
            if days > PERIOD:
                each(Play.check_expiry)
        each(Play.release)
        later(PERIOD - 1)
        each(Play.restore_removed)
        for play in plays:
            play.alice.last_copy = set()
        later(2)
        each(Play.check_expiry)
        for client in clients:
            client.do('list')
    counts = collections.Counter(seeds=len(seeds))
    for play in plays:
        counts.update(play.counts)
        counts.update(list(play.findings))
        if play.findings:
            print(play.report(), flush=True)
    return counts


def describe(counts: collections.Counter) -> str:
    return ', '.join('%s: %d' % pair for pair in sorted(counts.items()))


def main() -> None:
    numbers = [*map(int, sys.argv[1:])]
    chosen = range(numbers[0], numbers[0] + numbers[1]) if numbers else SEEDS
    jobs = numbers[2] if len(numbers) > 2 else 5
    alike = [[seed for seed in chosen if seed % len(SETTINGS) == n] for n in range(len(SETTINGS))]
    batches = sorted(seeds[i:i + BATCH] for seeds in alike for i in range(0, len(seeds), BATCH))
    with ProcessPoolExecutor(jobs) as pool:
        counts = sum(pool.map(play_batch, batches), collections.Counter())
    check(not counts.keys() & {LOST, UNEXPIRED, UNSAFE, STUCK}, 'no finding; ' + describe(counts))
    if not numbers:
        check(all(counts[key] for key in ('waits that succeed', 'waits that fail', 'disk errors',
                                          'checks of files: kept', 'checks of files: last good',
                                          'checks of files: last copy',
                                          'joint removals with engines',
                                          'joint removals without engines')), 'each rule was tried')
        find_planted()


if __name__ == '__main__':
    run(main)
