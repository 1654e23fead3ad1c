# SPDX-License-Identifier: MIT
"""Importing this keeps a Python process on the loopback, except in the network namespaces
that its test made.

The addresses of netlab.py look public. Outside those namespaces they belong to strangers.
The first process of a test records its namespace in the environment; the test made all others.
"""
import _socket  # every Python process loads this file, and socket.py is slow to import
import os
import sys

START = 'P2P_TEST_START_NETWORK'
SO_NETNS_COOKIE = 71
SENDS = 'socket.connect', 'socket.sendto', 'socket.sendmsg'
LOOKUPS = 'socket.getaddrinfo', 'socket.gethostbyname'
REVERSE_LOOKUPS = 'socket.gethostbyaddr', 'socket.getnameinfo'
EVENTS = frozenset(SENDS + LOOKUPS + REVERSE_LOOKUPS)
MAPPED_IPV4 = bytes(10) + b'\xff\xff'


class ForeignHost(Exception):
    """Not an OSError, which tests take for a closed port."""


def namespace_of(sock: _socket.socket) -> str:
    """A socket stays in the namespace where it was created, even if its thread leaves."""
    try:
        return sock.getsockopt(_socket.SOL_SOCKET, SO_NETNS_COOKIE, 8).hex()
    except OSError:  # before Linux 5.14
        return os.readlink('/proc/thread-self/ns/net')


def current_namespace() -> str:
    sock = _socket.socket(_socket.AF_UNIX)
    try:
        return namespace_of(sock)
    finally:
        sock.close()


def parse_ip(host: str) -> bytes | None:
    """Returns 4 or 16 bytes, or None for a name."""
    family = _socket.AF_INET6 if ':' in host else _socket.AF_INET
    try:
        return _socket.inet_pton(family, host.partition('%')[0]).removeprefix(MAPPED_IPV4)
    except OSError:
        return None


def is_loopback(host: str) -> bool:
    """Linux also takes the wildcard address for the loopback."""
    ip = parse_ip(host)
    if ip is None:
        return host in ('', 'localhost')
    return not any(ip) or ip == bytes(15) + b'\1' or (len(ip) == 4 and ip[0] == 127)


def host_of(address: tuple | str | bytes | None) -> str:
    return os.fsdecode((address[0] if isinstance(address, tuple) else address) or '')


def audit(event: str, arguments: tuple) -> None:
    if event not in EVENTS:
        return
    if event in SENDS:
        sock, address = arguments
        if sock.family not in (_socket.AF_INET, _socket.AF_INET6):
            return
        host, namespace = host_of(address), namespace_of(sock)
    else:
        host, namespace = host_of(arguments[0]), current_namespace()
        if event in LOOKUPS and parse_ip(host) is not None:  # no resolver is asked
            return
    if namespace == start and not is_loopback(host):
        raise ForeignHost('%s is not the loopback; enter a netlab.Host first' % host)


start = os.environ.get(START) or current_namespace()
os.environ[START] = start
sys.addaudithook(audit)
