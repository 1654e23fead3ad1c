#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Guests add files by a link to a disk that is full, or that was mounted again."""
import os
import subprocess

import clientlib
from clientlib import Client, Lab, check
from link_upload import DATA, create, patch, post, put, share
from placelib import plugged


def full_disk(alice: Client) -> None:
    disk = alice.lab.path('small')
    os.mkdir(disk)
    if subprocess.run(['mount', '-t', 'tmpfs', '-o', 'size=4m', 'tmpfs', disk]).returncode != 0:
        clientlib.skip_part('this user may not mount a tmpfs')
        return
    try:
        top, url = share(alice, 'small')
        check(post(url, 'a', 4100000).status == 507, 'the reserve of the disk is kept')
        upload = create(url, 'a', len(DATA))
        (top / 'filler').write_bytes(bytes(3800000))
        answer = patch(upload, 0, DATA[:1000])
        check(answer.status == 507 and b'disk is full' in answer.body, 'a full disk is named')
        (top / 'filler').unlink()
        check(patch(upload, 0, DATA).status == 204, 'with room it goes on')
        subprocess.run(['mount', '--bind', top / 'Anna', top / 'Anna'], check=True)
        check(put(alice.do('link club small/Anna --upload --local')['url'], 'b', b'b').status
              == 201, 'a folder that is a mount of its own takes files')
    finally:
        subprocess.run(['umount', '-l', disk])


def remounted(alice: Client) -> None:
    """exFAT numbers its inodes in the order in which they are asked for."""
    point = alice.lab.path('stick')
    with plugged(alice.lab, 'exfat', point) as disk:
        top, url = share(alice, 'stick/party')
        put(url, 'Mia/first', b'first')
        before = (top / 'Mia').stat().st_ino
        alice.stop()
        disk.unplug()
        disk.plug(point)
        check((top / 'Mia').stat().st_ino != before, 'a new mount brings another inode number')
        alice.start()
        alice.do('links')
        check(put(url, 'Mia/second', b'second').body == b'Added Mia/second\n'
              and put(url, 'Mia/first', b'first').body.startswith(b'Skipped'),
              'a guest keeps her directory and her files')
        alice.do('remove club party')


def main() -> None:
    with Lab() as lab:
        alice = lab.member('alice', 'club')
        full_disk(alice)
        remounted(alice)


clientlib.run(main)
