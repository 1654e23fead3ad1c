#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Carol starts without the tracker. Bob, who might know of a removal, takes her call and
says nothing. She gives no block until she has waited for him, and then all."""
import os
import time

import clientlib
import netlab
from clientlib import Client, Lab, check, make_file, wait_for

HOLD = 4  # seconds


def share(one: Client) -> None:
    one.do('upload_file %s lab' % make_file(os.path.join(one.home, one.name), 1000, one.name))
    wait_for(lambda: one.do('whoami')['reach'] == 'open', one.name + ' to be callable')


def main() -> None:
    with netlab.Net() as net, Lab(net.host('t')) as lab:
        bob = lab.member('bob', 'lab', host=net.host('bob'))
        share(bob)
        carol, dave = (lab.member(name, 'lab', bob, host=net.host(name))
                       for name in ('carol', 'dave'))
        share(carol)
        share(dave)
        wait_for(lambda: len(dave.do('list_files lab')) == 3, 'dave to list all')
        carol.stop()
        clientlib.freeze(bob.process)
        lab.tracker.kill()
        wait_for(lambda: 'lost' in dave.log(), 'dave to miss the tracker')

        began = time.monotonic()
        carol.start()
        carol.do('list')
        dave.ask('download_file lab carol')
        wait_for(lambda: os.path.exists(os.path.join(dave.home, 'carol')), 'dave to have it')
        waited = time.monotonic() - began
        check(waited >= HOLD, 'the file came after %.1f s' % waited)
        bob.kill()
        for one in carol, dave:
            one.do('list')  # the last command makes the exit status


clientlib.run(main)
