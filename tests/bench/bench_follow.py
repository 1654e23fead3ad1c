#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""`status` and a restart with 20,000 followed items, half of them behind, beside release 0.10.
The two releases take turns. Each run begins more downloads, which makes the next start slower,
so every round starts from a saved profile.

Environment:
  BENCH_SCALE   divides the number of items, for a quick look (1)
"""
import os
import resource
import shutil
import statistics
import sys
import time
from typing import Optional

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '..', 'system/lib'))
import goals  # noqa: E402
from clientlib import Client, Lab, run, wait_for  # noqa: E402
from clocklib import pass_hours  # noqa: E402
from rivals import build_releases, cpu_of  # noqa: E402
from statuslib import use_jumping_clock  # noqa: E402

HALF = 10000 // int(os.environ.get('BENCH_SCALE', 1))
PATIENCE = 3600  # seconds
ROUNDS = 7
CALLS = 101


def serve(lab: Lab, author: Client) -> None:
    top = lab.path('photos of ' + author.name)
    os.mkdir(top)
    for number in range(HALF):
        with open('%s/%s%05d.jpg' % (top, author.name, number), 'wb') as f:
            f.write(os.urandom(100))
    author.do('serve "%s" club' % top, PATIENCE)


def count_pending(bob: Client) -> int:
    return int(bob.do('follows', PATIENCE)[0]['pending'])


def settle(client: Client) -> None:
    """Until it uses less than a tenth of a core."""
    def is_idle() -> bool:
        before = cpu_of(client.process)
        time.sleep(1)
        return cpu_of(client.process) - before < 0.1
    wait_for(is_idle, 'rest', PATIENCE)


def cpu_of_ended_children() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def save(bob: Client, name: str) -> str:
    return shutil.copytree(bob.state, bob.lab.path(name))


def measure(bob: Client, build: Optional[str], profile: str) -> tuple[float, float, float]:
    """Seconds of one `status`. Then seconds and CPU seconds of a restart: a start, until the rule
    knows what is behind, and a stop."""
    shutil.rmtree(bob.state)
    shutil.copytree(profile, bob.state)
    bob.build = build
    began = time.monotonic()
    bob.start()
    wait_for(lambda: count_pending(bob) == HALF and bob.do('status'), 'the rule', PATIENCE)
    start, cpu = time.monotonic() - began, cpu_of(bob.process)
    settle(bob)
    wait_for(lambda: any(row['cause'] == 'no_holder' for row in bob.do('status')), 'the entry')
    calls = []
    for _ in range(CALLS):
        began = time.monotonic()
        bob.do('status')
        calls.append(time.monotonic() - began)
    cpu -= cpu_of(bob.process) + cpu_of_ended_children()
    began = time.monotonic()
    bob.process.terminate()
    bob.process.wait()  # with a timeout it would poll
    return statistics.median(calls), start + time.monotonic() - began, cpu + cpu_of_ended_children()


def main() -> None:
    old = build_releases(['0.10']).get('0.10')
    if old is None:
        print('release 0.10 cannot be built without the git history')
        return
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        cleo = lab.member('cleo', 'club', anna)
        bob = lab.member('bob', 'club', anna, build=old)
        serve(lab, anna)
        serve(lab, cleo)
        cleo.stop()
        bob.do('follow club --into ' + bob.home, PATIENCE)
        wait_for(lambda: sum(name.endswith('.jpg') for _, _, names in os.walk(bob.home)
                             for name in names) == HALF or time.sleep(1), 'one half', PATIENCE)
        anna.stop()
        use_jumping_clock(lab, bob)
        wait_for(lambda: count_pending(bob) == HALF, 'the rule', PATIENCE)
        pass_hours(bob, 2)  # so that every clock is stored
        bob.stop()
        bob.prefix = []
        base = save(bob, 'base')
        profiles = {}
        for build in old, None:  # the first start of this tree may be an upgrade
            measure(bob, build, base)
            profiles[build] = save(bob, 'old' if build else 'new')
        rounds = [[measure(bob, *one) for one in profiles.items()] for _ in range(ROUNDS)]
    for n, what in enumerate(('status', 'a restart', 'a restart on the CPU')):
        theirs, ours = (statistics.median(pair[side][n] for pair in rounds) for side in (0, 1))
        print('%d items, %s: %.1f ms; 0.10: %.1f ms' % (2 * HALF, what, 1000 * ours, 1000 * theirs))
        goals.at_most('time of %s against 0.10' % what, ours / theirs, 1.1)
    goals.finish()


run(main)
