#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A shared directory arrives as it was: with links, empty directories and
programs. What leads out of it is left out and named; the rest is shared."""
import os
import re
import stat

from clientlib import Lab, check, make_file, run, sha256


def picture(top):
    """Every name below `top` and what it is."""
    seen = {}
    for here, directories, files in os.walk(top):
        for name in directories + files:
            path = os.path.join(here, name)
            mode = os.lstat(path).st_mode
            if stat.S_ISLNK(mode):
                what = 'link to ' + os.readlink(path)
            elif stat.S_ISDIR(mode):
                what = 'directory'
            else:
                what = 'file %s %s' % (sha256(path), bool(mode & 0o100))
            seen[os.path.relpath(path, top)] = what
    return seen


def main():
    with Lab() as lab:
        top = lab.path('stuff')
        for name in ('bin', 'lib/deep', 'empty/inner', 'lib/none'):
            os.makedirs(os.path.join(top, name))
        make_file(top + '/lib/libx.so.1.2', 300000, 1)
        make_file(top + '/bin/run', 5000, 2)
        make_file(top + '/notes', 0)
        os.chmod(top + '/bin/run', 0o755)
        for text, name in (('libx.so.1', 'lib/libx.so'),
                           ('libx.so.1.2', 'lib/libx.so.1'),
                           ('../../bin', 'lib/deep/programs'),
                           ('lib/deep/programs/run', 'run'),
                           ('round', 'round')):
            os.symlink(text, os.path.join(top, name))
        want = picture(top)
        os.symlink('/etc/passwd', top + '/bin/users')
        os.symlink('../../outside', top + '/lib/out')

        giver = lab.member('giver', 'club')
        taker = lab.member('taker', 'club', giver)
        giver.do('upload_file %s club' % top)
        check(re.search(r'Left out: bin/users .* and others, 2 in all',
                        giver.log()),
              'links to elsewhere are left out, one is named first')
        taker.do('download_file club stuff')
        got = picture(taker.home + '/stuff')
        check(got == want, 'the copy is the same: %s' %
              sorted(set(got.items()) ^ set(want.items())))

        # A new start finds it complete, and deleting leaves nothing behind.
        taker.stop()
        taker.start()
        check(taker.transfer('stuff')['state'] == 'sharing', 'shared on')
        taker.do('remove club stuff')
        check(os.listdir(taker.home) == [], 'nothing is left: %s' %
              os.listdir(taker.home))


run(main)
