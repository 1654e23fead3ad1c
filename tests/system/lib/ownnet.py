# SPDX-License-Identifier: MIT
"""Keeps a test's connections on the loopback, or inside the network namespaces that it made.

The addresses of netlab.py look public. Outside those namespaces they belong to strangers.
"""
import ipaddress
import os

made: set[int] = set()  # the inodes of those namespaces


class ForeignHost(Exception):
    """Not an OSError, which tests take for a closed port."""


def note_namespace(path: str) -> None:
    made.add(os.stat(path).st_ino)


def is_loopback(host: str) -> bool:
    try:
        return ipaddress.ip_address(host).is_loopback
    except ValueError:  # a name; even looking it up would ask another host
        return host == 'localhost'


def check_host(host: str | None) -> None:
    """Call before connecting, on the same thread: each thread has its own namespace."""
    if not is_loopback(host or '') and os.stat('/proc/thread-self/ns/net').st_ino not in made:
        raise ForeignHost('%s is not the loopback; enter a netlab.Host first' % host)
