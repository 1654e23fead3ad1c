#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The rules of privacy publish nothing new and withdraw nothing by themselves.

In case-private.tar.xz, release 0.9 has published folders with files that this tree would leave
out. They stay as they are after the first start on its profile, on a second computer, and on a new
disk."""
import itertools
import os
import shutil
from pathlib import Path

from clientlib import Client, check, run, wait_for
from exposedlib import EXPOSED, FOLDERS, IGNORE, IGNORED, PATTERNS, PUBLIC, SHARED, WATCHED
from placelib import enter_namespace, fill, listed, tree
from publishlib import contents
from samplelib import CaseLab, address


class Story:
    def __init__(self, lab: CaseLab) -> None:
        self.lab = lab
        self.bob = lab.online('bob')
        self.desk = Path(lab.path('desk'))
        self.sizes = itertools.count(10)
        self.expected: dict[str, int] = {}

    def write(self, top: Path, *paths: str) -> dict[str, int]:
        """Each file gets a size of its own, by which the group's list shows its content."""
        sizes = {path: next(self.sizes) for path in paths}
        fill(str(top), sizes)
        return {top.name + '/' + path: size for path, size in sizes.items()}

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

    def check_sample(self) -> None:
        self.expected = self.published()
        for name in FOLDERS + ['served']:
            paths = PUBLIC + EXPOSED + IGNORED * (name == 'cleared')
            wanted = {name + '/' + path for path in paths if name != 'served' or path[0] != '.'}
            found = {path for path in self.expected
                     if path.startswith(name + '/') and not path.endswith(IGNORE)}
            check(found == wanted, '0.9 has published %s' % sorted(found))

    def first_start(self) -> Client:
        for name in 'missing', 'missing-watched':
            (self.desk / name / IGNORE).unlink()
        alice = self.lab.online('alice')
        self.expect(self.add_to(self.desk, WATCHED + ['served'], 'first.jpg'), 'the first start')
        self.share(alice, self.desk, FOLDERS)
        alice.do('serve %s club' % (self.desk / 'served'))
        self.expect({}, '`share` and `serve` after the upgrade')
        return alice

    def log_in(self, name: str) -> tuple[Client, Path]:
        """A new profile of Alice's, which downloads her folders."""
        client = self.lab.client(name, ['-t', address('tracker'), '--set', 'computer.name=' + name])
        client.do('login alice "password of alice"')
        for folder in FOLDERS:
            client.do('get club %s %s/' % (folder, client.home))
        return client, Path(client.home)

    def second_computer(self, alice: Client, name: str) -> None:
        client, place = self.log_in(name)
        self.share_unchanged(client, place, name)
        added = self.add_to(place, FOLDERS, name + '.jpg')
        self.share(client, place, SHARED)
        self.expect(added, name)
        client.stop()
        for folder in FOLDERS:
            alice.do('get club ' + folder)
        added = self.add_to(self.desk, FOLDERS, 'after-%s.jpg' % name)
        self.share(alice, self.desk, SHARED)
        self.expect(added, 'the first computer after ' + name)
        check(all((self.desk / folder / path).exists() for folder in FOLDERS
                  for path in EXPOSED + IGNORED), 'and it has all its private files')

    def dead_disk(self, alice: Client) -> None:
        alice.kill()
        for gone in self.desk, alice.state:
            shutil.rmtree(gone)
        client, place = self.log_in('new-disk')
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
    with CaseLab('private') as lab:
        story = Story(lab)
        story.check_sample()
        alice = story.first_start()
        story.second_computer(alice, 'laptop')
        story.dead_disk(alice)


enter_namespace()
run(main)
