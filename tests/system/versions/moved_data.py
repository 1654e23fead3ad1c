#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Data that several edits have moved within a file is not sent again, however the update comes."""
import os
import random
from pathlib import Path

from clientlib import Client, Lab, run, wait_for
from releaselib import release_build

BLOCK, MIB, EDITS = 1 << 14, 1 << 20, 5
dice = random.Random(1)


def edited(data: bytes) -> bytes:
    for i in range(EDITS, 0, -1):
        at = i * len(data) // (EDITS + 2) + dice.randrange(5000)
        data = data[:at] + dice.randbytes(dice.randrange(900)) + data[at + dice.randrange(3000):]
    return data


def save(lab: Lab, path: Path, data: bytes) -> None:
    path.parent.mkdir(exist_ok=True)
    Path(lab.path('saving')).write_bytes(data)
    os.rename(lab.path('saving'), path)


def arrives(bob: Client, name: str, files: dict[str, bytes], blocks: int, what: str) -> None:
    """At most `blocks` of `files`, which are all of the item, were downloaded."""
    def is_there() -> bool:
        row = bob.transfer(name)
        return row is not None and row['state'] != 'downloading' and all(
            Path(bob.home, path).exists() and Path(bob.home, path).read_bytes() == data
            for path, data in files.items())
    wait_for(is_there, what)
    least = sum(map(len, files.values())) - blocks * BLOCK
    wait_for(lambda: bob.transfer(name)['reused'] >= least, 'the reuse of ' + what)
    print('ok: ' + what)


def single_files(lab: Lab, anna: Client, bob: Client) -> None:
    """With pieces of one block, of many, and longer than the file."""
    for name, size, piece in ('short', 6 * MIB, '16K'), ('usual', MIB, '64K'), ('long', MIB, '4M'):
        data = dice.randbytes(size + 7)
        for blocks in size, 2 * EDITS:
            data = edited(data)
            save(lab, Path(lab.path(name)), data)
            anna.do('upload_file %s lab %s' % (lab.path(name), piece))
            bob.do('download_file lab %s %s' % (name, Path(bob.home, name)))
            arrives(bob, name, {name: data}, blocks, 'get with %s pieces' % name)
    bob.do('follow lab usual --into ' + bob.home)
    data = edited(Path(lab.path('usual')).read_bytes())
    save(lab, Path(lab.path('usual')), data)
    anna.do('upload_file %s lab' % lab.path('usual'))
    arrives(bob, 'usual', {'usual': data}, 2 * EDITS, 'a followed file')


def folder(lab: Lab, anna: Client, bob: Client) -> None:
    """More files than there can be requests, of which one is rewritten and two are equal."""
    files = {'box/%d' % i: dice.randbytes(25 * BLOCK + i) for i in range(70)}
    for is_first in True, False:
        files = {name: data[700:200000] + b'new' + data[200000:] + b'end'
                 for name, data in files.items()}
        files['box/0'] = dice.randbytes(25 * BLOCK)
        files['box/1'] = files['box/2']
        for name, data in files.items():
            save(lab, Path(lab.path(name)), data)
        anna.do('upload_file %s lab' % lab.path('box'))
        if is_first:
            bob.do('download_file lab box %s/' % bob.home)
            bob.do('follow lab box --into ' + bob.home)
    arrives(bob, 'box', files, 25 + 3 * len(files), 'a followed folder')


def served(lab: Lab, anna: Client, bob: Client) -> None:
    path, data = Path(lab.path('served', 'log')), dice.randbytes(MIB)
    save(lab, path, data)
    anna.do('serve %s lab' % path.parent)
    wait_for(lambda: bob.ask('download_file lab log %s/log' % bob.home)['ok'], 'the first version')
    data = edited(data)
    save(lab, path, data)
    wait_for(lambda: any(row['size'] == len(data) for row in bob.do('list_files lab')), 'the next')
    bob.do('download_file lab log %s/log' % bob.home)
    arrives(bob, 'log', {'log': data}, 2 * EDITS, 'a served file')


def old_seeder(lab: Lab, anna: Client, bob: Client) -> None:
    """The sums of the last release are understood."""
    otto = lab.member('otto', 'lab', anna, build=release_build())
    data = dice.randbytes(2 * MIB)
    for blocks in 2 * MIB, 4:
        data = b'tag' + data[:MIB // 2] + b'more' + data[MIB // 2:]
        save(lab, Path(lab.path('older')), data)
        otto.do('upload_file %s lab' % lab.path('older'))
        bob.do('download_file lab older %s/older' % bob.home)
        arrives(bob, 'older', {'older': data}, blocks, 'from the last release')


def main() -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'lab')
        bob = lab.member('bob', 'lab', anna)
        for part in single_files, folder, served, old_seeder:
            part(lab, anna, bob)


run(main)
