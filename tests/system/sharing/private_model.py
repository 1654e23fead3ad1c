#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""No private file reaches a follower or a link, and no follower loses a file that is not private.

Each seed has a group, and a folder (privatelib.py) that Alice publishes by `share`, a watch or
`serve`. In each round she rearranges it, and may share a subfolder, move the folder, unpublish or
revert. Then Bob's disk and the ZIP of a link are searched for the markers of her private files.
Every tenth folder is on exFAT.

The seeds of a batch share their programs and play each round together, so they wait for a watch
only once. Alice restarts in fixed rounds, so a seed plays the same steps alone.

Usage: private_model.py [FIRST_SEED COUNT [JOBS]]
Without seeds it plays a few, and checks that a planted leak and a planted loss are found.
"""
import collections
import contextlib
import os
import re
import signal
import sys
from concurrent.futures import ProcessPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Callable, Iterator, Optional

from clientlib import NO_TIMEOUTS, Client, Failure, Lab, check, freeze, run, wait_for
from linklib import begin, rest_of
from placelib import may_mount, plugged, try_namespace
from privatelib import MARKER, UNPUBLISHED, Entry, Folder, Impossible
from publishlib import do_despite_loss

SEEDS = range(1, 13)
# A rotated directory on exFAT; an unpublished file in a shared subfolder; a hidden entry behind a
# link; a moved folder on exFAT; an enclosing pattern for a published file; a link that is watched;
# a new directory on exFAT with the name of one that had patterns; an unpublished file whose
# directory is rotated to a hidden name; a revert that finds only an older .p2pignore; a revert that
# refuses, because a watch has held back a .p2pignore.
RARE_SEEDS = 20, 53, 58, 100, 109, 151, 700410, 700337, 700750, 8800240
PLANTED_SEED = 3  # its mode is `share`
BATCH = 25
ROUNDS, STOPPED_ROUND, KILLED_ROUND = 7, 3, 5
MODES = 'share', 'watch', 'serve'
PATIENCE = int(os.environ.get('P2P_TEST_PATIENCE', 120))  # seconds
ON_DISK, IN_ZIP, LOST, STUCK = "leak to Bob's disk", 'leak into a ZIP', 'loss', 'other failure'
HIDDEN_IS_GONE = re.compile(r'this would publish that ((?:\S+/)?\.\S+) is changed or gone')


def read(path: Path) -> bytes:
    """Empty while an update has the file elsewhere."""
    try:
        return path.read_bytes()
    except (FileNotFoundError, NotADirectoryError, IsADirectoryError):
        return b''


def files_below(top: Path) -> Iterator[Path]:
    return (path for directory, _, names in os.walk(top) for name in names
            if (path := Path(directory, name)).is_file())


@dataclass
class Item:
    """The folder, or a subfolder that is shared by itself."""
    name: str
    root: Entry
    path: Path
    mode: str
    received: set[str] = field(default_factory=set)  # the paths that Bob had after the last round
    is_published: bool = True  # whether this round's changes are on their way


class Play:
    def __init__(self, alice: Client, bob: Client, folder: Folder) -> None:
        self.alice, self.bob, self.folder = alice, bob, folder
        self.random, self.group = folder.random, 'g%d' % folder.seed
        self.into = Path(bob.home, self.group)
        self.main = Item('album', folder.root, folder.top, MODES[folder.seed % len(MODES)])
        self.items = [self.main]
        self.versions: list[tuple[str, set[str]]] = []  # hashes, with their public files
        self.url = ''
        self.action: Callable[[], None] = self.publish_changes
        self.draft: Optional[Entry] = None
        self.must_share = False
        self.findings: dict[str, str] = {}
        self.counts: collections.Counter = collections.Counter()

    def do(self, line: str) -> Any:
        self.folder.steps.append('$ ' + line.replace(str(self.folder.place) + '/', ''))
        return do_despite_loss(self.alice, line).get('result')

    def share(self, item: Item, options: str = '') -> None:
        self.do('share %s %s --as %s%s%s' % (item.path, self.group, item.name,
                                             ' --watch' * (item.mode == 'watch'), options))
        item.is_published = True

    def start(self) -> None:
        self.alice.do('create_group ' + self.group)
        self.bob.do('join_group ' + self.group)
        self.alice.do('accept_request %s bob' % self.group)
        self.folder.fill()
        if self.main.mode == 'serve':
            self.do('serve %s %s' % (self.main.path, self.group))
        else:
            self.share(self.main)
        self.bob.do('follow %s --hidden --into %s' % (self.group, self.into))

    # ---- A round: changes on disk while Alice's program stands still, then her commands ----

    def change(self) -> None:
        folder = self.folder
        folder.steps.append('-- next round')
        if self.draft:
            folder.remove(self.draft)
            self.draft = None
        actions = {self.publish_changes: 5, self.share_subfolder: 3, self.unpublish: 1}
        if self.main.mode == 'serve':
            actions[self.unpublish] = 4
        else:
            actions.update({self.share_moved: 1, self.revert: 2 * bool(self.revertible())})
        self.action, = self.random.choices(list(actions), list(actions.values()))
        for item in self.items:
            item.is_published = item.mode != 'share'
        if self.action != self.revert:
            folder.change()
            folder.create(folder.root)  # when Bob has this file, he has a version of this round
        if self.action == self.share_moved:
            self.move_folder()
        for item in self.items[1:]:
            self.follow_rename(item)
        self.forget_moved_items()

    def follow_rename(self, item: Item) -> None:
        """A watch finds its folder beside the old path by its id, which exFAT lacks."""
        folder = self.folder
        if item.mode != 'watch' or is_on_exfat(folder.seed) or os.path.lexists(item.path):
            return
        if item.root not in folder.directories() or not folder.is_due(item.root):
            return
        if folder.path(item.root).parent == item.path.parent:
            item.path = folder.path(item.root)
            folder.create(item.root)  # when Bob has this file, the watch has followed
            self.counts['renamed watches'] += 1

    def forget_moved_items(self) -> None:
        present = self.folder.directories()
        self.items = [item for item in self.items if item.root in present
                      and self.folder.path(item.root) == item.path and not item.root.is_private()]

    def act(self) -> None:
        with contextlib.suppress(Impossible):
            self.action()
            self.counts[self.action.__name__] += 1
        if self.action not in (self.revert, self.share_moved):
            self.publish_main()

    def publish_main(self) -> None:
        if self.main.mode == 'share' or self.must_share:
            self.share(self.main)
        self.must_share = False

    def publish_changes(self) -> None:
        """A `share` beside a watch also takes new hidden files."""
        self.must_share |= self.main.mode == 'watch' and self.random.random() < 0.3

    def share_subfolder(self) -> None:
        folder = self.folder
        if self.items[1:] and self.random.random() < 0.5:
            item = self.random.choice(self.items[1:])
        else:
            shared = [item.root for item in self.items]
            root = folder.choose([one for one in folder.directories()
                                  if folder.is_due(one) and one not in shared])
            item = Item('part%d' % next(folder.numbers), root, folder.path(root),
                        self.random.choice(['share', 'share', 'watch']))
            self.items.append(item)
            if item.mode == 'watch':
                folder.watched.append(root)
        folder.create(item.root)
        self.share(item)

    def move_folder(self) -> None:
        folder, before = self.folder, self.main.path
        folder.top = self.main.path = folder.place / ('place%d' % next(folder.numbers)) / 'album'
        folder.top.parent.mkdir()
        before.rename(folder.top)
        if folder.has_links and self.random.random() < 0.5:
            before.symlink_to(folder.top)
        folder.steps.append('move the folder' + ', and leave a link' * before.is_symlink())

    def share_moved(self) -> None:
        self.share(self.main, ' --replace')

    def unpublish(self) -> None:
        folder = self.folder
        if self.main.mode != 'serve':
            self.do('unpublish %s album' % self.group)
            self.versions, self.url, self.must_share = [], '', True
            # The next item is a new one. It cannot have what stayed only for being published.
            self.main.received &= self.due_paths()
            return
        self.settle()
        entry = folder.choose(self.due_files(self.main))
        self.do('unpublish %s %s' % (self.group, entry.path_from(folder.root).replace('/', '--')))
        folder.make_private(entry, UNPUBLISHED)
        folder.update_markers()
        folder.create(folder.root)

    def revertible(self) -> list[tuple[str, set[str]]]:
        """The earlier versions that have a file which is gone."""
        if any(entry.moved_to for entry in self.folder.root.walk()):
            return []
        gone = [(version, {path for path in paths if not (self.main.path / path).exists()})
                for version, paths in self.versions]
        return [(version, paths) for version, paths in gone if paths]

    def try_revert(self, line: str) -> bool:
        """A watch may leave the move of a hidden file unpublished. --only must then refuse, since
        it would withdraw a file that it does not name."""
        before = self.newest_version()
        try:
            self.do(line)
        except Failure as failure:
            gone = HIDDEN_IS_GONE.search(str(failure))
            if not gone or '--only' not in line or self.main.mode != 'watch':
                raise
            if (self.main.path / gone[1]).exists() or self.newest_version() != before:
                raise
            self.counts['refused reverts'] += 1
            return False
        return True

    def revert(self) -> None:
        folder = self.folder
        version, gone = self.random.choice(self.revertible())
        option = self.random.choice(['--only ' + self.random.choice(sorted(gone)), '', '--exact'])
        if self.main.mode == 'watch' and folder.has_hidden_move:
            option = ''  # a watch leaves a move to a hidden name unpublished, so --only refuses
        if self.main.mode == 'share' and option != '--exact':
            self.draft = folder.create(folder.root)
            folder.make_private(self.draft, 'never shared')
            folder.update_markers()
        line = 'revert %s album %s ' % (self.group, version)
        if not self.try_revert(line + option):
            self.do(line)
        folder.read_back(folder.root)
        folder.update_markers()
        self.forget_moved_items()
        self.must_share = True  # a revert pauses the watch if patterns seem lost
        for item in self.items:
            item.is_published = False
        self.wait_for_version()

    # ---- What Bob and the guest get ----

    def copy_of(self, item: Item) -> Path:
        return self.into if item.mode == 'serve' else self.into / item.name

    def due_files(self, item: Item) -> list[Entry]:
        return [entry for entry in item.root.walk()
                if not entry.is_directory and self.folder.is_due(entry)]

    def due_paths(self) -> set[str]:
        return {entry.path_from(self.main.root) for entry in self.due_files(self.main)}

    def newest_version(self) -> str:
        return next(row['hash'] for row in self.alice.do('list_files ' + self.group)
                    if row['name'] == 'album')

    def wait_for_version(self) -> None:
        version = self.newest_version()
        wait_for(lambda: any((row['hash'], row['state']) == (version, 'sharing')
                             for row in self.bob.do('show_downloads')),
                 'Bob to have the restored version', PATIENCE)

    def settle(self) -> None:
        for item in self.items:
            for entry in self.due_files(item) * item.is_published:
                copy = self.copy_of(item) / entry.path_from(item.root)
                content = self.folder.path(entry).read_bytes()
                wait_for(lambda: read(copy) == content,
                         'Bob to have %s' % copy.relative_to(self.into), PATIENCE)

    def search(self, data: bytes, kind: str, where: object) -> None:
        for marker in MARKER.findall(data):
            if marker in self.folder.forbidden:
                self.findings.setdefault(kind, '%s has %s from %s' % (
                    where, marker.decode(), self.folder.forbidden[marker]))

    def search_zip(self) -> None:
        """The files in a ZIP are not compressed. A link that has ended is replaced."""
        if not self.url:
            if not self.alice.do('list_files ' + self.group):  # every served file is private
                return
            name = 'album' * (self.main.mode != 'serve')
            self.url = self.do('link %s %s --local' % (self.group, name))['url']
        try:
            response = begin(self.url + '?zip')
        except ConnectionError:  # the port closes with the last link
            self.url = ''
            return
        data = rest_of(response)
        self.search(data, IN_ZIP, 'the ZIP')
        self.counts['ZIPs with files'] += b'public ' in data
        if response.status == 404 or self.main.mode == 'serve':  # a group's link gets no new items
            self.url = ''

    def check_losses(self, item: Item) -> None:
        entries = {entry.path_from(item.root): entry for entry in item.root.walk()
                   if not entry.is_directory and not self.folder.may_be_withdrawn(entry)}
        if item.mode == 'serve':  # a follower keeps withdrawn files, so only the list can tell
            names = {row['name'] for row in self.bob.do('list_files ' + self.group)}
            present = {path for path in entries if path.replace('/', '--') in names}
        else:
            present = {path for path in entries if (self.copy_of(item) / path).is_file()}
        lost = sorted(item.received & set(entries) - present)
        if lost:
            self.findings.setdefault(LOST, 'Bob has lost %s of %s' % (lost, item.name))
        item.received = present

    def compare(self) -> None:
        self.settle()
        for path in files_below(self.into):
            self.search(read(path), ON_DISK, path.relative_to(self.into))
        self.search_zip()
        for item in self.items:
            self.check_losses(item)
        if self.main.mode != 'serve' and self.action != self.revert:
            self.versions.append((self.newest_version(), self.due_paths()))

    def report(self) -> str:
        found = ['%s: %s' % finding for finding in self.findings.items()]
        return '\n  '.join(['seed %d (%s):' % (self.folder.seed, self.main.mode),
                            *self.folder.steps, *found])


def is_on_exfat(seed: int) -> bool:
    return seed % 10 == 0


def play_rounds(alice: Client, plays: list[Play]) -> None:
    def each(phase: Callable[[Play], None]) -> None:
        for play in plays:
            try:
                if not play.findings:
                    phase(play)
            except Failure as failure:
                play.findings[STUCK] = str(failure)

    each(Play.start)
    each(Play.compare)
    for number in range(1, ROUNDS + 1):
        if number == STOPPED_ROUND:
            alice.do('list')  # its last command gives the exit status
            alice.stop()
        else:
            freeze(alice.process)  # a stall of the test must not look like a pause of the user
        each(Play.change)
        if number == KILLED_ROUND:
            alice.kill()
        if number in (STOPPED_ROUND, KILLED_ROUND):
            alice.start()
            each(lambda play: play.folder.steps.append('Alice restarts'))
        alice.process.send_signal(signal.SIGCONT)
        each(Play.act)
        each(Play.compare)


def start_clients(lab: Lab) -> list[Client]:
    clients = [lab.client(name, NO_TIMEOUTS) for name in ('alice', 'bob')]
    for client in clients:
        client.do('create_user ' + client.name)
    return clients


def find_planted() -> None:
    """Alice publishes a copy of a private file, and Bob deletes a public one."""
    with Lab() as lab:
        alice, bob = start_clients(lab)
        folder = Folder(Path(lab.path('planted')), PLANTED_SEED, True)
        play = Play(alice, bob, folder)
        play.start()
        play.compare()
        check(bool(folder.forbidden) and not play.findings, 'no finding before the plants')
        (folder.top / 'leak').write_bytes(min(folder.forbidden))
        play.share(play.main)
        play.wait_for_version()
        play.compare()
        (play.copy_of(play.main) / min(play.due_paths())).unlink()
        play.check_losses(play.main)
        check(play.findings.keys() == {ON_DISK, IN_ZIP, LOST},
              'the planted faults are found: %s' % play.findings)


def play_batch(seeds: list[int]) -> collections.Counter:
    """Counts what was played and found. A seed ends at its first finding."""
    with Lab() as lab, contextlib.ExitStack() as stack:
        alice, bob = start_clients(lab)
        if any(map(is_on_exfat, seeds)):
            stack.enter_context(plugged(lab, 'exfat', lab.path('exfat')))
        plays = [Play(alice, bob, Folder(Path(lab.path('exfat' * is_on_exfat(seed), str(seed))),
                                         seed, not is_on_exfat(seed))) for seed in seeds]
        play_rounds(alice, plays)
        for path in [*files_below(Path(bob.state)), *files_below(Path(bob.home))]:
            data = b''.join(MARKER.findall(read(path)))
            for play in plays:
                play.search(data, ON_DISK, path.relative_to(lab.dir))
        for client in alice, bob:
            client.do('list')
    counts = collections.Counter({'seeds': len(seeds), 'on exFAT': sum(map(is_on_exfat, seeds))})
    for play in plays:
        counts.update(play.counts)
        counts.update(list(play.findings))
        counts['markers'] += len(play.folder.forbidden)
        if play.findings:
            print(play.report(), flush=True)
    print('played %d seeds from %d' % (len(seeds), seeds[0]), flush=True)
    return counts


def describe(counts: collections.Counter) -> str:
    return ', '.join('%s: %d' % pair for pair in sorted(counts.items()))


def main() -> None:
    try_namespace()
    numbers = [*map(int, sys.argv[1:])]
    first, count, jobs = numbers + [SEEDS.start, len(SEEDS), 2][len(numbers):]
    seeds = [seed for seed in [*range(first, first + count), *(() if numbers else RARE_SEEDS)]
             if not is_on_exfat(seed) or may_mount('seed %d' % seed)]
    with ProcessPoolExecutor(jobs) as pool:
        batches = [seeds[i:i + BATCH] for i in range(0, len(seeds), BATCH)]
        counts = sum(pool.map(play_batch, batches), collections.Counter())
    check(counts['ZIPs with files'] and not counts.keys() & {ON_DISK, IN_ZIP, LOST, STUCK},
          'no leak and no loss; ' + describe(counts))
    if not numbers:
        find_planted()


if __name__ == '__main__':
    run(main)
