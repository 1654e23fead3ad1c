#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""After a long outage of the founder's or the member's uplink, files flow again by themselves.
The hours pass on the member's clock, which makes his back-off longer than any wait here."""
import concurrent.futures
import os
from pathlib import Path

import meetlib
from clientlib import HomeLab, make_file, run, wait_for
from samplelib import preload


def play(founder, member, offline):
    def send(name):
        founder.do('upload_file %s lab' % make_file(Path(founder.home, name), 1000, name))
        wait_for(Path(member.home, 'in', name).exists, '%s to get %s' % (member.name, name))

    def count_failures():
        return member.log().count('no path to a tracker')

    member.do('join %s bob' % meetlib.found(founder))
    member.do('follow lab --into %s/in' % member.home)
    send('before')
    offline.cable(cable=0)
    failures = wait_for(count_failures, 'a failed attempt')
    os.truncate(member.state + '.jump', 7200)
    wait_for(lambda: count_failures() > failures, 'the long back-off')
    offline.cable(cable=1)
    send('after')
    print('ok: a file arrives after an outage of ' + offline.name)


def main():
    with meetlib.Internet() as net, HomeLab() as lab, \
            concurrent.futures.ThreadPoolExecutor() as pool:
        options, library, plays = net.dht().options + ['-v'], preload(lab, 'clockshift'), []
        for side in 0, 1:
            homes = net.home('ann%d' % side), net.home('bob%d' % side)
            homes[1].prefix += ['env', 'LD_PRELOAD=' + library,
                                'CLOCKJUMP=' + make_file(lab.path(homes[1].name + '.jump'), 0)]
            plays.append(pool.submit(play, *(lab.client(home.name, options, home)
                                             for home in homes), homes[side]))
        for one in plays:
            one.result()


run(main)
