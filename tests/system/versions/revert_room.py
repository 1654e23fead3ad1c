#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Without room for copies, a revert moves files back from the trash, and a kill loses none."""
import contextlib
import itertools
import os
import shutil
import subprocess
from typing import Iterator

from clientlib import Client, Lab, check, run, wait_for
from placelib import enter_namespace, tree
from revertlib import dated, is_killed, new_computer, publish, version, write

PHOTO = 300000


@contextlib.contextmanager
def small_disk(point: str) -> Iterator[str]:
    """It has room for two and a half albums."""
    os.mkdir(point)
    subprocess.run(['mount', '-t', 'tmpfs', '-o', 'size=%d' % (10 * PHOTO), 'none', point],
                   check=True)
    try:
        yield point
    finally:
        subprocess.run(['umount', '-l', point], check=True)


def damage(lab: Lab, alice: Client, holder: Client, disk: str, is_original: bool) -> tuple:
    name = os.path.basename(disk) + '-album'
    top, copy = lab.path(name), disk + '/' + name

    def fetch() -> None:
        newest = publish(alice, top)
        wait_for(lambda: version(holder, name) == newest, 'the version')
        holder.do('download_file family %s %s/' % (name, disk))

    for path in 'changed', 'old/removed', 'run':
        write(top, path, 1, PHOTO)
    os.chmod(top + '/run', 0o755)
    shutil.copy2(top + '/changed', top + '/twin')
    fetch()
    if is_original:
        holder.do('upload_file %s family' % copy)
    line, good = 'revert family %s %s' % (name, version(alice, name)), dated(top)
    shutil.rmtree(top + '/old')
    for path in 'changed', 'twin', 'run', 'locked':
        write(top, path, 2, PHOTO)
    fetch()
    return line, copy, good


def kills(lab: Lab, alice: Client, bob: Client) -> None:
    for count in itertools.count(1):
        with small_disk(lab.path('disk%d' % count)) as disk:
            line, copy, good = damage(lab, alice, bob, disk, False)
            write(copy, 'run', 3, 100)
            write(copy, 'mine', 3, 100)
            before = sorted(tree(disk).values())
            was_killed = is_killed(bob, line + ' --local', 'renameat2', count)
            bob.do(line + ' --local')
            check(good.items() < dated(copy).items() and os.access(copy + '/run', os.X_OK)
                  and len(tree(copy)) == len(good) + 2, 'the copy is restored, beside his files')
            check(sorted(tree(disk).values()) == before, 'kill %d has lost nothing' % count)
        if not was_killed:
            check(count > 4, 'there were kills')
            return


def author(lab: Lab, alice: Client) -> None:
    laptop = new_computer(lab, 'laptop')
    with small_disk(lab.path('hers')) as disk:
        line, copy, good = damage(lab, alice, laptop, disk, True)
        laptop.do(line)
        check(dated(copy) == good, 'so does the revert of an original')


def main() -> None:
    enter_namespace()
    with Lab() as lab:
        alice = lab.member('alice', 'family')
        author(lab, alice)
        kills(lab, alice, lab.member('bob', 'family', alice))


run(main)
