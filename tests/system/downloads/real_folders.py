#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Folders that nobody tidied go from one member to another, onto ext4 and exFAT. Contents
and dates are equal, and what differs is exactly what the programs reported."""
import os
import shutil
import subprocess
import sys

from clientlib import Lab, check, run
from folderlib import LITTER, compare, disk, make_untidy, reported

SYSTEM = '/usr/share/doc', '/usr/share/zoneinfo'
SOURCE = os.environ.get('srcdir', '.')


def checkout(place: str) -> str:
    """The sources without what is being built among them; with .git where there is one."""
    if os.path.exists(SOURCE + '/.git'):
        subprocess.run(['git', 'clone', '-q', '--no-hardlinks', SOURCE, place], check=True)
    else:
        shutil.copytree(SOURCE + '/src', place)
    return place


def room_for(top: str) -> int:
    return sum(os.lstat(os.path.join(directory, name)).st_size + 32768
               for directory, folders, files in os.walk(top) for name in folders + files)


def main() -> None:
    if not all(map(os.path.isdir, SYSTEM)):
        print('this system lacks one of', *SYSTEM)
        sys.exit(77)
    with Lab() as lab:
        alice = lab.member('alice', 'club')
        bob = lab.member('bob', 'club', alice)
        untidy = make_untidy(lab.path('untidy'))
        shared = {top: alice.do('upload_file %s club' % top, 600)[0]
                  for top in (untidy, *SYSTEM, checkout(lab.path('checkout')))}
        check({one['path']: one['cause'] for one in shared[untidy]['left_out']} ==
              {'build': 'ignored', 'outside': 'outward_link', 'pipe': 'special',
               **{reported(name): 'litter' for name in LITTER}}, 'each cause is named')
        for kind, step in ('ext4', 1), ('exfat', 2):
            with disk(lab, kind, 2 * sum(map(room_for, shared))) as place:
                for top, item in shared.items():
                    row = bob.do('download_file club %s %s/' % (item['name'], place), 600)[0]
                    compare(top, row, '%s on %s' % (item['name'], kind), item['left_out'], step)
                    bob.do('forget club ' + item['name'])


run(main)
