#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""No private file reaches a follower or a link, and every other file reaches the follower.

Each seed has a group, and a folder that Alice publishes by `share`, a watch or `serve`, or as her
additions to Carol's folder. In each round she changes it (privatelib.py), or gets an update of a
.p2pignore from her laptop or from Carol. She may also share a subfolder, move the folder, unpublish
or revert (privateplaylib.py). Then Bob must get every file that is due (privacylib.py), and his
disk and the ZIP of a link are searched for the markers of her private files. Every tenth folder is
on exFAT.

The seeds of a batch share their programs and play each round together, so they wait for a watch
only once. Alice restarts in fixed rounds, so a seed plays the same steps alone.

A failing seed prints its steps as shell commands. To repeat them by hand, start in an empty
directory first/album, and let `alice`, `laptop`, `bob` and `carol` run p2ptui with their profiles.
Without arguments the test plays a few seeds, and checks that planted faults are found.
"""
import argparse
import collections
import contextlib
import functools
import signal
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path
from typing import Callable, Optional

from clientlib import NO_TIMEOUTS, Failure, Lab, check, freeze, run
from placelib import may_mount, plugged, try_namespace
from privatelib import MARKER, RandomFolder
from privateplaylib import (FINDINGS, HELD_BACK, IN_ZIP, LOST, ON_DISK, STUCK, People, Play,
                            files_below, read)

# The last four: a ! line in a lost .p2pignore; a namesake after a copy was deleted; a served copy
# of an unpublished file; a copy of a parent whose public files an update has moved away.
SEEDS = *range(1, 22), 29, 53, 72, 95
PLANTED_SEED = 3  # its mode is `share`
BATCH = 25
ROUNDS, STOPPED_ROUND, KILLED_ROUND = 7, 3, 5


def start_people(lab: Lab) -> People:
    people = People(*(lab.client(name, NO_TIMEOUTS + ['--set', 'computer.name=' + name])
                      for name in ('alice', 'laptop', 'bob', 'carol')))
    for client in people.alice, people.bob, people.carol:
        client.do('create_user ' + client.name)
    people.laptop.do('login alice "password of alice"')
    return people


def play_rounds(people: People, plays: list[Play]) -> None:
    def each(phase: Callable[[Play], None]) -> None:
        people.has_waited = False
        for play in plays:
            try:
                if not play.findings:
                    phase(play)
            except Failure as failure:
                play.findings[STUCK] = str(failure)

    alice = people.alice
    each(Play.start)
    each(Play.compare)
    for number in range(1, ROUNDS + 1):
        if number == STOPPED_ROUND:
            alice.do('list')  # its last command gives the exit status
            alice.stop()
        else:
            freeze(alice.process)  # a stall of the test must not look like a pause of the user
        each(Play.change)
        if number == KILLED_ROUND:
            alice.kill()
        if number in (STOPPED_ROUND, KILLED_ROUND):
            alice.start()
            each(lambda play: play.folder.steps.append('# Alice restarts'))
        alice.process.send_signal(signal.SIGCONT)
        each(Play.act)
        each(Play.compare)


def find_planted() -> None:
    """Alice publishes a copy of a private file, and Bob deletes a public one."""
    with Lab() as lab:
        people = start_people(lab)
        folder = RandomFolder(Path(lab.path('planted')), PLANTED_SEED, True)
        play = Play(people, folder)
        play.start()
        play.compare()
        check(bool(folder.forbidden) and not play.findings, 'no finding before the plants')
        (folder.top / 'leak').write_bytes(min(folder.forbidden))
        play.share(play.main)
        play.wait_for_version(people.alice)
        play.compare()
        people.bob.stop()
        (play.copy_of(play.main) / min(play.main.due_files())).unlink()
        people.has_waited = True
        play.settle()
        play.check_losses(play.main)
        check(play.findings.keys() == {ON_DISK, IN_ZIP, HELD_BACK, LOST},
              'the planted faults are found: %s' % play.findings)


def is_on_exfat(seed: int, directory: Optional[Path]) -> bool:
    return not directory and seed % 10 == 0


def make_folder(lab: Lab, seed: int, directory: Optional[Path]) -> RandomFolder:
    if directory:
        return RandomFolder(directory / str(seed), seed, has_links=False)
    if is_on_exfat(seed, directory):
        return RandomFolder(Path(lab.path('exfat', str(seed))), seed, has_links=False)
    return RandomFolder(Path(lab.path(str(seed))), seed, has_links=True)


def play_batch(options: argparse.Namespace, seeds: list[int]) -> collections.Counter:
    """Counts what was played and found. A seed ends at its first finding."""
    on_exfat = sum(is_on_exfat(seed, options.directory) for seed in seeds)
    with Lab() as lab, contextlib.ExitStack() as stack:
        people = start_people(lab)
        if on_exfat:
            stack.enter_context(plugged(lab, 'exfat', lab.path('exfat')))
        plays = [Play(people, make_folder(lab, seed, options.directory)) for seed in seeds]
        play_rounds(people, plays)
        for path in [*files_below(Path(people.bob.state)), *files_below(Path(people.bob.home))]:
            data = b''.join(MARKER.findall(read(path)))
            for play in plays:
                play.search(data, ON_DISK, path.relative_to(lab.dir))
        for client in lab.clients:
            client.do('list')
    counts = collections.Counter({'seeds': len(seeds), 'on exFAT': on_exfat})
    for play in plays:
        counts.update(play.counts)
        counts.update([*play.findings, *play.folder.taken])
        counts['markers'] += len(play.folder.forbidden)
        if play.findings or options.verbose:
            print(play.report(), flush=True)
    print('played %d seeds from %d' % (len(seeds), seeds[0]), flush=True)
    return counts


def describe(counts: collections.Counter) -> str:
    return ', '.join('%s: %d' % pair for pair in sorted(counts.items()))


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser()
    parser.add_argument('first', nargs='?', type=int, help='the first seed')
    parser.add_argument('count', nargs='?', type=int, default=1)
    parser.add_argument('jobs', nargs='?', type=int, default=2, help='batches at a time')
    parser.add_argument('--seeds', nargs='+', type=int, help='play these seeds')
    parser.add_argument('--directory', type=Path,
                        help='keep the folders in this empty directory, and make no symbolic links')
    parser.add_argument('--verbose', action='store_true', help='print the steps of every seed')
    return parser.parse_args()


def main() -> None:
    try_namespace()
    options = parse_options()
    chosen = options.seeds
    if options.first is not None:
        chosen = range(options.first, options.first + options.count)
    seeds = [seed for seed in chosen or SEEDS
             if not is_on_exfat(seed, options.directory) or may_mount('seed %d' % seed)]
    with ProcessPoolExecutor(options.jobs) as pool:
        batches = [seeds[i:i + BATCH] for i in range(0, len(seeds), BATCH)]
        counts = sum(pool.map(functools.partial(play_batch, options), batches),
                     collections.Counter())
    check(counts['ZIPs with files'] and not counts.keys() & FINDINGS,
          'nothing leaks, is held back or is lost; ' + describe(counts))
    if not chosen:
        find_planted()


if __name__ == '__main__':
    run(main)
