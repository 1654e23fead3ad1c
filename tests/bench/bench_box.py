#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What an always-on member costs, beside release 0.10 and Syncthing.

    bench_box.py [idle] [change] [start] [items] [many]

  idle    100 albums of 1,000 photos: memory at rest, and an hour on a clock that jumps
  change  one new file among 50,000: stat calls of the follower, CPU of both ends (best of five)
  start   5,200 served files, and a tracker that answers late: bytes written
  items   file calls and all system calls for each of 10,000 separate items
  many    200,000 served files: system calls of a start, and CPU of `status`

Syncthing's clock cannot jump, so its idle hour is the one scan that it makes each hour.

Environment:
  BENCH_SCALE   divides the counts of all but start, for a quick look (1)
  BENCH_OLD     a directory with the programs of 0.10, instead of building them
"""
import os
import shutil
import subprocess
import sys
import time
from typing import Callable, Union

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '..', 'system/lib'))
import goals  # noqa: E402
import rivals  # noqa: E402
from clientlib import Client, Lab, make_file, run, wait_for  # noqa: E402
from costlib import SYNCS, counter, late_tracker, pass_time, traced, write_photos  # noqa: E402
from statuslib import shell, use_jumping_clock  # noqa: E402

SCALE = int(os.environ.get('BENCH_SCALE', 1))
PATIENCE = 3600  # seconds
IDLE_CALLS = '%%stat,' + ','.join(SYNCS)
Figures = dict[str, float]
Node = Union[Client, rivals.SyncthingNode]


def settle(*clients: Node) -> None:
    def is_idle() -> bool:
        before = sum(rivals.cpu_of(one.process) for one in clients)
        time.sleep(2)
        return sum(rivals.cpu_of(one.process) for one in clients) - before < 0.01
    wait_for(is_idle, 'rest', PATIENCE)


def idle(lab: Lab, anna: Client, bob: Client) -> Figures:
    for n in range(100 // SCALE):
        anna.do('upload_file %s club' % write_photos(lab.path('album%d' % n), 1000), PATIENCE)
    bob.do('follow club --once --into ' + bob.home, PATIENCE)
    bob.do('follow club --into ' + bob.home)
    use_jumping_clock(lab, bob)
    lab.tracker.stop()  # or each jump would end a session

    def pass_hour() -> None:
        for _ in range(6):
            pass_time(bob, 610)
            settle(bob)
    pass_hour()
    with traced(bob, IDLE_CALLS) as calls:
        pass_hour()
    for _ in range(3):  # until the albums are closed
        pass_time(bob, 21)
        settle(bob)
    return idle_figures(bob, calls)


def idle_figures(bob: Node, calls: list[str]) -> Figures:
    return {'looks at photos': sum('IMG_' in call for call in calls),
            'syncs': sum(call.startswith(SYNCS) for call in calls),
            'memory at rest, MB': rivals.memory(bob.process, 'VmRSS')}


def change(lab: Lab, anna: Client, bob: Client) -> Figures:
    top = write_photos(lab.path('photos'), 50000 // SCALE)
    anna.do('upload_file %s club --watch' % top, PATIENCE)
    bob.do('download_file club photos', PATIENCE)
    bob.do('follow club photos --into ' + bob.home)
    return add_files(anna, bob, top, bob.home + '/photos')


def add_files(anna: Node, bob: Node, top: str, copy: str) -> Figures:
    def add(n: int) -> list[float]:
        before = [rivals.cpu_of(one.process) for one in (anna, bob)]
        make_file('%s/7/new%d' % (top, n), 200, n)
        wait_for(lambda: os.path.exists('%s/7/new%d' % (copy, n)), 'it', PATIENCE)
        settle(anna, bob)
        return [rivals.cpu_of(one.process) - cpu for one, cpu in zip((anna, bob), before)]
    add(0)
    with traced(bob, '%%stat') as calls:
        add(1)
    publisher, follower = map(min, zip(*map(add, range(2, 7))))
    return {'stat calls': len(calls), 'CPU s, publisher': publisher, 'CPU s, follower': follower}


def start(lab: Lab, anna: Client, _: Client) -> Figures:
    anna.do('serve %s club' % write_photos(lab.path('top'), 5200, 5200), PATIENCE)
    settle(anna)
    anna.do('list_files club')
    anna.stop()
    with late_tracker(lab):
        anna.start()
        time.sleep(4)
    time.sleep(4)
    settle(anna)
    return {'kB written': counter(anna, 'io', 'wchar') / 1000}


def items(lab: Lab, anna: Client, bob: Client) -> Figures:
    count = 10000 // SCALE
    anna.do('serve %s club' % write_photos(lab.path('top'), count, count), PATIENCE)
    with traced(bob, 'all') as calls:
        bob.do('follow club --once --into ' + bob.home, PATIENCE)
    files = sum(('</' in call or '("/' in call) and 'profile.db' not in call for call in calls)
    return {'file calls': files / count, 'system calls': len(calls) / count}


def many(lab: Lab, anna: Client, _: Client) -> Figures:
    anna.do('serve %s club' % write_photos(lab.path('top'), 200000 // SCALE, 1000), PATIENCE)
    settle(anna)
    anna.stop()
    anna.start()
    with traced(anna, 'all') as calls:
        anna.do('whoami', PATIENCE)
        time.sleep(4)  # a large list is loaded only after an idle second
        settle(anna)
    figures: Figures = {'system calls': len(calls)}
    if anna.build is None:
        def cpu() -> float:
            return rivals.cpu_of(anna.process) + sum(os.times()[2:4])
        before = cpu()
        for _round in range(10):
            shell(anna, 'p2ptui status').check_returncode()
        figures['CPU s of status'] = (cpu() - before) / 10
    return figures


def play_syncthing(name: str, lab: Lab, pair: rivals.Syncthing) -> Figures:
    """Both devices begin with the files, which saves their transfer."""
    count = {'idle': 100000 // SCALE, 'change': 50000 // SCALE, 'start': 5200}[name]
    anna, bob = pair.nodes
    top, copy = write_photos(lab.path('photos'), count), lab.path('copy')
    subprocess.run(['cp', '-a', top, copy], check=True)
    for node, path in (anna, top), (bob, copy):
        node.call('config/folders', {
            'id': 'photos', 'path': path, 'fsWatcherEnabled': True, 'fsWatcherDelayS': 2,
            'devices': [{'deviceID': device} for device in pair.devices]})
    for node in pair.nodes:
        settle(anna, bob)
        node.wait_until_whole('photos', count)
    if name == 'change':
        return add_files(anna, bob, top, copy)
    if name == 'start':
        anna.process.terminate()
        anna.process.wait()
        anna.start()
        wait_for(anna.device, 'Syncthing to start')
        settle(anna)
        return {'kB written': counter(anna, 'io', 'wchar') / 1000}
    with traced(bob, IDLE_CALLS) as calls:
        bob.call('db/scan?folder=photos', method='POST')
    return idle_figures(bob, calls)


def compare(story: Callable[[Lab, Client, Client], Figures]) -> dict[str, Figures]:
    old = os.environ.get('BENCH_OLD')
    table = {}
    for name, build in {'p2ptui': None,
                        **({'0.10': old} if old else rivals.build_releases(['0.10']))}.items():
        with Lab(build=build) as lab:
            anna = lab.member('anna', 'club', build=build)
            table[name] = story(lab, anna, lab.member('bob', 'club', anna, build=build))
    if story in (idle, change, start) and shutil.which('syncthing'):
        with Lab() as lab, rivals.Syncthing(lab.path('syncthing')) as pair:
            table['syncthing'] = play_syncthing(story.__name__, lab, pair)
    print('%-28s' % '' + ''.join('%12s' % name for name in table))
    for what in table['p2ptui']:
        print('%-28s' % what + ''.join('%12.3f' % one[what] for one in table.values()
                                       if what in one), flush=True)
    return table


def main() -> None:
    limits = {'looks at photos': 0, 'syncs': 0, 'memory at rest, MB': 20, 'stat calls': 1000,
              'kB written': 300, 'CPU s of status': 0.05}
    stories = {story.__name__: story for story in (idle, change, start, items, many)}
    for name in sys.argv[1:] or stories:
        print('-- ' + name, flush=True)
        table = compare(stories[name])
        for what, value in table['p2ptui'].items():
            if what in limits:
                goals.at_most(what, value, limits[what])
            elif what == 'system calls' and '0.10' in table:
                goals.at_most(what + ", against 0.10's", value / table['0.10'][what], 1.05)
    goals.finish()


run(main)
