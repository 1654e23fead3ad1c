#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A rule knows its disk under another device number, and goes on after a restore to a new one."""
import os
import subprocess

from clientlib import Client, Lab, check, make_file, run, skip_part, wait_for
from folderlib import works
from placelib import enter_namespace, fill, plugged, tree


def reason(bob: Client) -> str:
    return bob.do('follows')[0]['reason'] or ''


def arrives(bob: Client, source: str, copy: str) -> None:
    wait_for(lambda: tree(copy) == tree(source) and bob.do('follows')[0]['pending'] == 0, copy)


def xfs_devices(lab: Lab, name: str, count: int) -> list:
    image = make_file(lab.path(name), 0)
    os.truncate(image, 512 << 20)
    if not works('mkfs.xfs', '-q', '-K', image) or not works('losetup', '-f'):
        return []
    return [subprocess.check_output(['losetup', '-f', '--show', image], text=True).strip()
            for _ in range(count)]


def device_number(lab: Lab, anna: Client, bob: Client) -> None:
    point, top = lab.path('point'), lab.path('top')
    devices = xfs_devices(lab, 'ours', 2) + xfs_devices(lab, 'other', 1)
    os.mkdir(point)
    try:
        if not devices or not works('mount', devices[0], point):
            skip_part('no XFS can be mounted here')
            return
        bob.do('follow club --into %s/into' % point)
        for device in devices[1:]:
            bob.stop()
            check(works('umount', point) and works('mount', device, point), 'it is mounted anew')
            bob.start()
            anna.do('upload_file %s club' % fill(top if device == devices[1] else top + '2',
                                                 {'a': 10}))
            if device == devices[1]:
                arrives(bob, top, point + '/into/top')
        wait_for(lambda: 'another disk' in reason(bob), 'another XFS disk to be noticed')
    finally:
        works('umount', '-l', point)
        works('losetup', '-d', *devices)


def main() -> None:
    enter_namespace()
    for part in (device_number,):
        with Lab() as lab:
            anna = lab.member('anna', 'club')
            part(lab, anna, lab.member('bob', 'club', anna))


run(main)
