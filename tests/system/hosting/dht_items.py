#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""libtorrent reads an item that our DHT client wrote, and the client reads libtorrent's."""
import hashlib
import os
import subprocess
import sys

import meetlib
from clientlib import BUILD, DEADLINE, check, run

TOOL = os.path.abspath(os.path.join(BUILD, 'tests/lib/dht_tool'))
LONG = 'x' * 990

# It writes, and reads after a line of input. Later it would wait long for the tool's sockets,
# which nodes list though they never answer.
LIBTORRENT = '''
import os, sys
import libtorrent as lt
own, first, key, private = sys.argv[1:]
node = lt.session({
    'listen_interfaces': own + ':6881', 'dht_bootstrap_nodes': first + ':6881',
    'enable_lsd': False, 'enable_upnp': False, 'enable_natpmp': False,
    'dht_ignore_dark_internet': False, 'alert_mask': lt.alert.category_t.dht_notification})
while node.wait_for_alert(120000):
    for alert in node.pop_alerts():
        if isinstance(alert, lt.dht_bootstrap_alert):
            node.dht_put_mutable_item(bytes.fromhex(private), bytes.fromhex(key), 'hello ', '')
        elif isinstance(alert, lt.dht_put_alert):
            print(alert.num_success, flush=True)
            sys.stdin.readline()
            node.dht_get_mutable_item(bytes.fromhex(key), '')
        elif isinstance(alert, lt.dht_mutable_item_alert) and (alert.seq > 1 or
                                                               alert.authoritative):
            print(alert.seq, alert.item['value'].decode(), flush=True)
            os._exit(0)
'''


def expanded_key():
    """The tool's seed in libtorrent's form (RFC 8032, 5.1.5)."""
    key = bytearray(hashlib.sha512(bytes(32)).digest())
    key[0] &= 248
    key[31] = key[31] & 63 | 64
    return key.hex()


def main():
    with meetlib.Internet() as net:
        dht = net.dht(12)
        first = dht.addresses[0]
        plain, strict = net.home('alice', 'plain'), net.home('bob', 'random')

        def tool(home, *text):
            return home.run(TOOL, first, '6881', *text, timeout=DEADLINE).splitlines()

        key, outside = tool(plain)
        check(outside.startswith('outside 11.') and outside.endswith(' fixed'),
              'the nodes tell the public address')
        with subprocess.Popen(
                dht.host.prefix + [sys.executable, '-c', LIBTORRENT, dht.add_address(), first,
                                   key.split()[1], expanded_key()],
                stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as other:
            check(int(other.stdout.readline()) > 0, 'libtorrent writes an item')
            said = tool(strict, LONG)
            check(said[1] == 'found 1 hello ', 'the client reads it')
            check(said[2].endswith(' random'), 'it learns that its ports are random')
            check(said.count('stored') >= 8, 'it adds to the item, up to the greatest size')
            read = other.communicate('\n', DEADLINE)[0]
        check(read == '2 hello %s\n' % LONG, 'libtorrent reads that')


run(main)
