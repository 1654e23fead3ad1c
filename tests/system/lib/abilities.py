# SPDX-License-Identifier: MIT
"""What this process may do, found by trying it. The user id does not tell: root in a container
lacks most privileges."""
import ctypes
import functools
import os
import shutil
import subprocess

NOBODY = 65534
PR_SET_DUMPABLE = 4


def works(*words: str) -> bool:
    return shutil.which(words[0]) is not None and subprocess.run(
        words, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL).returncode == 0


@functools.cache
def can_switch_user() -> bool:
    return os.geteuid() != NOBODY and works(
        'setpriv', '--reuid=%d' % NOBODY, '--regid=%d' % NOBODY, '--clear-groups', 'true')


@functools.cache
def can_build_networks() -> bool:
    """Named network namespaces, with tap devices and their own kernel settings."""
    return works('unshare', '--net', '--mount', 'sh', '-ec',
                 'test -w /run; ip tuntap add mode tap; echo 1 >/proc/sys/net/ipv4/ip_forward')


@functools.cache
def can_inspect_protected() -> bool:
    """Trace a process that is not dumpable, and read its files in /proc."""
    libc = ctypes.CDLL(None)
    libc.prctl(PR_SET_DUMPABLE, ctypes.c_ulong(0))
    try:
        return works('cat', '/proc/%d/io' % os.getpid())
    finally:
        libc.prctl(PR_SET_DUMPABLE, ctypes.c_ulong(1))
