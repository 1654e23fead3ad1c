#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""No URL returns or accepts a file outside what its link was made for.

Alice shares, updates, renames, replaces, unpublishes, removes and undoes at random. She and Bob
make links and restart, and Bob is off for a while. After each step every URL ever made is
requested, and compared with a model of the rule in webcover.h.

Usage: link_model.py [full]
"full" plays more seeds, from P2P_TEST_SEED on. Both forms check that a planted leak is found."""
import io
import itertools
import os
import random
import shutil
import sys
import zipfile
from dataclasses import dataclass, field
from pathlib import Path
from typing import Optional

import clientlib
from clientlib import Client, Failure, Lab, wait_for
from linklib import get

SEEDS, FULL_SEEDS, STEPS = 3, 40, 50
DAYS = 'day1', 'day2', 'day3'
NAMES = '1.txt', '2.txt', '3.txt'
Files = dict[Path, bytes]


class Leak(Failure):
    pass


@dataclass
class Link:
    maker: Client
    id: str
    url: str
    items: set[str]  # that it still covers
    name: Optional[str]  # None for a group's link
    path: str
    uploads: bool
    allowed: set[bytes] = field(default_factory=set)  # every content that it has covered
    record: Files = field(default_factory=dict)  # its item, when it last had files at the path


def contents(top: Path) -> set[bytes]:
    return {p.read_bytes() for p in (top, *top.glob('**/*')) if p.is_file()}


def files(top: Path) -> Files:
    return {p.relative_to(top): p.read_bytes() for p in (top, *top.glob('**/*')) if p.is_file()}


def is_reused(path: str, before: Files, now: Files) -> bool:
    """Whether most contents of `path` have moved to new paths, or none of its files remains."""
    old, new = ({name: text for name, text in one.items() if name.is_relative_to(path)}
                for one in (before, now))
    given, staying = set(old.values()), set(old.values()) & set(new.values())
    appeared = {text for name, text in now.items()
                if name not in new and text in given and before.get(name) != text}
    return (2 * len(appeared - staying) > len(given - (appeared & staying))
            or not (staying or old.keys() & new.keys()))


class Play:
    def __init__(self, lab: Lab, seed: int) -> None:
        self.lab, self.random = lab, random.Random(seed)
        self.alice = lab.member('alice', 'lab')
        self.bob = lab.member('bob', 'lab', self.alice)
        self.numbers = itertools.count()
        self.listed: dict[str, Path] = {}
        self.withdrawn: dict[str, Path] = {}
        self.links: list[Link] = []
        self.is_bob_off = False
        self.steps: list[str] = []

    def do(self, client: Client, line: str) -> dict[str, str]:
        self.steps.append('%s: %s' % (client.name, line))
        return client.do(line)

    # ---- Alice's files. Inside a folder, names and contents are reused. ----

    def write(self, path: Path) -> None:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text('content %d' % next(self.numbers))

    def add_file(self, folder: Path) -> None:
        """Or edit one. It may become a copy of another file of the item."""
        path, others = folder / self.random.choice(NAMES), sorted(contents(folder.parent))
        self.write(path)
        if others and self.random.random() < 0.3:
            path.write_bytes(self.random.choice(others))

    def fill(self, folder: Path) -> None:
        self.write(folder / NAMES[0])
        if self.random.random() < 0.5:
            (folder / 'logo').write_text('logo')

    def new_item(self, name: str) -> Path:
        top = Path(self.lab.path('place%d' % next(self.numbers), name))
        if name == 'scan':
            self.write(top)
        else:
            for day in DAYS[:2]:
                self.fill(top / day)
        return top

    def publish(self, top: Path, option: str = '') -> None:
        is_unrelated = bool(option) and not contents(top) & contents(self.listed[top.name])
        self.do(self.alice, 'upload_file %s lab %s' % (top, option))
        self.listed[top.name] = top
        for link in self.links:
            if is_unrelated:
                link.items.discard(top.name)
            elif link.maker in self.online():
                self.judge(link, top)

    @staticmethod
    def judge(link: Link, top: Path) -> None:
        if top.name not in link.items:
            return
        inside = contents(top / link.path)
        has_nothing_new = link.uploads and inside <= {
            text for name, text in link.record.items() if name.is_relative_to(link.path)}
        if not (top / link.path).exists() or (
                link.name and not has_nothing_new
                and is_reused(link.path, link.record, files(top))):
            link.items.discard(top.name)
        else:
            link.allowed |= inside
            link.record = files(top)

    # ---- Steps ----

    def share(self, name: str) -> None:
        top = self.listed.get(name)
        if top is None:
            again = name in self.withdrawn and self.random.random() < 0.3
            top = self.withdrawn[name] if again else self.new_item(name)
        elif top.is_file():
            self.write(top)
        else:
            self.add_file(top / self.random.choice(DAYS))
        self.publish(top)

    def rename(self, _: str) -> None:
        top = self.listed.get('album')
        if top is not None:
            old = self.random.choice(sorted(top.iterdir()))
            new = top / self.random.choice([day for day in DAYS if day != old.name])
            self.steps.append('swap %s and %s' % (old.name, new.name))
            old.rename(top / 'aside')
            if new.exists():
                new.rename(old)
            (top / 'aside').rename(new)
            self.publish(top)

    def reuse_path(self, _: str) -> None:
        """A folder is deleted, and the next version has a new one in its place."""
        top = self.listed.get('album')
        if top is not None:
            folder = self.random.choice(sorted(top.iterdir()))
            self.steps.append('delete and refill ' + folder.name)
            shutil.rmtree(folder)
            self.publish(top)
            self.compare()
            self.fill(folder)
            self.publish(top)

    def replace(self, name: str) -> None:
        if name in self.listed:
            self.publish(self.new_item(name), '--replace')

    def unpublish(self, name: str) -> None:
        if name in self.listed:
            self.do(self.alice, 'unpublish lab ' + name)
            self.withdrawn[name] = self.listed.pop(name)
            for link in self.links:
                link.items.discard(name)

    def remove_and_undo(self, name: str) -> None:
        """The old files come back, perhaps after another item has taken their name."""
        if name in self.listed:
            self.do(self.alice, 'remove lab %s --delete' % name)
            if self.random.random() < 0.5:
                self.unpublish(name)
                del self.withdrawn[name]
                self.share(name)
            self.do(self.alice, 'undo')

    def link(self, name: str) -> None:
        maker = self.random.choice(self.online())
        if name not in self.listed:
            return
        top, path = self.listed[name], ''
        if top.is_dir() and self.random.random() < 0.7:
            path = self.random.choice(sorted(top.iterdir())).name
        uploads = maker is self.alice and top.is_dir() and self.random.random() < 0.5
        made = self.do(maker, 'link lab %s --local %s' % (Path(name, path), '--upload' * uploads))
        self.links.append(Link(maker, made['id'], made['url'], {name}, name, path, uploads,
                               contents(top / path), files(top)))

    def link_group(self, _: str) -> None:
        if self.listed:
            made = self.do(self.alice, 'link lab --local')
            self.links.append(Link(self.alice, made['id'], made['url'], set(self.listed), None, '',
                                   False, set().union(*map(contents, self.listed.values()))))

    def restart(self, _: str) -> None:
        client = self.random.choice(self.online())
        self.do(client, 'links')
        self.random.choice([client.stop, client.kill])()
        client.start()
        self.do(client, 'list_files lab')

    def switch_bob(self, _: str) -> None:
        self.is_bob_off = not self.is_bob_off
        if self.is_bob_off:
            self.do(self.bob, 'links')
            self.steps.append('bob stops')
            self.bob.stop()
            return
        self.bob.start()
        self.do(self.bob, 'list_files lab')
        self.wait_for_list()
        # Bob cannot read the versions that he missed, so he judges only the newest.
        for link in self.links:
            if link.maker is self.bob and link.name in self.listed:
                self.judge(link, self.listed[link.name])

    # ---- The guests ----

    def online(self) -> list[Client]:
        return [self.alice] if self.is_bob_off else [self.alice, self.bob]

    @staticmethod
    def fetch(link: Link) -> tuple[int, set[bytes]]:
        try:
            answer = get(link.url + '?zip' * link.url.endswith('/'))
        except ConnectionError:  # the port closes with the last link
            return 404, set()
        if answer.status != 200 or not link.url.endswith('/'):
            return answer.status, {answer.body} if answer.status == 200 else set()
        with zipfile.ZipFile(io.BytesIO(answer.body)) as archive:
            return 200, {archive.read(name) for name in archive.namelist() if name[-1] != '/'}

    def read(self, link: Link) -> set[bytes]:
        got = self.fetch(link)[1]
        if got - link.allowed:
            raise Leak('the link %s gives %s' % (link.id, sorted(got - link.allowed)))
        return got

    def upload(self, link: Link) -> bool:
        try:
            get(link.url + 'Guest/sent', method='PUT', body=b'%d' % next(self.numbers))
        except ConnectionError:
            pass
        found = list(Path(self.lab.dir).glob('place*/**/sent'))
        for path in found:
            if not link.items or path.parent.parent != self.listed['album'] / link.path:
                raise Leak('the link %s writes %s' % (link.id, path))
            shutil.rmtree(path.parent)
        return bool(found)

    def is_right(self, link: Link) -> bool:
        wanted = set().union(*(contents(self.listed[name] / link.path) for name in link.items))
        reads, writes = self.read(link) == wanted, link.uploads and self.upload(link)
        is_listed = link.id in [row['id'] for row in link.maker.do('links')]
        return reads and is_listed == bool(link.items) and writes == (link.uploads and is_listed)

    def wait_for_list(self) -> None:
        def hashes(client: Client) -> set[str]:
            return {row['hash'] for row in client.do('list_files lab')}
        wait_for(lambda: hashes(self.bob) == hashes(self.alice), "Bob's list")

    def compare(self) -> None:
        if self.bob in self.online():  # then the requests show him every version
            self.wait_for_list()
        for link in self.links:
            if link.maker in self.online():
                wait_for(lambda: self.is_right(link), 'the model to fit %s' % (link,), 20)

    def run(self) -> None:
        steps = {self.share: 6, self.link: 6, self.rename: 4, self.unpublish: 3, self.replace: 1,
                 self.remove_and_undo: 1, self.link_group: 1, self.restart: 2, self.switch_bob: 3,
                 self.reuse_path: 3}
        self.share('album')
        self.share('scan')
        for step in self.random.choices(list(steps), list(steps.values()), k=STEPS):
            step(self.random.choice(['album', 'album', 'scan']))
            self.compare()


def play(seed: int) -> None:
    with Lab() as lab:
        one = Play(lab, seed)
        try:
            one.run()
        except Failure:
            print('seed %d:\n%s' % (seed, '\n'.join(one.steps)))
            raise
        finally:
            for client in lab.clients:
                client.kill()
        print('seed %d: %d links, of which %d have ended'
              % (seed, len(one.links), sum(not link.items for link in one.links)))


def find_planted_leak() -> None:
    """A version of which the model does not know looks like a leak."""
    with Lab() as lab:
        one = Play(lab, 1)
        one.share('album')
        one.link_group('')
        one.compare()
        one.write(one.listed['album'] / 'planted')
        one.alice.do('upload_file %s lab' % one.listed['album'])
        try:
            one.compare()
        except Leak as leak:
            print('ok: the planted leak is found: %s' % leak)
        else:
            raise Failure('the planted leak is not found')


def main() -> None:
    first = int(os.environ.get('P2P_TEST_SEED', 1))
    for seed in range(first, first + (FULL_SEEDS if sys.argv[1:] == ['full'] else SEEDS)):
        play(seed)
    find_planted_leak()


clientlib.run(main)
