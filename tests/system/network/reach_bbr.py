#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""After hole punching the giver's kernel knows the whole round trip, by which BBR
sizes its window. Load can only lengthen a round trip."""
import re

import clientlib
import netlab
from clientlib import Failure, Lab, check, make_file

ROUND_TRIP = 100  # milliseconds


def home(net, name):
    router = net.router('r' + name, delay=ROUND_TRIP // 4)
    return router, net.host(name, behind=router).without_ipv6()


def main():
    with netlab.Net() as net, Lab(net.host('t')) as lab:
        (_, here), (router, there) = home(net, 'a'), home(net, 'b')
        try:
            here.run('sysctl', '-qw', 'net.ipv4.tcp_congestion_control=bbr')
        except Failure:
            netlab.skip('this kernel does not offer BBR')
        alice = lab.member('alice', 'lab', host=here)
        bob = lab.member('bob', 'lab', alice, host=there)
        alice.do('upload_file %s lab' % make_file(lab.path('film'), 8 << 20))
        bob.do('limit down 16K')
        bob.send('download_file lab film')

        def round_trips():
            said = here.run('ss', '-Htni', 'state', 'established', 'dst', router.address)
            return re.findall(r'bytes_acked:\d{5,}.* minrtt:(\d+)', said)
        least = min(map(int, clientlib.wait_for(round_trips, 'a block on the direct way')))
        check(least >= 0.9 * ROUND_TRIP, 'the shortest round trip is %d ms' % least)
        bob.kill()


clientlib.run(main)
