#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""libtorrent reads an item that our DHT client wrote, and the client reads libtorrent's."""
import hashlib
import os
import sys

import meetlib
from clientlib import BUILD, DEADLINE, check, run, wait_for

TOOL = os.path.abspath(os.path.join(BUILD, 'tests/lib/dht_tool'))
LONG = 'x' * 990

# Arguments: its address, a first node, the public key, and to write: the private key and a value.
LIBTORRENT = '''
import os, sys, time
import libtorrent as lt
own, first, key, *put = sys.argv[1:]
node = lt.session({
    'listen_interfaces': own + ':6881', 'dht_bootstrap_nodes': first + ':6881',
    'enable_lsd': False, 'enable_upnp': False, 'enable_natpmp': False,
    'dht_ignore_dark_internet': False, 'alert_mask': lt.alert.category_t.dht_notification})
while True:
    node.wait_for_alert(1000)
    for alert in node.pop_alerts():
        if isinstance(alert, lt.dht_bootstrap_alert) and put:
            node.dht_put_mutable_item(bytes.fromhex(put[0]), bytes.fromhex(key), put[1], '')
        elif isinstance(alert, lt.dht_bootstrap_alert):
            node.dht_get_mutable_item(bytes.fromhex(key), '')
        elif isinstance(alert, lt.dht_put_alert):
            os._exit(0 if alert.num_success else 1)
        elif isinstance(alert, lt.dht_mutable_item_alert) and not put:
            print(alert.seq, alert.item['value'].decode(), flush=True)
            if alert.seq > 1 or alert.authoritative:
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

        def libtorrent(*words):
            return dht.host.run(sys.executable, '-c', LIBTORRENT, dht.add_address(), first,
                                *words, timeout=DEADLINE)

        said = tool(plain, 'hello ')
        key = said[0].split()[1]
        check(said.count('stored') >= 8, 'the nodes store an item: %s' % said)
        check(said[1].startswith('outside 11.') and said[1].endswith(' fixed'),
              'they tell the public address')
        said = tool(strict, LONG)
        check(said[1] == 'found 1 hello ' and said.count('stored') >= 8,
              'another home finds it, and adds to it up to the greatest size')
        check(said[2].endswith(' random'), 'it learns that its ports are random')
        check('2 hello ' + LONG in libtorrent(key), 'libtorrent reads the item')
        libtorrent(key, expanded_key(), 'theirs')
        wait_for(lambda: 'found 3 theirs' in tool(plain), "the client to read libtorrent's item")


run(main)
