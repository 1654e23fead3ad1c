#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""`verify` notices missing empty files and links, although they have no pieces."""
import os

from clientlib import Lab, check, run
from placelib import fill


def main() -> None:
    with Lab() as lab:
        alice = lab.member('alice', 'club')
        bob = lab.member('bob', 'club', alice)
        top = fill(lab.path('code'), {'main': 100, 'lib/empty': 0, 'other': 0})
        os.symlink('./main', top + '/link')
        alice.do('upload_file %s club' % top)
        alice.do('verify club code')
        bob.do('download_file club code --only main')
        bob.do('verify club code')
        bob.do('download_file club code')
        bob.do('download_file club code %s/' % lab.path('backup'))
        for copy in bob.home + '/code', lab.path('backup/code'):
            verify = 'verify club code --at ' + copy
            for name in 'lib/empty', 'link':
                for replace in None, os.mkdir, lambda path: os.symlink('other', path):
                    os.remove(os.path.join(copy, name))
                    if replace:
                        replace(os.path.join(copy, name))
                    check(name in bob.refused(verify, 'verify'), 'verify names ' + name)
                    bob.do(verify + ' --repair')
                    bob.do(verify)
        os.remove(top + '/other')
        for option in '', ' --repair':
            check('share it again' in alice.refused('verify club code' + option, 'verify'),
                  'an original is checked too')
        alice.do('upload_file %s club' % top)
        alice.do('verify club code')


run(main)
