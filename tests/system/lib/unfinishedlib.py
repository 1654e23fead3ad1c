# SPDX-License-Identifier: MIT
"""The items of tests/data/case-unfinished.tar.xz, for its maker and its test."""
import os

from clientlib import Client

PIECE = 16384
HALF = 4 * PIECE
SMALL = 'changes', 'clash', 'deleted', 'edited', 'same'  # less than a piece together
FILES = 'file', 'single', 'ordered'
FIRST = 'file', 'folder', 'extended'  # all that 0.1 can do
UPDATES = 'album', 'paused', 'single', 'followed', 'chosen', 'midway', 'skipping', 'moving'
ITEMS = *FIRST, *UPDATES, 'placed', 'overtaken', 'repaired', 'blocked', 'ordered'
CLASHES = 'album/clash', 'paused/clash', 'followed/clash', 'single'  # both have changed them
# The release and the items of each downloader. No file blocks a download of 0.3.
TAKERS = {'bob': ('0.1', FIRST), 'carol': ('0.2', ITEMS),
          'dave': ('0.3', tuple(item for item in ITEMS if item != 'blocked'))}


def big(item: str) -> str:
    """The file that has the item's first pieces."""
    return item + ('' if item in FILES else '/big')


def swap_tail(author: Client, item: str, tail: bytes) -> bytes:
    """Replace the second half of that file; returns the old one."""
    with open(os.path.join(author.home, big(item)), 'r+b') as f:
        before = f.read()[HALF:]
        f.seek(HALF)
        f.write(tail)
    author.ask('verify club ' + item)
    return before
