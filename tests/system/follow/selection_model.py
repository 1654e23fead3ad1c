#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Random trees, patterns, versions and renames: a copy has what a simple model says. A selected
file is as in the newest version, and any other stays as it was. Besides:

- Renaming a directory that an --only path names takes no content out of a copy.
- No member offers a file that he neither made nor edited.
- Once an exclusion has ended, an untouched copy has the author's files, and beside them only
  kept files.

    selection_model.py [SEEDS [FIRST]]
"""
import random
import sys
from concurrent.futures import ThreadPoolExecutor
from fnmatch import fnmatchcase
from pathlib import Path

from clientlib import Client, Lab, check, run, wait_for
from placelib import listed

COUNT = int(sys.argv[1]) if sys.argv[1:] else 24
FIRST = int(sys.argv[2]) if sys.argv[2:] else 0
LABS, VERSIONS = 3, 6
NAMES = ('a.jpg', 'b.raw', 'c')
PATHS = [folder + name for folder in ('', 'x/', 'x/y/', 'y/') for name in NAMES]
WORDS = ['x', 'y', 'x/y', 'c', 'y/b.raw', '*.raw', '*.jpg', '?', 'x/*.raw', 'later']
Files = dict[str, str]  # texts by path; no text is written twice


def is_pattern(word: str) -> bool:
    return bool(set(word) & set('*?'))


def matches(word: str, path: str) -> bool:
    names = path.split('/')
    if not is_pattern(word):
        return path == word or path.startswith(word + '/')
    if '/' not in word:
        return any(fnmatchcase(name, word) for name in names)
    return len(names) == 2 and fnmatchcase(path, word)


class Model:
    def __init__(self, keeps: bool) -> None:
        self.keeps = keeps
        self.only: set[str] = set()
        self.exclude: set[str] = set()
        self.published: Files = {}
        self.disk: Files = {}
        self.updated: set[str] = set()  # the files on the disk that updates look after
        self.displaced: set[str] = set()  # the texts of files that had to take another name
        self.own: set[str] = set()  # the texts that the follower has written

    def selects(self, path: str) -> bool:
        return (not any(matches(word, path) for word in self.exclude) and
                (not self.only or any(matches(word, path) for word in self.only)))

    def rename(self, old: str, new: str) -> set[str]:
        """Adds the new paths as the user would. Returns the texts that must stay till then."""
        words = {word for word in self.only if matches(old, word) and
                 any(matches(word, path) for path in self.published)}
        self.only |= {new + word[len(old):] for word in words}
        return {self.disk[path] for path in self.updated
                if any(matches(word, path) for word in words) and
                self.selects(new + path[len(old):])}

    def update(self, version: Files) -> None:
        wanted = {path: text for path, text in version.items() if self.selects(path)}
        for path in self.updated - set(version):
            if self.selects(path) and (not self.keeps or self.disk[path] in wanted.values()):
                del self.disk[path]
        self.displaced |= {self.disk[path] for path in set(wanted) - self.updated
                           if self.disk.get(path, wanted[path]) != wanted[path]}
        self.updated = set(wanted)
        self.disk.update(wanted)
        self.published = version


def read(top: Path) -> Files:
    return {str(path.relative_to(top)): path.read_text() for path in top.rglob('*')
            if path.is_file()}


def write(path: Path, chance: random.Random) -> str:
    text = str(chance.random())
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)
    return text


def folders(files: Files) -> list[str]:
    return sorted({str(folder) for path in files for folder in Path(path).parents} - {'.'})


def change(top: Path, chance: random.Random) -> None:
    paths = {*PATHS, *(folder + '/' + name for folder in folders(read(top)) for name in NAMES)}
    for path in chance.sample(sorted(paths), 6):
        if (top / path).exists() and chance.random() < 0.5:
            (top / path).unlink()
        else:
            write(top / path, chance)
    write(top / 'version.jpg', chance)


def choose_rename(model: Model, step: int, chance: random.Random) -> tuple[str, str] | None:
    """A directory and its new path. Its parent keeps a file, or that would seem renamed too."""
    files = model.published
    movable = [folder for folder in folders(files)
               if any(not matches(folder, path) and Path(folder).parent in Path(path).parents
                      for path in files)]
    if not movable:
        return None
    old = chance.choice([folder for folder in movable if folder in model.only] or movable)
    return old, chance.choice([old + '-%d', 'top%d', 'attic%d/' + Path(old).name]) % step


def choose(option: str, words: set[str], chance: random.Random) -> str:
    if words and chance.random() < 0.3:
        words.clear()
        return " %s ''" % option
    word = chance.choice(WORDS)
    words.add(word)
    return " %s '%s'" % (option, word)


class Game:
    """Anna publishes one item, and Bob has a copy of it."""

    def __init__(self, lab: Lab, anna: Client, bob: Client, seed: int) -> None:
        self.anna, self.bob, self.seed = anna, bob, seed
        self.chance, self.model = random.Random(seed), Model(keeps=seed % 3 == 0)
        self.follows, self.writes = seed % 2 == 1, seed % 5 < 2
        self.top = Path(lab.path('item%d' % seed))
        self.copy = Path(bob.home, self.top.name)

    def expect(self, is_true: bool, what: str, details: object) -> None:
        check(is_true, 'seed %d: %s: %s' % (self.seed, what, details))

    def wait_for_rule(self) -> None:
        """The rule learns of a version in the turn of the loop after the list has."""
        for _ in range(2 * self.follows):
            wait_for(lambda: not self.bob.do('follows')[0]['pending'], 'the rule')

    def settle(self) -> None:
        self.wait_for_rule()
        self.model.update(read(self.top))

    def publish(self) -> None:
        version = self.anna.do('upload_file %s club --replace' % self.top)[0]['hash']
        wait_for(lambda: listed(self.bob).get(self.top.name, {}).get('hash') == version, 'it')

    def fetch(self, options: str) -> None:
        self.bob.do('%s club %s%s%s%s' % (
            'follow' if self.follows else 'download_file', self.top.name, options,
            ' --keep' * self.model.keeps, (' --into ' + self.bob.home) * self.follows))
        self.settle()

    def rename(self, old: str, new: str) -> None:
        """A rule makes no copy until a file matches."""
        before = set(self.model.only)
        texts = self.model.rename(old, new) if self.copy.is_dir() else set()
        (self.top / new).parent.mkdir(exist_ok=True)
        (self.top / old).rename(self.top / new)
        self.publish()
        self.wait_for_rule()
        lost = texts - set(read(self.copy).values())
        self.expect(not lost, 'a rename takes nothing out', (old, new, lost))
        self.fetch(''.join(" --only '%s'" % word for word in sorted(self.model.only - before)))

    def write_own(self, path: str) -> None:
        self.model.disk[path] = write(self.copy / path, self.chance)
        self.model.own.add(self.model.disk[path])

    def check_copy(self) -> None:
        model, found = self.model, read(self.copy)
        named = {path: text for path, text in found.items() if '(' not in path}
        self.expect(named == model.disk, 'the files of the model',
                    sorted(set(named.items()) ^ set(model.disk.items())))
        for label, texts in (('(kept ', model.displaced - model.own),
                             ('(my changes ', model.displaced & model.own)):
            self.expect({text for path, text in found.items() if label in path} == texts,
                        'the files with ' + label, (texts, found))

    def check_offers(self) -> None:
        if not self.copy.is_dir():
            return
        name = self.top.name + ' (+bob)'
        self.write_own('mine.txt')
        version = self.bob.do('share_additions club ' + self.top.name)[0]['hash']
        wait_for(lambda: listed(self.anna).get(name, {}).get('hash') == version, 'the additions')
        offered = read(Path(self.anna.do("download_file club '%s'" % name)[0]['path']))
        self.expect('mine.txt' in offered and set(offered.values()) <= self.model.own,
                    'only his own files are offered', offered)

    def check_end_of_exclusions(self) -> None:
        self.model.only.clear()
        self.model.exclude.clear()
        self.fetch(" --exclude ''" + " --only ''" * self.follows)
        info = self.bob.do('info club ' + self.top.name)
        kept = {info['kept_%d' % (n + 1)] for n in range(int(info.get('kept_files', 0)))}
        files, found = read(self.top), read(self.copy)
        others = {path for path in set(found) - set(files) if found[path] not in self.model.own}
        self.expect(files.items() <= found.items() and others == kept,
                    "the author's files, and kept ones", (others, kept))

    def take_turn(self, step: int) -> None:
        chance, model = self.chance, self.model
        rename = choose_rename(model, step, chance) if chance.random() < 0.35 else None
        if rename:
            self.rename(*rename)
        elif step == 0 or chance.random() < 0.8:
            change(self.top, chance)
            self.publish()
            if self.follows and step > 0:
                self.settle()
        options = ''
        if chance.random() < 0.6:
            options += choose('--exclude', model.exclude, chance)
        if step == 0 and self.seed % 4 == 1:
            model.only.add(chance.choice(['x', 'y', 'x/y']))
            options += ' --only %s' % min(model.only)
        elif self.follows and chance.random() < 0.3:
            options += choose('--only', model.only, chance)
        self.fetch(options)
        self.check_copy()
        # An edited kept file is still kept, so with --keep he leaves the author's paths alone.
        excluded = [path for path in PATHS if not model.selects(path)]
        if self.writes and not model.keeps and excluded and self.copy.is_dir():
            self.write_own(chance.choice(excluded))

    def play(self) -> None:
        for step in range(VERSIONS):
            self.take_turn(step)
        self.check_offers()
        self.check_end_of_exclusions()
        self.check_copy()
        self.check_offers()
        if self.follows:
            self.bob.do('unfollow club ' + self.top.name)


def play_in_lab(seeds: range) -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        for seed in seeds:
            Game(lab, anna, bob, seed).play()


def main() -> None:
    with ThreadPoolExecutor(LABS) as pool:
        list(pool.map(play_in_lab, [range(FIRST + n, FIRST + COUNT, LABS) for n in range(LABS)]))


run(main)
