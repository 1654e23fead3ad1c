#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Tracker and client work on a kernel that lacks getrandom(2). A seccomp filter plays it."""
import ctypes
import errno
import os
import platform
import struct
import sys

from clientlib import Lab, check, make_file, run, sha256

GETRANDOM = {'x86_64': 318, 'aarch64': 278}.get(platform.machine())
PR_SET_SECCOMP, PR_SET_NO_NEW_PRIVS, MODE_FILTER = 22, 38, 2
LOAD, JUMP_IF_EQUAL, RETURN, ERRNO, ALLOW = 0x20, 0x15, 0x06, 0x50000, 0x7fff0000


def remove_getrandom() -> bool:
    """For this process and its children."""
    steps = [(LOAD, 0, 0, 0), (JUMP_IF_EQUAL, 0, 1, GETRANDOM),
             (RETURN, 0, 0, ERRNO | errno.ENOSYS), (RETURN, 0, 0, ALLOW)]
    code = ctypes.create_string_buffer(b''.join(struct.pack('HBBI', *step) for step in steps))
    prctl = ctypes.CDLL(None).prctl
    prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0)
    prctl(PR_SET_SECCOMP, MODE_FILTER, struct.pack('HP', len(steps), ctypes.addressof(code)), 0, 0)
    try:
        os.getrandom(1)
    except OSError:
        return True
    return False


def main() -> None:
    if GETRANDOM is None or not remove_getrandom():
        print('no seccomp filter can remove getrandom here')
        sys.exit(77)
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        anna.do('upload_file %s club' % make_file(lab.path('letter'), 50000))
        bob.do('get club letter')
        check(sha256(bob.home + '/letter') == sha256(lab.path('letter')), 'a file arrives')


run(main)
