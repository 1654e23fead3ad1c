#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The hours of a limit follow /etc/localtime, also when it changes while p2ptui runs."""
import os
import subprocess
import time

from clientlib import Lab, check, run, wait_for
from placelib import enter_namespace


def set_zone(lab: Lab, name: str) -> None:
    """Mounts a copy, because the C library compares the file's inode and date."""
    copy = lab.path(os.path.basename(name))
    subprocess.run(['cp', '-L', '/usr/share/zoneinfo/' + name, copy], check=True)
    subprocess.run(['mount', '--bind', copy, '/etc/localtime'], check=True)


def main() -> None:
    os.environ.pop('TZ', None)
    hour = time.gmtime().tm_hour
    with Lab() as lab:
        set_zone(lab, 'UTC')
        anna = lab.member('anna', 'club')
        anna.do('limit down paused --hours %d-%d' % ((hour + 23) % 24, (hour + 2) % 24))
        check(anna.do('limits')[0]['holds'], 'the pause applies in UTC')
        set_zone(lab, 'Asia/Tokyo')
        wait_for(lambda: not anna.do('limits')[0]['holds'], 'the pause to end in Tokyo')


enter_namespace()
run(main)
