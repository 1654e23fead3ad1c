#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The tests' own HTTP clients refuse other hosts, except inside a namespace of netlab.py."""
from concurrent.futures import ThreadPoolExecutor
from typing import Callable
from unittest.mock import Mock, patch

import linklib
import netlab
import samplelib
import streamlib
from clientlib import check, run
from ownnet import ForeignHost

CLIENTS = (linklib.get, linklib.begin, linklib.rows, streamlib.request,
           lambda url: linklib.crowd(url, 1), lambda url: linklib.try_get({'url': url}, ''),
           lambda url: samplelib.send_upload(url, 0, 1, b'x'))
OTHERS = '192.0.2.1', '[2001:db8::1]', 'host.invalid', '127.0.0.1.invalid', 'localhost.invalid'


class Attempt(Exception):
    pass


def is_let_through(client: Callable[[str], object], host: str) -> bool:
    try:
        client('https://%s:1/x' % host)
    except ForeignHost:
        return False
    except Attempt:
        return True
    raise AssertionError('it neither refused nor tried')


def verdicts(*hosts: str) -> set[bool]:
    return {is_let_through(client, host) for client in CLIENTS for host in hosts}


# Nothing leaves this process, even if the guard is broken.
@patch('socket.socket.connect', Mock(side_effect=Attempt))
@patch('socket.getaddrinfo', Mock(side_effect=Attempt))
def main() -> None:
    check(verdicts('127.0.0.1', '127.0.0.9', '[::1]', 'localhost') == {True}, 'the loopback')
    check(verdicts(*OTHERS) == {False}, 'nothing else')
    with netlab.Net() as net, ThreadPoolExecutor(1) as thread:
        thread.submit(net.host('guest').enter).result()
        check(thread.submit(verdicts, *OTHERS).result() == {True}, 'any host inside a namespace')
        check(verdicts(*OTHERS) == {False}, 'but only for the thread that has entered it')


run(main)
