# SPDX-License-Identifier: MIT
"""One seed of private_model.py: Alice's commands, and the checks of what Bob and a guest get."""
import collections
import contextlib
import os
import re
import shutil
import time
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Callable, Iterator, Optional

from clientlib import POLL, Client, Failure
from linklib import begin, rest_of
from privacylib import (NEVER_SHARED, SECRET, UNPUBLISHED, Entry, Pattern, Scan, scan,
                        suspect_namesakes)
from privatelib import IGNORE, MARKER, THEIRS, Impossible, RandomFolder
from publishlib import do_despite_loss

MODES = 'share', 'watch', 'serve', 'share', 'watch', 'serve', 'additions'
PATIENCE = int(os.environ.get('P2P_TEST_PATIENCE', 120))  # seconds
ON_DISK, IN_ZIP, NAMED = "leak to Bob's disk", 'leak into a ZIP', 'leak of a named path'
HELD_BACK, LOST, STUCK = 'held back', 'loss', 'other failure'
FINDINGS = {ON_DISK, IN_ZIP, NAMED, HELD_BACK, LOST, STUCK}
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
class People:
    """The programs that the seeds of a batch share."""
    alice: Client
    laptop: Client  # Alice's second computer
    bob: Client
    carol: Client  # the author of the folders to which Alice adds
    has_waited: bool = False  # in vain, in this round

    def wait(self, condition: Callable[[], bool]) -> bool:
        """The seeds of a round work at the same time, so only its first failure takes long."""
        for _ in range(round((PATIENCE / 20 if self.has_waited else PATIENCE) / POLL)):
            if condition():
                return True
            time.sleep(POLL)
        self.has_waited = True
        return False


@dataclass
class Item:
    """The folder, or a subfolder that is shared by itself."""
    name: str
    root: Entry
    path: Path
    mode: str
    received: set[str] = field(default_factory=set)  # the paths that Bob had after the last round
    published: set[bytes] = field(default_factory=set)  # the contents that he had to get
    last_scan: Scan = field(default_factory=dict)
    is_published: bool = True  # whether this round's changes are on their way

    def is_due(self, entry: Entry) -> bool:
        """Only `share` takes new hidden files."""
        if entry.may_be_left_out() or (entry.is_hidden() and self.mode != 'share'):
            return False
        return not entry.is_suspect() or entry.content in self.published

    def due_files(self) -> dict[str, Entry]:
        return {entry.path_from(self.root): entry for entry in self.root.files()
                if self.is_due(entry)}


class Play:
    def __init__(self, people: People, folder: RandomFolder) -> None:
        self.people, self.alice, self.bob, self.folder = people, people.alice, people.bob, folder
        self.random, self.group = folder.random, 'g%d' % folder.seed
        self.into = Path(self.bob.home, self.group)
        mode = MODES[folder.seed % len(MODES)]
        folder.opens_hidden = mode == 'share'
        name = 'album (+alice)' if mode == 'additions' else 'album'
        self.main = Item(name, folder.root, folder.top, mode)
        self.items = [self.main]
        self.shared_paths: list[Path] = []  # of subfolders
        self.versions: list[tuple[str, set[str]]] = []  # hashes, with their public files
        self.url = ''
        self.action: Callable[[], None] = self.publish_changes
        self.draft: Optional[Entry] = None
        self.must_share = False
        self.findings: dict[str, str] = {}
        self.counts: collections.Counter = collections.Counter()

    def record(self, client: Client, line: str) -> None:
        absolute = re.escape(self.alice.lab.dir) + r'/\S*|' + re.escape(str(self.folder.place))
        line = re.sub(r'(%s)\S*' % absolute, lambda path: os.path.relpath(path[0], self.folder.top)
                      + '/' * path[0].endswith('/'), line)
        self.folder.steps.append('%s %s' % (client.name, line))

    def ask(self, line: str, client: Optional[Client] = None) -> dict:
        """The command must succeed, except that it may fail for content that is gone."""
        self.record(client or self.alice, line)
        return do_despite_loss(client or self.alice, line)

    def do(self, line: str, client: Optional[Client] = None) -> Any:
        return self.ask(line, client).get('result')

    def share(self, item: Item, options: str = '') -> None:
        reply = self.ask('share %s %s --as %s%s%s' % (
            item.path, self.group, item.name, ' --watch' * (item.mode == 'watch'), options))
        item.is_published = True
        gone = [path for entry in item.root.files() if entry.is_behind_link()
                and (path := entry.path_from(item.root)) in item.received
                and not entry.is_private() and not entry.is_in_doubt()]
        if gone and (reply['ok'] or reply['error']['code'] != 'io'):
            raise Failure('share must fail with io, since %s is gone: %s' % (gone[0], reply))

    def admit(self, member: Client) -> None:
        member.do('join_group ' + self.group)
        self.alice.do('accept_request %s %s' % (self.group, member.name))

    def start(self) -> None:
        self.alice.do('create_group ' + self.group)
        self.admit(self.bob)
        if self.main.mode == 'additions':
            self.get_from_carol()
        self.folder.fill()
        if self.main.mode == 'additions':
            self.do('share_additions %s album' % self.group)
        elif self.main.mode == 'serve':
            self.do('serve %s %s' % (self.main.path, self.group))
        else:
            self.share(self.main)
        self.folder.note_scan()
        name = '"%s"' % self.main.name if self.main.mode == 'additions' else ''
        self.do('follow %s --hidden --into %s' % (self.group, self.into), self.bob)
        if name:
            self.do('follow %s %s --into %s' % (self.group, name, self.into), self.bob)

    # ---- A round: changes on disk while Alice's program stands still, then her commands ----

    def choose_action(self) -> None:
        actions = {self.publish_changes: 5, self.share_subfolder: 3, self.share_private: 1}
        # The model does not follow her own ! lines, or her links, through an update.
        can_update = not self.folder.has_inclusion and not self.folder.link_targets
        if self.main.mode == 'serve':
            actions[self.unpublish_file] = 4
        elif self.main.mode == 'additions':
            actions[self.update_from_carol] = 6 * can_update
        else:
            actions.update({self.unpublish: 1, self.share_moved: 1,
                            self.update_from_laptop: 3 * can_update,
                            self.revert: 2 * can_update * bool(self.revertible())})
        self.action, = self.random.choices(list(actions), list(actions.values()))

    def change(self) -> None:
        folder = self.folder
        folder.steps.append('# next round')
        if self.draft:
            folder.remove(self.draft)
            self.draft = None
        self.choose_action()
        for item in self.items:
            item.is_published = item.mode != 'share'
        is_update = self.action in (self.revert, self.update_from_laptop, self.update_from_carol)
        if not is_update:
            folder.change()
            folder.create(folder.root)  # when Bob has this file, he has a version of this round
        if self.action == self.share_moved:
            self.move_folder()
        for item in self.items[1:]:
            self.follow_rename(item)
        self.forget_moved_items()
        for item in self.items[1:]:
            if item.mode == 'watch' and not is_update:
                folder.create(item.root)  # its watch does not notice an edit of a .p2pignore above
        folder.note_scan(has_top_moved=self.action == self.share_moved)

    def follow_rename(self, item: Item) -> None:
        """A watch finds its folder beside the old path by its id, which exFAT lacks."""
        folder = self.folder
        if item.mode != 'watch' or not folder.has_links or os.path.lexists(item.path):
            return
        if item.root not in folder.directories() or not item.root.is_due():
            return
        if folder.path(item.root).parent == item.path.parent:
            item.path = folder.path(item.root)
            self.shared_paths.append(item.path)
            folder.watched_names.add(item.root.name)
            self.counts['renamed watches'] += 1

    def forget_moved_items(self) -> None:
        present = self.folder.directories()
        self.items = [item for item in self.items if item.root in present
                      and self.folder.path(item.root) == item.path
                      and not item.root.may_be_left_out()]

    def act(self) -> None:
        with contextlib.suppress(Impossible):
            self.action()
            self.counts[self.action.__name__] += 1
        if self.action not in (self.revert, self.share_moved):
            self.publish_main()
        earlier = self.folder.last_scan
        self.folder.note_scan()
        if self.action == self.revert and self.main.mode == 'share':
            self.folder.last_scan = earlier  # only the next `share` sees the restored files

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
            root = folder.choose([one for one in folder.public_directories() if one not in shared
                                  and folder.path(one) not in self.shared_paths
                                  and not any(map(folder.has_private_name, one.upward()))])
            item = Item('part%d' % next(folder.numbers), root, folder.path(root),
                        self.random.choice(['share', 'share', 'watch']))
            self.items.append(item)
            self.shared_paths.append(item.path)
            if item.mode == 'watch':
                folder.watched_names.update(one.name for one in root.upward())
        folder.create(item.root)
        self.share(item)

    def share_private(self) -> None:
        """An item that is already shared from the path would continue. `share` is also the way to
        publish a served file again."""
        folder = self.folder
        entry = folder.choose([one for one in folder.entries() if one.is_private()
                               and UNPUBLISHED not in one.reasons()
                               and folder.path(one) not in self.shared_paths])
        line = 'share %s %s --as named%d' % (folder.path(entry), self.group, next(folder.numbers))
        self.record(self.alice, line)
        if self.alice.ask(line)['ok']:
            self.findings[NAMED] = 'share accepts the private ' + entry.path()

    def move_folder(self) -> None:
        folder, before = self.folder, self.main.path
        after = folder.place / ('place%d' % next(folder.numbers)) / 'album'
        after.parent.mkdir()
        before.rename(after)
        folder.say('mkdir %s; mv ../album %s; cd -P .', after.parent, after)
        folder.top = self.main.path = after
        if folder.has_links and self.random.random() < 0.5:
            before.symlink_to(after)
            folder.say('ln -s "$PWD" %s', before)

    def share_moved(self) -> None:
        self.share(self.main, ' --replace')

    def unpublish(self) -> None:
        """The next item is a new one. It cannot have what stayed only for being published."""
        self.do('unpublish %s album' % self.group)
        self.versions, self.url, self.must_share = [], '', True
        self.main.published = set()
        self.main.received &= set(self.main.due_files())

    def unpublish_file(self) -> None:
        folder = self.folder
        self.settle()
        if self.findings:
            return
        entry = folder.choose([one for one in folder.files() if one.is_due()])
        self.do('unpublish %s %s' % (self.group, entry.path().replace('/', '--')))
        for twin in folder.files():  # no scan has seen it, so it looks like a later copy
            is_twin = (twin.name, twin.content) == (entry.name, entry.content)
            if is_twin and folder.is_out_of_sight(twin):
                twin.suspicions.add(UNPUBLISHED)
        folder.hold(entry, UNPUBLISHED)
        folder.private_names.append((entry.name, False))
        folder.create(folder.root)

    # ---- Reverts ----

    def revertible(self) -> list[tuple[str, set[str]]]:
        """The earlier versions that have a file which is gone."""
        gone = [(version, {path for path in paths if not (self.main.path / path).exists()})
                for version, paths in self.versions]
        return [(version, paths) for version, paths in gone if paths]

    def try_revert(self, line: str) -> bool:
        """A watch may leave the move of a hidden file unpublished. --only must then refuse, since
        it would withdraw a file that it does not name."""
        before = self.newest_version(self.alice)
        try:
            self.do(line)
        except Failure as failure:
            gone = HIDDEN_IS_GONE.search(str(failure))
            if not gone or '--only' not in line or self.main.mode != 'watch':
                raise
            if (self.main.path / gone[1]).exists() or self.newest_version(self.alice) != before:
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
            folder.hold(self.draft, NEVER_SHARED)
        line = 'revert %s album %s ' % (self.group, version)
        if not self.try_revert(line + option):
            self.do(line)
        self.take_over_update()
        self.must_share = True  # a revert pauses the watch if patterns seem lost
        for item in self.items:
            item.is_published = False
        self.wait_for_version(self.alice)

    # ---- Updates of .p2pignore from elsewhere ----

    def take_over_update(self) -> None:
        """A line that an update has removed or overruled does not apply to files that arrive."""
        for entry in self.folder.read_back(self.folder.root):
            included = {line.rsplit('/', 1)[-1] for above in entry.upward() for line in above.lines
                        if line.startswith('!')}
            is_included = any(one.name in included for one in entry.upward())
            entry.exemptions = {reason for reason in entry.reasons() if isinstance(reason, Pattern)
                                and (is_included or reason.line not in reason.owner.lines)}
        self.folder.update_markers()
        self.forget_moved_items()

    def edit_lines(self, top: Path) -> None:
        """Changes a .p2pignore in another computer's copy of the folder."""
        folder = self.folder
        owner = self.random.choice([one for one in folder.directories() if not one.parent
                                    or (top / one.path() / IGNORE).exists()])
        directory = top / owner.path()
        lines = read(directory / IGNORE).decode().splitlines()
        private = [one for one in owner.walk() if one.own_reasons() and one is not owner]
        way = self.random.choice(['remove', 'remove', 'empty', 'delete', 'include', 'comment'])
        if way == 'delete' and lines:
            (directory / IGNORE).unlink()
            folder.say('rm %s', directory / IGNORE)
            return
        if way == 'remove' and lines:
            lines.remove(self.random.choice(lines))
        elif way == 'empty':
            lines = []
        elif way == 'include' and private:
            entry = self.random.choice(private)
            lines.append(self.random.choice(['!/' + entry.path_from(owner), '!**/' + entry.name]))
        else:
            lines.append('# comment %d' % next(folder.numbers))
        folder.write_lines(directory, lines)

    def add_where_ignored(self, top: Path) -> None:
        """The other computer makes a file that Alice's ignores, if it no longer has that line."""
        folder = self.folder
        entry = folder.choose([one for one in folder.entries() if one.own_reasons()
                               and SECRET not in one.reasons() and one.parent.is_due()])
        if entry.is_directory:
            path = top / entry.path() / folder.fresh_name(False)
        else:
            path = top / folder.fresh_name(True) / entry.name
        path.parent.mkdir(parents=True, exist_ok=True)
        folder.say('mkdir -p %s', path.parent)
        folder.write_file(path)

    def rename_elsewhere(self, top: Path) -> None:
        """The update moves the published files, and leaves Alice's private ones behind."""
        folder = self.folder
        entry = folder.choose([one for one in folder.parents_of_private()
                               if one.is_due() and (top / one.path()).is_dir()])
        folder.rename(top / entry.path(), top / entry.parent.path() / folder.fresh_name(True))

    def update_from_laptop(self) -> None:
        folder, laptop = self.folder, self.people.laptop
        self.publish_main()
        top = Path(laptop.home, '%s-%d' % (self.group, next(folder.numbers)), 'album')
        top.parent.mkdir()
        self.do('get %s album %s/' % (self.group, top.parent), laptop)
        self.edit_lines(top)
        with contextlib.suppress(Impossible):
            self.random.choice([self.add_where_ignored, self.rename_elsewhere, lambda _: None])(top)
        folder.write_file(top / folder.fresh_name(False))
        self.do('share %s %s' % (top, self.group), laptop)
        self.wait_for_version(laptop)
        self.do('get %s album' % self.group)
        self.do('forget %s album' % self.group, laptop)
        shutil.rmtree(top.parent)
        self.take_over_update()
        folder.create(folder.root)

    def carols_folder(self) -> Path:
        return Path(self.people.carol.home, self.group, 'album')

    def share_as_carol(self) -> None:
        top = self.carols_folder()
        self.folder.write_file(top / (THEIRS + self.folder.fresh_name(False)))
        self.do('share %s %s' % (top, self.group), self.people.carol)

    def get_from_carol(self) -> None:
        """Her .p2pignore has lines for names that Alice will use."""
        folder = self.folder
        self.admit(self.people.carol)
        for directory in self.carols_folder(), folder.top.parent:
            directory.mkdir(parents=True)
        names = [(folder.fresh_name(is_directory), is_directory) for is_directory in (False, True)]
        folder.private_names += names
        folder.write_lines(self.carols_folder(), [name for name, _ in names])
        self.share_as_carol()
        self.do('get %s album %s/' % (self.group, folder.top.parent))
        folder.read_back(folder.root)
        for name, is_directory in names:
            folder.create(folder.root, is_directory, name)

    def update_from_carol(self) -> None:
        self.edit_lines(self.carols_folder())
        self.share_as_carol()
        self.do('get %s album' % self.group)
        self.take_over_update()
        self.folder.create(self.folder.root)

    # ---- What Bob and the guest get ----

    def copy_of(self, item: Item) -> Path:
        return self.into if item.mode == 'serve' else self.into / item.name

    def newest_version(self, client: Client) -> str:
        return next(row['hash'] for row in client.do('list_files ' + self.group)
                    if row['name'] == 'album')

    def wait_for_version(self, author: Client) -> None:
        version = self.newest_version(author)
        if not self.people.wait(lambda: any((row['hash'], row['state']) == (version, 'sharing')
                                            for row in self.bob.do('show_downloads'))):
            raise Failure('Bob does not get the version of ' + author.name)

    def wait_for_due_files(self, item: Item) -> None:
        missing = item.due_files()
        item.published = {entry.content for entry in missing.values()}

        def has_all() -> bool:
            for path, entry in list(missing.items()):
                if read(self.copy_of(item) / path) != entry.content:
                    return False
                del missing[path]
            return True
        if not self.people.wait(has_all):
            paths = [path for path, entry in missing.items()
                     if read(self.copy_of(item) / path) != entry.content]
            self.findings.setdefault(HELD_BACK, '\n  # '.join(
                ['Bob lacks %s of %s' % (paths, item.name), *self.explanations(item, paths)]))

    def explanations(self, item: Item, paths: list[str]) -> list[str]:
        """The entries of `status` that name one of the paths or a parent, or else all."""
        messages = ['status of %s: %s' % (client.name, row['message'])
                    for client in (self.alice, self.bob) if client.process.poll() is None
                    for row in client.do('status') if row['group'] == self.group]
        names = ['%s stays ' % (item.path / one) for path in paths
                 for one in [Path(path), *Path(path).parents]]
        return [text for text in messages if any(name in text for name in names)] or messages

    def settle(self) -> None:
        """A subfolder may have missed rounds, so its scan can see several changes at once."""
        published = [item for item in self.items if item.is_published]
        for item in published:
            suspect_namesakes(item.last_scan, scan(item.root))
            item.last_scan = scan(item.root)
        for item in published:
            self.wait_for_due_files(item)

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
            name = '' if self.main.mode == 'serve' else '"%s"' % self.main.name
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
        kept = {entry.path_from(item.root) for entry in item.root.files()
                if not entry.is_private() and not entry.is_in_doubt()}
        if item.mode == 'serve':  # a follower keeps withdrawn files, so only the list can tell
            names = {row['name'] for row in self.bob.do('list_files ' + self.group)}
            present = {path for path in kept if path.replace('/', '--') in names}
        else:
            present = {path for path in kept if (self.copy_of(item) / path).is_file()}
        lost = sorted(item.received & kept - present)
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
        if self.main.mode in ('share', 'watch') and self.action != self.revert:
            self.versions.append((self.newest_version(self.alice), set(self.main.due_files())))

    def report(self) -> str:
        found = ['# %s: %s' % finding for finding in self.findings.items()]
        text = '\n  '.join(['seed %d (%s):' % (self.folder.seed, self.main.mode),
                            *self.folder.steps, *found])
        return text.replace('_%d' % self.folder.seed, '').replace(str(self.folder.place) + '/', '')
