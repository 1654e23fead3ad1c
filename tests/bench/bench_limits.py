#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Speed limits over ten seconds: each transfer within 5 % of its share, and no
second with more than a quarter above the limit. The argument is the smallest
share, in KiB a second."""
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(__file__), '../system/lib'))
import netlab
from clientlib import Lab, check, run
from limitlib import K, M, begin, cases, rates, share


def on_a_full_line():
    """Priorities where nobody has set a limit."""
    with netlab.Net() as net, Lab(net.host('t')) as lab:
        alice = lab.member('alice', 'lab', host=net.host('alice', up=8000, delay=20))
        bob = lab.member('bob', 'lab', alice, host=net.host('bob'))
        for name in 'ab':
            share(alice, name, 64 * M)
        bob.do('priority lab a 3')
        begin(bob, 'a', 'b')
        rates([bob], 4)
        got, _ = rates([bob], 10)
        ratio = got['bob:a'] / got['bob:b']
        check(2.7 < ratio < 3.3, '3 : 1 on a full line gives %.2f : 1' % ratio)
        check(bob.do('why lab a')['cause'] == 'none', 'the line is no cause')


def main():
    worst = burst = 0
    with Lab() as lab:
        for what, takers, wanted in cases(lab, K * int((sys.argv + [256])[1])):
            rates(takers, 4)  # what was asked for before still comes
            got, peak = rates(takers, 10)
            limit = sum(wanted.values())
            errors = [got[key] / wanted[key] - 1 for key in wanted]
            print('%-32s %5d KiB/s %+.1f %%, shares %s, best second %+.0f %%' % (
                what, limit / K, 100 * (sum(got.values()) / limit - 1),
                ' '.join('%+.1f' % (100 * e) for e in errors),
                100 * (peak / limit - 1)), flush=True)
            worst = max(worst, *map(abs, errors))
            burst = max(burst, peak / limit - 1)
    check(worst <= 0.05, 'all are within 5 %')
    check(burst <= 0.25, 'there is no burst')
    if os.geteuid() == 0:
        on_a_full_line()


run(main)
