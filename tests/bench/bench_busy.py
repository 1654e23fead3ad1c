#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Seven members fetch each other's films, and one of them waits for a film: how much of its
seeder's uplink does she get, beside release 0.10? rsync and Syncthing have neither players nor
priorities. Needs root for network namespaces.

    bench_busy.py [SCENE...]     (half a minute each)

In player-limit and priority-limit, "limit up" sets the uplinks. In player-shaped and
priority-shaped the links do, and p2ptui is not told their rate.

Environment:
  BENCH_RIVALS  "0.10", or nothing
"""
import concurrent.futures
import os
import sys
import time
from typing import Optional

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '..', 'system/lib'))
import goals  # noqa: E402
import netlab  # noqa: E402
import rivals  # noqa: E402
import samples  # noqa: E402
from clientlib import BUILD, Client, Failure, Lab, run, wait_for  # noqa: E402
from streamlib import request  # noqa: E402
from swarm_runs import Lines, total  # noqa: E402
from swarm_shapes import ONE_COPY  # noqa: E402

RIVALS = os.environ.get('BENCH_RIVALS', '0.10').split()
MEMBERS = 7
RATE = 360 * 1024  # bytes of payload a second, for each uplink
FILM = 40 * RATE
WARM_S, MEASURE_S = 3, 20
GOALS = {'player-limit': 0.5, 'player-shaped': 0.25, 'priority-limit': 0.5, 'priority-shaped': 0.4}


def play(viewer: Client, host: netlab.Host, film: str) -> float:
    """Bytes a second that a player gets, in order, from its request on."""
    url = viewer.do('link lab %s --local' % os.path.basename(film))['url']
    host.enter()
    played, began = bytearray(), time.monotonic()
    with request(url) as response:
        while time.monotonic() < began + MEASURE_S and (part := response.read1(1 << 16)):
            played += part
    if not samples.read(film).startswith(played):
        raise Failure('the player got wrong bytes')
    return len(played) / (time.monotonic() - began)


def prefer(viewer: Client, film: str) -> float:
    """Bytes a second that a download with priority 9 gains."""
    name = os.path.basename(film)
    viewer.do('priority lab %s 9' % name)
    had, began = viewer.transfer(name)['have'], time.monotonic()
    time.sleep(MEASURE_S)
    return (viewer.transfer(name)['have'] - had) / (time.monotonic() - began)


def measure(scene: str, build: Optional[str]) -> tuple[float, float]:
    """The waiting member's part of one uplink, and the used part of all uplinks."""
    with Lines() as net, Lab(net.host('t'), build=build) as lab:
        hosts = [net.host('m%d' % n).without_ipv6().use_congestion('cubic') for n in range(MEMBERS)]
        members: list[Client] = []
        for number, host in enumerate(hosts):
            one = lab.member(host.name, 'lab', members[0] if members else None,
                             ['--set', 'limit.downloads=%d' % MEMBERS], host, build)
            film = samples.write_random(lab.path('film%d' % number), FILM, number)
            one.do('upload_file %s lab' % film)
            if scene.endswith('-shaped'):
                host.cable(up=round(RATE * 8 * ONE_COPY / 1000))
            else:
                one.do('limit up %d' % RATE)
            members.append(one)
        for one in members:
            one.do('follow lab --into ' + one.home)
        viewer = members[0]  # waits for the last member's film
        wait_for(lambda: all(len(one.do('show_downloads')) == MEMBERS for one in members),
                 'all downloads to begin')
        time.sleep(WARM_S)
        before, began = sum(total(one, 'total_up') for one in members), time.monotonic()
        rate = play(viewer, hosts[0], film) if scene.startswith('player') else prefer(viewer, film)
        sent = sum(total(one, 'total_up') for one in members) - before
        return rate / RATE, sent / (time.monotonic() - began) / RATE / MEMBERS


def main() -> None:
    os.environ['LD_LIBRARY_PATH'] = os.path.abspath(BUILD + '/tests/lib/fake')  # quick passwords
    builds = {'p2ptui': None, **rivals.build_releases(RIVALS)}
    for scene in sys.argv[1:] or GOALS:
        with concurrent.futures.ProcessPoolExecutor(len(builds)) as pool:
            rows = dict(zip(builds, pool.map(measure, [scene] * len(builds), builds.values())))
        for name, (share, used) in rows.items():
            print("%-16s%-7s %3.0f %% of the seeder's uplink; all uplinks are %.0f %% used"
                  % (scene, name, 100 * share, 100 * used), flush=True)
        goals.at_least(scene + ", part of the seeder's uplink", rows['p2ptui'][0], GOALS[scene])
    goals.finish()


run(main)
