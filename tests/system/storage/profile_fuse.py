#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A profile on FUSE, also one that maps no files, keeps its items over a kill. Needs
bindfs and the right to mount."""
import os
import shutil
import subprocess
import sys

from clientlib import Lab, check, make_file, run, sha256, wait_for


def story(lab):
    anna = lab.member('anna', 'club')
    bob = lab.member('bob', 'club', anna)
    anna.do('upload_file %s club' % make_file(lab.path('hers'), 600000))
    bob.do('upload_file %s club' % make_file(lab.path('his'), 600000, 2))
    anna.do('download_file club his')
    anna.do('remove club his')
    anna.kill()
    check(not os.path.exists(anna.state + '/profile.db-shm'), 'no shared memory is needed')
    anna.start()
    anna.do('undo')
    wait_for(lambda: [row['state'] for row in anna.do('show_downloads')] == ['sharing'] * 2,
             'both items')
    bob.do('download_file club hers')
    check(sha256(bob.home + '/hers') == sha256(lab.path('hers')), 'it shares after a kill')
    anna.stop()
    check('damaged' not in anna.log(), 'and finds no damage')


def main():
    with Lab() as lab:
        for name in 'below', 'anna':
            os.mkdir(lab.path(name), 0o700)
        if shutil.which('bindfs') is None or subprocess.call(
                ['bindfs', '--no-allow-other', '-o', 'direct_io', lab.path('below'),
                 lab.path('anna')]) != 0:
            print('this needs bindfs, and root')
            sys.exit(77)
        try:
            story(lab)
        finally:
            subprocess.run(['fusermount' if os.geteuid() else 'umount',
                            '-uz' if os.geteuid() else '-l', lab.path('anna')], check=False)


run(main)
