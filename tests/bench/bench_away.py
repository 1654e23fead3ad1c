#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A group without its tracker: how long members wait, and what they send at rest.

    bench_away.py [MEMBERS [SECONDS]]

The defaults are 50 members and a window of 300 s, which is longer than their longest
pause. Every cable delays by 10 ms. Needs root, like netlab.py.
"""
import contextlib
import os
import statistics
import sys
import time
from collections.abc import Iterator

sys.path.insert(0, os.path.join(os.path.dirname(__file__), '..', 'system/lib'))
import goals  # noqa: E402
from awaylib import Counter, Homes, Member, crowd, homes, wait_offline  # noqa: E402
from clientlib import run, wait_for  # noqa: E402


def report(what: str, began: float, goal: int) -> None:
    goals.at_most(what + ', in seconds', time.monotonic() - began, goal)


def wait_begun(taker: Member, name: str) -> None:
    wait_for(lambda: (taker.transfer(name) or {}).get('have'), 'the first piece')


@contextlib.contextmanager
def founder_off(is_callable: bool) -> Iterator[tuple[Homes, list[Member]]]:
    """Carol and Dave are behind closed routers."""
    with homes() as story:
        friends = [story.friend('bob', is_callable), story.friend('carol'), story.friend('dave')]
        story.alice.share('alice.bin')
        friends[2].sees('alice.bin')
        friends[2].sees('carol.bin')
        story.pull_cable()
        yield story, friends


def one_callable(is_noticed: bool) -> None:
    with founder_off(True) as (_, friends):
        if is_noticed:
            wait_offline(*friends)
        began = time.monotonic()
        friends[2].ask('download_file lab carol.bin')
        wait_begun(friends[2], 'carol.bin')
        report('first piece, one callable member, ' +
               ('tracker known to be away' if is_noticed else 'cable just pulled'), began, 5)


def founder_returns(away_s: int) -> None:
    with founder_off(False) as (story, friends):
        wait_offline(*friends)
        for name in 'alice.bin', 'carol.bin':
            friends[2].refused('download_file lab ' + name, 'no_tracker')
        time.sleep(away_s)
        began = time.monotonic()
        story.plug_cable()
        for name, holder in ('alice.bin', 'the founder'), ('carol.bin', 'an idle member'):
            wait_begun(friends[2], name)
            report('first piece from %s, founder back after %d s' % (holder, away_s), began, 10)


def many(count: int, window_s: int) -> None:
    with crowd(count) as (lab, members):
        counters = [Counter(one.host, 'oifname eth0') for one in members]
        lab.tracker.kill()
        wait_offline(*members)
        began = time.monotonic()
        members[-1].share('new.bin')
        for one in members:
            one.sees('new.bin')
        report('a new file is listed by all %d members' % count, began, 10)
        time.sleep(window_s / 2)
        before = [counter.read('bytes') for counter in counters]
        time.sleep(window_s)
        rates = [(counter.read('bytes') - start) * 60 / window_s
                 for counter, start in zip(counters, before)]
        print('bytes a minute that each sends at rest: median %d, maximum %d\n'
              '  IP packets with their headers, over %d s that begin %d s after the last command'
              % (statistics.median(rates), max(rates), window_s, window_s / 2))
        goals.at_most('bytes a minute at rest', max(rates), 1000)


def main() -> None:
    count = int(sys.argv[1]) if sys.argv[1:] else 50
    window_s = int(sys.argv[2]) if sys.argv[2:] else 300
    one_callable(True)
    one_callable(False)
    founder_returns(window_s // 2)
    many(count, window_s)
    goals.finish()


try:
    run(main)
except SystemExit as end:
    sys.exit(0 if end.code == 77 else end.code)  # netlab has said what is missing
