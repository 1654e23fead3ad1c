#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""'follow' finds room wherever download_file does, and says when there is none."""
import itertools
import os
import shutil

from clientlib import Client, Lab, Staging, check, make_file, run, sha256, wait_for
from folderlib import disk
from placelib import enter_namespace

MIB = 1 << 20


def share(lab: Lab, anna: Client, name: str, size: int) -> None:
    anna.do('upload_file %s club' % make_file(lab.path(name), size, name))


def catches_up(lab: Lab, bob: Client, name: str, stick: str, what: str) -> None:
    bob.do('follow club %s --into %s --once' % (name, stick))
    check(sha256(stick + '/' + name) == sha256(lab.path(name)), what)


def excludes_the_largest(lab: Lab, anna: Client, bob: Client, stick: str) -> None:
    os.mkdir(lab.path('trip'))
    make_file(lab.path('trip/big.MOV'), 20 * MIB)
    make_file(lab.path('trip/a.jpg'), 1000)
    anna.do('upload_file %s club' % lab.path('trip'))
    bob.do('follow club trip --into ' + stick)
    wait_for(lambda: 'disk full' in (bob.do('follows')[0]['reason'] or ''), 'a full disk')
    said = bob.do('follow club trip --exclude big.MOV')
    check('disk full' not in str(said), 'the answer omits what the command solved: %s' % said)
    wait_for(lambda: os.path.exists(stick + '/trip/a.jpg'), 'the rest of the folder')
    bob.do('unfollow club trip')


def main() -> None:
    enter_namespace()
    with Lab() as lab, disk(lab, 'ext4', 16 * MIB) as stick:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        excludes_the_largest(lab, anna, bob, stick)
        size = shutil.disk_usage(stick).free * 6 // 10
        for name in 'first', 'second':
            share(lab, anna, name, size)
        catches_up(lab, bob, 'first', stick, 'a disk that is smaller than the reserve is used')
        bob.do('remove club first')
        catches_up(lab, bob, 'second', stick, 'what was kept for an undo gives way')

        share(lab, anna, 'large', size)
        bob.do('follow club --into ' + stick)
        wait_for(lambda: 'is needed' in (bob.do('follows')[0]['reason'] or ''), 'the reason')
        share(lab, anna, 'small', 2 * MIB)
        wait_for(lambda: os.path.exists(stick + '/small'), 'what fits')
        numbers = itertools.count()

        def is_held_back() -> bool:
            name = 'larger%d' % next(numbers)
            share(lab, anna, name, size + 1)
            wait_for(lambda: (bob.transfer(name) or {}).get('cause') == 'disk_full', name)
            return not os.path.exists(Staging(os.path.join(stick, name)))
        wait_for(is_held_back, 'a larger one to wait without a file')
        bob.stop()


run(main)
