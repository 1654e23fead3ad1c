# SPDX-License-Identifier: MIT
"""dhtnodes.py ADDRESS...: a libtorrent node of the DHT at port 6881 of each address.
meetlib.py runs it in a namespace. It prints "ready" when the nodes know each other,
and ends with its input. Each line of that is the address of a further node."""
import os
import random
import sys
import time

import libtorrent as lt

PORT = 6881
INTRODUCED = 24  # nodes that each one is told of
BUCKET = 8


def start(address):
    """libtorrent's defences stay on: one node of a /24, and 5 packets a second from one."""
    return lt.session({
        'listen_interfaces': '%s:%d' % (address, PORT), 'enable_dht': True,
        'dht_bootstrap_nodes': '', 'enable_lsd': False, 'enable_upnp': False,
        'enable_natpmp': False, 'enable_ip_notifier': False, 'aio_threads': 1,
        'hashing_threads': 0, 'tick_interval': 1000, 'alert_mask': 0,
        'dht_ignore_dark_internet': False})  # which 11.0.0.0/8 is to it


def known(node):
    """How many nodes its routing table has."""
    node.post_dht_stats()
    while node.wait_for_alert(1000):
        for alert in node.pop_alerts():
            if isinstance(alert, lt.dht_stats_alert):
                return sum(bucket['num_nodes'] for bucket in alert.routing_table)
    return 0


def main(addresses):
    chance = random.Random(1)
    nodes = {address: start(address) for address in addresses}
    while not all(node.is_dht_running() for node in nodes.values()):
        time.sleep(0.02)
    lonely = addresses
    while lonely:
        for address in lonely:
            others = [other for other in addresses if other != address]
            for other in chance.sample(others, min(INTRODUCED, len(others))):
                nodes[address].add_dht_node((other, PORT))
        time.sleep(0.3)
        lonely = [a for a in lonely if known(nodes[a]) < min(BUCKET, len(addresses) - 1)]
    print('ready', flush=True)
    for line in sys.stdin:
        for node in nodes.values():
            node.add_dht_node((line.strip(), PORT))
    os._exit(0)  # each session would take its time


main(sys.argv[1:])
