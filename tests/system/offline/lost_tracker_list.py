#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Bob's profile loses its list of trackers while the tracker is down. His client
then has no tracker session, but Alice still connects to it."""
import os

import clientlib
import netlab
from clientlib import Client, Lab, check, make_file, wait_for

DISCOVERY = ['--set', 'lan.discovery=on']


class ForgetfulLab(Lab):
    names_tracker = True

    def tracker_options(self) -> list[str]:
        return super().tracker_options() if self.names_tracker else []


def holders(client: Client, name: str) -> int:
    """Returns how many connected members have the item."""
    rows = client.ask('list_files lab').get('result') or []
    return sum(row['seeders'] for row in rows if row['name'] == name)


def main() -> None:
    with netlab.Net() as net, ForgetfulLab(net.host('t')) as lab:
        home = net.router('home')
        alice = lab.member('alice', 'lab', options=DISCOVERY, host=net.host('a', behind=home))
        bob = lab.member('bob', 'lab', alice, DISCOVERY, net.host('b', behind=home))
        alice.do('share %s lab' % make_file(os.path.join(alice.home, 'old.bin'), 1000))
        bob.do('get lab old.bin')
        lab.tracker.kill()
        alice.do('share %s lab' % make_file(os.path.join(alice.home, 'new.bin'), 2000))
        wait_for(lambda: holders(bob, 'new.bin') > 0, 'Bob to connect to Alice')
        bob.stop()
        wait_for(lambda: holders(alice, 'old.bin') < 2, 'Alice to notice')

        os.remove(os.path.join(bob.state, 'trackers'))
        lab.names_tracker = False
        bob.start()
        wait_for(lambda: holders(alice, 'old.bin') == 2, 'Alice to connect to Bob again')
        check('no tracker is known' in bob.refused('list_files lab', 'no_tracker'),
              'he is told what is missing')
        check([row['name'] for row in bob.do('list')] == ['old.bin'], 'his client still runs')
        bob.stop()


clientlib.run(main)
