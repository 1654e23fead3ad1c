# SPDX-License-Identifier: MIT
"""A folder that its author changes at random, both on disk and in the model of privacylib.py.

Every private file holds a marker. Each change is recorded as a shell command, which repeats it when
it is run in the folder."""
import itertools
import os
import random
import re
import shutil
from pathlib import Path
from typing import Callable, TypeVar

from privacylib import (SECRET_DIRECTORIES, SECRET_FILES, UNPUBLISHED, Entry, Pattern, Reason, Scan,
                        remember_matches, scan, suspect_namesakes, suspect_returned,
                        suspect_unseen)

IGNORE = '.p2pignore'
OUTPUT = 'out'  # begins the name of a directory whose entries are all ignored
THEIRS = 'theirs'  # begins the name of another member's file, which the model leaves alone
MARKER = re.compile(rb'MARKER-\d+-\d+;')
T = TypeVar('T')


class Impossible(Exception):
    """The folder has no entry that this step could take."""


class Folder:
    """The changes of which the steps consist."""

    def __init__(self, place: Path, seed: int, has_links: bool) -> None:
        self.place, self.seed, self.has_links = place, seed, has_links
        self.random = random.Random(seed)
        self.numbers = itertools.count(1)
        self.root = Entry('', None, True)
        self.outside = Entry('', None, True)  # has the directories that have left the folder
        self.top = place / 'first' / 'album'
        self.steps: list[str] = []
        self.forbidden: dict[bytes, str] = {}  # markers that nobody may get, and their files
        self.patterns: list[Pattern] = []
        self.opens_hidden = True  # whether scans look into hidden directories
        self.last_scan: Scan = {}
        self.scanned_content: dict[Entry, bytes] = {}  # also of the files in private directories
        self.former_names: list[tuple[Entry, str]] = []  # of directories, with their parents

    def path(self, entry: Entry) -> Path:
        top = self.top if entry.upward()[-1] is self.root else self.place / 'outside'
        return top / entry.path()

    def say(self, command: str, *paths: Path) -> None:
        self.steps.append(command % tuple(os.path.relpath(path, self.top) for path in paths))

    def choose(self, candidates: list[T]) -> T:
        if not candidates:
            raise Impossible()
        return self.random.choice(candidates)

    def fresh_word(self) -> str:
        """Seeds share a profile, in which one's names must not be namesakes of another's."""
        return '%d_%d' % (next(self.numbers), self.seed)

    def fresh_name(self, is_directory: bool) -> str:
        return ('d%s' if is_directory else 'f%s.jpg') % self.fresh_word()

    def write_file(self, path: Path, text: str = '') -> bytes:
        """Each write has another size, since exFAT's times are coarse."""
        number = next(self.numbers)
        text = text or 'public %d of seed %d' % (number, self.seed)
        content = text.encode().ljust(30 + number, b'.')
        path.write_bytes(content)
        self.say("echo '%s' >%%s" % text, path)
        return content

    def write_lines(self, directory: Path, lines: list[str]) -> None:
        """By a rename, because a truncated file would be an edit that clears all patterns."""
        draft = self.place / 'patterns'
        draft.write_text(''.join(line + '\n' for line in lines))
        shutil.move(draft, directory / IGNORE)
        self.say("printf '%s' >%%s" % ''.join(line + r'\n' for line in lines), directory / IGNORE)

    def rename(self, source: Path, target: Path) -> None:
        source.rename(target)
        self.say('mv %s %s', source, target)

    def edit(self, entry: Entry) -> None:
        """The old marker of a private file stays forbidden."""
        entry.marker = b''
        if entry.is_private():
            entry.marker = b'MARKER-%d-%d;' % (self.seed, next(self.numbers))
            reasons = ', '.join(reason.line for reason in entry.reasons())
            self.forbidden[entry.marker] = '%s (%s)' % (entry.path(), reasons)
        entry.content = self.write_file(self.path(entry), entry.marker.decode())

    def create(self, parent: Entry, is_directory: bool = False, name: str = '') -> Entry:
        """A new directory gets one file."""
        entry = Entry(name or self.fresh_name(is_directory), parent, is_directory)
        parent.children.append(entry)
        if is_directory:
            self.path(entry).mkdir()
            self.say('mkdir %s', self.path(entry))
            self.create(entry)
        else:
            self.edit(entry)
        return entry

    def remove(self, entry: Entry) -> None:
        path = self.path(entry)
        self.say('rm -r %s', path)
        if entry.is_directory:
            shutil.rmtree(path, ignore_errors=True)
            if path.exists():  # FUSE keeps an open file under a hidden name
                path.rename(self.place / ('deleted-' + entry.name + str(len(self.steps))))
            self.former_names.append((entry.parent, entry.name))
        else:
            path.unlink()
        entry.parent.children.remove(entry)

    def move(self, entry: Entry, parent: Entry, name: str) -> None:
        if parent.has_child(name):
            raise Impossible()
        source = self.path(entry)
        if entry.is_directory:
            self.former_names.append((entry.parent, entry.name))
        entry.parent.children.remove(entry)
        parent.children.append(entry)
        entry.parent, entry.name = parent, name
        self.rename(source, self.path(entry))

    def save_lines(self, owner: Entry) -> None:
        self.write_lines(self.path(owner), owner.lines)
        owner.has_ignore_file = True

    def add_pattern(self, owner: Entry, line: str) -> Pattern:
        pattern = Pattern(line, owner)
        owner.patterns.append(pattern)
        self.patterns.append(pattern)
        return pattern

    def hold(self, entry: Entry, reason: Reason) -> None:
        entry.holds.append((reason,))
        self.update_markers()

    def update_markers(self) -> None:
        """A file that is no longer private keeps its content, unless a private copy has it too."""
        files = self.root.files()
        private = {entry for entry in files if entry.is_private()}
        in_use = {entry.marker for entry in [*private, *self.outside.files()]}
        for entry in files:
            if entry in private:
                if not entry.marker:
                    self.edit(entry)
            elif entry.marker and entry.marker in in_use:
                self.edit(entry)
            else:
                self.forbidden.pop(entry.marker, None)
                entry.marker = b''

    def note_scan(self, has_top_moved: bool = False) -> None:
        """The program has seen the folder as it is now, or will before the next change."""
        remember_matches(self.root, self.patterns, self.opens_hidden)
        suspect_namesakes(self.last_scan, scan(self.root), has_top_moved)
        suspect_returned(self.last_scan, scan(self.root))
        suspect_unseen(self.last_scan, scan(self.root), self.root)
        self.last_scan = scan(self.root)
        self.scanned_content.update({entry: entry.content for entry in self.root.files()
                                     if not self.is_out_of_sight(entry)})

    def is_out_of_sight(self, entry: Entry) -> bool:
        is_hidden = entry.parent.is_hidden() and not self.opens_hidden
        return is_hidden or entry.upward()[-1] is self.outside

    def read_lines(self, owner: Entry) -> None:
        path = self.path(owner) / IGNORE
        if path.exists():
            owner.lines = path.read_text().splitlines()
        elif owner.has_ignore_file:
            owner.lines = []
        owner.has_ignore_file = path.exists()
        for pattern in owner.patterns:
            # An update may also remove a file that the author has deleted already.
            pattern.was_replaced |= pattern.line not in owner.lines or not path.exists()
            if pattern.line in owner.lines:
                pattern.exceptions = [one for one in pattern.exceptions
                                      if '!' + one.line in owner.lines]
        known = [pattern.line for pattern in owner.patterns if not pattern.has_ended]
        for number, line in enumerate(owner.lines):
            if line not in known and not line.startswith(('!', '#')):
                self.add_pattern(owner, line).exceptions = [
                    Pattern(later[1:], owner) for later in owner.lines[number:] if later[0] == '!']

    def read_back(self, directory: Entry) -> list[Entry]:
        """Takes over what an update or a revert has done, and returns the files that it has added.
        It ends nothing's privacy, and the ! lines that it brings include nothing private."""
        self.read_lines(directory)
        found = {path.name: path for path in self.path(directory).iterdir()
                 if not path.name.startswith((IGNORE, THEIRS, '.p2ptui', '.fuse_hidden'))}
        directory.children = [child for child in directory.children if child.name in found]
        added = [Entry(name, directory, found[name].is_dir()) for name in sorted(found)
                 if not directory.has_child(name)]
        directory.children += added
        added = [entry for entry in added if not entry.is_directory]
        for child in directory.children:
            if child.is_directory:
                added += self.read_back(child)
            else:
                child.content = found[child.name].read_bytes()
                if child.marker not in child.content:
                    child.marker = b''
        return added


class RandomFolder(Folder):
    """The steps that the author takes on her own computer."""

    def __init__(self, place: Path, seed: int, has_links: bool) -> None:
        super().__init__(place, seed, has_links)
        self.private_names: list[tuple[str, bool]] = []  # each with whether it is a directory
        self.link_targets: dict[Entry, Path] = {}
        self.watched_names: set[str] = set()  # in the paths of subfolders that have a watch
        # For a private entry that turns up although no directory vanishes: the contents by which
        # a program can recognise it.
        self.evidence: dict[Entry, set[bytes]] = {}
        self.copied_from: dict[Entry, Entry] = {}  # such an entry's original directory
        self.has_hidden_move = False
        self.has_inclusion = False
        self.taken: list[str] = []  # the names of the steps

    # ---- Choices ----

    def entries(self) -> list[Entry]:
        """Those that the author works on: all below the top that are not behind a link."""
        return [entry for entry in self.root.walk() if entry.parent and not entry.is_behind_link()]

    def files(self) -> list[Entry]:
        return [entry for entry in self.entries() if not entry.is_directory]

    def directories(self) -> list[Entry]:
        return [self.root] + [entry for entry in self.entries() if entry.is_directory]

    def public_directories(self) -> list[Entry]:
        return [entry for entry in self.directories()
                if entry.is_due() and not entry.name.startswith(OUTPUT)]

    def parents_of_private(self) -> list[Entry]:
        return [entry for entry in self.directories()[1:] if not entry.is_private()
                and any(below.own_reasons() for below in entry.walk())]

    def without_links(self, entries: list[Entry]) -> list[Entry]:
        return [entry for entry in entries if not any(below.is_link for below in entry.walk())]

    def can_hide(self, entry: Entry) -> bool:
        """A subfolder that has a watch of its own goes on publishing after it is ignored."""
        return not any(below.name in self.watched_names for below in entry.walk())

    def has_private_name(self, entry: Entry) -> bool:
        return (entry.name, entry.is_directory) in self.private_names

    # ---- Steps that move, copy and delete directories ----

    def rename_parent(self) -> None:
        entry = self.choose(self.parents_of_private())
        prefix = '.' if self.random.random() < 0.1 else ''
        self.has_hidden_move |= bool(prefix)
        if prefix and not self.opens_hidden:  # it leaves the scans' sight, as in move_out()
            for below in entry.walk():
                if below.holds and not self.is_out_of_sight(below):
                    self.evidence.setdefault(
                        below, self.scanned_below(below) | self.published_beside(below))
        self.move_entry(entry, entry.parent, prefix + self.fresh_name(True))

    def rename_namesakes_parent(self) -> None:
        entry = self.choose([one for one in self.public_directories()[1:]
                             if any(map(self.has_private_name, one.children))])
        self.move_entry(entry, entry.parent, self.fresh_name(True))

    def move_parent(self) -> None:
        entry = self.choose(self.parents_of_private())
        targets = self.directories() if self.can_hide(entry) else self.public_directories()
        target = self.choose([one for one in targets if entry not in one.upward()])
        self.move_entry(entry, target, entry.name)

    def reuse_name(self) -> None:
        """A new directory takes the name that another one had."""
        present = self.directories()
        parent, name = self.choose([(parent, name) for parent, name in self.former_names
                                    if parent in present and not parent.has_child(name)])
        self.create(parent, True, name)

    def rotate(self) -> None:
        """As in `mv inbox inbox-2026; mkdir inbox`."""
        entry = self.choose(self.parents_of_private())
        name = entry.name
        self.move_entry(entry, entry.parent, self.fresh_name(True))
        self.create(entry.parent, True, name)

    def copy_parent(self) -> None:
        source = self.choose(self.without_links(self.parents_of_private()))
        parent = self.choose([one for one in self.public_directories() + [source.parent] * 4
                              if source not in one.upward()])
        keeps_name = not parent.has_child(source.name) and self.random.random() < 0.5
        name = source.name if keeps_name else self.fresh_name(True)
        copy = self.copy_entry(source, parent, name, {})
        shutil.copytree(self.path(source), self.path(copy), copy_function=shutil.copyfile)
        self.say('cp -r %s %s', self.path(source), self.path(copy))

    def copy_entry(self, source: Entry, parent: Entry, name: str,
                   copied: dict[Reason, Reason]) -> Entry:
        """Only in the model. `copied` maps the patterns of copied directories to their twins."""
        copy = Entry(name, parent, source.is_directory, content=source.content,
                     marker=source.marker, lines=[*source.lines],
                     has_ignore_file=source.has_ignore_file, suspicions={*source.suspicions},
                     doubts=source.doubts | source.exemptions, exemptions={*source.exemptions})
        parent.children.append(copy)
        copy.inherited = [Pattern(one.line, copy) for one in source.inherited if one.may_apply]
        for pattern in source.patterns:
            twin = copied[pattern] = self.add_pattern(copy, pattern.line)
            twin.original, twin.has_ended = pattern, pattern.has_ended
            twin.was_replaced, twin.exceptions = pattern.was_replaced, pattern.exceptions
        written = [pattern for pattern in copy.matching_patterns() if pattern.is_written()]
        for hold in source.holds:
            twins = [copied[reason] for reason in hold if reason in copied]
            if any(twin in written for twin in twins):
                copy.holds.append((twins[0],))
                continue
            copy.holds.append((*hold, *twins))
            copy.suspicions.update(hold, twins)
        if copy.holds:
            self.evidence[copy] = self.evidence.get(source) or (
                self.scanned_below(source) | self.published_beside(source))
            self.copied_from[copy] = source.parent
        for child in source.children:
            self.copy_entry(child, copy, child.name, copied)
        return copy

    def scanned_below(self, entry: Entry) -> set[bytes]:
        return {self.scanned_content[one] for one in entry.files() if one in self.scanned_content}

    def published_beside(self, entry: Entry) -> set[bytes]:
        if entry not in self.last_scan or not entry.parent.is_due():
            return set()
        return {seen.content for one, seen in self.last_scan.items() if not one.is_directory
                and seen.parent is self.last_scan[entry].parent and not seen.reasons}

    def looks_copied_alone(self, entry: Entry) -> bool:
        """Whether the copy of a parent has public files, and so has its original, but none in
        common."""
        def public_files(directory: Entry) -> set[tuple[str, bytes]]:
            return {(one.path_from(directory), one.content) for one in directory.files()
                    if not one.marker and not one.is_behind_link()}

        original = self.copied_from.pop(entry, None)
        beside = public_files(original) if original else set()
        own = public_files(entry.parent)
        return bool(beside and own) and not beside & own

    def require_evidence(self) -> None:
        """No program can tell a copy from a namesake if its content is new, and so is everything
        beside it. The same goes for a parent that returns."""
        seen = scan(self.root)
        for entry, contents in list(self.evidence.items()):
            if self.is_out_of_sight(entry):
                continue
            del self.evidence[entry]
            present = {one.content for one in entry.files() + entry.parent.children}
            if entry not in seen or not present & contents or self.looks_copied_alone(entry):
                entry.doubt_holds()

    def delete_parent(self) -> None:
        self.remove(self.choose(self.without_links(self.parents_of_private())))

    def move_out(self) -> None:
        entry = self.choose(self.without_links(self.parents_of_private()))
        for below in entry.walk():
            if below.holds:
                self.evidence[below] = self.scanned_below(below)
        self.path(self.outside).mkdir(exist_ok=True)
        self.say('mkdir -p %s', self.path(self.outside))
        self.move_entry(entry, self.outside, self.fresh_name(True))

    def move_back(self) -> None:
        entry = self.choose(self.outside.children)
        self.move(entry, self.choose(self.public_directories()), entry.name)

    def leave_link(self) -> None:
        entry = self.choose([one for one in self.directories()[1:]
                             if self.has_links and not one.is_private()])
        target = self.link_targets[entry] = self.place / ('disk%d' % next(self.numbers))
        self.rename(self.path(entry), target)
        self.path(entry).symlink_to(target)
        self.say('ln -s "$PWD"/%s %s', target, self.path(entry))
        entry.is_link = True

    def replace_link(self) -> None:
        entry = self.choose([one for one in self.root.walk()
                             if one.is_link and not one.parent.is_behind_link()])
        self.path(entry).unlink()
        self.say('rm %s', self.path(entry))
        self.rename(self.link_targets.pop(entry), self.path(entry))
        entry.is_link = False

    # ---- Steps with single entries ----

    def move_entry(self, entry: Entry, parent: Entry, name: str) -> None:
        """A new name ends the entry's own privacy, and so does a move away from a wildcard. The
        manual does not say that of other moves, or of a served file that was unpublished."""
        is_included = any('!' + name in above.lines for above in parent.upward())
        if is_included and parent.name.startswith(OUTPUT):
            raise Impossible()  # the model does not weigh a ! line against a wildcard
        reasons = {reason for hold in entry.holds for reason in hold}
        keeps_name = name == entry.name
        is_known_target = parent in self.last_scan and self.last_scan[parent].path == parent.path()
        self.move(entry, parent, name)
        entry.holds = []
        if not keeps_name:
            entry.suspicions, entry.doubts = set(), entry.doubts & {UNPUBLISHED}
        # If a program takes the target for a private directory, it must withdraw the entry.
        entry.doubts.update(reason for above in parent.upward() for reason in above.suspicions)
        for reason in reasons:
            leaves_wildcard = '*' in reason.line.rsplit('/', 1)[-1] and is_known_target
            if reason is UNPUBLISHED or (keeps_name and not leaves_wildcard):
                entry.doubts.add(reason)

    def move_file(self) -> None:
        """Perhaps into an ignored directory, or out of one."""
        entry = self.choose([one for one in self.files() if not one.exemptions])
        self.move_entry(entry, self.choose(self.directories()), entry.name)

    def delete_file(self) -> None:
        self.remove(self.choose(self.files()))

    def edit_file(self) -> None:
        self.edit(self.choose(self.files()))

    def edit_private(self) -> None:
        """Edits all files of a private entry, so that none has the content that a scan saw."""
        for entry in self.choose([one for one in self.entries() if one.own_reasons()]).files():
            if not entry.is_behind_link():
                self.edit(entry)

    def add_to_private(self) -> None:
        self.create(self.choose([one for one in self.directories() if one.is_private()]))

    def delete_private(self) -> None:
        self.remove(self.choose(self.without_links([
            one for one in self.entries() if one.own_reasons() or one.name.startswith(OUTPUT)])))

    def rename_private(self) -> None:
        entry = self.choose([one for one in self.entries() if one.own_reasons()])
        self.move_entry(entry, entry.parent, self.fresh_name(entry.is_directory))

    def copy_private(self) -> None:
        """The copy is published, so the original gets a new marker."""
        entry = self.choose([one for one in self.files() if one.marker])
        if sum(one.marker == entry.marker for one in self.root.files() + self.outside.files()) > 1:
            raise Impossible()
        parent = self.choose(self.public_directories())
        copy = Entry(self.fresh_name(False), parent, False, content=entry.content)
        parent.children.append(copy)
        shutil.copyfile(self.path(entry), self.path(copy))
        self.say('cp %s %s', self.path(entry), self.path(copy))
        del self.forbidden[entry.marker]
        self.edit(entry)

    def add_directory(self) -> None:
        self.create(self.choose(self.public_directories()), True)

    def add_namesake(self) -> None:
        """An unrelated entry with the name of one that is or was private. It may be ignored."""
        name, is_directory = self.choose(self.private_names)
        parent = self.choose([one for one in self.public_directories() if not one.has_child(name)])
        if self.random.random() < 0.5:
            parent = self.create(parent, True)
        self.create(parent, is_directory, name)

    # ---- Steps that change patterns ----

    def ignore(self, entry: Entry, last: str) -> None:
        """`last` is the part of the pattern that matches the entry's name."""
        owners = entry.upward()[2 if last == '*' else 1:]
        owner = self.random.choice([self.root, self.random.choice(owners)])
        above = entry.parent.path_from(owner)
        forms = [above + '/' + last] + [last] * (last != '*')
        if above:
            forms += ['/%s/%s' % (above, last), '**/%s/%s' % (entry.parent.name, last)]
        line = self.random.choice(forms)
        if self.random.random() < 0.25:
            line = line.upper()
        if entry.is_directory and self.random.random() < 0.7:
            line += '/'
        owner.lines.append(line)
        self.save_lines(owner)
        self.add_pattern(owner, line)
        self.private_names.append((entry.name, entry.is_directory))

    def add_ignored(self) -> None:
        entry = self.create(self.choose(self.public_directories()), self.random.random() < 0.5)
        self.ignore(entry, entry.name)
        if self.random.random() < 0.3:
            self.add_namesake()

    def add_ignored_type(self) -> None:
        suffix = '.x' + self.fresh_word()
        entry = self.create(self.choose(self.public_directories()), name='raw' + suffix)
        self.ignore(entry, '*' + suffix)

    def add_output(self) -> None:
        """As with `dist/*`."""
        name = OUTPUT + self.fresh_word()
        directory = self.create(self.choose(self.public_directories()), True, name)
        self.ignore(directory.children[0], '*')

    def add_secret(self) -> None:
        parent = self.choose(self.public_directories())
        name = self.choose([name for name in SECRET_FILES + SECRET_DIRECTORIES
                            if not parent.has_child(name)])
        self.create(parent, name in SECRET_DIRECTORIES, name)

    def ignore_published(self) -> None:
        entry = self.choose([one for one in self.entries() if one.is_due() and self.can_hide(one)
                             and not self.has_private_name(one)])
        if all(self.can_hide(one) for one in self.root.walk() if one.name == entry.name):
            self.ignore(entry, entry.name)

    def delete_ignore_file(self) -> None:
        """No program learns of an edit that is deleted before a scan. If the file is a copy that
        no scan has seen, only the original's patterns hold the copied entries."""
        owner = self.choose([one for one in self.directories() if one.has_ignore_file])
        if any(pattern.has_ended and pattern.may_apply for pattern in owner.patterns):
            raise Impossible()
        for twin in owner.patterns:
            for entry in owner.walk():
                if twin.original and not twin.homes and (twin,) in entry.holds:
                    entry.holds.remove((twin,))
                    entry.holds.append((twin.original, twin))
                    entry.suspicions.update((twin.original, twin))
        (self.path(owner) / IGNORE).unlink()
        self.say('rm %s', self.path(owner) / IGNORE)
        owner.has_ignore_file = False

    def remove_pattern(self) -> None:
        pattern = self.choose([one for owner in self.directories() for one in owner.patterns
                               if one.line in owner.lines and not one.has_ended
                               and not one.was_replaced])
        pattern.owner.lines.remove(pattern.line)
        self.save_lines(pattern.owner)
        pattern.has_ended = True

    def include(self) -> None:
        """Ends a pattern by a ! line. That is the only way for one that an update has removed."""
        names = [one.name for one in self.patterns]
        choices = [(entry, pattern) for entry in self.entries() for pattern in entry.own_reasons()
                   if isinstance(pattern, Pattern) and pattern.name != '*'
                   and names.count(pattern.name) == 1]
        removed = [choice for choice in choices if choice[1].line not in choice[1].owner.lines]
        entry, pattern = self.choose(removed or choices)
        namesakes = [one for one in [*self.root.walk(), *self.outside.walk()]
                     if one.name == entry.name]
        if not all(pattern.owner in one.upward()[1:] for one in namesakes):
            raise Impossible()
        pattern.owner.lines.append('!' + entry.name)
        self.save_lines(pattern.owner)
        pattern.has_ended = self.has_inclusion = True

    # ---- Rounds ----

    def take(self, count: int, steps: dict[Callable[[], None], int]) -> None:
        """`steps` has the weight of each step."""
        while count > 0:
            step, = self.random.choices(list(steps), list(steps.values()))
            try:
                step()
                self.taken.append(step.__name__)
                count -= 1
            except Impossible:
                pass
            self.update_markers()

    def add_private(self, count: int) -> None:
        self.take(count, {self.add_ignored: 6, self.add_ignored_type: 3, self.add_output: 2,
                          self.add_secret: 2, self.ignore_published: 1, self.add_directory: 1})

    def fill(self) -> None:
        self.top.mkdir(parents=True, exist_ok=True)
        self.create(self.create(self.root, True), True)
        self.create(self.root, True)
        self.create(self.root)
        self.add_private(4)

    def change(self) -> None:
        """New private entries come last, since a pattern holds only what a scan has seen."""
        has_removed_line = any(one.line not in one.owner.lines and not one.has_ended
                               for one in self.patterns)
        self.take(self.random.randint(1, 4), {
            self.rename_parent: 6, self.move_parent: 4, self.copy_parent: 3, self.reuse_name: 1,
            self.rotate: 1, self.delete_parent: 1, self.move_out: 1, self.move_back: 4,
            self.leave_link: 2, self.replace_link: 3, self.rename_namesakes_parent: 2,
            self.move_file: 1, self.delete_file: 1, self.edit_file: 1, self.edit_private: 4,
            self.add_to_private: 1, self.delete_private: 2, self.rename_private: 1,
            self.copy_private: 1, self.add_directory: 1, self.add_namesake: 4,
            self.delete_ignore_file: 4, self.remove_pattern: 1,
            self.include: 4 if has_removed_line else 1})
        self.add_private(self.random.randint(0, 1))
        self.require_evidence()
        self.update_markers()
