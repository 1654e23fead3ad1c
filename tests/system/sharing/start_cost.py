#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A start with many served files does not rewrite their stored list, however late the tracker."""
import os

from clientlib import NO_TIMEOUTS, Client, Lab, allow_inspection, check, run, wait_for
from costlib import counter, late_tracker, write_photos
from placelib import listed

FILES = 5200  # more than GROUPFILES_LARGE
# ThreadSanitizer writes a file of its own at each start.
SANITIZER_BYTES = 512 * 1024 if os.environ.get('INSTRUMENTED') == '' else 0


def rounds(anna: Client, state: str) -> int:
    return sum('filelist' in line and line.endswith(state) for line in anna.log().splitlines())


def main() -> None:
    allow_inspection()
    with Lab() as lab:
        anna = lab.member('anna', 'club', options=NO_TIMEOUTS)
        anna.do('serve %s club' % write_photos(lab.path('top'), FILES, FILES))
        wait_for(lambda: sum(row['seeders'] for row in listed(anna).values()) == FILES, 'the list')
        anna.stop()
        anna.prefix = ['env', 'P2P_TRACE=state']
        with late_tracker(lab):
            anna.start()
            wait_for(lambda: rounds(anna, 'syncing'), 'it to ask for the list')
        wait_for(lambda: rounds(anna, 'checking'), 'the list to be taken')
        anna.do('limit down 1M')  # waits for the profile
        written = counter(anna, 'io', 'wchar')
        check(written < 300000 + SANITIZER_BYTES, 'the start has written %d bytes' % written)
        check(len(listed(anna)) == FILES, 'all files are listed')


run(main)
