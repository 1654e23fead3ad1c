#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Random trees, patterns and versions: a copy has what a simple model says. A selected file is
as in the newest version, and any other stays as it was.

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
LABS, VERSIONS = 3, 5
PATHS = [folder + name for folder in ('', 'x/', 'x/y/', 'y/') for name in ('a.jpg', 'b.raw', 'c')]
WORDS = ['x', 'y', 'x/y', 'c', 'y/b.raw', '*.raw', '*.jpg', '?', 'x/*.raw', 'later']
Files = dict[str, str]  # texts by path


def matches(word: str, path: str) -> bool:
    names = path.split('/')
    if not set(word) & set('*?'):
        return path == word or path.startswith(word + '/')
    if '/' not in word:
        return any(fnmatchcase(name, word) for name in names)
    return len(names) == 2 and fnmatchcase(path, word)


class Model:
    def __init__(self) -> None:
        self.only: set[str] = set()
        self.exclude: set[str] = set()
        self.disk: Files = {}
        self.updated: set[str] = set()  # the files on the disk that updates look after

    def selects(self, path: str) -> bool:
        return (not any(matches(word, path) for word in self.exclude) and
                (not self.only or any(matches(word, path) for word in self.only)))

    def update(self, version: Files, keeps: bool) -> None:
        for path in self.updated - set(version):
            if self.selects(path) and not keeps:
                del self.disk[path]
        self.updated = set(filter(self.selects, version))
        self.disk.update({path: version[path] for path in self.updated})


def read(top: Path) -> Files:
    """Without the outdated files that were renamed when their path was selected again."""
    return {str(path.relative_to(top)): path.read_text() for path in top.rglob('*')
            if path.is_file() and '(' not in path.name}


def change(top: Path, chance: random.Random) -> Files:
    for path in chance.sample(PATHS, 5):
        (top / path).parent.mkdir(parents=True, exist_ok=True)
        if (top / path).exists() and chance.random() < 0.4:
            (top / path).unlink()
        else:
            (top / path).write_text(str(chance.random()))
    (top / 'version.jpg').write_text(str(chance.random()))
    return read(top)


def choose(option: str, words: set[str], chance: random.Random) -> str:
    if words and chance.random() < 0.3:
        words.clear()
        return " %s ''" % option
    word = chance.choice(WORDS)
    words.add(word)
    return " %s '%s'" % (option, word)


def wait_rule(bob: Client) -> None:
    """The rule learns of a version in the turn of the loop after the list has."""
    for _ in range(2):
        wait_for(lambda: not bob.do('follows')[0]['pending'], 'the rule')


def play(lab: Lab, anna: Client, bob: Client, seed: int) -> None:
    chance, model = random.Random(seed), Model()
    top = Path(lab.path('item%d' % seed))
    follows, keeps = seed % 2 == 1, seed % 3 == 0
    for step in range(VERSIONS):
        if step == 0 or chance.random() < 0.7:
            files = change(top, chance)
            version = anna.do('upload_file %s club --replace' % top)[0]['hash']
            wait_for(lambda new=version: listed(bob).get(top.name, {}).get('hash') == new, 'it')
            if follows and step > 0:
                wait_rule(bob)
                model.update(files, keeps)
        line = '%s club %s' % ('follow' if follows else 'download_file', top.name)
        if step == 0 or chance.random() < 0.6:
            line += choose('--exclude', model.exclude, chance)
        if follows and chance.random() < 0.3:
            line += choose('--only', model.only, chance)
        line += ' --keep' * keeps + (' --into ' + bob.home) * follows
        bob.do(line)
        if follows:
            wait_rule(bob)
        model.update(files, keeps)
        found = read(Path(bob.home, top.name))
        check(found == model.disk, 'seed %d, %s: %s' % (
            seed, line, sorted(set(found.items()) ^ set(model.disk.items()))))
    if follows:
        bob.do('unfollow club ' + top.name)


def play_in_lab(seeds: range) -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        for seed in seeds:
            play(lab, anna, bob, seed)


def main() -> None:
    with ThreadPoolExecutor(LABS) as pool:
        list(pool.map(play_in_lab, [range(FIRST + n, FIRST + COUNT, LABS) for n in range(LABS)]))


run(main)
