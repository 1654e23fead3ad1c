#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A growing folder gets longer pieces, also while one of its files cannot be read. Its old files
are neither hashed nor sent again."""
import os

from clientlib import Lab, allow_inspection, check, restart_without_privileges, run
from placelib import bytes_read, fill, listed, tree
from publishlib import check_download

LARGE = (24 << 20) + 1
SIZES = {'large': LARGE, 'some': 300000, 'block': 16384, 'few': 40000, 'one': 65536,
         'two': 65537, 'empty': 0}


def main() -> None:
    allow_inspection()
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        top = fill(lab.path('photos'), SIZES)
        anna.do('upload_file %s club 16K' % top)
        if not restart_without_privileges(anna):
            return
        bob.do('download_file club photos')
        fill(top, {'added': 200000})
        read = bytes_read(anna)
        anna.do('upload_file %s club 64K' % top)
        check(bytes_read(anna) - read < LARGE // 2, 'a larger piece size hashes only what is new')
        inode = os.stat(bob.home + '/photos/large').st_ino
        row, = bob.do('download_file club photos')
        check(row['piece_length'] == 65536 and tree(row['path']) == tree(top)
              and row['total_down'] < LARGE // 2
              and os.stat(row['path'] + '/large').st_ino == inode, 'bob keeps the old files')
        bob.do('forget club photos')
        check_download(lab.member('new', 'club', anna), top)
        check('corrupt' not in anna.log(), 'the leaves have moved to their new places')

        top = fill(lab.path('films'), {'closed': 300000, 'film': 1})
        anna.do('upload_file %s club 16K' % top)
        os.chmod(top + '/closed', 0)
        os.truncate(top + '/film', 129 << 20)
        anna.ask('upload_file %s club' % top)  # it fails if permissions hold for it
        anna.do('list')
        row = listed(bob)['films']
        check((row['piece_length'], row['files']) == (128 << 10, 2),
              'past 8,192 pieces they get longer, and an unreadable file keeps its entry')


run(main)
