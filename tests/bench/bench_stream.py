#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""How soon a range begins in a film that is not here: 1 GiB in pieces of 16 MiB, from a
holder with 5 Mbit/s and 20 ms. Needs root, like netlab.py."""
import os
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(__file__), '..', 'system/lib'))
import goals  # noqa: E402
import netlab  # noqa: E402
from clientlib import Lab, run, wait_for  # noqa: E402
from samples import write_random  # noqa: E402
from streamlib import request  # noqa: E402

M = 1024 * 1024


def play(url: str, first: int) -> float:
    """Seconds until the first byte; then it plays on, so that the line is full."""
    began = time.monotonic()
    with request(url, first) as response:
        response.read(1)
        waited = time.monotonic() - began
        response.read(2 * M)
        print('at %4d MiB: begins after %.2f s, then %.1f Mbit/s' % (
            first // M, waited, 2 * M * 8e-6 / (time.monotonic() - began - waited)), flush=True)
    return waited


def main() -> None:
    with netlab.Net() as net, Lab(net.host('t')) as lab:
        line = net.host('alice', up=5000, delay=20).use_congestion('cubic')
        alice = lab.member('alice', 'lab', host=line)
        home = net.host('bob')
        bob = lab.member('bob', 'lab', alice, host=home)
        write_random(lab.path('film.mkv'), 1024 * M)
        alice.do('share %s lab 16M' % lab.path('film.mkv'))
        wait_for(lambda: bob.do('list_files lab'), 'the film to be listed')
        url = bob.do('link lab film.mkv --local')['url']
        home.enter()
        goals.at_most('seconds to the first range', play(url, 500 * M + 12345), 2)
        goals.at_most('seconds after a seek, at worst',
                      max(play(url, at * M + 54321) for at in (100, 905, 333, 700, 15)), 2)
    goals.finish()


try:
    run(main)
except SystemExit as end:
    sys.exit(0 if end.code == 77 else end.code)  # netlab has said what is missing
