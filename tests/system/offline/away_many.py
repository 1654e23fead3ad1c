#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A group of 12 without its tracker (of 50 with the argument "full"): new files are
listed everywhere, over few connections, which end when the tracker is back."""
import sys

import clientlib
from awaylib import crowd, wait_offline
from clientlib import check, wait_for

OUTGOING_MAX = 3


def main() -> None:
    with crowd(50 if sys.argv[1:] == ['full'] else 12) as (lab, members):
        check(not any(one.outgoing() for one in members), 'no talk while the tracker answers')
        lab.tracker.kill()
        wait_offline(*members)
        for giver in members[0], members[2], members[-1]:
            name = 'new-%s.bin' % giver.name
            giver.share(name)
            for one in members:
                one.sees(name)
            print('ok: all %d list %s' % (len(members), name))

        def are_few() -> bool:
            counts = [one.outgoing() for one in members]
            return max(counts) <= OUTGOING_MAX and sum(counts) >= len(members) - 1
        wait_for(are_few, 'at most %d outgoing connections of each' % OUTGOING_MAX)
        lab.tracker.start()
        for one in members:
            wait_for(one.trackers, one.name + ' to find the tracker')
        wait_for(lambda: not any(one.outgoing() for one in members), 'the talks to end')
        print('ok: few connections, and none once the tracker is back')


clientlib.run(main)
