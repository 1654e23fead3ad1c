# SPDX-License-Identifier: MIT
"""Seeded random scripts of the commands of the last release.

A script is written while it is played on the release. Each move looks at the last outcome, so that
it names items and files which are there, and yields no step if it has nothing to work on."""
import os
import random
import shlex
from typing import Callable, Iterator, Optional

from world import ACTS, GROUP_FIRST, SHORT_NAMES, USERS, Step

STEPS = 25
MEMBERS = 'alice', 'laptop', 'bob'
FILES = 'a.jpg', 'b.jpg', '2025/c.jpg', '2026/d.jpg', '2026/e.jpg'
NEW_FILES = 'f.jpg', '2026/g.jpg', 'raw/h.cr2', 'my notes.txt', '.envrc', '.Archive/i', 'Thumbs.db'
PLACES = 'stick/', 'stick/', 'stick/', 'work/', 'second/', 'stick/backup', 'other', './'
OPTIONS = {
    'upload_file': ('--watch', '--replace', '--as'),
    'download_file': ('--only', '--adopt', '--version'),
    'follow': ('--once', '--into', '--hidden', '--max'),
    'verify': ('--repair', '--at'), 'remove': ('--delete',),
    'revert': ('--only', '--exact', '--local'), 'trash': ('--empty',)}
COMMANDS = (
    *OPTIONS, 'stop_share', 'forget', 'undo', 'clear', 'pause', 'resume', 'wait', 'unfollow',
    'unwatch', 'unpublish', 'restore', 'serve', 'unserve', 'share_additions', 'take_additions',
    'list', 'list_files', 'follows', 'info', 'changes', 'versions', 'contents', 'copies', 'status',
    'dismiss', 'logout', 'login', 'join')
KINDS = {*ACTS, *COMMANDS, *('%s %s' % (name, one) for name in OPTIONS for one in OPTIONS[name]),
         'download_file without a place', 'download_file to the stick', 'a hidden name',
         'a timeout', 'a command with its own engine', 'a subcommand',
         'a subcommand without its group', 'a subcommand on a terminal', '-c on a terminal',
         'a question', 'an engine left running'}

Steps = Iterator[Step]


def kinds_of(step: Step, outcome: dict) -> set[str]:
    name, *words = step.words
    kinds = {name, *('%s %s' % (name, word) for word in words if word.startswith('--'))}
    if name not in ACTS:
        kinds |= {line['command'] for line in outcome['answer']['output']}
    if name == 'download_file' and (len(words) == 2 or words[2].startswith('--')):
        kinds.add('download_file without a place')
    elif name == 'download_file' and words[2].startswith('stick/'):
        kinds.add('download_file to the stick')
    if name in ('write', 'mv') and '/.' in step.line:
        kinds.add('a hidden name')
    if name not in ACTS and outcome['answer']['status'] == 7:
        kinds.add('a timeout')
    if name not in ACTS and step.computer not in outcome['rows']:
        kinds.add('a command with its own engine')
    if name not in ACTS and outcome['answer']['left_running']:
        kinds.add('an engine left running')
    if step.is_on_terminal:
        kinds.add('a subcommand on a terminal' if step.is_subcommand else '-c on a terminal')
        if outcome['answer']['questions']:
            kinds.add('a question')
    if step.is_subcommand:
        lacks_group = 'club' in words and 'club' not in step.line.split()
        kinds.add('a subcommand without its group' if lacks_group else 'a subcommand')
    return kinds


def step(computer: str, *words: str) -> Step:
    return Step(computer, ' '.join(
        shlex.quote(word) if ' ' in word or '(' in word else word for word in words))


def on_terminal(one: Step, answer: str = '') -> Step:
    return one._replace(line='terminal ' + one.line + (' <<< ' + answer if answer else ''))


def result_of(outcome: dict) -> list:
    """Nothing after an error, and on a terminal."""
    output = outcome['answer']['output']
    return output[-1].get('result', []) if output else []


class Copy:
    """A row of a computer's transfers."""

    def __init__(self, computer: str, row: dict, top: str) -> None:
        self.computer, self.row, self.name = computer, row, row['name']
        self.path = os.path.relpath(row['path'], os.path.join(top, computer))

    def command(self, name: str, *words: str) -> Step:
        return step(self.computer, name, 'club', self.name, *words)


class Writer:
    def __init__(self, seed: int, top: str) -> None:
        self.random = random.Random(seed)
        self.top = top
        self.hand = RARE_MOVES[seed % HANDS::HANDS]
        self.outdated = self.random.sample(MEMBERS, 2) if seed % 4 == 0 else []
        self.has_terminal = seed % 3 == 0
        self.outcomes: list[dict] = []  # the player adds each
        self.rows: dict[str, list] = {}  # also of engines that are stopped now
        self.places: list[tuple[str, str, str]] = []  # computer, item and path of any download
        self.unplugged: set[str] = set()
        self.followers: set[str] = set()  # computers that may have a rule

    def script(self) -> Steps:
        yield from self.opening()
        moves, weights = zip(*MOVES.items())
        hand = self.random.sample(self.hand, len(self.hand))
        while len(self.outcomes) < STEPS:
            if len(self.outcomes) >= STEPS // 3:
                yield from self.upgrade()
            is_due = hand and self.chance(len(self.outcomes) / STEPS + 0.1)
            for one in (hand.pop() if is_due else self.random.choices(moves, weights)[0])(self):
                # A rule would race with the end of the command's own engine.
                if (one.words[0] not in ACTS and one.computer in self.followers
                        and not self.is_on(one.computer)):
                    yield step(one.computer, 'start')
                yield self.vary(one)
        yield from self.probe()

    def vary(self, one: Step) -> Step:
        """One of the ways to run a command."""
        if one.words[0] in ACTS or one.is_on_terminal:
            return one
        if '&&' not in one.words and self.chance(0.8 if self.has_terminal else 0.4):
            one = self.as_subcommand(one)
        return on_terminal(one, self.random.choice(['', 'y'])) if self.has_terminal else one

    def as_subcommand(self, one: Step) -> Step:
        name, *words = one.words
        if name in (*GROUP_FIRST, 'upload_file') and self.chance(0.6):
            words.remove('club')
        return step(one.computer, 'p2ptui', SHORT_NAMES.get(name, name), *words)

    def note(self, played: Step, outcome: dict) -> None:
        self.outcomes.append(outcome)
        self.rows.update(outcome['rows'])
        if played.words[0] == 'follow' and '--once' not in played.words:
            self.followers.add(played.computer)
        if played.words[0] == 'download_file' and '--version' not in played.words:
            rows = [row for row in outcome['rows'].get(played.computer, [])
                    if row['name'] == played.words[2] and row['path']]
            for row in rows if played.is_on_terminal else result_of(outcome):
                copy = Copy(played.computer, row, self.top)
                self.places.append((copy.computer, copy.name, copy.path))

    # What there is

    def chance(self, share: float) -> bool:
        return self.random.random() < share

    def maybe(self, share: float, *words: str) -> tuple[str, ...]:
        return words if self.chance(share) else ()

    def pick(self, things: list) -> list:
        """One of them or none, for a loop."""
        return [self.random.choice(things)] if things else []

    def is_on(self, computer: str) -> bool:
        return computer in self.outcomes[-1]['rows']

    def exists(self, computer: str, path: str) -> bool:
        return bool({path, path + '/'} & self.outcomes[-1]['files'][computer].keys())

    def files(self, computer: str, path: str) -> list[str]:
        return sorted(name for name, what in self.outcomes[-1]['files'][computer].items()
                      if isinstance(what, dict) and (name + '/').startswith(path + '/'))

    def is_folder(self, computer: str, path: str) -> bool:
        return path + '/' in self.outcomes[-1]['files'][computer]

    def copies(self, condition: Callable[[dict], bool] = lambda row: True) -> list[Copy]:
        """Those of stopped engines only now and then."""
        found = [Copy(computer, row, self.top) for computer in MEMBERS
                 if self.is_on(computer) or self.chance(0.3)
                 for row in self.rows[computer] if row['path'] and condition(row)]
        return sorted(found, key=lambda copy: (copy.computer, copy.name, copy.path))

    def originals(self) -> list[Copy]:
        return [one for one in self.copies(lambda row: row['original'])
                if self.exists(one.computer, one.path)]

    def downloads(self) -> list[Copy]:
        return self.copies(lambda row: not row['original'])

    def listed(self) -> list[dict]:
        """The album has most of the weight, so that moves meet."""
        return [row for row in sorted(self.rows['carol'], key=lambda row: row['name'])
                for _ in range(4 if row['name'].endswith('album') else 1)]

    def taker(self, item: dict) -> str:
        others = ['laptop'] if item['publisher'] == 'bob' else ['bob', 'bob', 'bob']
        return self.random.choice(others + ['laptop', 'alice' if self.chance(0.4) else others[0]])

    def version(self, name: str, is_past: bool) -> Optional[str]:
        steps = {}
        for number, outcome in enumerate(self.outcomes, 1):
            steps.update({row['hash']: number for row in outcome['rows']['carol']
                          if row['name'] == name and row['hash'] not in steps})
        for number in self.pick(list(steps.values())[:-1 if is_past else None]):
            return '{%s@%d}' % (name if self.chance(0.7) and ' ' not in name else '', number)
        return None

    def only(self, share: float, name: str) -> tuple[str, ...]:
        if not name.endswith('album'):
            return ()
        return self.maybe(share, '--only', self.random.choice(['2026', '2026', '2025', 'a.jpg']))

    # Parts of moves

    def edit(self, computer: str, path: str) -> Steps:
        kind = self.random.choice(['append', 'append', 'write', 'add', 'add', 'rm', 'mv', 'mv',
                                   'chmod'])
        is_folder = self.is_folder(computer, path)
        new = path + '/' + self.random.choice(NEW_FILES)
        for name in self.pick(self.files(computer, path)):
            if kind in ('rm', 'mv') and os.path.dirname(name) != path and self.chance(0.4):
                name, new = os.path.dirname(name), path + self.random.choice(['/old', '/.old'])
            if kind in ('add', 'rm', 'mv') and not is_folder:
                yield step(computer, 'write', path)
            elif kind == 'add':
                yield step(computer, 'write', new)
            elif kind != 'mv':
                yield step(computer, kind, name)
            elif not self.exists(computer, new):
                yield step(computer, 'mv', name, new)

    def fetch(self, computer: str, name: str, *place: str) -> Steps:
        yield step(computer, 'download_file', 'club', name, *place, *self.only(0.2, name))

    # Moves

    def opening(self) -> Steps:
        top = 'stick/album' if self.chance(0.1) else 'album'
        names = FILES + self.maybe(0.1, '.envrc')
        yield step('alice', 'write', *(top + '/' + name for name in names))
        yield step('alice', 'upload_file', top, 'club', *self.maybe(0.35, '--watch'))
        if self.chance(0.3):
            yield step('bob', 'follow', 'club', '--hidden')
        else:
            yield from self.fetch('bob', 'album', *self.maybe(0.6, '~/'))

    def share_more(self) -> Steps:
        computer, path = self.random.choice(
            [('alice', 'notes.txt'), ('alice', 'notes.txt'), ('bob', 'notes.txt'), ('bob', 'song')])
        if not self.is_folder(computer, path):
            yield step(computer, 'write', path)
            yield step(computer, 'upload_file', path, 'club', *self.maybe(0.2, '--watch'))
            yield from self.fetch('bob' if computer == 'alice' else 'laptop', path)

    def publish(self) -> Steps:
        for one in self.pick(self.originals()):
            before = self.rows['carol']
            yield from self.edit(one.computer, one.path)
            if [row['hash'] for row in before] == [row['hash'] for row in self.rows['carol']]:
                yield step(one.computer, 'upload_file', one.path, 'club',
                           *self.maybe(0.15, '--replace'), *self.maybe(0.1, '--watch'))
            if self.chance(0.5):
                yield from self.update()

    def update(self) -> Steps:
        newest = {row['hash'] for row in self.rows['carol']}
        names = {row['name'] for row in self.rows['carol']}
        for one in self.pick(self.copies(lambda row: row['name'] in names and (
                row['hash'] not in newest or row['state'] != 'sharing' or row['partial']))):
            if self.chance(0.3):
                yield one.command('follow', '--once')
            else:
                yield from self.fetch(one.computer, one.name, *self.maybe(0.2, one.path))

    def download(self) -> Steps:
        for item in self.pick(self.listed()):
            computer = self.taker(item)
            if self.chance(0.25):
                yield step(computer, 'cd', self.random.choice(['work', 'work', '.']))
                yield from self.fetch(computer, item['name'])
                yield step(computer, 'cd', '.')
            else:
                yield from self.fetch(computer, item['name'],
                                      *self.maybe(0.5, self.random.choice(PLACES)))

    def second_place(self) -> Steps:
        for one in self.pick(self.downloads() * 3 + self.originals()):
            yield from self.fetch(one.computer, one.name, self.random.choice(PLACES))

    def earlier_place(self) -> Steps:
        for computer, name, path in self.pick(self.places):
            if self.chance(0.3):
                yield from self.edit(computer, path)
            yield from self.fetch(computer, name, path)
            if self.chance(0.3):
                yield step(computer, 'verify', 'club', name, '--at', path)

    def edit_copy(self) -> Steps:
        for one in self.pick(self.downloads()):
            yield from self.edit(one.computer, one.path)
            if self.chance(0.5):
                yield one.command('verify', *self.maybe(0.6, '--repair'))

    def move_copy(self) -> Steps:
        for one in self.pick(self.copies()):
            is_moved = self.chance(0.6)
            new = self.random.choice([one.path + '-2', 'work/' + os.path.basename(one.path)])
            if is_moved and one.path.startswith('stick/'):
                new = one.path + '-2'
            if not self.exists(one.computer, one.path) or self.exists(one.computer, new):
                return
            yield step(one.computer, 'mv' if is_moved else 'cp', one.path, new)
            if one.row['original']:
                yield step(one.computer, 'upload_file', new, 'club',
                           *self.maybe(0.8, '--as', one.name.split('/')[-1], '--replace'))
            elif self.chance(0.8):
                yield one.command('download_file', new, *self.maybe(0.4, '--adopt'))
                if self.chance(0.4):
                    yield one.command('remove')

    def adopt(self) -> Steps:
        computer = self.random.choice(['bob', 'laptop', 'laptop'])
        yield step(computer, 'write', 'mine/album/a.jpg', 'mine/album/own.txt')
        yield step(computer, 'download_file', 'club', 'album', 'mine/', *self.maybe(0.8, '--adopt'))
        if self.chance(0.6):
            yield step(computer, 'remove', 'club', 'album')

    def second_computer(self) -> Steps:
        if not any(row['name'] == 'album' for row in self.rows['laptop']):
            yield from self.fetch('laptop', 'album', '~/')
        for one in self.pick([one for one in self.copies() if one.computer == 'laptop']):
            if self.chance(0.7):
                yield from self.edit('laptop', one.path)
            yield step('laptop', 'upload_file', one.path, 'club', *self.maybe(0.3, '--watch'),
                       *self.maybe(0.2, '--replace'))
            if self.chance(0.6):
                command = self.random.choice(['download_file', 'follow'])
                yield step('alice', command, 'club', one.name)

    def follow(self) -> Steps:
        for item in self.pick(self.listed()):
            computer = self.taker(item)
            once = self.maybe(0.35, '--once')
            yield step(computer, 'follow', 'club', *self.maybe(0.6, item['name']),
                       *self.maybe(0.4, '--into', self.random.choice(['stick/all', 'all'])),
                       *self.maybe(0.3, '--hidden'), *self.maybe(0.3, '--max', '150K'), *once)
            if not once and self.chance(0.4):
                yield from self.publish()
                yield step(computer, 'unfollow', 'club')

    def stop_offering(self) -> Steps:
        for one in self.pick(self.copies(lambda row: row['state'] == 'sharing')):
            yield one.command(self.random.choice(['stop_share', 'stop_share', 'pause']))
            if self.chance(0.4):
                yield from self.random.choice([self.probe, self.publish, self.second_place])()
            if self.chance(0.85):
                yield self.random.choice([
                    one.command('resume'), one.command('download_file'), one.command('verify'),
                    step(one.computer, 'upload_file', one.path, 'club'),
                    step(one.computer, 'clear')])

    def end_copy(self) -> Steps:
        for one in self.pick(self.downloads() * 4 + self.originals()):
            if self.chance(0.4):
                yield one.command('forget')
            else:
                yield one.command('remove', *self.maybe(0.3, '--delete'))
                if self.chance(0.4):
                    yield step(one.computer, 'undo')
                    return
            if one.row['original'] and self.exists(one.computer, one.path):
                yield step(one.computer, 'upload_file', one.path, 'club')
            elif self.chance(0.6):
                yield from self.fetch(one.computer, one.name, *self.maybe(0.5, one.path))
                if self.chance(0.3):
                    yield one.command('remove')

    def go_back(self) -> Steps:
        if not self.version('album', True):
            yield from self.publish()
        is_revert = self.chance(0.6)
        for one, version in self.pick([
                (one, version) for one in (self.originals() if is_revert else self.copies())
                for version in [self.version(one.name, True)] if version]):
            if is_revert:
                yield one.command('revert', version,
                                  *(self.only(0.4, one.name) or self.maybe(0.3, '--exact')))
            else:
                yield one.command('download_file', *self.maybe(0.5, 'past'), '--version', version)

    def use_trash(self) -> Steps:
        for one in self.pick([one for one in self.originals() if one.name == 'album']):
            for name in self.pick(self.files(one.computer, one.path)):
                yield step(one.computer, 'write', name)
                yield step(one.computer, 'upload_file', one.path, 'club')
                yield from self.update()
        for one in self.pick([one for one in self.downloads() if one.name == 'album']):
            yield step(one.computer, 'trash')
            for row in self.pick(result_of(self.outcomes[-1])):
                path = os.path.relpath(row['path'], os.path.join(self.top, one.computer))
                yield step(one.computer, 'restore', path,
                           *['restored'] * self.exists(one.computer, path))
                yield step(one.computer, 'trash', '--empty')

    def withdraw(self) -> Steps:
        for one in self.pick(self.originals()):
            yield one.command('unpublish')
            if self.chance(0.4):
                yield from self.edit(one.computer, one.path)
            yield step(one.computer, 'upload_file', one.path, 'club')

    def watch_a_while(self) -> Steps:
        for one in self.pick([one for one in self.originals() if one.name == 'album']):
            yield step(one.computer, 'upload_file', one.path, 'club', '--watch')
            yield from self.edit(one.computer, one.path)
            yield one.command('unwatch')

    def serve(self) -> Steps:
        yield step('alice', 'write', 'box/x', 'box/sub/y')
        yield step('alice', 'serve', 'box', 'club')
        yield step('bob', 'follow', 'club', *self.maybe(0.3, '--once'))
        yield from self.edit('alice', 'box')
        if self.chance(0.7):
            yield step('alice', 'unserve', 'box', 'club')

    def add_to_album(self) -> Steps:
        for one in self.pick([one for one in self.downloads() if one.computer == 'bob'
                              and one.name == 'album' and self.is_folder('bob', one.path)]):
            yield step('bob', 'write', one.path + '/by-bob.jpg')
            yield one.command('share_additions')
            if self.chance(0.7):
                yield step('alice', 'take_additions', 'club', 'album')

    def author_is_off(self) -> Steps:
        """Often she alone has the newest version, so that a timeout is certain."""
        if self.chance(0.6):
            for one in self.pick([one for one in self.originals() if one.computer == 'alice']):
                yield from self.edit('alice', one.path)
                yield step('alice', 'upload_file', one.path, 'club')
        if self.is_on('alice'):
            yield step('alice', 'stop')
        yield from self.random.choice([self.update, self.download, self.second_place])()
        for one in self.pick(self.copies(lambda row: row['state'] == 'waiting')):
            if self.chance(0.5):
                yield one.command(self.random.choice(['pause', 'pause', 'forget', 'remove']))
        if self.chance(0.6):
            yield from self.probe()
        if not self.is_on('alice'):
            yield step('alice', 'start')
        for one in self.pick(self.copies(lambda row: row['state'] == 'paused')):
            yield one.command('resume')

    def switch(self) -> Steps:
        computer = self.random.choice(MEMBERS)
        if not self.is_on(computer):
            yield step(computer, 'start')
        else:
            yield step(computer, self.random.choice(['restart', 'crash']))

    def move_stick(self) -> Steps:
        for computer in self.pick(sorted(self.unplugged)):
            self.unplugged.remove(computer)
            yield step(computer, 'plug')
            return
        for computer in self.pick([one for one in MEMBERS if self.files(one, 'stick')]):
            self.unplugged.add(computer)
            yield step(computer, 'unplug')
            if self.chance(0.4):
                yield from self.publish()
            for _, name, path in self.pick([one for one in self.places if one[0] == computer]):
                yield from self.fetch(computer, name, *self.maybe(0.5, path))
            if self.chance(0.7):
                yield from self.move_stick()

    def work_in_file(self) -> Steps:
        for one in self.pick(self.copies()):
            for name in self.pick(self.files(one.computer, one.path)):
                yield step(one.computer, 'hold', name)
                yield from self.random.choice([self.publish, self.publish, self.wait])()
                yield step(one.computer, 'release')

    def cron(self) -> Steps:
        """Without a running engine."""
        for one in self.pick([one for one in self.downloads() if self.is_on(one.computer)]):
            yield step(one.computer, 'stop')
            yield from self.publish()
            yield self.random.choice([one.command('download_file'), one.command('follow', '--once'),
                                      one.command('download_file', 'stick/')])
            if not self.is_on(one.computer):
                yield step(one.computer, 'start')

    def upgrade(self) -> Steps:
        while self.outdated and self.is_on(self.outdated[-1]):
            yield step(self.outdated.pop(), 'upgrade')

    def log_out(self) -> Steps:
        for one in self.pick(self.copies()):
            yield step(one.computer, 'logout')
            yield self.random.choice([one.command('download_file'), one.command('verify'),
                                      step(one.computer, 'status'), step('carol', 'probe')])
            yield step(one.computer, 'login', USERS[one.computer])

    def bobs_copy(self, name: str) -> list[Copy]:
        return [one for one in self.downloads() if (one.computer, one.name) == ('bob', name)
                and self.is_folder('bob', one.path)]

    def share_scans(self, *options: str) -> Steps:
        yield step('alice', 'fill', 'scans')
        yield step('alice', 'upload_file', 'scans', 'club', *options)
        yield step('bob', 'follow', 'club', 'scans', '--once')

    def check_status(self, computer: str) -> Steps:
        yield step(computer, 'status')
        last = self.outcomes[-1]
        if last['answer']['status'] == 8 and result_of(last) and self.chance(0.5):
            yield step(computer, 'dismiss', '{problem@%d}' % len(self.outcomes))

    def lose_original(self) -> Steps:
        yield from self.share_scans('--watch')
        revert = 'revert', 'club', 'scans', '{scans@%d}' % len(self.outcomes)
        act, *suffix = self.random.choice([['cull'], ['encrypt'], ['encrypt', '.locked']])
        yield step('alice', act, 'scans', *suffix)
        if act == 'encrypt' and not suffix:
            yield step('bob', 'download_file', 'club', 'scans')
            yield step('bob', *revert, '--local')
        yield from self.check_status('alice')
        yield step('alice', *revert, *self.maybe(0.4, '--exact'))
        yield step('alice', 'write', 'scans/new.tif')

    def lose_copy(self) -> Steps:
        yield from self.share_scans()
        for one in self.bobs_copy('scans'):
            act, *suffix = self.random.choice([['unpack'], ['cull'], ['encrypt', '.locked']])
            if self.is_on('bob') and self.chance(0.3):
                yield step('bob', 'stop')
            yield step('bob', act, one.path, *suffix)
            yield one.command('follow', '--once')
            yield from self.check_status('bob')
            if self.chance(0.6):
                yield step('alice', 'write', 'scans/new.tif')
                yield step('alice', 'upload_file', 'scans', 'club')
            yield one.command('follow', '--once')

    def use_database(self) -> Steps:
        journal = self.maybe(0.3, 'wal')
        yield step('alice', 'write', 'site/index.html')
        for is_update in False, True:
            for one in self.bobs_copy('site') if is_update else []:
                if self.chance(0.3):
                    yield step('bob', 'sql', one.path + '/prices.db', *journal)
                yield step('bob', 'query', one.path + '/prices.db')
            yield step('alice', 'sql', 'site/prices.db', *journal)
            yield step('alice', 'upload_file', 'site', 'club')
            yield step('bob', 'download_file', 'club', 'site')
        yield step('bob', 'release')

    def ignore(self) -> Steps:
        for one in self.pick([one for one in self.originals() if one.name == 'album']):
            yield step(one.computer, 'touch', one.path + '/.p2pignore', 'private')
            yield step(one.computer, 'write', one.path + '/private')
            yield step(one.computer, 'upload_file', one.path, 'club')
            yield from self.go_back()

    def lose_empty_file(self) -> Steps:
        for one in self.pick([one for one in self.originals() if one.name == 'album']):
            yield step(one.computer, 'touch', one.path + '/empty')
            yield step(one.computer, 'upload_file', one.path, 'club')
            yield from self.fetch('bob', 'album')
        for one in self.bobs_copy('album'):
            if self.exists('bob', one.path + '/empty'):
                yield step('bob', 'rm', one.path + '/empty')
                yield one.command('verify', *self.maybe(0.4, '--repair'))

    def compare_with_clean_copy(self) -> Steps:
        for one in self.pick(self.bobs_copy('album')):
            yield from self.edit('bob', one.path)
            yield one.command('download_file', 'clean/')
            yield one.command('remove')
            yield one.command('download_file', one.path)

    def get_hidden(self) -> Steps:
        yield step('alice', 'write', 'project/main.c', 'project/.envrc')
        yield step('alice', 'upload_file', 'project', 'club')
        yield on_terminal(self.as_subcommand(step('bob', 'download_file', 'club', 'project')),
                          self.random.choice(['', 'y', 'y']))

    def join(self) -> Steps:
        """Without a name, the first command asks for one."""
        name = self.maybe(0.5, 'dave')
        yield on_terminal(step('dave', 'p2ptui', 'join', '{invitation}', *name),
                          '' if name else 'dave')
        for item in self.pick(self.listed()):
            command = self.random.choice(['download_file', 'follow'])
            yield on_terminal(self.as_subcommand(step('dave', command, 'club', item['name'])))

    def wait(self) -> Steps:
        """Never for fewer copies than there are, since it would name the quickest."""
        for one in self.pick(self.originals()):
            has_three = any(row['copies'] > 2 for row in self.rows['carol']
                            if row['name'] == one.name)
            yield one.command('wait', *self.maybe(1 if has_three else 0.2, '--copies', '3'))

    def look(self) -> Steps:
        for one in self.pick([one for one in self.copies() if self.is_on(one.computer)]):
            lines = [one.command(name).line
                     for name in ('info', 'versions', 'contents', 'copies', 'changes')]
            yield Step(one.computer, ' && '.join(
                ['list', 'list_files club', 'show_downloads --all', 'follows', *lines]))
            if self.chance(0.5):
                yield step(one.computer, 'status')

    def probe(self) -> Steps:
        """At the end only the other members can give the files."""
        if len(self.outcomes) >= STEPS and self.is_on('alice') and self.chance(0.6):
            yield step('alice', 'stop')
        yield step('carol', 'probe')


MOVES = {
    Writer.publish: 10, Writer.second_place: 12, Writer.download: 5, Writer.update: 5,
    Writer.earlier_place: 7, Writer.edit_copy: 7, Writer.move_copy: 5, Writer.second_computer: 4,
    Writer.follow: 6, Writer.stop_offering: 8, Writer.end_copy: 11, Writer.go_back: 6,
    Writer.author_is_off: 3, Writer.switch: 4, Writer.move_stick: 3, Writer.wait: 3,
    Writer.look: 6, Writer.probe: 2}
# These are dealt to the seeds in turn, so that few seeds have them all.
HANDS = 8
RARE_MOVES = [Writer.serve, Writer.add_to_album, Writer.use_trash, Writer.work_in_file, Writer.cron,
              Writer.adopt, Writer.watch_a_while, Writer.withdraw, Writer.share_more,
              Writer.ignore, Writer.lose_original, Writer.lose_copy, Writer.use_database,
              Writer.log_out, Writer.lose_empty_file, Writer.compare_with_clean_copy,
              Writer.get_hidden, Writer.join]
