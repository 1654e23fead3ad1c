#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The rules of privacy publish nothing new and withdraw nothing by themselves.

Release 0.9 publishes folders with files that this tree would leave out. They stay as they are
after the first start on its profile, on a second computer of either release, and on a new disk."""
import itertools
import os
import shutil
from pathlib import Path
from typing import Optional

from clientlib import Client, Lab, check, run, wait_for
from placelib import fill, listed, tree
from publishlib import contents
from releaselib import release_build

IGNORE = '.p2pignore'
PATTERNS = '*.mov\ndrafts/\n2024/taxes/\n'
PUBLIC = ['a.jpg', '2024/b.jpg', 'party/c.jpg']
EXPOSED = ['.env', '.ssh/id_ed25519', 'IMG.MOV', 'Drafts/d.txt', 'party/late/e.jpg']
IGNORED = ['clip.mov', '2024/taxes/return.pdf']
# Under 0.9, "cleared" is shared again without its .p2pignore, and "lost" is rebuilt without it.
# The two "missing" ones lose the file just before the upgrade.
SHARED = ['shared', 'cleared', 'lost', 'missing']
WATCHED = ['watched', 'missing-watched']
FOLDERS = SHARED + WATCHED


class Story:
    def __init__(self, lab: Lab, release: str) -> None:
        self.lab, self.release = lab, release
        self.anna = lab.member('anna', 'club', build=release)
        self.bob = lab.member('bob', 'club', self.anna)
        self.desk = Path(lab.path('desk'))
        self.sizes = itertools.count(10)
        self.expected: dict[str, int] = {}

    def write(self, top: Path, *paths: str) -> dict[str, int]:
        """Each file gets a size of its own, by which the group's list shows its content."""
        sizes = {path: next(self.sizes) for path in paths}
        fill(str(top), sizes)
        return {top.name + '/' + path: size for path, size in sizes.items()}

    def make(self, name: str) -> Path:
        top = self.desk / name
        self.write(top, *PUBLIC, *EXPOSED, *IGNORED)
        (top / IGNORE).write_text(PATTERNS)
        (top / 'party' / IGNORE).write_text('late/\n')
        return top

    def published(self) -> dict[str, int]:
        """The size of each file that the group can get, apart from the top .p2pignore files."""
        sizes = {}
        for name, row in listed(self.bob).items():
            if name in FOLDERS:
                sizes.update({name + '/' + path: size for path, size
                              in contents(self.bob, name).items() if path != IGNORE})
            else:
                sizes['served/' + name.replace('--', '/')] = row['size']
        return sizes

    def hashes(self) -> dict[str, str]:
        return {row['name']: row['hash'] for row in self.bob.do('list_files club --fresh')}

    def wait_for_bob(self) -> None:
        def has_all() -> bool:
            rows = self.bob.do('show_downloads')
            return {*self.hashes().values()} <= {row['hash'] for row in rows
                                                 if row['state'] == 'sharing'}
        wait_for(has_all, 'Bob to have every item')

    def expect(self, added: dict[str, int], what: str) -> None:
        """The arrival of `added` shows that each of their folders has been judged."""
        self.expected.update(added)
        wait_for(lambda: added.items() <= self.published().items(), what)
        difference = sorted(self.published().items() ^ self.expected.items())
        check(not difference, '%s: nothing else is published or withdrawn %s'
              % (what, difference or ''))
        self.wait_for_bob()

    def add_to(self, place: Path, names: list[str], path: str) -> dict[str, int]:
        added = {}
        for name in names:
            added.update(self.write(place / name, path))
        return added

    def share(self, client: Client, place: Path, names: list[str]) -> None:
        for name in names:
            client.do('share %s club %s' % (place / name, '--watch' * (name in WATCHED)))

    def share_unchanged(self, client: Client, place: Path, what: str) -> None:
        before = self.hashes()
        self.share(client, place, FOLDERS)
        check(self.hashes() == before, what + ': `share` makes no version')

    def publish_with_release(self) -> None:
        for name in FOLDERS:
            self.make(name)
        self.share(self.anna, self.desk, FOLDERS)
        (self.desk / 'cleared' / IGNORE).unlink()
        (self.desk / 'lost').rename(self.desk / 'old')
        shutil.copytree(self.desk / 'old', self.desk / 'lost')
        shutil.rmtree(self.desk / 'old')
        (self.desk / 'lost' / IGNORE).unlink()
        self.share(self.anna, self.desk, ['cleared', 'lost'])
        self.write(self.make('served'), 'salaries.pdf')
        self.anna.do('serve %s club' % (self.desk / 'served'))
        self.anna.do('unpublish club salaries.pdf')
        self.bob.do('follow club --hidden --into ' + self.bob.home)
        self.wait_for_bob()
        self.expected = self.published()
        for name in FOLDERS + ['served']:
            paths = PUBLIC + EXPOSED + IGNORED * (name == 'cleared')
            wanted = {name + '/' + path for path in paths if name != 'served' or path[0] != '.'}
            found = {path for path in self.expected
                     if path.startswith(name + '/') and not path.endswith(IGNORE)}
            check(found == wanted, '0.9 publishes %s' % sorted(found))

    def first_start(self) -> None:
        self.anna.stop()
        for name in 'missing', 'missing-watched':
            (self.desk / name / IGNORE).unlink()
        self.anna.build = None
        self.anna.start()
        self.anna.do('list_files club')
        self.expect(self.add_to(self.desk, WATCHED + ['served'], 'first.jpg'), 'the first start')
        self.share(self.anna, self.desk, FOLDERS)
        self.anna.do('serve %s club' % (self.desk / 'served'))
        self.expect({}, '`share` and `serve` after the upgrade')

    def log_in(self, name: str, build: Optional[str]) -> tuple[Client, Path]:
        """A new profile of Anna's, which downloads her folders."""
        client = self.lab.client(name, ['--set', 'computer.name=' + name], build=build)
        client.do('login anna "password of anna"')
        for folder in FOLDERS:
            client.do('get club %s %s/' % (folder, client.home))
        return client, Path(client.home)

    def second_computer(self, name: str, build: Optional[str]) -> None:
        """One of 0.9 also publishes a new film, which the first computer must not withdraw."""
        client, place = self.log_in(name, build)
        self.share_unchanged(client, place, name)
        added = self.add_to(place, FOLDERS, name + '.jpg')
        if build:
            added.update(self.add_to(place, FOLDERS, 'NEW.MOV'))
        self.share(client, place, SHARED)
        self.expect(added, name)
        client.stop()
        for folder in FOLDERS:
            self.anna.do('get club ' + folder)
        added = self.add_to(self.desk, FOLDERS, 'after-%s.jpg' % name)
        self.share(self.anna, self.desk, SHARED)
        self.expect(added, 'the first computer after ' + name)
        check(all((self.desk / folder / path).exists() for folder in FOLDERS
                  for path in EXPOSED + IGNORED), 'and it has all its private files')

    def dead_disk(self) -> None:
        self.anna.kill()
        for gone in self.desk, self.anna.state:
            shutil.rmtree(gone)
        client, place = self.log_in('new-disk', None)
        self.share_unchanged(client, place, 'a new disk')
        for name in listed(client).keys() - FOLDERS:
            path = place / 'served' / name.replace('--', '/')
            os.makedirs(path.parent, exist_ok=True)
            client.do('get club %s %s' % (name, path))
        (place / 'served' / IGNORE).write_text(PATTERNS)  # `serve` publishes no hidden files
        (place / 'served/party' / IGNORE).write_text('late/\n')
        client.do('serve %s club' % (place / 'served'))
        added = self.add_to(place, FOLDERS + ['served'], 'restored.jpg')
        self.share(client, place, SHARED)
        self.expect(added, 'a new disk')
        check(all(tree(str(place / name)) == tree(self.bob.home + '/' + name) for name in FOLDERS),
              "Bob's folders equal the restored ones")


def main() -> None:
    with Lab() as lab:
        story = Story(lab, release_build())
        story.publish_with_release()
        story.first_start()
        story.second_computer('laptop', None)
        story.second_computer('old-laptop', story.release)
        story.dead_disk()


run(main)
