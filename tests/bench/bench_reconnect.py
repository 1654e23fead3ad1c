#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""bench_reconnect.py [PART[=N]...]: does a group behind NAT get connected, and stay so?

  invitations  N (40) first invitations in a slow DHT, each used as soon as it is printed
  address      the next file after the founder gets a new IP address
  outage       the next file after an outage on either side, whose two hours pass on shifted clocks
  outage=N     the same after a real outage of N minutes
  mapped       a first `share` and `join` behind a mapped port, N (7) times beside release 0.10
  idle         the traffic of a founder with a mapped port, on a clock N (20) times as fast

All run in the namespaces of meetlib.py, with the DHT of dhtmodel.py.
"""
import concurrent.futures
import os
import re
import statistics
import subprocess
import sys
import time
from typing import Callable

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '../system/lib'))
import goals  # noqa: E402
import meetlib  # noqa: E402
from clientlib import BUILD, Client, Failure, HomeLab, make_file, run  # noqa: E402
from meetlib import Home, Internet, LargeDht  # noqa: E402
from pagelib import Computer  # noqa: E402
from releaselib import release_build  # noqa: E402
from samplelib import preload  # noqa: E402
from shelllib import converse  # noqa: E402

AT_ONCE = 10
GIVE_UP = 240  # seconds
CHEAP_PASSWORDS = 'LD_LIBRARY_PATH=%s/tests/lib/fake' % os.path.abspath(BUILD)


def person(lab: HomeLab, dht: LargeDht, home: Home, *variables: str) -> Client:
    home.prefix = home.prefix + ['env', CHEAP_PASSWORDS, *variables]
    router = ['--set', 'net.router=on'] if home.kind == 'open' else []
    return lab.client(home.name, ['--set', 'net.dht=always,' + dht.setting, *router], home)


class Pair:
    """A founder, and a member who follows her group and types nothing more."""

    def __init__(self, lab: HomeLab, dht: LargeDht, name: str, kind: str, *variables: str) -> None:
        self.homes = dht.net.home('ann' + name, kind, delay=10), dht.net.home('bob' + name)
        self.founder, self.member = (person(lab, dht, home, *variables) for home in self.homes)

    def connect(self) -> None:
        self.member.do('join %s bob' % meetlib.found(self.founder))
        self.member.do('follow lab --into ' + self.member.home + '/lab')
        if self.time_file('first') >= GIVE_UP:
            raise Failure('the first file does not arrive')

    def time_file(self, name: str) -> float:
        start = time.monotonic()
        self.founder.do('upload_file %s lab'
                        % make_file(os.path.join(self.founder.home, name), 100000, name))
        while (not os.path.exists(os.path.join(self.member.home, 'lab', name))
               and time.monotonic() - start < GIVE_UP):
            time.sleep(0.2)
        return time.monotonic() - start


def invitations(net: Internet, count: int = 40) -> None:
    def works(pair: Pair) -> bool:
        reply = pair.member.ask('join %s bob' % meetlib.found(pair.founder))
        if not reply['ok']:
            print(reply['error']['message'], pair.founder.do('host'))
            pair.member.kill()  # the lab would take its exit status for a fault
        return bool(reply['ok'])

    dht, working = LargeDht(net, rtt=600, sigma=0.5, silent=50), 0
    for first in range(0, count, AT_ONCE):
        with HomeLab() as lab, concurrent.futures.ThreadPoolExecutor(AT_ONCE) as pool:
            working += sum(pool.map(works, [Pair(lab, dht, str(n), 'plain')
                                            for n in range(first, min(first + AT_ONCE, count))]))
    goals.at_least('the count of first invitations that work', working, count)


def address(net: Internet) -> None:
    kinds = 'plain', 'double', 'shift', 'open'
    dht = LargeDht(net)
    for share in 0, 50:
        dht.restart(no_ip=share)
        with HomeLab() as lab, concurrent.futures.ThreadPoolExecutor(AT_ONCE) as pool:
            pairs = [Pair(lab, dht, kind + str(share), kind) for kind in kinds]
            list(pool.map(Pair.connect, pairs))
            time.sleep(20)  # until the first lookups have ended
            for pair in pairs:
                pair.homes[0].renumber()
            for kind, took in zip(kinds, pool.map(lambda pair: pair.time_file('next'), pairs)):
                goals.at_most('the time after a new address (%s router, %d %% omit ip)'
                              % (kind, share), took, 60)


def outage(net: Internet, minutes: int = 0) -> None:
    sides = {'founder': [0], 'member': [1], 'both': [0, 1]}
    cases = [(side, kind) for side in sides for kind in ('plain', 'open')]
    dht = LargeDht(net)
    with HomeLab() as lab, concurrent.futures.ThreadPoolExecutor(AT_ONCE) as pool:
        jump = make_file(lab.path('jump'), 0)
        clock = [] if minutes else ['LD_PRELOAD=' + preload(lab, 'clockshift'), 'CLOCKJUMP=' + jump]
        pairs = [Pair(lab, dht, side + kind, kind, *clock) for side, kind in cases]
        list(pool.map(Pair.connect, pairs))
        cut = [pair.homes[n] for pair, (side, _) in zip(pairs, cases) for n in sides[side]]
        for home in cut:
            home.cable(cable=0)
        time.sleep(60 * minutes or 75)
        if not minutes:
            os.truncate(jump, 7200)
            time.sleep(45)  # for one more attempt, which begins a long back-off
        for home in cut:
            home.cable(cable=1)
        for case, took in zip(cases, pool.map(lambda pair: pair.time_file('next'), pairs)):
            goals.at_most('the time after an outage (%s, %s router)' % case, took, 120)


def time_typed(user: Computer, *words: str) -> tuple[float, str]:
    start = time.monotonic()
    status, said = converse(user.prefix + ['p2ptui', *words], str(user.home), user.environment, {})
    if status != 0:
        raise Failure(said)
    return time.monotonic() - start, said


def share_and_join(dht: LargeDht, homes: list[Home], build: str) -> tuple[float, float]:
    with HomeLab() as lab:
        ann, bob = (Computer(lab, home, build) for home in homes)
        for user in ann, bob:
            user.environment.update(P2PTUI_NET_ROUTER='on', P2PTUI_NET_DHT=dht.setting,
                                    LOGNAME=user.host.name)
        try:
            took, said = time_typed(ann, 'share', make_file(str(ann.home / 'film'), 1000))
            line = re.findall(r'p2p:%s\S+' % homes[0].public, said)[0]
            return took, time_typed(bob, 'join', line)[0]
        finally:
            ann.run('p2ptui host stop')


def mapped(net: Internet, rounds: int = 7) -> None:
    dht, homes = LargeDht(net), [net.home('ann', 'open', delay=10), net.home('bob', delay=10)]
    builds = BUILD, release_build()
    times = [[share_and_join(dht, homes, build) for build in builds] for _ in range(rounds)]
    for n, command in enumerate(('share', 'join')):
        ours, old = (statistics.median(both[n] for both in column) for column in zip(*times))
        print('%s behind a mapped port: %.2f s; release 0.10: %.2f s' % (command, ours, old))
        goals.at_most("the time of %s over 0.10's, of which a tenth is noise" % command,
                      ours / old, 1.1)


def idle(net: Internet, speed: int = 20) -> None:
    """An hour on a fast clock, once the quick polls after an invitation have ended."""
    dht, home = LargeDht(net, rtt=175 / speed, no_ip=50), net.home('ann', 'open')
    with HomeLab() as lab:
        founder = person(lab, dht, home, 'LD_PRELOAD=' + preload(lab, 'clockspeed'),
                         'CLOCKSPEED=%d' % speed)
        meetlib.found(founder)
        time.sleep(32 * 60 / speed)
        before = home.traffic()
        time.sleep(3600 / speed)
        after = home.traffic()
        if founder.do('host')['dht'] != 'published':
            raise Failure('her address is not published')
    goals.at_most('MB a day of an idle founder',
                  (after.bytes + after.bytes_back - before.bytes - before.bytes_back) * 24e-6, 15)


PARTS: dict[str, Callable[..., None]] = {
    part.__name__: part for part in (invitations, address, outage, mapped, idle)}


def main() -> None:
    if os.geteuid() != 0 or b'ngtcp2' in subprocess.check_output([BUILD + '/p2ptui', '--version']):
        print('skipped: this needs root, and a build with ngtcp2')
        return
    for part, *numbers in (word.split('=') for word in sys.argv[1:] or PARTS):
        with Internet() as net:
            PARTS[part](net, *map(int, numbers))
    goals.finish()


run(main)
