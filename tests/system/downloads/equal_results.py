#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What lies at a place decides what a command does there, not how it came there.

A cell is a kind of item, a disk, a past and a command. Its outcome is compared with
expected(), which states docs/reference.md. Arguments are patterns like
'folder/older/*/download' that choose cells."""
import fnmatch
import glob
import itertools
import os
import re
import shutil
import subprocess
import sys
from typing import Dict, List, NamedTuple, Optional

from clientlib import Client, Lab, check, run, skip_part
from placelib import enter_namespace, plugged

Tree = Dict[str, str]  # path: content. A single file is ITEM, a folder's files are below it.
ITEM = 'item'
EMPTY = '(empty folder)'
TRASH = '.p2ptui-trash'  # beside an item that is not on the profile's disk

OLD = {'folder': {'item/same.txt': 'same', 'item/left.txt': 'left', 'item/changed.txt': 'old',
                  'item/removed.txt': 'removed', 'item/sub/deep.txt': 'deep'},
       'file': {'item': 'old'}}
NEW = {'folder': {'item/same.txt': 'same', 'item/left.txt': 'left', 'item/changed.txt': 'new',
                  'item/added.txt': 'added', 'item/sub/deep.txt': 'deep',
                  'item/fresh/more.txt': 'more'},
       'file': {'item': 'new'}}


class Disk(NamedTuple):
    """A version as it came, and what its user did to it."""
    version: Tree
    deleted: List[str] = []
    written: Tree = {}


def disks(kind: str) -> Dict[str, Disk]:
    old, new = OLD[kind], NEW[kind]
    both = {'absent': Disk(old, [ITEM]), 'same': Disk(new), 'older': Disk(old)}
    if kind == 'file':
        return dict(both, edited=Disk(new, [], {'item': 'my edit'}),
                    older_edited=Disk(old, [], {'item': 'my edit'}),
                    clashing=Disk(old, [ITEM], {'item/inside.txt': 'my folder'}))
    edits = {'item/left.txt': 'my edit', 'item/changed.txt': 'my other edit',
             'item/stranger.txt': 'my own'}
    return dict(both, partial=Disk(new, ['item/left.txt', 'item/sub']),
                older_partial=Disk(old, ['item/left.txt', 'item/changed.txt']),
                edited=Disk(new, [], edits), older_edited=Disk(old, [], edits),
                clashing=Disk(old, [], {'item/fresh': 'my file',
                                        'item/added.txt/inside.txt': 'my folder'}))


PASTS = 'downloaded', 'second', 'backup', 'moved', 'cp-a', 'cp-r', 'tar', 'forgotten', 'lost'
IS_MAIN = 'downloaded', 'tar'
HAS_ROW = IS_MAIN + ('second', 'backup')  # the profile knows of a copy at this place
HAS_OTHER_COPY = 'second', 'backup', 'cp-a', 'cp-r'
COMMANDS = 'download', 'adopt', 'follow'


class Outcome(NamedTuple):
    status: str  # 'ok', or the error's code
    tree: Tree  # of the directory that the item is in, so with any staging


OFFERS_ADOPT = 'exists, offers --adopt'


def is_below(path: str, top: str) -> bool:
    return (path + '/').startswith(top + '/')


def set_aside(tree: Tree, path: str) -> Tree:
    """With the file or folder `path` under the name that keeps a user's changes."""
    stem, extension = os.path.splitext(path) if path in tree else (path, '')
    kept = stem + ' (my changes DATE)' + extension
    return {kept + p[len(path):] if is_below(p, path) else p: c for p, c in tree.items()}


def updated(tree: Tree, base: Tree, new: Tree, restores: bool) -> Tree:
    """The table "What an update never loses"."""
    deleted = set(base) - set(tree)
    tree = {p: c for p, c in tree.items() if base.get(p) != c or new.get(p) == c}
    for path, content in new.items():
        is_left = path in tree and content in (tree[path], base.get(path))
        if is_left or (path in deleted and not restores):
            continue
        for name in [p for p in tree if is_below(path, p)] + [path]:
            tree = set_aside(tree, name)
        tree[path] = content
    return tree


class Cell:
    def __init__(self, lab: Lab, number: int, kind: str, disk: str, past: str, command: str):
        self.kind, self.past, self.command = kind, past, command
        self.words = kind, disk, past, command
        self.title = '/'.join(self.words)
        self.disk, self.new = disks(kind)[disk], NEW[kind]
        self.name = 'cell%d' % number
        self.message = ''  # of the command's error
        self.source, self.here, self.there = (
            lab.path('cells', self.name, side) for side in ('source', 'here', 'there'))
        self.other = self.disk.version if past in HAS_OTHER_COPY else {}
        if past == 'backup':  # on another file system, of a main copy that was edited before
            self.here = lab.path('stick', self.name)
            self.other = {**self.other, min(self.other): 'my edit at home'}
        kept = {p: c for p, c in self.disk.version.items()
                if not any(is_below(p, top) for top in self.disk.deleted)}
        self.before = dict(kept, **self.disk.written)

    # The differences that the design demands.

    def is_addressed(self) -> bool:
        """`follow` means the main copy, wherever that lies; and not one that was forgotten."""
        return self.command != 'follow' or self.past in IS_MAIN + ('lost',)

    def is_foreign(self) -> bool:
        """No row and no mark say whose it is, and it has content of no known version. `cp -r`
        drops the mark, and so does a program that replaces a single file."""
        is_unmarked = self.past == 'cp-r' or self.kind == 'file'
        if self.kind == 'file' and self.disk.written and ITEM not in self.disk.written:
            return self.command != 'follow' or self.past not in HAS_ROW  # a folder is no file
        return self.past not in HAS_ROW and is_unmarked and bool(self.disk.written)

    def base(self) -> Tree:
        """The old manifest goes with profile.db, and then an old file looks like an edit."""
        is_unknown = self.past == 'lost' and self.disk.version != self.new
        return {} if is_unknown else self.disk.version

    def restores(self) -> bool:
        """`follow` does not bring back files that were deleted from a copy that it knows. A folder
        that is wholly gone is filled again."""
        is_gone = not self.before and ITEM not in self.new
        return self.command != 'follow' or self.past not in HAS_ROW or is_gone

    def is_either_code(self) -> bool:
        """Over a changed file 0.2 says 'verify' for the main copy, and 'exists' elsewhere."""
        return self.expected().status == 'verify' and self.past not in IS_MAIN

    def expected(self) -> Outcome:
        if not self.before:
            return Outcome('ok', self.new if self.restores() else {})
        if self.command == 'adopt':  # the base is what hashing finds
            found = {p: c for p, c in self.base().items() if self.before.get(p) == c}
            return Outcome('ok', updated(self.before, found, self.new, True))
        if self.is_foreign():
            return Outcome(OFFERS_ADOPT if self.command == 'download' else 'io', self.before)
        tree = updated(self.before, self.base(), self.new, self.restores())
        is_changed = any(tree.get(p, c) != c for p, c in self.new.items())
        if is_changed and self.command == 'follow':  # --once succeeds only over whole copies
            return Outcome('io', tree)
        if is_changed and self.disk.version == self.new:  # promised of a repeated download_file
            return Outcome('verify', self.before)
        return Outcome('ok', tree)

    # The disk. Contents bear the cell's name, so that no cell is a source for another.

    def path(self, top: str, path: str = ITEM) -> str:
        return os.path.join(top, self.name + path[len(ITEM):])

    def write(self, top: str, tree: Tree) -> None:
        for path, content in tree.items():
            full = self.path(top, path)
            os.makedirs(os.path.dirname(full), exist_ok=True)
            with open(full + '.new', 'w') as f:
                f.write('%s: %s' % (self.name, content))
            os.replace(full + '.new', full)

    def read(self, top: str) -> Tree:
        tree = {}
        for folder, folders, names in os.walk(top):
            folders[:] = set(folders) - {TRASH}
            if folder != top and not folders and not names:
                tree[folder] = EMPTY
            for name in names:
                with open(os.path.join(folder, name), errors='replace') as f:
                    tree[f.name] = f.read().replace(self.name + ': ', '')
        return {re.sub(r'\(my changes [-\d]+\)', '(my changes DATE)',
                       os.path.relpath(p, top).replace(self.name, ITEM)): c
                for p, c in tree.items()}

    def publish(self, anna: Client, version: Tree) -> None:
        shutil.rmtree(self.source, ignore_errors=True)
        self.write(self.source, version)
        anna.do('upload_file %s club' % self.path(self.source))

    def live_past(self, user: Client) -> None:
        here, there = self.path(self.here), self.path(self.there)
        os.makedirs(self.here)
        if self.past in HAS_OTHER_COPY + ('moved',):
            user.do('download_file club %s %s/' % (self.name, self.there))
        if self.past == 'backup':
            self.write(self.there, {min(self.other): self.other[min(self.other)]})
        if self.past == 'moved':
            os.rename(there, here)
        elif self.past in ('cp-a', 'cp-r'):
            subprocess.run(['cp', self.past[2:], there, here], check=True)
        else:
            user.do('download_file club %s %s/' % (self.name, self.here))
        if self.past == 'tar':
            archive = subprocess.check_output(['tar', '-cf', '-', self.name], cwd=self.here)
            delete(here)
            subprocess.run(['tar', '-xf', '-'], input=archive, cwd=self.here, check=True)
        elif self.past == 'forgotten':
            user.do('forget club ' + self.name)

    def alter(self) -> None:
        for path in self.disk.deleted:
            delete(self.path(self.here, path))
        self.write(self.here, self.disk.written)

    def act(self, user: Client) -> Outcome:
        reply = user.ask({'download': 'download_file club %s %s/',
                          'adopt': 'download_file club %s %s/ --adopt',
                          'follow': 'follow club %s --once --into %s'}[self.command]
                         % (self.name, self.here))
        status = 'ok' if reply['ok'] else reply['error']['code']
        self.message = '' if reply['ok'] else reply['error']['message']
        if status == 'exists' and self.is_foreign() and '--adopt' in self.message:
            status = OFFERS_ADOPT
        elif status == 'exists' and self.is_either_code():
            status = 'verify'
        return Outcome(status, self.read(self.here))

    def may_hold(self, path: str, content: Optional[str]) -> bool:
        """After a success: the newest, or what the user left where the rules spare it."""
        if content is None:
            was_deleted = path in self.disk.version and path not in self.before
            return not self.restores() and (was_deleted or not self.before)
        is_spared = self.command == 'download' and self.disk.version.get(path) == self.new[path]
        return content == self.new[path] or (is_spared and content == self.before.get(path))

    def harm(self, found: Outcome, user: Client) -> Optional[str]:
        """What no exception excuses."""
        for content in set(self.disk.written.values()) - set(found.tree.values()):
            if not any(content in self.read(trash).values()
                       for trash in (user.state + '/trash', os.path.join(self.here, TRASH))):
                return '"%s" is lost' % content
        if self.read(self.there) != self.other:
            return 'the other copy has changed'
        if found.status == 'ok':
            for path in self.new:
                if not self.may_hold(path, found.tree.get(path)):
                    return 'success, but %s is not the newest' % path
        # `follow --once` also fails after it has updated the rest of a changed copy.
        elif found.tree != self.before and (self.command != 'follow' or self.is_foreign()):
            return 'the refusal has changed the place'
        return None


def delete(path: str) -> None:
    (shutil.rmtree if os.path.isdir(path) else os.remove)(path)


def describe(cell: Cell, found: Outcome) -> None:
    wanted = cell.expected()
    print('%s: expected %s, found %s %s' % (cell.title, wanted.status, found.status, cell.message))
    for path in sorted({*wanted.tree, *found.tree}):
        if wanted.tree.get(path) != found.tree.get(path):
            print('    %s: expected %r, found %r'
                  % (path, wanted.tree.get(path), found.tree.get(path)))


def all_cells(lab: Lab, patterns: List[str]) -> List[Cell]:
    words = [(kind, *rest) for kind in OLD
             for rest in itertools.product(disks(kind), PASTS, COMMANDS)]
    cells = [Cell(lab, number, *one) for number, one in enumerate(words)]
    return [cell for cell in cells if cell.is_addressed()
            and any(fnmatch.fnmatch(cell.title, pattern) for pattern in patterns)]


def has_attributes(path: str) -> bool:
    try:
        os.setxattr(path, 'user.test', b'1')
    except OSError:
        return False
    return True


def main() -> None:
    with Lab() as lab, plugged(lab, 'ext4', lab.path('stick')):
        if not has_attributes(lab.config):
            return skip_part('the mark of a copy needs extended attributes')
        anna = lab.member('anna', 'club')
        bob, carl = lab.member('bob', 'club', anna), lab.member('carl', 'club', anna)
        users = dict(dict.fromkeys(PASTS, bob), lost=carl)
        cells = all_cells(lab, sys.argv[1:] or ['*'])
        for cell in cells:
            cell.publish(anna, cell.disk.version)
        for cell in cells:
            cell.live_past(users[cell.past])
        carl.stop()
        for path in glob.glob(carl.state + '/profile.db*'):
            os.remove(path)
        for cell in cells:
            cell.alter()
            if cell.disk.version != cell.new:
                cell.publish(anna, cell.new)
        carl.start()

        faults = []
        for cell in cells:
            found = cell.act(users[cell.past])
            harm = cell.harm(found, users[cell.past])
            differs = found != cell.expected()
            if harm or differs:
                describe(cell, found)
            if harm:
                faults.append('%s: %s' % (cell.title, harm))
            if differs:
                faults.append(cell.title + ' differs')
        for user in bob, carl:
            user.do('list')  # its last command gives the exit status
    check(not faults, '\n'.join(faults) or '%d cells' % len(cells))


if __name__ == '__main__':
    enter_namespace()
    run(main)
