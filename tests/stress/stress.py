#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Random concurrent use of the real programs: shells, scripts, TUIs, guests of links, edits and
faults, on four computers with slow disks. A crash, a sanitizer's report or a hang of any process
fails the test, and so does a last download that differs from its original.

A seed fixes the actors' choices but not their timing, so a failure may need several tries.
Start this test with stress.sh. VERBOSE=1 prints the journal as it is written.
"""
import argparse
import os
import signal
import sys
import tempfile

import sandbox
from clientlib import BUILD
from mixes import MIXES, mix_of

HERE = os.path.dirname(os.path.abspath(__file__))
SKIPPED = 77


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog='stress.sh', description=__doc__)
    parser.add_argument('first', nargs='?', type=int, default=0, help='the first seed')
    parser.add_argument('count', nargs='?', type=int, default=1, help='the number of seeds')
    parser.add_argument('seconds', nargs='?', type=int, default=50, help='for each seed')
    parser.add_argument('programs', nargs='?', default=BUILD, type=os.path.abspath,
                        help='the directory of p2ptui and p2p-tracker')
    parser.add_argument('--mix', choices=MIXES, help='the actors; otherwise the seed chooses')
    return parser.parse_args()


def play(seed: int, mix: str, seconds: int, programs: str) -> int:
    with tempfile.TemporaryDirectory(prefix='p2p-test.') as scratch:
        status = sandbox.run(scratch, programs, [HERE + '/play.py', str(seed), mix, str(seconds)])
    if status not in (0, SKIPPED):
        print('FAILED: seed %d; repeat it with: %s/stress.sh %d 1 %d %s --mix %s'
              % (seed, HERE, seed, seconds, programs, mix))
    return status


def main() -> int:
    arguments = parse_arguments()
    if reason := sandbox.missing_ability():
        print('skipped: ' + reason)
        return SKIPPED
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # so that the scratch files go
    statuses = [play(seed, arguments.mix or mix_of(seed), arguments.seconds, arguments.programs)
                for seed in range(arguments.first, arguments.first + arguments.count)]
    print('%d of %d seeds passed' % (statuses.count(0), len(statuses)))
    return 1 if set(statuses) - {0, SKIPPED} else max(statuses)


sys.exit(main())
