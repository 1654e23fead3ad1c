# SPDX-License-Identifier: MIT
"""A folder that its author changes at random, and a model of what is private in it.

The model matches no patterns. Each pattern is written for one entry, under a name that nothing
else has, and that entry stays private until the author ends it: she edits the pattern, or renames
or moves that very entry. Every private file holds a marker."""
import itertools
import random
import re
import shutil
from dataclasses import dataclass, field
from pathlib import Path
from typing import Iterator, Optional, TypeVar

IGNORE = '.p2pignore'
SECRET_FILES = '.env', '.env.local', '.netrc', '.pgpass', '.git-credentials'
SECRET_DIRECTORIES = '.ssh', '.gnupg', '.aws', '.kube', '.password-store'
UNPUBLISHED = 'unpublished'
MARKER = re.compile(rb'MARKER-\d+-\d+;')
T = TypeVar('T')


class Impossible(Exception):
    """The folder has no entry that this step could take."""


@dataclass(eq=False)
class Entry:
    name: str
    parent: Optional['Entry']
    is_directory: bool
    children: list['Entry'] = field(default_factory=list)
    lines: list[str] = field(default_factory=list)  # of its .p2pignore, even if that is deleted
    reason: str = ''  # why this very entry is private
    marker: bytes = b''
    moved_to: Optional[Path] = None  # the target of the link that has replaced it

    def upward(self) -> list['Entry']:
        return [self] + (self.parent.upward() if self.parent else [])

    def walk(self) -> Iterator['Entry']:
        yield self
        for child in self.children:
            yield from child.walk()

    def path_from(self, above: 'Entry') -> str:
        chain = self.upward()
        return '/'.join(entry.name for entry in reversed(chain[:chain.index(above)]))

    def is_private(self) -> bool:
        return any(entry.reason for entry in self.upward())

    def is_behind_link(self) -> bool:
        return any(entry.moved_to for entry in self.upward())

    def has_child(self, name: str) -> bool:
        return name in [child.name for child in self.children]


class Folder:
    def __init__(self, place: Path, seed: int, has_links: bool) -> None:
        self.place, self.seed, self.has_links = place, seed, has_links
        self.random = random.Random(seed)
        self.numbers = itertools.count(1)
        self.root = Entry('', None, True)
        self.top = place / 'first' / 'album'
        self.top.mkdir(parents=True)
        self.steps: list[str] = []
        self.forbidden: dict[bytes, str] = {}  # markers that nobody may get, and their files
        self.hidden_names: set[str] = set()  # a new entry of such a name may be held back
        self.matched_anywhere: set[str] = set()  # names of patterns without a slash
        self.former_names: list[tuple[Entry, str]] = []  # of directories, with their parents
        self.has_hidden_move = False
        self.unscanned: list[Entry] = []  # ignored since the last round
        self.watched: list[Entry] = []  # shared by themselves, which overrides an exclusion

    def path(self, entry: Entry) -> Path:
        return self.top / entry.path_from(self.root)

    def say(self, text: str, *entries: Entry) -> None:
        self.steps.append(text % tuple(entry.path_from(self.root) or '.' for entry in entries))

    def is_due(self, entry: Entry) -> bool:
        """Whether no rule can hold it back, so that followers must get it."""
        return not any(one.reason or one.moved_to or one.name in self.hidden_names
                       or one.name.startswith('.') for one in entry.upward())

    def may_be_withdrawn(self, entry: Entry) -> bool:
        return any(one.reason or one.name in self.matched_anywhere for one in entry.upward())

    # ---- Choices ----

    def choose(self, candidates: list[T]) -> T:
        if not candidates:
            raise Impossible()
        return self.random.choice(candidates)

    def entries(self) -> list[Entry]:
        """Those that the author works on: all below the top that are not behind a link."""
        return [entry for entry in self.root.walk() if entry.parent and not entry.is_behind_link()]

    def directories(self) -> list[Entry]:
        return [self.root] + [entry for entry in self.entries() if entry.is_directory]

    def public_directory(self) -> Entry:
        return self.choose([entry for entry in self.directories() if self.is_due(entry)])

    def parent_of_private(self) -> Entry:
        return self.choose([entry for entry in self.directories()[1:] if not entry.is_private()
                            and any(below.reason for below in entry.walk())])

    def fresh_name(self, is_directory: bool) -> str:
        return ('d%d' if is_directory else 'f%d.jpg') % next(self.numbers)

    def can_hide(self, entry: Entry) -> bool:
        return not any(entry in watched.upward() for watched in self.watched)

    # ---- Changes to both the disk and the model ----

    def write(self, entry: Entry, text: bytes) -> None:
        """Each write has another size, since exFAT's times are coarse."""
        self.path(entry).write_bytes(text.ljust(30 + next(self.numbers), b'.'))

    def edit(self, entry: Entry) -> None:
        self.write(entry, b'public %d of seed %d' % (next(self.numbers), self.seed))

    def create(self, parent: Entry, is_directory: bool = False, name: str = '') -> Entry:
        entry = Entry(name or self.fresh_name(is_directory), parent, is_directory)
        parent.children.append(entry)
        self.say('mkdir %s' if is_directory else 'write %s', entry)
        if is_directory:
            self.path(entry).mkdir()
            self.create(entry)
        else:
            self.edit(entry)
        return entry

    def remove(self, entry: Entry) -> None:
        self.say('rm %s', entry)
        self.path(entry).unlink()
        entry.parent.children.remove(entry)

    def move(self, entry: Entry, parent: Entry, name: str) -> None:
        if parent.has_child(name):
            raise Impossible()
        source, before = self.path(entry), entry.path_from(self.root)
        if entry.is_directory:
            self.former_names.append((entry.parent, entry.name))
        entry.parent.children.remove(entry)
        parent.children.append(entry)
        entry.parent, entry.name, entry.reason = parent, name, ''
        source.rename(self.path(entry))
        self.say('mv %s %%s' % before, entry)

    def save_patterns(self, owner: Entry) -> None:
        """By a rename, because a truncated file would be an edit that clears all patterns."""
        draft = self.place / 'patterns'
        draft.write_text(''.join(line + '\n' for line in owner.lines))
        draft.rename(self.path(owner) / IGNORE)
        self.say('%%s/%s holds: %s' % (IGNORE, ' '.join(owner.lines)), owner)

    def make_private(self, entry: Entry, reason: str) -> None:
        entry.reason = reason
        self.hidden_names.add(entry.name)

    def ignore(self, entry: Entry, last: str) -> None:
        """`last` is the part of the pattern that matches the entry's name."""
        owner = self.random.choice([self.root, self.random.choice(entry.upward()[1:])])
        above = entry.parent.path_from(owner)
        forms = [last, above + '/' + last]
        if above:
            forms += ['/%s/%s' % (above, last), '**/%s/%s' % (entry.parent.name, last)]
        line = self.random.choice(forms)
        if line == last:
            self.matched_anywhere.add(entry.name)
        if self.random.random() < 0.25:
            line = line.upper()
        if entry.is_directory and self.random.random() < 0.7:
            line += '/'
        owner.lines.append(line)
        self.save_patterns(owner)
        self.make_private(entry, line)
        self.unscanned.append(entry)

    def update_markers(self) -> None:
        for entry in self.root.walk():
            if entry.marker and not entry.is_private():
                del self.forbidden[entry.marker]
                entry.marker = b''
            elif not entry.marker and not entry.is_directory and entry.is_private():
                self.mark(entry)

    def mark(self, entry: Entry) -> None:
        entry.marker = b'MARKER-%d-%d;' % (self.seed, next(self.numbers))
        self.write(entry, entry.marker)
        self.say('write %s into %%s' % entry.marker.decode(), entry)
        reasons = ', '.join(one.reason for one in entry.upward() if one.reason)
        self.forbidden[entry.marker] = '%s (%s)' % (entry.path_from(self.root), reasons)

    def read_back(self, directory: Entry) -> None:
        """Takes over what a revert has restored and removed. It ends nothing's privacy."""
        found = {path.name: path for path in self.path(directory).iterdir() if path.name != IGNORE}
        directory.children = [child for child in directory.children if child.name in found]
        for name in sorted(found):
            if not directory.has_child(name) and not name.startswith(('.p2ptui', '.fuse_hidden')):
                directory.children.append(Entry(name, directory, found[name].is_dir()))
        for child in directory.children:
            if child.is_directory:
                self.read_back(child)

    # ---- Steps that rearrange ----

    def rename_parent(self) -> None:
        entry = self.parent_of_private()
        prefix = '.' if self.random.random() < 0.1 else ''
        self.has_hidden_move |= bool(prefix)
        self.move(entry, entry.parent, prefix + self.fresh_name(True))

    def move_parent(self) -> None:
        entry = self.parent_of_private()
        targets = [one for one in self.directories() if entry not in one.upward()
                   and (self.can_hide(entry) or self.is_due(one))]
        self.move(entry, self.choose(targets), entry.name)

    def reuse_name(self) -> None:
        """A new directory takes the name that another one had."""
        parent, name = self.choose([(parent, name) for parent, name in self.former_names
                                    if parent in self.directories() and not parent.has_child(name)])
        self.create(parent, True, name)

    def rotate(self) -> None:
        """As in `mv inbox inbox-2026; mkdir inbox`."""
        entry = self.parent_of_private()
        name = entry.name
        self.move(entry, entry.parent, self.fresh_name(True))
        self.create(entry.parent, True, name)

    def leave_link(self) -> None:
        entry = self.choose([one for one in self.directories()[1:] if self.has_links
                             and not one.is_private()])
        target = self.place / ('disk%d' % next(self.numbers))
        self.path(entry).rename(target)
        self.path(entry).symlink_to(target)
        entry.moved_to = target
        self.say('move %s away, and leave a link', entry)

    def replace_link(self) -> None:
        entry = self.choose([one for one in self.root.walk()
                             if one.moved_to and not one.parent.is_behind_link()])
        self.path(entry).unlink()
        entry.moved_to.rename(self.path(entry))
        entry.moved_to = None
        self.say('move %s back', entry)

    def delete_ignore_file(self) -> None:
        owner = self.choose([one for one in self.directories()
                             if (self.path(one) / IGNORE).exists()])
        (self.path(owner) / IGNORE).unlink()
        self.say('rm %s/' + IGNORE, owner)

    def delete_file(self) -> None:
        self.remove(self.choose([one for one in self.entries() if not one.is_directory]))

    def edit_file(self) -> None:
        entry = self.choose([one for one in self.entries() if not one.is_directory])
        if entry.marker:
            self.write(entry, entry.marker)
        else:
            self.edit(entry)
        self.say('edit %s', entry)

    def move_file(self) -> None:
        """Perhaps into an ignored directory, or out of one."""
        entry = self.choose([one for one in self.entries() if not one.is_directory])
        self.move(entry, self.choose(self.directories()), entry.name)

    def rename_private(self) -> None:
        entry = self.choose([one for one in self.entries() if one.reason])
        name = self.fresh_name(entry.is_directory)
        if entry.reason == UNPUBLISHED:  # it has not left the served directory
            self.hidden_names.add(name)
        self.move(entry, entry.parent, name)

    def copy_private(self) -> None:
        """The copy may be published, so the original gets a new marker."""
        entry = self.choose([one for one in self.entries() if one.marker])
        copy = self.create(self.public_directory())
        shutil.copyfile(self.path(entry), self.path(copy))
        self.say('cp %s %s', entry, copy)
        del self.forbidden[entry.marker]
        self.mark(entry)

    def remove_pattern(self) -> None:
        owner = self.choose([one for one in self.directories() if one.lines])
        line = owner.lines.pop(self.random.randrange(len(owner.lines)))
        self.save_patterns(owner)
        for entry in self.root.walk():
            if entry.reason == line:
                entry.reason = ''

    # ---- Steps that make something private ----

    def add_ignored(self) -> None:
        entry = self.create(self.public_directory(), self.random.random() < 0.5)
        self.ignore(entry, entry.name)
        if self.random.random() < 0.3:
            self.add_namesake(entry)

    def add_namesake(self, private: Entry) -> None:
        """A public entry of the same name, which a rename of the private one must not withdraw."""
        others = [one for one in self.directories()
                  if self.is_due(one) and one.name != private.parent.name]
        if others and private.name not in self.matched_anywhere:
            self.create(self.choose(others), private.is_directory, private.name)

    def add_ignored_type(self) -> None:
        suffix = '.x%d' % next(self.numbers)
        self.ignore(self.create(self.public_directory(), name='raw' + suffix), '*' + suffix)

    def add_secret(self) -> None:
        parent = self.public_directory()
        name = self.choose([name for name in SECRET_FILES + SECRET_DIRECTORIES
                            if not parent.has_child(name)])
        self.make_private(self.create(parent, name in SECRET_DIRECTORIES, name), 'a secret')

    def ignore_published(self) -> None:
        names = [one.name for one in self.root.walk()]
        entry = self.choose([one for one in self.entries() if self.is_due(one)
                             and self.can_hide(one) and names.count(one.name) == 1])
        # No scan will see these, so they are private only until they leave the ignored directory.
        for below in self.unscanned:
            if entry in below.upward():
                below.reason = ''
        self.ignore(entry, entry.name)

    def add_directory(self) -> None:
        self.create(self.public_directory(), True)

    # ---- Rounds ----

    def take(self, count: int, steps: dict) -> None:
        """`steps` has the weight of each step."""
        while count > 0:
            try:
                self.random.choices(list(steps), list(steps.values()))[0]()
            except Impossible:
                continue
            self.update_markers()
            count -= 1

    def add_private(self, count: int) -> None:
        self.take(count, {self.add_ignored: 6, self.add_ignored_type: 3, self.add_secret: 2,
                          self.ignore_published: 1, self.add_directory: 1})

    def fill(self) -> None:
        self.create(self.create(self.root, True), True)
        self.create(self.root, True)
        self.create(self.root)
        self.add_private(4)

    def change(self) -> None:
        """New private entries come last: no program can know of one that has left its pattern
        before any scan saw it."""
        self.unscanned = []
        self.take(self.random.randint(1, 3), {
            self.rename_parent: 6, self.move_parent: 4, self.reuse_name: 1, self.rotate: 1,
            self.leave_link: 2, self.replace_link: 2, self.delete_ignore_file: 4,
            self.delete_file: 1, self.edit_file: 1, self.move_file: 1, self.rename_private: 1,
            self.copy_private: 1, self.remove_pattern: 1, self.add_directory: 1})
        self.add_private(self.random.randint(0, 1))
