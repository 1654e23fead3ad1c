#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What a change to a shared folder costs, beside release 0.10, rsync and Syncthing.

    bench_versions.py [tree] [trickle] [file] [reuse] [followers] [edits16] [edits256] [real]

  tree       10,000, then 100,000 files of 1 KiB: first copy, one new file, 1,000 renames, restart
  trickle    100 new files among 100,000, each when the last has arrived: what one costs
  reuse      a tag grows at the front of ten photos; a sparse image
  file       512 MiB: 1 % overwritten, 100 scattered bytes, 1 MiB appended
  followers  what the publisher sends of a change of 50 MB to 20 followers
  edits16    up to five edits that move data, in each kind of samples.py, at 16 MiB
  edits256   the same at 256 MiB
  real       real files with many edits: this project's source, from one release to the next

Bytes are those on the loopback of a network namespace of its own, in both directions and with
the tracker's. rsync runs unencrypted, to its daemon, without and with -z.

Environment:
  BENCH_SCALE   divides every count and size, for a quick look (1)
  BENCH_RIVALS  "0.10 rsync syncthing", or fewer
  BENCH_ROUNDS  new files of the trickle (100; for rivals at most 10)
"""
import contextlib
import filecmp
import os
import random
import shutil
import socket
import subprocess
import sys
import tempfile
import time
from typing import Callable, Iterator, Optional, Protocol

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '..', 'system/lib'))
import goals  # noqa: E402
import rivals  # noqa: E402
import samples  # noqa: E402
from clientlib import Lab, run, wait_for  # noqa: E402
from costlib import enter_own_network, loopback_bytes  # noqa: E402
from releaselib import TESTS  # noqa: E402
from rivals import cpu_of  # noqa: E402

SCALE = int(os.environ.get('BENCH_SCALE', 1))
RIVALS = os.environ.get('BENCH_RIVALS', '0.10 rsync syncthing').split()
ROUNDS = int(os.environ.get('BENCH_ROUNDS', 100))
REAL_OLD, REAL_NEW = 'dba6a509a', '36773d708'  # about releases 0.9 and 0.10
PATIENCE = 3600  # seconds
MB, MIB = 1e6, 1 << 20
Figures = dict[str, float]


class Pair(Protocol):
    """A sender with the folder `source`, and a receiver that gets it as `copy`."""
    source: str
    copy: str
    processes: dict[str, subprocess.Popen]  # that keep running, by role

    def begin(self) -> None:
        """Start the first copy."""

    def changed(self) -> None:
        """For a program that does not watch."""

    def cpu(self) -> float:
        """Seconds of both ends so far."""

    def restart(self) -> Figures:
        """What the sender costs at rest and at a start."""


def memory(process: subprocess.Popen) -> float:
    with open('/proc/%d/status' % process.pid) as f:
        return next(int(line.split()[1]) / 1024 for line in f if line.startswith('VmRSS'))


def settle(cpu: Callable[[], float]) -> None:
    """Until less than 2 % of a core is used."""
    def is_idle() -> bool:
        before = cpu()
        time.sleep(2)
        return cpu() - before < 0.04
    wait_for(is_idle, 'rest', PATIENCE)


class Ours:
    def __init__(self, lab: Lab, build: Optional[str]) -> None:
        self.build = build
        self.anna = lab.member('anna', 'club', build=build)
        self.bob = lab.member('bob', 'club', self.anna, build=build)
        self.processes = {'publisher': self.anna.process, 'follower': self.bob.process,
                          'tracker': lab.tracker.process}
        self.source, self.copy = lab.path('photos'), lab.path('copy', 'photos')

    def begin(self) -> None:
        self.anna.do('upload_file %s club --watch' % self.source, PATIENCE)
        self.bob.do('follow club photos --into ' + os.path.dirname(self.copy))

    def changed(self) -> None:
        pass

    def cpu(self) -> float:
        return cpu_of(self.anna.process) + cpu_of(self.bob.process)

    def restart(self) -> Figures:
        at_rest = memory(self.anna.process)
        self.anna.stop()
        self.anna.start()
        settle(self.cpu)
        return {'memory at rest, MiB': at_rest, 'restart, CPU s': cpu_of(self.anna.process)}


class Rsync:
    def __init__(self, lab: Lab, options: list[str]) -> None:
        self.source, self.copy = lab.path('photos'), lab.path('copy')
        self.options = options
        self.config = lab.path('rsyncd.conf')
        self.used = 0.0
        self.processes: dict[str, subprocess.Popen] = {}
        with open(self.config, 'w') as f:
            f.write('use chroot = no\nlog file = /dev/null\n[photos]\npath = %s\n' % self.source)
            f.write('uid = 0\ngid = 0\n' if os.geteuid() == 0 else '')

    def changed(self) -> None:
        with socket.create_server(('127.0.0.1', 0)) as listener:
            client = subprocess.Popen(
                ['rsync', '-a', '--delete', '--modify-window=-1', *self.options,
                 'rsync://127.0.0.1:%d/photos/' % listener.getsockname()[1], self.copy])
            with listener.accept()[0] as line:
                server = subprocess.Popen(['rsync', '--daemon', '--config', self.config],
                                          stdin=line, stdout=line)
        self.used += rivals.reap(client) + rivals.reap(server)

    begin = changed

    def cpu(self) -> float:
        return self.used

    def restart(self) -> Figures:
        return {}


class Syncthing:
    def __init__(self, lab: Lab, devices: rivals.Syncthing) -> None:
        self.devices = devices
        self.processes = {'publisher': devices.nodes[0].process,
                          'follower': devices.nodes[1].process}
        self.source, self.copy = lab.path('photos'), lab.path('copy')

    def begin(self) -> None:
        for node, path in zip(self.devices.nodes, (self.source, self.copy)):
            node.call('config/folders', {
                'id': 'photos', 'path': path, 'fsWatcherEnabled': True, 'fsWatcherDelayS': 2,
                'devices': [{'deviceID': device} for device in self.devices.devices]})

    def changed(self) -> None:
        pass

    def cpu(self) -> float:
        return sum(cpu_of(node.process) for node in self.devices.nodes)

    def restart(self) -> Figures:
        node = self.devices.nodes[0]
        at_rest = memory(node.process)
        node.process.terminate()
        node.process.wait()
        node.start()
        wait_for(node.device, 'Syncthing to start')
        settle(self.cpu)
        return {'memory at rest, MiB': at_rest, 'restart, CPU s': cpu_of(node.process)}


@contextlib.contextmanager
def pair_of(name: str, build: Optional[str]) -> Iterator[Pair]:
    with Lab(build=build) as lab:
        if name == 'syncthing':
            with rivals.Syncthing(lab.path('syncthing')) as devices:
                yield Syncthing(lab, devices)
        elif name.startswith('rsync'):
            yield Rsync(lab, name.split()[1:])
        else:
            yield Ours(lab, build)


def has_arrived(pair: Pair, names: list[str]) -> bool:
    def is_same(name: str) -> bool:
        source, copy = (os.path.join(top, name) for top in (pair.source, pair.copy))
        if not os.path.exists(copy):
            return False
        if os.path.getsize(source) > MIB:  # too long to read at each look; carry() compares it
            return os.path.getmtime(copy) // 1 == os.path.getmtime(source) // 1
        return filecmp.cmp(source, copy, shallow=False)
    filecmp.clear_cache()
    while names and is_same(names[-1]):
        names.pop()
    return not names


def carry(pair: Pair, step: Callable[[], None], names: list[str]) -> tuple[float, float]:
    """MB and seconds until these files have arrived."""
    before, began = loopback_bytes(), time.monotonic()
    step()
    wait_for(lambda: has_arrived(pair, names), 'the change', PATIENCE)
    took = time.monotonic() - began
    settle(pair.cpu)
    subprocess.check_call(['diff', '-r', '-x', '.stfolder', pair.source, pair.copy])
    return (loopback_bytes() - before) / MB, took


def write(top: str, name: str, size: int, offset: int = 0) -> str:
    path = os.path.join(top, name)
    os.makedirs(os.path.dirname(path), exist_ok=True)
    with open(os.open(path, os.O_WRONLY | os.O_CREAT, 0o644), 'wb') as f:
        f.seek(offset)
        for done in range(0, size, MIB):
            f.write(os.urandom(min(MIB, size - done)))
    return name


def fill(pair: Pair, count: int) -> list[str]:
    names = [write(pair.source, '%d/IMG_%06d.JPG' % (n // 1000, n), 1024) for n in range(count)]
    os.sync()
    return names


def tree(pair: Pair, count: int) -> Figures:
    names = fill(pair, count)
    before = pair.cpu()
    carry(pair, pair.begin, list(names))
    figures = {'first copy, CPU s': pair.cpu() - before}
    renamed = [name.replace('IMG', 'holiday') for name in names[:1000]]
    for old, new in zip(names, renamed):
        os.rename(os.path.join(pair.source, old), os.path.join(pair.source, new))
    figures['1,000 renamed, MB'] = carry(pair, pair.changed, renamed)[0]
    return figures | pair.restart()


def counters(pair: Pair) -> Figures:
    figures = {'on the wire, kB': loopback_bytes() / 1000, 'CPU s, both ends': pair.cpu()}
    for role, process in pair.processes.items():
        with open('/proc/%d/io' % process.pid) as f:
            figures['MB written, ' + role] = next(
                int(line.split()[1]) / MB for line in f if line.startswith('write_bytes'))
        figures['CPU s, ' + role] = cpu_of(process)
    return figures


def trickle(pair: Pair, count: int) -> Figures:
    names = fill(pair, count)
    carry(pair, pair.begin, list(names))
    rounds = ROUNDS if isinstance(pair, Ours) and pair.build is None else min(ROUNDS, 10)
    before, delays = counters(pair), []
    for neighbour in random.Random(1).sample(names, rounds):
        new, began = [write(pair.source, neighbour + '.xmp', 200)], time.monotonic()
        pair.changed()
        wait_for(lambda: has_arrived(pair, new), 'the new file', PATIENCE)
        delays.append(time.monotonic() - began)
    carry(pair, lambda: None, [])
    figures = {what: (value - before[what]) / rounds for what, value in counters(pair).items()}
    for role, process in pair.processes.items():
        figures['peak MiB, ' + role] = rivals.memory(process, 'VmHWM') * MB / MIB
    return dict(sorted(figures.items())) | {'first delay, s': delays[0],
                                            'worst of ten, s': max(delays[:10])}


def reuse(pair: Pair, size: int) -> Figures:
    names = [write(pair.source, '%d.jpg' % n, size) for n in range(10)]
    carry(pair, pair.begin, list(names))
    for name in names:
        with open(os.path.join(pair.source, name), 'r+b') as f:
            old = f.read()
            f.seek(20)
            f.write(os.urandom(2500) + old[20:])
    figures = {'tagged photos, % sent': carry(pair, pair.changed, names)[0] * MB / size * 10}
    os.truncate(os.path.join(pair.source, write(pair.source, 'disk.img', 100000)), 64 * MIB)
    figures['sparse image, MB sent'] = carry(pair, pair.changed, ['disk.img'])[0]
    figures['sparse image, MB on disk'] = os.stat(pair.copy + '/disk.img').st_blocks * 512 / MB
    return figures


def large_file(pair: Pair, size: int) -> Figures:
    carry(pair, pair.begin, [write(pair.source, 'disk.img', size)])
    changes = {'1 % overwritten, MB': [(size // 100, size // 3)],
               '100 scattered bytes, MB': [(1, at) for at in
                                           random.Random(1).sample(range(size), 100)],
               '1 MiB appended, MB': [(MIB, size)]}
    figures = {}
    for what, writes in changes.items():
        for length, offset in writes:
            write(pair.source, 'disk.img', length, offset)
        figures[what] = carry(pair, pair.changed, ['disk.img'])[0]
    return figures


def edits(pair: Pair, top: str) -> Figures:
    """`top` has each kind of file in old/ and new/."""
    shutil.copytree(top + '/old', pair.source)
    carry(pair, pair.begin, list(samples.KINDS))
    figures = {}
    for kind in samples.KINDS:
        os.replace(shutil.copy(top + '/new/' + kind, top), os.path.join(pair.source, kind))
        figures[kind + ', MB'] = carry(pair, pair.changed, [kind])[0]
    return figures | {'all kinds, MB': sum(figures.values())}


def export(commit: str, top: str) -> bool:
    """The project's source, as files and as an archive. False without the git history."""
    if subprocess.call(['git', '-C', TESTS, 'cat-file', '-e', commit]) != 0:
        return False
    archive = ['git', '-C', os.path.dirname(TESTS), 'archive', commit, 'src']
    os.makedirs(top + '/tree')
    subprocess.run(['tar', '-x', '-C', top + '/tree'], input=subprocess.check_output(archive),
                   check=True)
    subprocess.check_call(['tar', '--sort=name', '--mtime=@0', '-C', top + '/tree',
                           '-cf', top + '/source.tar', 'src'])
    return True


def files_of(top: str) -> set[str]:
    return {os.path.relpath(path, top) for path in samples.system_files(top)}


def real_edits(pair: Pair, top: str) -> Figures:
    """`top` has two exports, old/ and new/. As in a checkout, unchanged files keep their dates."""
    old, new = top + '/old', top + '/new'
    for name in files_of(old):
        os.makedirs(os.path.dirname(pair.source + '/' + name), exist_ok=True)
        shutil.copy2(old + '/' + name, pair.source + '/' + name)
    carry(pair, pair.begin, list(files_of(old)))
    os.replace(shutil.copy(new + '/source.tar', top), pair.source + '/source.tar')
    figures = {'an archive of source, MB': carry(pair, pair.changed, ['source.tar'])[0]}
    changed = [name for name in files_of(new) if not os.path.exists(pair.source + '/' + name)
               or not filecmp.cmp(new + '/' + name, pair.source + '/' + name, shallow=False)]

    def check_out() -> None:
        for name in files_of(old) - files_of(new):
            os.remove(pair.source + '/' + name)
        for name in changed:
            os.makedirs(os.path.dirname(pair.source + '/' + name), exist_ok=True)
            shutil.copy(new + '/' + name, pair.source + '/' + name)
        pair.changed()
    return figures | {'a tree of files, MB': carry(pair, check_out, list(changed))[0]}


def compare(story: Callable[[Pair, int], Figures], size: int) -> dict[str, Figures]:
    table = {}
    builds = {'p2ptui': None, **rivals.build_releases(RIVALS)}
    others = [one for one in ('rsync', 'rsync -z', 'syncthing') if one.split()[0] in RIVALS]
    for name in [*builds, *others]:
        if name not in builds and shutil.which(name.split()[0]) is None:
            print('left out: %s is not installed' % name)
            continue
        with pair_of(name, builds.get(name)) as pair:
            table[name] = story(pair, size)
    print('%-28s' % size + ''.join('%11s' % name for name in table))
    for what in table['p2ptui']:
        print('%-28s' % what + ''.join('%11.3f' % column.get(what, float('nan'))
                                       for column in table.values()), flush=True)
    return table


def bench_tree() -> None:
    few = compare(tree, 10000 // SCALE)['p2ptui']
    table = compare(tree, 100000 // SCALE)
    ours, first = table['p2ptui'], 'first copy, CPU s'
    goals.at_most('the first copy against a tenth of it', ours[first] / few[first], 12)
    if 'rsync' in table:
        goals.at_most("the first copy against rsync's", ours[first] / table['rsync'][first], 1)
    for what, most in zip(list(ours)[1:], (0.05, 50, 1.5)):
        goals.at_most(what, ours[what], most)


def bench_trickle() -> None:
    limits = {'MB written': 1, 'CPU s, publisher': 0.3, 'CPU s, follower': 0.3, 'first delay': 2.5,
              'worst of ten': 3, 'on the wire': 8, 'peak MiB': 120}
    for what, value in compare(trickle, 100000 // SCALE)['p2ptui'].items():
        for start in filter(what.startswith, limits):
            goals.at_most(what, value, limits[start])


def bench_reuse() -> None:
    ours = compare(reuse, 3800000)['p2ptui']
    for what, most in zip(ours, (2, 1, 1)):
        goals.at_most(what, ours[what], most)


def bench_file() -> None:
    ours = compare(large_file, 512 * MIB // SCALE)['p2ptui']
    for what, most in zip(ours, (5.6, 2.0, 1.14)):
        goals.at_most(what, ours[what], most)


def bench_edits(mib: int, most: float) -> None:
    size = mib * MIB // SCALE
    with tempfile.TemporaryDirectory(prefix='p2p-bench.') as top:
        os.mkdir(top + '/old')
        os.mkdir(top + '/new')
        for kind in samples.KINDS:
            samples.write_sample(kind, top + '/old/' + kind, size, edited_path=top + '/new/' + kind)
        table = compare(lambda pair, _: edits(pair, top), size)
    if 'rsync' in table:
        goals.at_most("bytes of the edits at %d MiB against rsync's" % mib,
                      table['p2ptui']['all kinds, MB'] / table['rsync']['all kinds, MB'], most)


def bench_real() -> None:
    """It has no goal, and shows a known weakness."""
    with tempfile.TemporaryDirectory(prefix='p2p-bench.') as top:
        if export(REAL_OLD, top + '/old') and export(REAL_NEW, top + '/new'):
            compare(lambda pair, _: real_edits(pair, top), len(files_of(top + '/new')))
        else:
            print('left out: there is no git history')


def bench_followers() -> None:
    size = 50000000 // SCALE
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        followers = [lab.member('follower%d' % n, 'club', anna) for n in range(20)]
        source = lab.path('photos')
        for one in followers:
            one.do('follow club --into ' + one.home)

        def publish(name: str) -> int:
            """Bytes that the publisher has sent when all have the file."""
            anna.do('upload_file %s club' % source)
            wait_for(lambda: all(os.path.exists('%s/photos/%s' % (one.home, name))
                                 for one in followers), name, PATIENCE)
            settle(lambda: cpu_of(anna.process))
            return next(row['total_up'] for row in anna.do('traffic')
                        if row['span'] == 'day' and not row['user'])
        before = publish(write(source, 'first.jpg', MIB))
        sent = publish(write(source, 'film.mkv', size)) - before
        goals.at_most('copies of a change that the publisher sends to 20', sent / size, 1.3)


def main() -> None:
    if not enter_own_network():
        return
    parts = {'tree': bench_tree, 'trickle': bench_trickle, 'file': bench_file,
             'reuse': bench_reuse, 'real': bench_real, 'followers': bench_followers,
             'edits16': lambda: bench_edits(16, 2), 'edits256': lambda: bench_edits(256, 1.2)}
    for name in sys.argv[1:] or parts:
        print('-- ' + name, flush=True)
        parts[name]()
    goals.finish()


if __name__ == '__main__':
    run(main)
