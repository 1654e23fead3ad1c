#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Moving a directory into or out of a watched folder publishes nothing that its own .p2pignore
excludes. Each seed moves one album, file by file, in a random order.

    moving_ignore.py [SEEDS [FIRST]]
"""
import random
import sys
import threading
import time
from contextlib import closing
from pathlib import Path
from typing import BinaryIO
from urllib.parse import urlsplit

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from linklib import connection
from placelib import fill
from publishlib import contents, wait_listed
from statuslib import entries, jump, restart,  use_jumping_clock

COUNT = int(sys.argv[1]) if sys.argv[1:] else 30
FIRST = int(sys.argv[2]) if sys.argv[2:] else 0
SEEDS = range(FIRST, FIRST + COUNT)
SAFE_PAUSE = 1.5  # a watch takes a new directory after two quiet seconds
ALBUMS = (
    {'.p2pignore': 'secret/\n', 'a': 'a', 'b': 'b', 'secret/1': '1', 'secret/2': '2'},
    {'.p2pignore': '*.secret\n', 'a': 'a', 'day/b': 'b', '1.secret': '1', 'day/2.secret': '2'},
    {'.p2pignore': '/1.secret\n', 'a': 'a', '1.secret': '1', 'day/.p2pignore': '*.secret\n',
     'day/2.secret': '2'},
)
STEPS = len(ALBUMS[0])
Plan = list[tuple[Path, str]]  # an album's files and their texts, in the order of the move


class SlowCopy(threading.Thread):
    """Keeps the files that are being copied busy, as a slow disk does."""

    def __init__(self) -> None:
        super().__init__(daemon=True)
        self.files: list[BinaryIO] = []
        self.lock = threading.Lock()
        self.longest_pause = 0.0
        self.stopped = threading.Event()
        self.start()

    def run(self) -> None:
        last = time.monotonic()
        while not self.stopped.wait(0.1):
            with self.lock:
                for file in self.files:
                    file.write(b'\n')
            self.longest_pause = max(self.longest_pause, time.monotonic() - last)
            last = time.monotonic()

    def switch_to(self, paths: list[Path]) -> None:
        with self.lock:
            for file in self.files:
                file.close()
            self.files = [path.open('ab', buffering=0) for path in paths]

    def stop(self) -> None:
        self.switch_to([])
        self.stopped.set()


def write(path: Path, text: str) -> Path:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)
    return path


def plan(top: Path, seed: int) -> Plan:
    chance = random.Random(seed)
    album = top / chance.choice(('', 'old', 'year%d' % seed)) / ('album%d' % seed)
    files = list(chance.choice(ALBUMS).items())
    chance.shuffle(files)
    return [(album / name, text) for name, text in files]


def watch(lab: Lab, anna: Client, name: str) -> Path:
    """The old files are so many that no step is a mass deletion."""
    top = Path(fill(lab.path(name), {'old/%d' % n: 1 for n in range(5 * COUNT)}))
    anna.do('upload_file %s club --watch' % top)
    return top


def next_version(anna: Client, top: Path) -> set[str]:
    """Have the watch publish, and return the private files in that version."""
    marker = write(top / ('step%d' % len(list(top.glob('step*')))), 'x').name
    return {path for path in wait_listed(anna, top.name, marker) if 'secret' in path}


def wait_albums(anna: Client, top: Path, plans: list[Plan]) -> None:
    public = {str(path.relative_to(top)) for files in plans for path, _ in files
              if path.name == 'a'}
    wait_for(lambda: public <= set(contents(anna, top.name)), 'the albums')


def move_in(anna: Client, top: Path) -> bool:
    """False if this test has itself paused for too long."""
    plans, copy, leaked = [plan(top, seed) for seed in SEEDS], SlowCopy(), set()
    for step in range(STEPS):
        copy.switch_to([write(*files[step]) for files in plans])
        if step == 2:
            restart(anna)
        leaked |= next_version(anna, top)
    copy.stop()
    wait_albums(anna, top, plans)
    leaked |= next_version(anna, top)
    check(not leaked or copy.longest_pause > SAFE_PAUSE, 'published: %s' % sorted(leaked))
    return not leaked


def moved_in(lab: Lab, anna: Client, bob: Client) -> None:
    check(any(move_in(anna, watch(lab, anna, 'top%d' % n)) for n in range(3)), 'a steady copy')


def moved_out(lab: Lab, anna: Client, bob: Client) -> None:
    top = watch(lab, anna, 'top')
    plans = [plan(top, seed) for seed in SEEDS]
    anna.stop()
    for files in plans:
        for path, text in files:
            write(path, text)
    anna.start()
    wait_albums(anna, top, plans)
    for step in range(STEPS):
        if step == 1:
            anna.stop()
        for files in plans:
            files[step][0].unlink()
        if step == 1:
            anna.start()
        leaked = next_version(anna, top)
        check(not leaked, 'published: %s' % sorted(leaked))


def copied_slowly(lab: Lab, anna: Client, bob: Client) -> None:
    """The busy file is held back as the copy of an ignored one, and its pattern comes last."""
    top, copy = watch(lab, anna, 'top'), SlowCopy()
    for name, text in ALBUMS[1].items():
        write(top / 'party' / name, text)
    wait_listed(anna, 'top', 'party/a')
    copy.switch_to([write(top / 'copy/1.secret', '1')])
    for name in 'a', 'day/b', 'new.secret':
        write(top / 'copy' / name, ALBUMS[1].get(name, 'never scanned'))
    leaked = set.union(*(next_version(anna, top) for _ in range(3)))
    write(top / 'copy/.p2pignore', ALBUMS[1]['.p2pignore'])
    copy.stop()
    check(not leaked or copy.longest_pause > SAFE_PAUSE, 'published: %s' % sorted(leaked))


def shared_by_hand(lab: Lab, anna: Client, bob: Client) -> None:
    top = watch(lab, anna, 'top')
    for name, text in ALBUMS[0].items():
        write(top / 'party' / name, text)
    wait_listed(anna, 'top', 'party/a')
    (top / 'party/.p2pignore').unlink()
    (top / 'party').rename(top / 'feast')
    note, = wait_for(lambda: entries(anna, 'unpublished', 'lost_patterns'), 'the note')
    check('feast' in note['message'] and not next_version(anna, top), 'a rename changes nothing')
    anna.do('upload_file %s club' % top)
    check(not next_version(anna, top), 'nor does a share')
    write(top / 'feast/.p2pignore', '')
    write(top / 'feast/secret/3', '3')
    wait_listed(anna, 'top', 'feast/secret/3')
    wait_for(lambda: not entries(anna, 'unpublished'), 'the note to go')
    write(top / 'feast/.p2pignore', 'secret/\n')
    note, = wait_for(lambda: entries(anna, 'files_removed', 'ignored'), 'the withdrawal')
    check('feast/secret' in note['message'] and not next_version(anna, top), note['message'])


def never_quiet(lab: Lab, anna: Client, bob: Client) -> None:
    use_jumping_clock(lab, anna)
    top, copy = watch(lab, anna, 'top'), SlowCopy()
    copy.switch_to([write(top / 'logs/busy', '')])
    write(top / 'logs/done', 'done')
    next_version(anna, top)
    jump(anna, 1 / 30)
    wait_for(lambda: any('logs' in row['message'] for row in entries(anna, 'unpublished'))
             or copy.longest_pause > SAFE_PAUSE, 'a note after two minutes')
    jump(anna, 1)
    wait_listed(anna, 'top', 'logs/done')
    copy.switch_to([write(top / 'more/busy', '')])
    write(top / 'more/done', 'done')
    next_version(anna, top)
    anna.refused('wait club top --copies 1', 'busy')
    check('more/done' in contents(anna, 'top'), 'wait does not wait for a quiet directory')
    url = urlsplit(anna.do('link club top --upload --local')['url'])
    with closing(connection(url.geturl())) as guest:
        guest.request('PUT', url.path + 'guests/photo', b'new')
        check(guest.getresponse().status == 201, 'a guest sends a file')
    copy.switch_to([write(top / 'guests/busy', '')])
    wait_listed(anna, 'top', 'guests/photo')
    copy.stop()


run(lambda: run_parts(moved_in, moved_out, copied_slowly, shared_by_hand, never_quiet))
