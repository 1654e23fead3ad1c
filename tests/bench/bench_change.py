#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What one small change to a watched and followed folder costs, beside release 0.10.

    bench_change.py [calls] [flat] [cpu] [ignore] [offline]

  calls    stat calls of each end for one new or deleted file among 5,000, also after a quiet minute
  flat     the same, with all files in one directory
  cpu      CPU time for one new file among 100,000, after a quiet minute (best of 3)
  ignore   the same, with a .p2pignore that hides a file in each directory
  offline  traffic for one new file among 10,000, with the tracker on and off

Environment:
  BENCH_SCALE   divides the numbers of files and the rest, for a quick look (1)
  BENCH_OLD     a directory with the programs of 0.10, instead of building them
"""
import itertools
import os
import sys
import time
from typing import Callable, Optional

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '..', 'system/lib'))
import goals  # noqa: E402
import rivals  # noqa: E402
from clientlib import Lab, allow_inspection, make_file, run, wait_for  # noqa: E402
from costlib import enter_own_network, loopback_bytes, traced, write_photos  # noqa: E402

SCALE = int(os.environ.get('BENCH_SCALE', 1))
PATIENCE = 3600  # seconds
REST = 60 / SCALE  # seconds
PATTERNS = '*.xmp\ncache/\n/0/taxes/\n/*/notes-*.txt\n'
Figures = dict[str, float]


class Folder:
    """Anna watches it and Bob follows it. The first changes cost a whole scan, and are over."""

    def __init__(self, lab: Lab, build: Optional[str], files: int, is_flat: bool,
                 ignores: bool) -> None:
        self.lab = lab
        self.anna = lab.member('anna', 'club', build=build)
        self.bob = lab.member('bob', 'club', self.anna, build=build)
        self.top, self.copy = lab.path('photos'), self.bob.home + '/photos'
        write_photos(self.top + '/0' * is_flat, files, files if is_flat else 100)
        if ignores:
            self.hide_notes()
        self.names = ('/0/new%d' % n for n in itertools.count())
        self.anna.do('upload_file %s club --watch' % self.top, PATIENCE)
        self.bob.do('download_file club photos', PATIENCE)
        self.bob.do('follow club photos --into ' + self.bob.home)
        for _ in range(2):
            self.add()

    def hide_notes(self) -> None:
        for directory in os.listdir(self.top):
            make_file('%s/%s/notes-%s.txt' % (self.top, directory, directory), 100)
        with open(self.top + '/.p2pignore', 'w') as f:
            f.write(PATTERNS)

    def cpu(self) -> float:
        return rivals.cpu_of(self.anna.process) + rivals.cpu_of(self.bob.process)

    def is_idle(self) -> bool:
        before = self.cpu()
        time.sleep(2)
        return self.cpu() - before < 0.01

    def wait_arrived(self, name: str) -> None:
        wait_for(lambda: os.path.exists(self.copy + name) == os.path.exists(self.top + name),
                 'the change of ' + name, PATIENCE)
        wait_for(self.is_idle, 'both ends to finish', PATIENCE)

    def add(self) -> None:
        name = next(self.names)
        make_file(self.top + name, 200, name)
        self.wait_arrived(name)

    def delete(self) -> None:
        name = '/0/' + min(os.listdir(self.top + '/0'))
        os.remove(self.top + name)
        self.wait_arrived(name)


def calls(folder: Folder) -> Figures:
    figures: Figures = {}
    for when, pause in ('', 0), (' after a rest', REST):
        for what, change in ('new', folder.add), ('deleted', folder.delete):
            time.sleep(pause)
            with traced(folder.anna, '%%stat') as sent, traced(folder.bob, '%%stat') as received:
                change()
            figures['stat calls of the publisher, %s%s' % (what, when)] = len(sent)
            figures['stat calls of the follower, %s%s' % (what, when)] = len(received)
    return figures


def cpu(folder: Folder) -> Figures:
    def measure() -> tuple[float, float]:
        time.sleep(REST)
        watch, both = rivals.cpu_of(folder.anna.process), folder.cpu()
        folder.add()
        return rivals.cpu_of(folder.anna.process) - watch, folder.cpu() - both
    watch, both = zip(*(measure() for _ in range(3)))
    return {'CPU s of the watch': min(watch), 'CPU s of both ends': min(both)}


def offline(folder: Folder) -> Figures:
    def measure() -> float:
        before = loopback_bytes()
        folder.add()
        return (loopback_bytes() - before) / 1000
    online = measure()
    folder.lab.tracker.stop()
    folder.add()  # meanwhile the two find each other
    figures = {'kB with the tracker': online, 'kB without the tracker': measure()}
    folder.lab.tracker.start()
    return figures


def compare(story: Callable[[Folder], Figures], files: int, is_flat: bool = False,
            ignores: bool = False) -> dict[str, Figures]:
    old = os.environ.get('BENCH_OLD')
    table = {}
    for name, build in {'p2ptui': None,
                        **({'0.10': old} if old else rivals.build_releases(['0.10']))}.items():
        with Lab(build=build) as lab:
            table[name] = story(Folder(lab, build, files // SCALE, is_flat, ignores))
    print('%-52s' % '' + ''.join('%12s' % name for name in table))
    for what in table['p2ptui']:
        print('%-52s' % what + ''.join('%12.5g' % one[what] for one in table.values()), flush=True)
    return table


def main() -> None:
    if not enter_own_network():
        return
    allow_inspection()
    stories = {'calls': (calls, 5000), 'flat': (calls, 5000, True), 'cpu': (cpu, 100000),
               'ignore': (cpu, 100000, False, True), 'offline': (offline, 10000)}
    for name in sys.argv[1:] or stories:
        print('-- ' + name, flush=True)
        table = compare(*stories[name])
        for what, value in table['p2ptui'].items():
            if name not in ('cpu', 'ignore'):
                goals.at_most(what, value, 100 if name == 'offline' else 1000)
            elif '0.10' in table:
                goals.at_most(what + ", against 0.10's", value / table['0.10'][what], 1.1)
    goals.finish()


run(main)
