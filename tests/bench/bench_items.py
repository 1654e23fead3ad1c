#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""1,000 files of 16 KiB from one home to another, 100 ms there and back: each as
an item, and all as one directory. Needs root for network namespaces.

    bench_items.py [KBIT...]     the giver's uplink (20000 100000)
"""
import filecmp
import os
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '../system/lib'))
sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '../system/peers'))
import clientlib  # noqa: E402
import goals  # noqa: E402
import netlab  # noqa: E402
from many_items import counts, load_at_once, offer  # noqa: E402


def main():
    with netlab.Net() as net, clientlib.Lab(net.host('t')) as lab:
        home = net.router('home', delay=25)
        flat = net.host('b', behind=net.router('flat', delay=25))
        alice = lab.member('alice', 'lab', host=net.host('a', behind=home).use_congestion('cubic'))
        source, names = offer(alice, 1000)
        alice.do('upload_file %s lab' % source)
        for kbit in map(int, sys.argv[1:] or (20000, 100000)):
            home.cable(up=kbit)
            seconds = []
            for wanted, place in (['many'], 'many'), (names, ''):
                bob = lab.member('bob%d' % len(lab.clients), 'lab', alice, host=flat)
                bob.do('list_files lab')
                start = time.monotonic()
                load_at_once(bob, wanted)
                seconds.append(time.monotonic() - start)
                print('%d kbit/s, %4d items: %5.1f s, %.2f x; %d meeting, %d handshake'
                      % (kbit, len(wanted), seconds[-1], seconds[-1] / seconds[0],
                         *counts(bob)), flush=True)
                if filecmp.cmpfiles(source, os.path.join(bob.home, place), names,
                                    False)[0] != names:
                    raise clientlib.Failure('the files differ')
                bob.stop()
            goals.at_most('time of items against a directory at %d kbit/s' % kbit,
                          seconds[1] / seconds[0], 1.5)
    goals.finish()


try:
    clientlib.run(main)
except SystemExit as end:
    sys.exit(0 if end.code == 77 else end.code)
