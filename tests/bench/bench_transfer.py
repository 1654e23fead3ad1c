#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""One seeder to one downloader on the loopback: wall time and CPU seconds per
GiB of both ends, for a large file, a middle one, and a directory of many small
files. In the same interleaved rounds, where they are installed: release 0.10,
rsync over ssh, Syncthing, libtorrent over TLS (large file), the rsync daemon
(small files); and the floor (large file), see bench_conn.c.

    bench_transfer.py [copies] [random] [text] [rewritten]

"copies" is the above. The others compare only with release 0.10, at 512 MiB, where
compression and rolling sums cannot help: random data, a log, and the update
of a file that has nothing in common with its previous version.

Environment:
  BENCH_SIZES   sizes of single files in MiB (default "2048 256")
  BENCH_FILES   how many files of 16 KiB (10000; 0: none)
  BENCH_ROUNDS  rounds of each (5)
  BENCH_RIVALS  who is measured besides
                ("0.10 ssh syncthing floor libtorrent rsync")
  BENCH_EQUAL   how many files of 256 KiB, each under three names (1000; 0: none)
  BENCH_NO_AES  1: hide the AES instructions of x86 from all programs
  BENCH_OTHER   build directory of another version, measured as well
Wall times depend on what else the machine does; CPU seconds and ratios are what
to quote. Python's start (about 0.1 s of CPU) is inside libtorrent's rows.
"""
import contextlib
import mmap
import os
import shutil
import signal
import socket
import statistics
import subprocess
import sys
import time

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path.insert(0, os.path.join(os.path.dirname(HERE), 'system/lib'))
import clientlib  # noqa: E402
import goals  # noqa: E402
from clientlib import Failure, Lab, make_file, run, wait_for  # noqa: E402
from rivals import (SSHD, RsyncOverSsh, Syncthing, build_releases, cpu_of, free_port,  # noqa: E402
                    memory, reset_peak)
from samples import write_random, write_sample  # noqa: E402

SIZES = [int(word) for word in os.environ.get('BENCH_SIZES', '2048 256').split()]
FILES = int(os.environ.get('BENCH_FILES', 10000))
ROUNDS = int(os.environ.get('BENCH_ROUNDS', 5))
RIVALS = os.environ.get('BENCH_RIVALS', '0.10 ssh syncthing floor libtorrent rsync').split()
OTHER = os.environ.get('BENCH_OTHER')
EQUAL = int(os.environ.get('BENCH_EQUAL', 1000))
NO_AES = os.environ.get('BENCH_NO_AES') == '1'
PARTS = 'copies', 'random', 'text', 'rewritten'
GUARD_SIZE = 512 << 20
LIBTORRENT_MIB = 512  # smaller files would measure Python's start


class Ours:
    """A tracker, a seeder and a loader of one build."""

    def __init__(self, name, build):
        self.name = name
        self.build = build

    def __enter__(self):
        self.lab = Lab(build=self.build).__enter__()
        self.seeder = self.lab.member('seeder', 'bench', build=self.build)
        self.loader = self.lab.member('loader', 'bench', self.seeder, build=self.build)
        return self

    def __exit__(self, *why):
        self.lab.__exit__(*why)

    def share(self, path):
        self.peaks = []
        before = cpu_of(self.seeder.process)
        self.seeder.do('upload_file %s bench' % path, 600)
        print('%s shares %s in %.2f CPU s'
              % (self.name, os.path.basename(path), cpu_of(self.seeder.process) - before))

    def load(self, path):
        name = os.path.basename(path)
        ends = self.seeder.process, self.loader.process
        for end in ends:
            reset_peak(end)
        before = [cpu_of(end) for end in ends]
        start = time.monotonic()
        self.loader.do('download_file bench %s' % name, 600)
        wall = time.monotonic() - start
        used = [cpu_of(end) - old for end, old in zip(ends, before)]
        self.peaks.append(sum(memory(end, 'VmHWM') for end in ends))
        return wall, used[0], used[1], self.loader.home + '/' + name

    def clear(self, path):
        self.loader.do('forget bench %s' % os.path.basename(path), 600)


class Floor:
    """Read, TLS, hash, write, and nothing else; nothing synced."""
    name = 'floor'

    def __init__(self, ours):
        self.program = os.path.join(ours.build, 'tests/bench/bench_conn')
        self.copy = ours.lab.path('floor')

    def share(self, path):
        pass

    def load(self, path):
        size = os.path.getsize(path)
        words = subprocess.check_output(
            [self.program, str(size >> 20), path, self.copy]).split()
        send, receive, rate = (float(words[i]) for i in (1, 3, 6))
        return size / rate / 1e6, send * size / 2**30, receive * size / 2**30, self.copy

    def clear(self, path):
        pass


class Libtorrent:
    name = 'libtorrent'

    def __init__(self, ours):
        self.ours = ours
        self.lab = ours.lab
        self.save = self.lab.path('lt')

    def share(self, path):
        self.torrent = path + '.torrent'
        self.source = os.path.dirname(path)
        self.ours.seeder.do('export bench %s %s'
                            % (os.path.basename(path), self.torrent))
        for one in self.ours.seeder, self.ours.loader:
            one.do('export_member bench %s' % self.lab.path('pem-' + one.name))

    def load(self, path):
        os.makedirs(self.save, exist_ok=True)
        port = free_port()
        node = ['/usr/bin/python3', HERE + '/ltnode.py']
        seeder = subprocess.Popen(
            node + ['seed', self.torrent, self.lab.path('pem-seeder'),
                    self.source, str(port)],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        seeder.stdout.readline()
        before = cpu_of(seeder)
        start = time.monotonic()
        loader = subprocess.Popen(
            node + ['load', self.torrent, self.lab.path('pem-loader'),
                    self.save, str(free_port()), str(port)],
            stdout=subprocess.PIPE)
        loader.stdout.readline()
        wall = time.monotonic() - start
        used = cpu_of(seeder) - before, cpu_of(loader)
        loader.wait()
        seeder.stdin.close()
        seeder.wait()
        return wall, used[0], used[1], self.save + '/' + os.path.basename(path)

    def clear(self, path):
        pass


class Rsync:
    """Its daemon gives, as it is: no encryption, nothing synced."""

    def __init__(self, lab, *options):
        self.name = ' '.join(['rsync', *options])
        self.options = options
        self.save = lab.path(''.join(['rsync', *options]))
        self.settings = lab.path('rsyncd.conf')
        self.port = free_port()

    def share(self, path):
        with open(self.settings, 'w') as f:
            f.write('use chroot = no\naddress = 127.0.0.1\nport = %d\n[m]\n'
                    'path = %s\nread only = yes\nuid = %d\ngid = %d\n'
                    % (self.port, os.path.dirname(path), os.getuid(), os.getgid()))

    def is_listening(self):
        with socket.socket() as s:
            return s.connect_ex(('127.0.0.1', self.port)) == 0

    def load(self, path):
        daemon = subprocess.Popen(['rsync', '--daemon', '--no-detach',
                                   '--config=' + self.settings],
                                  stdin=subprocess.DEVNULL)
        try:
            wait_for(self.is_listening, 'rsync to listen')
            before = os.times()
            start = time.monotonic()
            subprocess.run(['rsync', '-r', '-W', *self.options, 'rsync://127.0.0.1:%d/m/%s'
                            % (self.port, os.path.basename(path)),
                            self.save + '/'], check=True)
            wall = time.monotonic() - start
            after = os.times()
        finally:
            daemon.terminate()
            daemon.wait()
        ended = os.times()
        return (wall, sum(ended[2:4]) - sum(after[2:4]),
                sum(after[2:4]) - sum(before[2:4]),
                self.save + '/' + os.path.basename(path))

    def clear(self, path):
        pass


def is_same(a, b):
    return subprocess.call(['diff', '-rq', a, b]) == 0


def settle(gib):
    """Nobody pays for the writes of the one before, or for memory that a
    virtual machine has to fetch from its host at the first touch."""
    os.sync()
    mmap.mmap(-1, int((gib + 0.25) * 2**30),
              mmap.MAP_PRIVATE | mmap.MAP_POPULATE).close()


def put_away(copy, turn):
    """Many files stay until the end: for minutes after they were deleted ext4
    steps over their inodes, and making a file takes several times as long."""
    if os.path.isdir(copy):
        os.rename(copy, '%s.%d' % (copy, turn))
    else:
        os.unlink(copy)


def measure(title, path, gib, contenders):
    """Interleaved rounds; prints the medians, and returns those of CPU time."""
    rows = {one.name: [] for one in contenders}
    for one in contenders:
        one.share(path)
    for turn in range(ROUNDS):
        for one in contenders:
            settle(gib)
            row = one.load(path)
            if not is_same(path, row[3]):
                raise Failure('%s: the copy differs' % one.name)
            rows[one.name].append(row)
            one.clear(path)
            put_away(row[3], turn)
    print(title)
    first = None
    cpu = {}
    for name, taken in rows.items():
        wall, send, receive = (statistics.median(r[i] for r in taken)
                               for i in range(3))
        cpu[name] = send + receive
        first = first or (wall, send + receive)
        print('  %-10s wall %6.2f s  %5.0f MB/s   CPU s/GiB: seeder %5.2f  '
              'loader %5.2f  sum %5.2f   p2ptui / this: wall %.2f, CPU %.2f'
              % (name, wall, gib * 1073.741824 / wall, send / gib,
                 receive / gib, (send + receive) / gib, first[0] / wall,
                 first[1] / (send + receive)), flush=True)
        if name == RsyncOverSsh.name and os.path.isfile(path):
            goals.at_most('wall time of %s against rsync over ssh' % title, first[0] / wall,
                          0.9 if NO_AES else 0.62)
        if name == 'floor':
            goals.at_most('wall time of %s against the floor' % title, first[0] / wall, 1.2)
    peaks = {one.name: statistics.median(one.peaks) for one in contenders if isinstance(one, Ours)}
    print('  most memory of both ends, MB: ' + ', '.join('%s %.1f' % x for x in peaks.items()))
    if '0.10' in peaks:
        goals.at_most('memory for %s against 0.10' % title, peaks['p2ptui'] / peaks['0.10'], 1.05)
    return cpu


def make_directory(path, count):
    os.mkdir(path)
    for i in range(count):
        make_file('%s/file-%05d' % (path, i), 16384, i)
    return path


def has_libtorrent():
    return 'libtorrent' in RIVALS and subprocess.run(
        ['/usr/bin/python3', '-c', 'import libtorrent'],
        stderr=subprocess.DEVNULL).returncode == 0


def has(rival, *programs):
    if rival in RIVALS and not all(programs):
        print('%s is not installed: left out' % rival)
        return False
    return rival in RIVALS


def judge(title, rows):
    for name, limit in ('floor', 1.15), ('0.10', 1.05):
        if name in rows:
            goals.at_most('CPU of %s against %s' % (title, name),
                          rows['p2ptui'] / rows[name], limit)


def measure_equal(ours):
    top = ours.lab.path('album')
    for folder in 'all', 'best', 'print':
        os.makedirs('%s/%s' % (top, folder))
        for i in range(EQUAL):
            make_file('%s/%s/%d.jpg' % (top, folder, i), 256 << 10, i)
    ours.share(top)
    before = loopback_bytes()
    ours.load(top)
    goals.at_most('bytes sent for files under three names, against the distinct bytes',
                  (loopback_bytes() - before) / (EQUAL << 18), 1.1)


def loopback_bytes():
    with open('/proc/net/dev') as f:
        return int(f.read().split('lo:')[1].split()[0])


def compare(ours, others):
    for mib in SIZES:
        path = make_file(ours.lab.path('%d.bin' % mib), mib << 20)
        is_large = mib >= LIBTORRENT_MIB
        rivals = [Floor(ours)] if 'floor' in RIVALS and is_large else []
        if is_large and has_libtorrent():
            rivals.append(Libtorrent(ours))
        title = 'one file of %d MiB' % mib
        judge(title, measure(title, path, mib / 1024, [ours] + others + rivals))
        os.unlink(path)
    if FILES > 0:
        path = make_directory(ours.lab.path('small'), FILES)
        rivals = [Rsync(ours.lab)] if has('rsync', shutil.which('rsync')) else []
        title = '%d files of 16 KiB' % FILES
        judge(title, measure(title, path, FILES / 65536, [ours] + others + rivals))


def guard(kind, builds):
    """Interleaved rounds; which build goes first alternates."""
    path = builds[0].lab.path(kind)
    if kind == 'text':
        write_sample('log', path, GUARD_SIZE)
    else:
        write_random(path, GUARD_SIZE)
    for one in builds:
        one.share(path)
        if kind == 'rewritten':
            one.load(path)
    walls = {one.name: [] for one in builds}
    for turn in range(ROUNDS):
        if kind == 'rewritten':
            write_random(path, GUARD_SIZE + 1000 * (turn + 1), turn + 2)
            for one in builds:
                one.share(path)
        for one in builds[::-1] if turn % 2 else builds:
            settle(GUARD_SIZE / 2**30)
            wall, _, _, copy = one.load(path)
            if not is_same(path, copy):
                raise Failure('%s: the copy differs' % one.name)
            walls[one.name].append(wall)
            if kind != 'rewritten':
                one.clear(path)
                os.unlink(copy)
    medians = {name: statistics.median(taken) for name, taken in walls.items()}
    for name, taken in walls.items():
        print('%-10s%-7s wall %.2f s (%.2f to %.2f)'
              % (kind, name, medians[name], min(taken), max(taken)))
    if '0.10' in medians:
        goals.at_most('wall time of 512 MiB, %s, against 0.10' % kind,
                      medians['p2ptui'] / medians['0.10'], 1.15 if kind == 'rewritten' else 1.05)


def copies(stack, ours, others):
    if has('ssh', shutil.which('rsync'), SSHD):
        others.append(RsyncOverSsh(ours.lab.path('ssh')))
    if has('syncthing', shutil.which('syncthing')):
        others.append(stack.enter_context(Syncthing(ours.lab.path('syncthing'))))
    compare(ours, others)
    if EQUAL > 0:
        measure_equal(ours)


def main():
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # end what was started
    if NO_AES:
        os.environ['OPENSSL_ia32cap'] = '~0x200000200000000'
    builds = {**build_releases(RIVALS), 'other': OTHER}
    for part in sys.argv[1:] or PARTS:
        if part not in PARTS:
            sys.exit(__doc__)
        with contextlib.ExitStack() as stack:
            ours = stack.enter_context(Ours('p2ptui', clientlib.BUILD))
            others = [stack.enter_context(Ours(name, build))
                      for name, build in builds.items() if build]
            if part == 'copies':
                copies(stack, ours, others)
            else:
                guard(part, [ours] + others)
    goals.finish()


if __name__ == '__main__':
    run(main)
