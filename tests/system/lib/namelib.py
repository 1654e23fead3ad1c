# SPDX-License-Identifier: MIT
"""A folder with names that some disks do not allow."""
import os

from folderlib import DATE

JOINED = 'na\u200cme.txt'
NAMES = ['plain.txt', 'PLAIN.txt', '10:15.wav', 'Vol./a?.txt', 'Vol./b.txt', 'back\\slash',
         'line\nbreak', os.fsdecode(b'Gr\xfc\xdfe.txt'), JOINED, '\u24d0', '\u24b6', 'con',
         '\u8a9e' * 84 + '.7z']
LINK, TARGET = 'latest', 'Vol./a?.txt'


def make_tree(top: str) -> None:
    os.makedirs(top + '/Vol.')
    os.mkdir(top + '/empty:')
    for number, name in enumerate(NAMES):
        with open(os.path.join(top, name), 'w') as f:
            f.write('%s %d\n' % (os.path.basename(top), number) * (1 + 20000 * (number == 2)))
        os.utime(os.path.join(top, name), (DATE, DATE + 2 * number))
    os.symlink(TARGET, os.path.join(top, LINK))
