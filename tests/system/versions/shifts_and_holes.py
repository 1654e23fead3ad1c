#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Bytes that an insertion or a cut has moved do not travel, nor do the holes of a sparse file.
Holes are not even read."""
import random
import subprocess
from pathlib import Path

from clientlib import Client, Lab, allow_inspection, check, run, wait_for

BLOCK, MIB = 1 << 14, 1 << 20


def received(client: Client) -> int:
    return sum(row['total_down'] for row in client.do('traffic')
               if row['span'] == 'day' and not row['user'])


def bytes_read(client: Client) -> int:
    return int(Path('/proc/%d/io' % client.process.pid).read_text().split()[1])


def holes_are_not_read(lab: Lab, anna: Client, bob: Client) -> None:
    source, copy = Path(lab.path('disk')), Path(bob.home, 'disk')
    with source.open('wb') as f:
        f.truncate(256 * MIB + 5)
        f.seek(100 * MIB - 3)
        f.write(b'across two blocks')
    kind = subprocess.check_output(['stat', '-f', '-c', '%T', source], text=True).strip()
    asks = kind in ('ext2/ext3', 'xfs', 'btrfs', 'tmpfs', 'overlayfs')
    for client, line in ((anna, 'upload_file %s lab' % source), (anna, 'verify lab disk'),
                         (bob, 'download_file lab disk %s' % copy), (bob, 'verify lab disk')):
        before = bytes_read(client)
        client.do(line)
        read = bytes_read(client) - before
        check(read < 16 * MIB or not asks, '%s reads %d bytes' % (line, read))
    check(subprocess.call(['cmp', source, copy]) == 0, 'the copy is equal')


def main() -> None:
    allow_inspection()
    dice = random.Random(1)
    with Lab() as lab:
        anna = lab.member('anna', 'lab')
        bob = lab.member('bob', 'lab', anna)
        allowed = 0

        def carry(what: str, name: str, data: bytes, blocks: int) -> int:
            """Returns the bytes that the copy takes on the disk."""
            nonlocal allowed
            before, copy = received(bob), Path(bob.home, name)
            Path(lab.path(name)).write_bytes(data)
            anna.do('upload_file %s lab 256K' % lab.path(name))
            bob.do('download_file lab %s %s' % (name, copy))
            wait_for(lambda: blocks == 0 or received(bob) > before, 'the traffic to be counted')
            allowed += blocks * BLOCK
            check(copy.read_bytes() == data and received(bob) <= allowed,
                  '%s: %d bytes' % (what, received(bob) - before))
            return copy.stat().st_blocks * 512

        photo = dice.randbytes(MIB + 77)
        carry('the first copy', 'photo', photo, 65)
        for what, at, cut, added, blocks in (('a tag at the front', 20, 0, 2500, 1),
                                             ('a cut in the middle', 500000, 70001, 0, 1),
                                             ('more than a piece in front', 0, 0, 300000, 19)):
            photo = photo[:at] + dice.randbytes(added) + photo[at + cut:]
            carry(what, 'photo', photo, blocks)
        image = dice.randbytes(20000) + bytes(4 * MIB) + b'x' + bytes(4 * MIB)
        for what, name, data, blocks in (('an image', 'image', image, 3),
                                         ('its update', 'image', b'y' + image[1:], 1),
                                         ('only zeros', 'blank', bytes(MIB + 5), 0)):
            check(carry(what, name, data, blocks) < 8 * BLOCK, 'its holes stay holes')
        holes_are_not_read(lab, anna, bob)


run(main)
