#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Two followers for 60 simulated days, with a new version of an album every day.

    sixty_days.py [FIRST_SEED [SEEDS]]

Bob meets every kind of trouble, in an order that the seed chooses. Each day his album is current,
has had a piece within three days, or is a problem; his own pause without hours does not count.
Dora is healthy. She also downloads one large film, with another in the queue, and pauses every
day. She must never get a problem. Needs root, to swap a disk.
"""
import contextlib
import os
import random
import shutil
import subprocess
import sys
from typing import Iterator

from clientlib import Client, Lab, check, make_file, run, wait_for
from clocklib import pass_hours, paused_hours, wait_behind, wait_piece
from placelib import enter_namespace, tree
from statuslib import problems, restart, use_jumping_clock, write

DAYS = 60
PATIENCE = 72  # hours


class Story:
    def __init__(self, lab: Lab, seed: int) -> None:
        self.lab, self.random, self.day = lab, random.Random(seed), 0
        self.anna = lab.member('anna', 'club')
        self.bob = lab.member('bob', 'club', self.anna)
        self.cleo = lab.member('cleo', 'cinema')
        self.dora = lab.member('dora', 'cinema', self.cleo)
        self.album, self.diary = lab.path('album'), lab.path('diary')
        self.is_blocked = False  # no photo can reach bob
        self.is_exempt = False   # because he has paused
        self.waited = 0          # hours without a piece
        self.alarms = 0          # days on which a problem was due
        self.disks = 0
        self.mounts = contextlib.ExitStack()
        self.disk = self.new_disk()

    def mount(self, path: str, *source: str) -> None:
        subprocess.run(['mount', *source, path], check=True)
        self.mounts.callback(subprocess.run, ['umount', '-l', path])

    def new_disk(self) -> str:
        self.disks += 1
        path = self.lab.path('disk%d' % self.disks)
        os.mkdir(path)
        self.mount(path, '-t', 'tmpfs', 'none')
        return path

    def follow(self) -> None:
        self.bob.do('follow club --keep --into %s/archive' % self.disk)

    def is_current(self) -> bool:
        return tree(self.disk + '/archive/album') == tree(self.album)

    def begin(self) -> None:
        for member in self.bob, self.dora:
            use_jumping_clock(self.lab, member)
        restart(self.dora, '--set', 'limit.downloads=1')
        self.anna.do('upload_file %s club' % write(self.album, range(1), 1))
        self.follow()
        wait_for(self.is_current, 'the album')
        self.cleo.do('upload_file %s cinema' % make_file(self.lab.path('film'), 128 << 20))
        self.dora.do('limit down 96K cinema')
        self.dora.do('follow cinema --into ' + self.dora.home)
        wait_piece(self.dora, 'film')
        self.cleo.do('upload_file %s cinema' % make_file(self.lab.path('sequel'), 8 << 20, 2))

    def maybe_restart(self, member: Client) -> None:
        if self.random.random() < 0.25:
            restart(member)

    def play_bob(self, is_author_off: bool) -> None:
        if self.anna.process.poll() is not None:
            self.anna.start()
        self.anna.do('upload_file %s club' % write(self.album, range(self.day, self.day + 1), 1))
        self.maybe_restart(self.bob)
        if self.is_blocked:
            wait_behind(self.bob)
        else:
            wait_for(self.is_current, 'day %d: the photo' % self.day)
            wait_for(lambda: not problems(self.bob), 'day %d: no problem' % self.day)
        pauser, direction = self.random.choice(((self.anna, 'up'), (self.bob, 'down')))
        with paused_hours(pauser, direction):
            pass_hours(self.bob, 8)
        if is_author_off:
            self.anna.stop()
        pass_hours(self.bob, 16)
        self.waited = 0 if self.is_current() else self.waited + 24 * (not self.is_exempt)
        if self.waited > PATIENCE:
            self.alarms += 1
            wait_for(lambda: [row for row in problems(self.bob) if row['name'] == 'album'],
                     'day %d: a problem after %d hours without a piece' % (self.day, self.waited))
        elif self.waited == 0:
            check(not problems(self.bob), 'day %d: bob has no problem' % self.day)

    def play_dora(self) -> None:
        self.cleo.do('upload_file %s cinema' % write(self.diary, range(self.day, self.day + 1), 2))
        self.maybe_restart(self.dora)
        wait_for(lambda: tree(self.dora.home + '/diary') == tree(self.diary), 'the diary')
        wait_piece(self.dora, 'film')
        pauser, direction = self.random.choice(((self.cleo, 'up'), (self.dora, 'down')))
        with paused_hours(pauser, direction):
            pass_hours(self.dora, 24)
            check(not problems(self.dora), 'day %d: dora has no problem' % self.day)

    def play(self, days: int, is_author_off: bool = False) -> None:
        for _ in range(min(days, DAYS - self.day)):
            self.day += 1
            self.play_bob(is_author_off and self.random.random() < 0.7)
            self.play_dora()

    @contextlib.contextmanager
    def blocked(self, is_exempt: bool = False) -> Iterator[int]:
        """Gives the number of days that the trouble lasts."""
        self.is_blocked, self.is_exempt = True, is_exempt
        yield self.random.randint(4, 7)
        self.is_blocked = self.is_exempt = False


def author_forgets_pause(story: Story, goes_offline: bool = False) -> None:
    story.anna.do('pause --all')
    with story.blocked() as days:
        story.play(days, goes_offline)
    if story.anna.process.poll() is not None:
        story.anna.start()
    story.anna.do('resume --all')


def author_is_mostly_off(story: Story) -> None:
    author_forgets_pause(story, goes_offline=True)


def follower_forgets_pause(story: Story) -> None:
    story.bob.do('pause --all')
    with story.blocked(is_exempt=True) as days:
        story.play(days)
    story.bob.do('resume --all')


def disk_is_swapped(story: Story) -> None:
    story.bob.stop()
    larger = story.new_disk()
    subprocess.run(['cp', '-a', story.disk + '/.', larger], check=True)
    story.mount(story.disk, '--bind', larger)
    story.bob.start()
    story.bob.do('follows')  # a restart must not signal it before it handles signals
    with story.blocked() as days:
        story.play(days)
    story.follow()


def folder_is_moved(story: Story) -> None:
    """The old folder is deleted only after the rule has got its new directory."""
    old, story.disk = story.disk, story.new_disk()
    subprocess.run(['cp', '-a', old + '/archive', story.disk], check=True)
    story.follow()
    shutil.rmtree(old + '/archive')
    story.play(2)


def main() -> None:
    enter_namespace()
    first = int(sys.argv[1]) if len(sys.argv) > 1 else 1
    for seed in range(first, first + (int(sys.argv[2]) if len(sys.argv) > 2 else 1)):
        with Lab() as lab:
            story = Story(lab, seed)
            troubles = [author_forgets_pause, author_is_mostly_off, follower_forgets_pause,
                        disk_is_swapped, folder_is_moved]
            with story.mounts:
                story.begin()
                while story.day < DAYS:
                    for trouble in story.random.sample(troubles, len(troubles)):
                        if story.day < DAYS:
                            print('seed %d, day %d: %s' % (seed, story.day, trouble.__name__))
                            trouble(story)
                            story.play(story.random.randint(1, 3))
                check(story.alarms >= 3, 'a problem was due on %d days' % story.alarms)
                check(not os.path.exists(story.dora.home + '/sequel'), 'one film only queued')


run(main)
