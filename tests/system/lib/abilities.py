# SPDX-License-Identifier: MIT
"""What this process may do, found by trying it. The user id does not tell: root in a container
lacks most privileges."""
import ctypes
import functools
import os
import subprocess

NOBODY = 65534
PR_SET_DUMPABLE = 4


def succeeds(*words: str) -> bool:
    try:
        return subprocess.run(words, capture_output=True).returncode == 0
    except OSError:
        return False


@functools.cache
def can_switch_user() -> bool:
    return os.geteuid() != NOBODY and succeeds(
        'setpriv', '--reuid=%d' % NOBODY, '--regid=%d' % NOBODY, '--clear-groups', 'true')


@functools.cache
def can_build_networks() -> bool:
    """Named network namespaces, with tap devices and their own kernel settings."""
    return succeeds('unshare', '--net', '--mount', 'sh', '-ec',
                    'test -w /run; ip tuntap add mode tap; echo 1 >/proc/sys/net/ipv4/ip_forward')


@functools.cache
def can_inspect_protected() -> bool:
    """Trace a process that is not dumpable, and read its files in /proc."""
    libc = ctypes.CDLL(None)
    libc.prctl(PR_SET_DUMPABLE, ctypes.c_ulong(0))
    try:
        return succeeds('cat', '/proc/%d/io' % os.getpid())
    finally:
        libc.prctl(PR_SET_DUMPABLE, ctypes.c_ulong(1))
