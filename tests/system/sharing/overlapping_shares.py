#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Two first shares of one folder are under way together, and one of them asks for a watch."""
import signal
from concurrent.futures import ThreadPoolExecutor

from backloglib import command
from clientlib import Client, Lab, check, freeze, run, wait_for
from placelib import fill, listed
from publishlib import wait_listed


def overlap(lab: Lab, anna: Client, name: str, *options: str) -> None:
    """A frozen tracker holds the first share until the second has been hashed too."""
    top = fill(lab.path(name), {'a': 1, 'b': 2})
    shares = []

    def have_arrived() -> bool:
        return any(one.done() for one in shares) or len(shares) == sum(
            row['name'] == name and row['size'] > 0 for row in anna.do('show_downloads'))

    with ThreadPoolExecutor(len(options)) as pool:
        freeze(lab.tracker.process)
        try:
            for option in options:
                line = 'upload_file %s club %s' % (top, option)
                shares.append(pool.submit(command, lab, anna, line))
                wait_for(have_arrived, 'the share to wait for the tracker')
        finally:
            lab.tracker.process.send_signal(signal.SIGCONT)
    check([one.result().returncode for one in shares] == [0, 0], 'both succeed')
    check(listed(anna)[name]['watched'], name + ': the folder is watched')


def main() -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        for n in range(3):  # either may end first
            overlap(lab, anna, 'first%d' % n, '--watch', '')
            overlap(lab, anna, 'second%d' % n, '', '--watch')
        fill(lab.path('first0'), {'next': 1})
        wait_listed(anna, 'first0', 'next')


run(main)
