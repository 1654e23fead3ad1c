#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""kill -9 before a seeded write of the updates and reverts of a copy with --keep or an exclusion.
No deleted file leaves the copy, and none comes to count as the user's own: 24 kills; with "full",
200."""
import contextlib
import os
import shutil
import signal
import sys
from pathlib import Path

import crashlib
from clientlib import Client, Failure, Lab, check, make_file, run
from placelib import tree
from samplelib import killat

KILLS = 200 if crashlib.IS_FULL else 24
WRITES = 40  # of a step, at most about

# Each version's paths and contents. Files go, return, and swap roles with directories.
VERSIONS = (
    {'same': 1, 'other': 2, 'file': 3, 'dir/a': 4, 'dir/b': 5},
    {'file/c': 6},
    {'same': 1, 'other': 7, 'dir': 8},
    {'file': 9},
)


def publish(author: Client, top: str, files: dict) -> str:
    shutil.rmtree(top, ignore_errors=True)
    for name, seed in {**files, 'stays': 0}.items():
        Path(top, name).parent.mkdir(parents=True, exist_ok=True)
        make_file(os.path.join(top, name), 3000 + seed, seed)
    return author.do('upload_file %s lab --replace' % top)[0]['hash']


class Victim:
    def __init__(self, lab: Lab, client: Client) -> None:
        self.client, self.kills, self.random = client, 0, crashlib.seeded()
        self.plan = os.open(lab.path('killat'), os.O_WRONLY | os.O_CREAT)
        self.kill_before(0)
        client.stop()
        client.prefix = killat(lab) + ['KILLAT_FILE=' + lab.path('killat')]
        client.start()

    def kill_before(self, write: int) -> None:
        os.pwrite(self.plan, write.to_bytes(8, sys.byteorder), 0)

    def interrupt(self, line: str, copy: str, contents: set) -> None:
        """Kill it during the command, or else right after, and then repeat the command."""
        self.kill_before(self.random.randint(1, WRITES))
        answer = None
        with contextlib.suppress(Failure, BrokenPipeError):
            answer = self.client.ask(line)
        if answer is None:
            assert self.client.process.wait(60) == -signal.SIGKILL
            self.kills += 1
        else:
            assert answer['ok'], answer
            self.client.kill()
        assert contents <= set(tree(copy).values()), 'lost at a kill in ' + line
        self.kill_before(0)
        self.client.start()
        self.client.do(line)
        assert contents <= set(tree(copy).values()), 'lost after ' + line


def story(lab: Lab, author: Client, victim: Victim, name: str) -> None:
    top, copy = lab.path(name), os.path.join(victim.client.home, name)
    first = publish(author, top, VERSIONS[0])
    victim.client.do('download_file lab %s --keep' % name)
    contents = set(tree(top).values())
    for files in VERSIONS[1:]:
        publish(author, top, files)
        victim.interrupt('download_file lab ' + name, copy, contents)
        before, contents = contents, contents | set(tree(top).values())
    check(sorted(tree(copy).values()) == sorted(contents), 'each content is there once')
    victim.interrupt('revert lab %s %s --local' % (name, first), copy, before)
    victim.interrupt('download_file lab ' + name, copy, before)
    check(tree(top).items() <= tree(copy).items() and not victim.client.do('changes lab ' + name),
          'the copy is the newest version, and kept files')


def exclusion_story(lab: Lab, author: Client, victim: Victim, name: str) -> None:
    top, copy = lab.path(name), os.path.join(victim.client.home, name)
    get = 'download_file lab %s ' % name
    publish(author, top, VERSIONS[0])
    victim.client.do(get)
    victim.interrupt(get + '--exclude other --exclude file --exclude dir', copy,
                     set(tree(top).values()))
    make_file(os.path.join(copy, 'other'), 3002, 'his edit')
    before = tree(copy)
    contents = set(before.values())
    publish(author, top, VERSIONS[2])
    victim.interrupt(get, copy, contents)
    victim.interrupt(get + "--exclude ''", copy, contents)
    after = tree(copy)
    changes = [after[row['path']] for row in victim.client.do('changes lab ' + name)]
    check(tree(top).items() <= after.items() and changes == [before['other']],
          'the copy is the newest version, leftovers, and his edit')


def main() -> None:
    with Lab() as lab:
        author = lab.member('author', 'lab')
        victim = Victim(lab, lab.member('victim', 'lab', author))
        rounds = 0
        while victim.kills < KILLS:
            rounds += 1
            story(lab, author, victim, 'album%d' % rounds)
            exclusion_story(lab, author, victim, 'part%d' % rounds)


run(main)
