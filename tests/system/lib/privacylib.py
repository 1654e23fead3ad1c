# SPDX-License-Identifier: MIT
"""A model of which entries of a folder are private, and which must be published. It does no I/O.

An entry is *private* while a pattern matches it. Once a scan has seen that, the pattern *holds* the
entry wherever its parents are moved or copied, until the author ends the pattern, or renames or
moves that very entry. Every other entry is *due*, with two exceptions:

- A *suspect* may be taken for a private entry that has moved. Its published content is still due.
- An entry is in *doubt* where the manual allows either result.
"""
import posixpath
from dataclasses import dataclass, field
from typing import Iterator, NamedTuple, Optional

SECRET_FILES = '.env', '.env.local', '.netrc', '.pgpass', '.git-credentials'
SECRET_DIRECTORIES = '.ssh', '.gnupg', '.aws', '.kube', '.password-store'


@dataclass(eq=False)
class Reason:
    """Why an entry is private."""
    line: str
    has_ended: bool = False
    may_apply: bool = True  # until a scan has seen the edit that ends it


SECRET = Reason('a secret')
UNPUBLISHED = Reason('unpublished')
NEVER_SHARED = Reason('never shared')


@dataclass(eq=False)
class Entry:
    name: str
    parent: Optional['Entry']
    is_directory: bool
    children: list['Entry'] = field(default_factory=list)
    content: bytes = b''
    marker: bytes = b''
    is_link: bool = False  # it has moved away, and a symbolic link leads to it
    # The lines of its .p2pignore. They stay if the author deletes that file.
    lines: list[str] = field(default_factory=list)
    has_ignore_file: bool = False
    patterns: list['Pattern'] = field(default_factory=list)  # also those that an update removed
    inherited: list['Pattern'] = field(default_factory=list)  # of the directory that had its path
    # A hold lasts until one of its reasons ends. It has several if a .p2pignore was copied.
    holds: list[tuple[Reason, ...]] = field(default_factory=list)
    suspicions: set[Reason] = field(default_factory=set)
    doubts: set[Reason] = field(default_factory=set)
    exemptions: set[Reason] = field(default_factory=set)  # it arrived in a version despite these

    def upward(self) -> list['Entry']:
        return [self] + (self.parent.upward() if self.parent else [])

    def walk(self) -> Iterator['Entry']:
        yield self
        for child in self.children:
            yield from child.walk()

    def files(self) -> list['Entry']:
        return [entry for entry in self.walk() if not entry.is_directory]

    def path_from(self, above: 'Entry') -> str:
        chain = self.upward()
        return '/'.join(entry.name for entry in reversed(chain[:chain.index(above)]))

    def path(self) -> str:
        return self.path_from(self.upward()[-1])

    def has_child(self, name: str) -> bool:
        return any(child.name == name for child in self.children)

    def is_behind_link(self) -> bool:
        return any(entry.is_link for entry in self.upward())

    def is_hidden(self) -> bool:
        return any(entry.name.startswith('.') for entry in self.upward())

    def is_opened(self, opens_hidden: bool) -> bool:
        """Whether a scan looks into this directory. Only `share` opens hidden ones."""
        return not self.own_reasons() and (opens_hidden or not self.is_hidden())

    def matching_patterns(self) -> list['Pattern']:
        return [pattern for owner in self.upward()[1:] for pattern in owner.patterns
                if not pattern.has_ended and pattern.covers(self, owner)
                and not any(line.covers(self, owner) for line in pattern.exceptions)]

    def own_reasons(self) -> list[Reason]:
        """Why this very entry is private, whatever its parents are."""
        reasons: list[Reason] = [one for one in self.matching_patterns() if one.is_certain()]
        reasons += [hold[0] for hold in self.holds if not any(one.has_ended for one in hold)]
        if self.name in SECRET_FILES + SECRET_DIRECTORIES:
            reasons.append(SECRET)
        return list(dict.fromkeys(reasons))

    def reasons(self) -> list[Reason]:
        return [reason for entry in self.upward() for reason in entry.own_reasons()
                if reason not in self.exemptions]

    def is_private(self) -> bool:
        return bool(self.reasons())

    def is_suspect(self) -> bool:
        return any(reason.may_apply for entry in self.upward()
                   for reason in entry.suspicions | entry.exemptions)

    def is_in_doubt(self) -> bool:
        return any(reason.may_apply for entry in self.upward() for reason in entry.doubts)

    def may_be_left_out(self) -> bool:
        """Even if its content is published already."""
        return self.is_private() or self.is_in_doubt() or self.is_behind_link()

    def is_due(self) -> bool:
        """Whether followers must get it, however the folder is published."""
        return not (self.may_be_left_out() or self.is_suspect() or self.is_hidden())

    def doubt_holds(self) -> None:
        self.doubts.update(reason for hold in self.holds for reason in hold)
        self.holds = []


class Pattern(Reason):
    """A line of a .p2pignore that excludes. Only its last part may have a `*`, at its start."""

    def __init__(self, line: str, owner: Entry) -> None:
        super().__init__(line)
        self.owner = owner
        text = line.lower().rstrip('/')
        self.is_anchored = '/' in text and not text.startswith('**/')
        *self.parents, self.name = text.removeprefix('**').lstrip('/').split('/')
        self.homes: set[str] = set()  # the paths at which scans have seen its directory
        self.last_home: Optional[str] = None  # where it was last written, if it has stayed there
        self.original: Optional[Reason] = None  # if its .p2pignore is a copy
        self.was_replaced = False  # an update has removed it, so only a ! line ends it
        self.exceptions: list[Pattern] = []  # the ! lines that have followed it since it arrived

    def matches_name(self, entry: Entry) -> bool:
        if self.line.endswith('/') and not entry.is_directory:
            return False
        if self.name.startswith('*'):
            return entry.name.endswith(self.name[1:])
        return entry.name == self.name

    def matches(self, path: str) -> bool:
        """Tests the directories in the path of an entry whose name matches."""
        parents = path.split('/')[:-1]
        if self.is_anchored:
            return parents == self.parents
        return not self.parents or parents[-len(self.parents):] == self.parents

    def covers(self, entry: Entry, owner: Entry) -> bool:
        return self.matches_name(entry) and self.matches(entry.path_from(owner))

    def is_written(self) -> bool:
        return self.owner.has_ignore_file and self.line in self.owner.lines

    def is_certain(self) -> bool:
        """A line that is no longer written applies at least while its directory stays in place."""
        return self.is_written() or self.last_home == self.owner.path()

    def may_match(self, entry: Entry) -> bool:
        """A directory that takes a former path of its own looks as if it had lost the line."""
        if not self.may_apply or not self.matches_name(entry):
            return False
        path = entry.path()
        return any(self.matches(path[len(home):].lstrip('/')) for home in self.homes
                   if not home or path.startswith(home + '/'))


class Sighting(NamedTuple):
    """An entry as a scan saw it."""
    path: str
    name: str
    parent: Optional[Entry]
    content: bytes
    reasons: frozenset[Reason]  # for which this very entry was or may have been left out
    behind_links: list[tuple[str, Reason]]  # the private paths behind the links in it


Scan = dict[Entry, Sighting]


def visible(entry: Entry) -> Iterator[Entry]:
    """A scan enters neither links nor private directories."""
    if not entry.is_link:
        yield entry
        if not entry.own_reasons():
            for child in entry.children:
                yield from visible(child)


def private_behind_links(directory: Entry) -> list[tuple[str, Reason]]:
    return [(entry.path(), reason) for link in directory.children if link.is_link
            for entry in link.walk() for reason in {*entry.own_reasons(), *entry.suspicions}]


def scan(root: Entry) -> Scan:
    return {entry: Sighting(entry.path_from(root), entry.name, entry.parent, entry.content,
                            frozenset([*entry.own_reasons(), *entry.suspicions, *entry.doubts]),
                            private_behind_links(entry))
            for entry in visible(root)}


def inherit_lines(pattern: Pattern, opened: set[Entry]) -> None:
    """A directory that has taken the path of another one since the last scan looks as if it had
    lost that one's .p2pignore, so it keeps the lines until it gets a file of its own."""
    for heir in opened:
        if heir is not pattern.owner and heir.path() == pattern.last_home and pattern.may_apply:
            heir.inherited.append(Pattern(pattern.line, heir))


def remember_matches(root: Entry, patterns: list[Pattern], opens_hidden: bool) -> None:
    """Applies what the program learns from a scan of the whole folder. It learns nothing about the
    entries or the .p2pignore of a directory that it does not open."""
    opened = {entry for entry in visible(root) if entry.is_opened(opens_hidden)}
    seen = {entry for entry in visible(root) if entry.parent in opened}
    for pattern in patterns:
        inherit_lines(pattern, opened)
        home = pattern.owner.path()
        if pattern.owner in opened:
            pattern.homes.add(home)
            if pattern.has_ended and pattern.owner.has_ignore_file:
                pattern.may_apply = False
        pattern.last_home = home if pattern.owner in opened and pattern.is_certain() else None
    for heir in opened:
        for pattern in heir.inherited:
            pattern.may_apply &= not heir.has_ignore_file
            for entry in list(heir.walk())[1:]:
                if pattern.covers(entry, heir):
                    entry.doubts.add(pattern)
    for entry in root.walk():
        entry.doubts.update(reason for hold in entry.holds for reason in hold if reason.has_ended)
        matching = entry.matching_patterns()
        for pattern in patterns:
            if pattern in matching and entry in seen and pattern.is_certain():
                if (pattern,) not in entry.holds:
                    entry.holds.append((pattern,))
            elif pattern in matching or pattern.may_match(entry):
                entry.doubts.add(pattern)


def suspect_namesakes(before: Scan, now: Scan, has_top_moved: bool = False) -> None:
    """Marks the namesakes that appear in the scan in which a private file's directory vanishes,
    and those that take the place of a private entry, since that looks like an edit."""
    def has_moved(entry: Entry) -> bool:
        return entry not in before or entry not in now or before[entry].path != now[entry].path

    for private, last in before.items():
        reasons = last.reasons - {SECRET}
        if not reasons or not (has_top_moved or has_moved(private)):
            continue
        # A directory that has lost all its entries looks like one that was renamed and made anew.
        is_emptied = all(has_moved(one) for one in before if before[one].parent is last.parent)
        has_vanished = (has_top_moved or private.is_directory or has_moved(last.parent)
                        or is_emptied or UNPUBLISHED in reasons)
        for entry in now:
            is_new_namesake = entry.name == last.name and has_moved(entry)
            if is_new_namesake and (has_vanished or entry.parent is last.parent):
                entry.suspicions |= reasons


def suspect_returned(before: Scan, now: Scan) -> None:
    """A directory that comes from outside with the name and the neighbours of a private entry looks
    like a copy of its parent, even if it was copied before the entry became private."""
    def neighbours(entry: Entry, seen: Scan) -> set[tuple[str, bytes]]:
        start = seen[entry].path.removesuffix(seen[entry].name)
        return {(other.path.removeprefix(start), other.content) for one, other in seen.items()
                if other.path.startswith(start) and not one.is_directory}

    for entry, seen in now.items():
        if seen.parent and seen.parent not in before:
            for private, last in before.items():
                if last.name == seen.name and neighbours(private, before) & neighbours(entry, now):
                    entry.suspicions |= last.reasons - {SECRET}


def suspect_unseen(before: Scan, now: Scan, root: Entry) -> None:
    """The same for a vanished directory in which no scan could have seen the private entry: it lay
    behind a link, or a pattern spells out a path in it, where the author may have made one."""
    directories = {entry.path() for entry in root.walk() if entry.is_directory}
    were_seen = {seen.path for seen in before.values()}
    unseen = [hidden for seen in before.values() for hidden in seen.behind_links]
    unseen += [('/'.join([*pattern.parents, pattern.name]), pattern) for pattern in root.patterns
               if pattern.is_anchored and '/'.join(pattern.parents) in were_seen]
    suspicions = [(posixpath.basename(path), reason) for path, reason in unseen
                  if posixpath.dirname(path) not in directories]
    for entry, seen in now.items():
        if entry not in before or before[entry].path != seen.path:
            entry.suspicions.update(reason for name, reason in suspicions if name == entry.name)
