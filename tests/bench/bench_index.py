#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Many items and large folders, beside release 0.10.

    bench_index.py [served] [start] [list] [all] [items] [folder] [follower]

  served   19,500 served files of 1 KB: profile, memory, start, one download
  start    the start with 200,000 served files
  list     a member's first `ls` of 200,000 served files in directories
  all      marking all of 10,000, then of 100,000 files on the screen, and downloading them
  items    only the 10,000 of "all"
  folder   sharing and downloading a folder of 50,000, then of 500,000 files, beside rsync
  follower a follower of 20,000 served files: the first download, a restart, and status

Environment:
  BENCH_SCALE   divides every count, for a quick look (1)
  BENCH_FILES   the number of files in "follower"
  BENCH_RIVALS  "0.10", or empty
"""
import contextlib
import os
import shlex
import shutil
import statistics
import subprocess
import sys
import time
from typing import Callable, Iterator, Optional

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '..', 'system/lib'))
import clientlib  # noqa: E402
import goals  # noqa: E402
from clientlib import Client, Failure, Lab, run, wait_for  # noqa: E402
from rivals import build_releases, cpu_of, cpu_of_pid, memory, reset_peak  # noqa: E402

SCALE = int(os.environ.get('BENCH_SCALE', 1))
PATIENCE = 3600  # seconds
GROUP_SIZE = 10000  # items
MB = 1e6


def make_tree(top: str, count: int, size: int, per_directory: Optional[int] = None) -> str:
    for number in range(count):
        directory = top if per_directory is None else '%s/%d' % (top, number // per_directory)
        if number % (per_directory or count) == 0:
            os.makedirs(directory)
        with open('%s/IMG_%06d.JPG' % (directory, number), 'wb') as f:
            f.write(os.urandom(size))
    return top


def disk_bytes(top: str) -> int:
    return int(subprocess.check_output(['du', '-s', '-B1', top]).split()[0])


def settle(*clients: Client) -> None:
    """Until they use less than 2 % of a core."""
    def is_idle() -> bool:
        before = sum(cpu_of(one.process) for one in clients)
        time.sleep(1)
        return sum(cpu_of(one.process) for one in clients) - before < 0.02
    wait_for(is_idle, 'rest', PATIENCE)


def cost(client: Client, line: str) -> float:
    """CPU seconds of a command, with what follows from it."""
    before = cpu_of(client.process)
    client.do(line, PATIENCE)
    settle(client)
    return cpu_of(client.process) - before


def serve(lab: Lab, anna: Client, count: int, per_group: int) -> None:
    for number, first in enumerate(range(0, count, per_group)):
        files = min(per_group, count - first)
        anna.do('create_group archive%d' % number)
        top = make_tree(lab.path('top%d' % number), files, 1000)
        served = int(anna.do('serve %s archive%d' % (top, number), PATIENCE)['files'])
        if served != files:
            raise Failure('%d of %d files are served' % (served, files))


def start_cost(anna: Client) -> float:
    """CPU seconds until a question about an item is answered."""
    anna.stop()
    anna.start()
    anna.do('info archive0 IMG_000007.JPG', PATIENCE)
    used = cpu_of(anna.process)
    time.sleep(2)  # a large list is loaded only after an idle second
    settle(anna)
    return used


def download_cost(lab: Lab, anna: Client, bob: Client, prefix: str) -> float:
    costs = []
    for number in range(7):
        name = '%s%d' % (prefix, number)
        bob.do('upload_file %s club' % clientlib.make_file(lab.path(name), 50000, hash(name)))
        settle(anna)
        costs.append(cost(anna, 'download_file club ' + name))
    return statistics.median(costs[1:])


def served(build: Optional[str]) -> dict[str, float]:
    with Lab(build=build) as lab:
        anna = lab.member('anna', 'club', build=build)
        bob = lab.member('bob', 'club', anna, build=build)
        alone = download_cost(lab, anna, bob, 'first')
        serve(lab, anna, 19500 // SCALE, GROUP_SIZE // SCALE)
        settle(anna)
        figures = {'profile, MB': disk_bytes(anna.state) / MB,
                   'memory at rest after serve, MB': memory(anna.process, 'VmRSS')}
        figures['CPU s until the first answer'] = statistics.median(
            start_cost(anna) for _ in range(3))
        figures['memory at rest after a start, MB'] = memory(anna.process, 'VmRSS')
        figures['one download, against an empty profile'] = (
            download_cost(lab, anna, bob, 'second') / alone)
        return figures


def bench_served(old: dict[str, str]) -> None:
    theirs, ours = served(old['0.10']) if '0.10' in old else {}, served(None)
    for (what, value), most in zip(ours.items(), (50, 40, 0.3, 40, 1.3)):
        print('%-42s %8.2f   0.10: %8.2f' % (what, value, theirs.get(what, float('nan'))))
        goals.at_most(what, value, most)


def start(name: str, build: Optional[str], count: int) -> tuple[float, float]:
    with Lab(build=build) as lab:
        anna = lab.member('anna', 'club', build=build)
        began = time.monotonic()
        serve(lab, anna, count, count)
        print('%s: %d files are served after %.0f s and %.1f CPU s'
              % (name, count, time.monotonic() - began, cpu_of(anna.process)))
        settle(anna)
        used = statistics.median(start_cost(anna) for _ in range(3))
        resident = memory(anna.process, 'VmRSS')
        print('start: %.3f CPU s until an answer, %.1f until rest, memory %.0f MB, profile %.0f MB'
              % (used, cpu_of(anna.process), resident, disk_bytes(anna.state) / MB))
        return used, resident


def bench_start(old: dict[str, str]) -> None:
    count = 200000 // SCALE
    ours = start('p2ptui', None, count)
    goals.at_most('CPU s until the first answer with %d' % count, ours[0], 0.3)
    if '0.10' in old:
        for what, value, theirs in zip(('CPU', 'memory'), ours, start('0.10', old['0.10'], count)):
            goals.at_most(what + ' of a start against 0.10', value / theirs, 1.05)


def first_list(lab: Lab, anna: Client, name: str, build: Optional[str]) -> tuple[float, float]:
    """A new member's CPU seconds and peak memory in MB, with a tracker of the same build."""
    lab.tracker.stop()
    lab.tracker.build = build or clientlib.BUILD
    lab.tracker.start()
    anna.do('tracker retry')
    wait_for(lambda: anna.ask('sessions')['ok'], 'the tracker', PATIENCE)
    settle(anna)
    bob = lab.member(name, 'club', anna, build=build)
    settle(bob)
    reset_peak(bob.process)
    figures = cost(bob, 'ls club'), memory(bob.process, 'VmHWM')
    bob.stop()
    print('%s: %.3f CPU s, %.1f MB' % (name, *figures), flush=True)
    return figures


def bench_list(old: dict[str, str]) -> None:
    builds = {'new': None, **({'old': old['0.10']} if '0.10' in old else {})}
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        make_tree(lab.path('top', 'photos'), 200000 // SCALE, 100, 1000)
        anna.do('serve %s club' % lab.path('top'), PATIENCE)
        rounds = [{name: first_list(lab, anna, name + str(n), build)
                   for name, build in builds.items()} for n in range(3)]
    for at, what, most in (0, 'CPU', 1.05), (1, 'memory', 1.2):
        least = {name: min(one[name][at] for one in rounds) for name in builds}
        if 'old' in least:
            goals.at_most(what + ' of the first ls against 0.10', least['new'] / least['old'], most)


def count_calls(client: Client) -> int:
    return client.log().count(' -> ')


def follow_served(build: Optional[str], count: int) -> dict[str, float]:
    """The follower's CPU seconds, peak memory in MB and tracker calls, in each phase."""
    figures: dict[str, float] = {}

    def measure(phase: str, act: Callable[[], object], is_restart: bool = False) -> None:
        cpu, calls = 0 if is_restart else cpu_of(bob.process), count_calls(bob)
        reset_peak(bob.process)
        act()
        settle(bob)
        figures[phase + ', CPU'] = cpu_of(bob.process) - cpu
        figures[phase + ', memory'] = memory(bob.process, 'VmHWM')
        figures[phase + ', calls'] = count_calls(bob) - calls

    def download() -> None:
        bob.do('follow club --into ' + into)
        wait_for(lambda: time.sleep(1) or sum(
            name.endswith('.JPG') for _, _, names in os.walk(into) for name in names) == count,
            'all files', PATIENCE)

    def restart() -> None:
        bob.start()
        bob.do('follows', PATIENCE)
        time.sleep(2)  # a large list is loaded only after an idle second

    with Lab(build=build) as lab:
        anna = lab.member('anna', 'club', build=build)
        anna.do('serve %s club' % make_tree(lab.path('top'), count, 1000, 100), PATIENCE)
        os.environ['P2P_TRACE'] = 'uplink'
        bob = lab.member('bob', 'club', anna, build=build)
        into = bob.home + '/archive'
        settle(anna, bob)
        measure('first download', download)
        measure('20 times status', lambda: [bob.do('status', PATIENCE) for _ in range(20)])
        measure('restart', lambda: (bob.stop(), restart()), is_restart=True)
        del os.environ['P2P_TRACE']
    return figures


def bench_follower(old: dict[str, str]) -> None:
    count = int(os.environ.get('BENCH_FILES', 20000)) // SCALE
    theirs = follow_served(old['0.10'], count) if '0.10' in old else {}
    for what, value in follow_served(None, count).items():
        print('%-26s %9.2f   0.10: %9.2f' % (what, value, theirs.get(what, float('nan'))))
        if theirs.get(what):
            goals.at_most(what + ' against 0.10', value / theirs[what], 1.1)


@contextlib.contextmanager
def screen_of(lab: Lab, client: Client) -> Iterator[list[str]]:
    """The words that talk to a tmux in which its screen runs."""
    tmux = ['tmux', '-S', lab.path('tmux'), '-f', os.devnull]
    words = [os.path.abspath(os.path.join(client.build or clientlib.BUILD, 'p2ptui')), '--config',
             lab.config, '--state-dir', client.state, '--download-dir', client.home]
    subprocess.check_call(tmux + ['new', '-d', '-x', '120', '-y', '36',
                                  'exec env LC_ALL=C.UTF-8 ' + shlex.join(words)])
    try:
        yield tmux
    finally:
        subprocess.call(tmux + ['kill-server'])


def download_all(title: str, build: Optional[str], count: int) -> float:
    with Lab(build=build) as lab:
        anna = lab.member('anna', 'club', build=build)
        bob = lab.member('bob', 'club', anna, build=build)
        anna.do('serve %s club' % make_tree(lab.path('top'), count, 1000), PATIENCE)
        bob.do('list_files club', PATIENCE)
        bob.do('seen', PATIENCE)
        with screen_of(lab, bob) as tmux:
            wait_for(lambda: b'IMG_' in subprocess.check_output(tmux + ['capture-pane', '-p']),
                     'the list', PATIENCE)
            screen = int(subprocess.check_output(tmux + ['list-panes', '-F', '#{pane_pid}']))
            pids = bob.process.pid, screen, anna.process.pid, lab.tracker.process.pid
            os.sync()  # the giver's new files would be on another computer
            settle(anna, bob)
            before, began = [cpu_of_pid(pid) for pid in pids], time.monotonic()
            subprocess.check_call(tmux + ['send-keys', '*', 'd'])

            def has_all() -> bool:
                time.sleep(count / 20000)
                return sum(name.endswith('.JPG') for name in os.listdir(bob.home)) == count
            wait_for(has_all, 'all files', PATIENCE)
            took = time.monotonic() - began
            settle(anna, bob)
            used = [cpu_of_pid(pid) - old for pid, old in zip(pids, before)]
        subprocess.check_call(['diff', '-r', lab.path('top'), bob.home])
        print('%s, %d files in %.1f s; CPU s: engine %.2f, screen %.2f, giver %.2f; tracker %.2f'
              % (title, count, took, *used), flush=True)
        return sum(used[:3])


def bench_items(old: dict[str, str]) -> Optional[float]:
    if shutil.which('tmux') is None:
        print('left out: tmux is not installed')
        return None
    count = 10000 // SCALE
    for name, build in old.items():
        download_all(name, build, count)
    used = download_all('p2ptui', None, count)
    goals.at_most('CPU s of engine, screen and giver for %d' % count, used, 5)
    return used


def bench_all(old: dict[str, str]) -> None:
    few = bench_items(old)
    if few is not None:
        goals.at_most('the same for ten times as many, as a multiple',
                      download_all('p2ptui', None, 100000 // SCALE) / few, 12)


def rsync_cost(*words: str) -> float:
    before = os.times()
    subprocess.check_call(['rsync', '-a', *words])
    after = os.times()
    return (after.children_user + after.children_system
            - before.children_user - before.children_system)


def load_into_cache(top: str) -> None:
    """A small folder is still cached from its making. Of a large one the kernel may have
    dropped much, and reading a file from the disk costs the giver three times as much."""
    for directory, _, names in os.walk(top):
        for name in names:
            with open(os.path.join(directory, name), 'rb', buffering=0) as f:
                f.read()


def bytes_from_disk(client: Client) -> int:
    with open('/proc/%d/io' % client.process.pid) as f:
        return next(int(line.split()[1]) for line in f if line.startswith('read_bytes'))


def user_cpu(client: Client) -> float:
    with open('/proc/%d/stat' % client.process.pid) as f:
        return int(f.read().rsplit(')', 1)[1].split()[11]) / os.sysconf('SC_CLK_TCK')


def folder(title: str, build: Optional[str], count: int) -> dict[str, float]:
    with Lab(build=build) as lab:
        anna = lab.member('anna', 'club', build=build)
        bob = lab.member('bob', 'club', anna, build=build)
        top = make_tree(lab.path('photos'), count, 100, 1000)
        os.sync()  # or the taker's sync would write the giver's new files
        load_into_cache(top)
        for one in anna, bob:  # the peak so far is the password hash's
            reset_peak(one.process)
        figures = {'share, CPU s': cost(anna, 'upload_file %s club' % top),
                   'share, most memory, MB': memory(anna.process, 'VmHWM')}
        load_into_cache(top)
        before, read = cpu_of(anna.process), bytes_from_disk(anna)
        own = user_cpu(anna) + user_cpu(bob)
        figures['download, CPU s of both'] = (cost(bob, 'download_file club photos')
                                              + cpu_of(anna.process) - before)
        figures['download, CPU s outside the kernel'] = user_cpu(anna) + user_cpu(bob) - own
        print('MB read from the disk: %.0f to share, %.0f to give'
              % (read / MB, (bytes_from_disk(anna) - read) / MB))
        figures['download, most memory, MB'] = memory(bob.process, 'VmHWM')
        figures['download, most memory of the seeder, MB'] = memory(anna.process, 'VmHWM')
        subprocess.check_call(['diff', '-r', top, bob.home + '/photos'])
        if build is None and shutil.which('rsync'):  # what the kernel makes of as many files
            figures['rsync, copy, CPU s'] = rsync_cost(top, lab.path('copy'))
            figures['rsync, read both, CPU s'] = rsync_cost('--checksum', top, lab.path('copy'))
        print('%s, %d files: %s' % (title, count, '; '.join(
            '%s %.1f' % pair for pair in figures.items())), flush=True)
        return figures


def bench_folder(old: dict[str, str]) -> None:
    count = 50000 // SCALE
    for name, build in old.items():
        folder(name, build, count)
    few, many = folder('p2ptui', None, count), folder('p2ptui', None, 10 * count)
    for what in few:
        if what.startswith('rsync'):
            print('  %s, ten times the files as a multiple: %.1f' % (what, many[what] / few[what]))
        else:
            goals.at_most(what + ', ten times the files as a multiple', many[what] / few[what], 12)
    for what, theirs in (folder('0.10', old['0.10'], 10 * count) if '0.10' in old else {}).items():
        if what.startswith('download'):
            goals.at_most(what + ', against 0.10', many[what] / theirs, 1.1)


def main() -> None:
    parts = {'served': bench_served, 'start': bench_start, 'list': bench_list, 'all': bench_all,
             'folder': bench_folder, 'follower': bench_follower}
    old = build_releases(os.environ.get('BENCH_RIVALS', '0.10').split())
    for name in sys.argv[1:] or parts:
        print('-- ' + name, flush=True)
        {**parts, 'items': bench_items}[name](old)
    goals.finish()


run(main)
