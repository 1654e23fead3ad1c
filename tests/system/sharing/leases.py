#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A file under a file server's lease is shared, sent, verified and updated like any other."""
import contextlib
import fcntl
import os
import signal
import time
from typing import Iterator

from clientlib import Lab, check, make_file, run, wait_for
from placelib import fill, tree


@contextlib.contextmanager
def leased(path: str) -> Iterator[None]:
    """The lease ends a moment after somebody asks for the file."""
    def take() -> bool:
        with contextlib.suppress(BlockingIOError):  # an engine still has it open
            return fcntl.fcntl(f, fcntl.F_SETLEASE, fcntl.F_WRLCK) == 0
        return False

    def release(*_: object) -> None:
        signal.signal(signal.SIGIO, signal.SIG_IGN)
        time.sleep(0.3)
        f.close()
    with open(path, 'rb') as f:
        signal.signal(signal.SIGIO, release)
        wait_for(take, 'a lease')
        yield
        check(f.closed, 'the lease on %s was in the way' % path)


def main() -> None:
    with Lab() as lab:
        alice = lab.member('alice', 'club')
        bob = lab.member('bob', 'club', alice)
        top, copy = fill(lab.path('photos'), {'small': 10, 'large': 100000}), bob.home + '/photos'
        with leased(top + '/large'):
            alice.do('upload_file %s club' % top)
        with leased(top + '/large'):
            bob.do('download_file club photos')
        check(tree(copy) == tree(top), 'it is published and sent')
        with leased(top + '/small'):
            alice.do('verify club photos')
        make_file(top + '/small', 20)
        alice.do('upload_file %s club' % top)
        os.utime(copy + '/small')  # so the update must read it
        with leased(copy + '/small'):
            bob.do('download_file club photos')
        check(tree(copy) == tree(top), 'an update does not take it for an edit')


run(main)
