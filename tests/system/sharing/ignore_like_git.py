#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Random trees with nested .p2pignore files publish what `git check-ignore` does not exclude.
Arguments: the first seed and the number of trees."""
import os
import random
import shutil
import subprocess
import sys
from pathlib import Path

from clientlib import Client, Lab, check, run
from placelib import fill
from publishlib import contents

NAMES = ['a', 'b', 'ab', 'a.o', 'b.o', '.c', 'a_b']
GLOBS = NAMES + ['*', '**', '*.o', 'a*', '?', '[ab]', '[!a]*', '*b', '.*', '?.[m-p]']


def random_pattern(rng: random.Random, may_negate: bool) -> str:
    parts = rng.choices(GLOBS, k=rng.choice([1, 1, 1, 2, 2, 3]))
    return (rng.choice(['', '', '', '', '#'] + ['!', '!'] * may_negate) + rng.choice(['', '', '/'])
            + '/'.join(parts) + rng.choice(['', '', '', '/', '  ']))


def random_paths(rng: random.Random, prefix: str = '') -> list[str]:
    paths = []
    for name in rng.sample(NAMES, 4):
        is_directory = rng.random() < 0.9 - 0.3 * prefix.count('/')
        paths += random_paths(rng, prefix + name + '/') if is_directory else [prefix + name]
    return paths


def ignored_by_git(top: Path, paths: list[str], patterns: dict[str, str]) -> set[str]:
    for directory, text in patterns.items():
        (top / directory / '.gitignore').write_text(text)
    done = subprocess.run(
        ['git', '--git-dir=../git', '--work-tree=.', '-c', 'core.excludesFile=/dev/null',
         'check-ignore', '--stdin'], cwd=top, input='\n'.join(paths), stdout=subprocess.PIPE,
        text=True)
    if done.returncode != 1:  # 1 means that nothing is ignored
        done.check_returncode()
    for directory in patterns:
        (top / directory / '.gitignore').unlink()
    return set(done.stdout.splitlines())


def compare(anna: Client, seed: int) -> None:
    rng = random.Random(seed)
    negates_below = seed % 2 == 1
    paths = random_paths(rng) + ['always']
    top = Path(fill(anna.lab.path('tree%d' % seed), dict.fromkeys(paths, 1)))
    patterns = {}
    for directory in sorted({os.path.dirname(path) for path in paths}):
        if not directory or rng.random() < 0.5:
            patterns[directory] = ''.join(random_pattern(rng, negates_below or not directory) + '\n'
                                          for _ in range(rng.randint(1, 4))) + '!/always\n'
            paths.append(os.path.join(directory, '.p2pignore'))
            (top / paths[-1]).write_text(patterns[directory])
    ignored = ignored_by_git(top, paths, patterns)
    if negates_below:  # the intended difference: a "!" undoes nothing of a parent's file
        for directory, text in patterns.items():
            ignored |= ignored_by_git(top, paths, {directory: text})
    anna.do('upload_file %s club' % top)
    wrong = contents(anna, top.name).keys() ^ (set(paths) - ignored)
    check(not wrong, 'seed %d: %d of %d files are ignored %s'
          % (seed, len(ignored), len(paths), (wrong, patterns) if wrong else ''))


def main(first: int = 0, count: int = 40) -> None:
    if shutil.which('git') is None:
        print('git is not installed')
        sys.exit(77)
    with Lab() as lab:
        anna = lab.member('anna', 'club', options=['--set', 'share.nested-ignore=on'])
        subprocess.run(['git', 'init', '-q', '--bare', '--template=', lab.path('git')], check=True)
        for seed in range(first, first + count):
            compare(anna, seed)


run(lambda: main(*map(int, sys.argv[1:])))
