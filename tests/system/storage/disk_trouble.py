#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A disk that cannot be read or written to is told as what it is, and never as
data that is bad: people delete what they are told is bad. Needs mounts of its
own; else it is skipped."""
import os
import subprocess
import sys

from clientlib import Lab, check, make_file, run, wait_for

SIZE = 3 * 1024 * 1024
MOUNT = '/bin/mount' if os.path.exists('/bin/mount') else 'mount'


def mount(*words):
    return subprocess.run([MOUNT] + list(words), stdout=subprocess.DEVNULL,
                          stderr=subprocess.DEVNULL).returncode == 0


def unmount(place):
    subprocess.run(['umount', '-l', place], stderr=subprocess.DEVNULL)


def failing_read(lab, giver, path):
    """The memory of a process cannot be read at its beginning."""
    if not mount('--bind', '/proc/%d/mem' % os.getpid(), path):
        print('only root can mount a file over another')
        sys.exit(77)
    try:
        why = giver.refused('verify club data.bin', 'io')
        check('cannot read' in why and 'remove' not in why,
              'the failure is told, not the file blamed: ' + why)
        check('nothing is deleted' in giver.transfer('data.bin')['reason'],
              'the list says the same')
    finally:
        unmount(path)
    giver.do('verify club data.bin')
    row = wait_for(lambda: (lambda r: r['state'] == 'sharing' and r)(
        giver.transfer('data.bin')), 'it to be shared')
    check(row['reason'] is None, 'all is well when the disk is back')


def read_only(lab, taker):
    place = lab.path('fixed')
    os.mkdir(place)
    check(mount('-t', 'tmpfs', '-o', 'ro', 'tmpfs', place), 'a read-only disk')
    try:
        why = taker.refused('download_file club data.bin %s/' % place,
                            'read_only')
        check('ead-only' in why and 'another path' in why, why)
    finally:
        unmount(place)
    taker.do('download_file club data.bin')


def main():
    with Lab() as lab:
        path = make_file(lab.path('data.bin'), SIZE)
        giver = lab.member('giver', 'club')
        taker = lab.member('taker', 'club', giver)
        giver.do('upload_file %s club' % path)
        failing_read(lab, giver, path)
        read_only(lab, taker)


run(main)
