#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A damaged copy gives its intact pieces."""
import os
from typing import Iterable

from clientlib import Client, Lab, check, make_file, run, sha256

MIB = 1 << 20
BLOCK = 16384


def flip(path: str, offsets: Iterable[int]) -> None:
    with open(path, 'r+b') as f:
        for offset in offsets:
            byte = os.pread(f.fileno(), 1, offset)
            os.pwrite(f.fileno(), bytes([byte[0] ^ 0xff]), offset)


def intact_pieces_are_given(lab: Lab, alice: Client, bob: Client, carol: Client) -> None:
    os.mkdir(lab.path('archive'))
    source = make_file(lab.path('archive', 'film'), 8 * MIB)
    alice.do('serve %s club' % lab.path('archive'))
    bob.do('download_file club film')
    flip(bob.home + '/film', range(MIB, 4 * MIB, BLOCK))
    carol.do('download_file club film')
    check(sha256(carol.home + '/film') == sha256(source), 'the copy is right')
    givers = [row.get('from') for row in carol.do('pieces club film')]
    eighth = len(givers) // 8
    check(set(givers[eighth:4 * eighth]) == {'alice'}, 'the origin gives the damaged pieces')
    check('bob' in givers, 'the damaged holder gives others, though it learns of it only now')
    check('bad data' not in carol.log(), 'and no bad byte')


def main() -> None:
    with Lab() as lab:
        alice = lab.member('alice', 'club')
        bob = lab.member('bob', 'club', alice)
        carol = lab.member('carol', 'club', alice)
        intact_pieces_are_given(lab, alice, bob, carol)


run(main)
