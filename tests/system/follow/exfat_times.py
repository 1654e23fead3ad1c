#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The changing birth times of exFAT do not make a directory look replaced."""
import os
from pathlib import Path

from clientlib import Client, Lab, check, make_file, run
from samplelib import preload
from statuslib import restart


def plug_in(lab: Lab, member: Client) -> Path:
    stick = Path(lab.path('stick')).resolve()
    stick.mkdir()
    member.prefix = [
        'env', 'LD_PRELOAD=%s %s' % (preload(lab, 'exfat'), os.environ.get('LD_PRELOAD', '')),
        'ASAN_OPTIONS=verify_asan_link_order=0', 'EXFAT=%s' % stick,
        'EXFAT_UNKNOWN=' + lab.path('unknown')]
    restart(member)
    return stick


def processed_files(lab: Lab, anna: Client, bob: Client, data: Path) -> None:
    job = 'follow club --once --into %s' % data
    for number in 1, 2:
        name = 'run%d.h5' % number
        anna.do('share %s club' % make_file(lab.path(name), 2000, number))
        bob.do(job)
        check(os.listdir(data) == [name], 'the job gets only the new file, ' + name)
        (data / name).unlink()
    bob.do(job)
    check(not os.listdir(data), 'and then nothing')


def stored_birth_time(lab: Lab, anna: Client, bob: Client, data: Path) -> None:
    """Release 0.10 stored the directory's birth time, and a swap whenever that had changed."""
    job = 'follow club run1.h5 --once --into %s' % data
    unknown = Path(lab.path('unknown'))
    unknown.touch()
    data.mkdir()
    bob.do(job)
    bob.do(job)
    (data / 'run1.h5').unlink()
    unknown.unlink()
    bob.do(job)
    check(not os.listdir(data), 'a stored birth time brings no processed file back')


def main() -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        stick = plug_in(lab, bob)
        processed_files(lab, anna, bob, stick / 'data')
        stored_birth_time(lab, anna, bob, stick / 'old')


run(main)
