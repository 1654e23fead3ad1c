#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The commands that docs/older-releases.md gives for scripts of 0.2 do the same in 0.2 and here.
So does sharing a stopped download again."""
import glob
import os
import re
from pathlib import Path

from clientlib import Client, Lab, check, run, wait_for
from releaselib import RELEASE_0_2, TESTS, release_build


def advised() -> list:
    text = Path(TESTS, '../docs/older-releases.md').read_text()
    section = text.split('## Scripts written for 0.2')[1].split('\n##')[0]
    return [block.splitlines() for block in re.findall(r'(?s)```\n(.*?)```', section)]


class Item:
    """A file, or a folder with one file, which holds the number of its version."""

    def __init__(self, name: str, inside: str) -> None:
        self.name, self.inside = name, inside

    def publish(self, author: Client, number: int, reader: Client) -> None:
        top = Path(author.home, 'first', self.name)
        (top / self.inside).parent.mkdir(parents=True, exist_ok=True)
        (top / self.inside).write_text(str(number) * number)
        newest = author.do('upload_file %s family' % top)[0]['hash']
        wait_for(lambda: newest in [row['hash'] for row in reader.do('list_files family')],
                 'the version')

    def do(self, client: Client, *lines: str) -> None:
        for line in lines:
            client.do(line.replace('photos', self.name))

    def copies(self, client: Client) -> dict:
        return {Path(top).parent.name: len(Path(top, self.inside).read_text())
                for top in glob.glob(os.path.join(client.home, '*', self.name))}


def scripts(build: str, kind: str, inside: str, anna: Client, laptop: Client, bob: Client) -> None:
    own, *removals = advised()
    item = Item('own-' + kind, inside)
    item.publish(anna, 1, laptop)
    item.do(laptop, 'download_file family photos ~/first/')
    item.publish(laptop, 2, anna)
    item.do(anna, *own)
    check(item.copies(anna) == {'first': 1, 'newest': 2}, '%s: %s: %s' % (build, kind, own))

    for lines, left in zip(removals, [{'first': 1}, {'second': 2}], strict=True):
        item = Item('%s-%s' % (*left, kind), inside)
        item.publish(anna, 1, bob)
        item.do(bob, 'download_file family photos ~/first/')
        item.publish(anna, 2, bob)
        item.do(bob, *lines)
        check(item.copies(bob) == left, '%s: %s: %s' % (build, kind, lines))

    item = Item('stopped-' + kind, inside)
    item.publish(anna, 1, bob)
    item.do(bob, 'download_file family photos ~/first/', 'stop_share family photos',
            'upload_file ~/first/photos family')
    item.publish(anna, 2, bob)
    item.do(bob, 'follow family photos --into ~/first --once')
    check(item.copies(bob) == {'first': 2}, '%s: %s: shared again, it is followed' % (build, kind))


def main() -> None:
    for name, build in ('0.2', release_build(RELEASE_0_2)), ('this tree', None):
        with Lab(build=build) as lab:
            anna = lab.member('anna', 'family', build=build)
            bob = lab.member('bob', 'family', anna, build=build)
            laptop = lab.client('laptop', build=build)
            laptop.do('login anna "password of anna"')
            scripts(name, 'file', '', anna, laptop, bob)
            scripts(name, 'folder', 'one', anna, laptop, bob)


run(main)
