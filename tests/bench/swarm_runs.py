# SPDX-License-Identifier: MIT
"""One shape of swarm_shapes.py on shaped lines, played by p2ptui, libtorrent or rsync."""
import contextlib
import dataclasses
import filecmp
import os
import statistics
import subprocess
import sys
import tempfile
import time
from typing import Callable, Iterator, Optional

import netlab
from clientlib import Client, Failure, Lab, make_file, wait_for
from rivals import memory
from swarm_shapes import Shape

LIMIT = 600     # seconds for one run
QUEUE_MS = 200  # what the router of a home keeps
LTSWARM = os.path.join(os.path.dirname(os.path.abspath(__file__)), 'ltswarm.py')


class Lines(netlab.Net):
    """Hosts whose lines have a rate and nothing else. The kernel makes it, which
    costs a tenth of netswitch: many hosts fit on one computer."""

    def __enter__(self) -> 'Lines':
        super().__enter__()
        self.middle = netlab.Host(self, 'middle', 0)
        self.middle.ip('link', 'add', 'br0', 'type', 'bridge')
        self.middle.ip('link', 'set', 'br0', 'up')
        return self

    def join(self, host: netlab.Host, device: str) -> None:
        host.port = 'h%d' % host.number
        self.middle.ip('link', 'add', host.port, 'type', 'veth', 'peer', 'name',
                       device, 'netns', host.space)
        self.middle.ip('link', 'set', host.port, 'master', 'br0', 'up')
        host.ip('link', 'set', device, 'up')
        host.own('11.78.0.%d' % host.number, '2001:db8::%d' % host.number, device)

    def order(self, line: str) -> None:
        port, up = line.split()[1:]
        host = next(h for h in self.hosts if h.port == port)
        device = 'wan0' if isinstance(host, netlab.Router) else 'eth0'
        netlab.run('tc', '-n', host.space, 'qdisc', 'replace', 'dev', device, 'root',
                   'tbf', 'rate', '%dkbit' % (int(up.split('=')[1]) or 10000000),
                   'burst', '16kb', 'latency', '%dms' % QUEUE_MS)


@dataclasses.dataclass
class Result:
    seconds: float
    uplinks: list[str]  # for each member: tenths of the uplink in use, second by second
    figures: dict[str, float] = dataclasses.field(default_factory=dict)


def bytes_sent(process: subprocess.Popen) -> int:
    """By the host on which the process runs."""
    with open('/proc/%d/net/dev' % process.pid) as f:
        return next(int(line.split()[9]) for line in f if 'eth0:' in line)


class Group:
    """The hosts of a shape, by name, and its files. Lines are unlimited until shape_lines()."""

    def __init__(self, net: netlab.Net, shape: Shape, directory: str) -> None:
        self.net, self.shape, self.directory = net, shape, directory
        self.hosts: dict[str, netlab.Host] = {}
        self.lines: dict[str, tuple[netlab.Host, float]] = {}
        self.holders = self.add('g', shape.holders)
        self.takers = self.add('m', shape.takers)
        self.laggards = self.add('s', shape.takers[:1] * shape.laggards)
        self.vanishing = self.add('v', shape.takers[:1] * shape.vanish)
        self.source = directory + '/data'
        self.files = ['f%d' % i for i in range(shape.files)]
        os.mkdir(self.source)
        for i, name in enumerate(self.files):
            make_file(self.source + '/' + name, int(shape.mb * 1e6 / shape.files), i)

    def add(self, letter: str, uplinks: list[float]) -> list[str]:
        names = ['%s%d' % (letter, i) for i in range(len(uplinks))]
        with open('/proc/sys/net/ipv4/tcp_available_congestion_control') as f:
            has_congestion = self.shape.congestion in f.read().split()
        for name, up in zip(names, uplinks):
            if name in self.shape.routers:
                line = self.net.router('r' + name, self.shape.routers[name])
                host = self.net.host(name, behind=line).without_ipv6()
            else:
                line = host = self.net.host(name)
            if has_congestion:
                host.without_ipv6().use_congestion(self.shape.congestion)
            self.hosts[name], self.lines[name] = host, (line, up)
        return names

    def shape_lines(self) -> None:
        for line, up in self.lines.values():
            line.cable(up=round(up * 1000), **self.shape.cable)
        if self.shape.down:
            for name in self.laggards or self.takers:
                self.hosts[name].cable(down=round(self.shape.down * 1000))

    def race(self, processes: dict[str, subprocess.Popen], begin: Callable[[str], None],
             is_done: Callable[[str], bool]) -> Result:
        """Time the takers, and watch the uplinks of `processes`."""
        sent = {name: [bytes_sent(processes[name])]
                for name in self.holders + self.takers if name in processes}
        ends: dict[str, float] = {}
        start = time.monotonic()
        starts = {name: i * self.shape.apart for i, name in enumerate(self.takers + self.vanishing)}
        while len(ends) < len(self.takers):
            for name in [name for name, at in starts.items() if start + at <= time.monotonic()]:
                begin(name)
                del starts[name]
            time.sleep(0.01)
            now = time.monotonic() - start
            if now > LIMIT:
                raise Failure('only %s have it after %d s' % (list(ends), LIMIT))
            ends.update({name: now for name in self.takers
                         if name not in ends and name not in starts and is_done(name)})
            for name, counts in sent.items():
                if now >= len(counts):
                    counts.append(bytes_sent(processes[name]))
            if now > self.shape.ideal() / 3 and self.vanishing:
                processes[self.vanishing.pop()].kill()
        uplinks = []
        for name, counts in sent.items():
            up = self.lines[name][1]
            tenths = (round((b - a) * 80 / up / 1e6) for a, b in zip(counts, counts[1:]))
            uplinks.append('%-4s %5g %s %s' % (
                name, up, ''.join('.123456789#'[min(n, 10)] for n in tenths),
                '%.1f s' % ends[name] if name in ends else ''))
        return Result(max(ends.values()), uplinks)

    def check_copy(self, directory: str) -> None:
        if filecmp.cmpfiles(self.source, directory, self.files, False)[0] != self.files:
            raise Failure('the copy in %s differs' % directory)


@contextlib.contextmanager
def make_group(shape: Shape) -> Iterator[Group]:
    with tempfile.TemporaryDirectory(prefix='p2p-bench.') as directory:
        with netlab.Net() if shape.cable else Lines() as net:
            yield Group(net, shape, directory)


def total(client: Client, field: str) -> int:
    return sum(row[field] for row in client.do('show_downloads'))


def publish(group: Group, first: Client) -> str:
    """Returns the command that downloads it to DIRECTORY/data, with %s for the directory."""
    is_film = len(group.files) == 1
    if group.shape.serve:
        first.do('serve %s lab' % group.source)
    else:
        first.do('upload_file %s lab' % (group.source + '/f0' if is_film else group.source))
    if is_film:
        return 'download_file lab f0 %s/data/'
    if group.shape.serve:
        return 'follow lab --once --into %s/data'
    return 'download_file lab data %s/'


def lose_part(holder: Client, part: float) -> None:
    with open(holder.home + '/data/f0', 'r+b') as f:
        f.write(bytes(int(part * os.path.getsize(f.name))))
    holder.refused('verify lab f0', 'verify')
    holder.do('show_downloads')  # its exit status is that of the last command


def run_p2ptui(shape: Shape, build: Optional[str] = None) -> Result:
    options = ['--relay', '100M'] if shape.routers else []
    with make_group(shape) as group, Lab(group.net.host('t'), options, build) as lab:
        members: dict[str, Client] = {}
        for name, host in group.hosts.items():
            members[name] = lab.member(name, 'lab', members.get('g0'), host=host, build=build)
            if shape.files == 1:
                os.mkdir(members[name].home + '/data')
        first, takers = members['g0'], [members[name] for name in group.takers]
        command = publish(group, first)

        def begin(name: str) -> None:
            members[name].send(command % members[name].home)

        for name in group.holders[1:]:
            members[name].do(command % members[name].home)
            if shape.lacks:
                lose_part(members[name], shape.lacks)
        group.shape_lines()
        for name in group.laggards:
            begin(name)
        if group.laggards:
            wait_for(lambda: total(first, 'total_up') > 0, 'the laggards to begin')
        given, relayed = total(first, 'total_up'), bytes_sent(lab.tracker.process)
        result = group.race({name: one.process for name, one in members.items()}, begin,
                            lambda name: members[name].has_answer())
        for name in group.laggards:
            members[name].kill()
        for taker in takers:
            if not taker.answer()['ok']:
                raise Failure(taker.last_line.decode())
            group.check_copy(taker.home + '/data')
        wanted = shape.mb * 1e6 * len(takers)
        result.figures = {
            'copies': (total(first, 'total_up') - given) / shape.mb / 1e6,
            'twice': 100 * (sum(total(taker, 'total_down') for taker in takers) / wanted - 1),
            'memory': statistics.median(memory(taker.process, 'VmRSS') for taker in takers)}
        if shape.routers:
            result.figures['relayed'] = 100 * (bytes_sent(lab.tracker.process) - relayed) / wanted
        return result


def run_libtorrent(shape: Shape) -> Result:
    with make_group(shape) as group:
        torrent = group.directory + '/torrent'
        netlab.run(sys.executable, LTSWARM, 'make', torrent, group.source)
        nodes = {}
        for name, host in group.hosts.items():
            place = group.directory + ('' if name in group.holders else '/' + name)
            nodes[name] = subprocess.Popen(
                host.prefix + [sys.executable, LTSWARM, host.address, torrent, place],
                stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0)
            nodes[name].stdout.readline()
            os.set_blocking(nodes[name].stdout.fileno(), False)
        begun = list(group.holders)

        def begin(name: str) -> None:
            addresses = ' '.join(group.hosts[other].address for other in begun)
            nodes[name].stdin.write(addresses.encode() + b'\n')
            begun.append(name)

        group.shape_lines()
        for name in group.laggards:
            begin(name)
        return group.race(nodes, begin, lambda name: bool(nodes[name].stdout.read(1)))


def run_rsync(shape: Shape) -> Result:
    """All takers copy from the first holder's daemon at once."""
    with make_group(shape) as group:
        holder, config = group.hosts['g0'], group.directory + '/rsyncd.conf'
        with open(config, 'w') as f:
            f.write('reverse lookup = no\nuid = 0\n[data]\npath = %s\n' % group.source)
        daemon = subprocess.Popen(
            holder.prefix + ['rsync', '--daemon', '--no-detach', '--config', config,
                             '--log-file', os.devnull], stdin=subprocess.DEVNULL)
        wait_for(lambda: ':873 ' in holder.run('ss', '-ltn'), 'rsync to listen')
        copies = {}

        def begin(name: str) -> None:
            copies[name] = subprocess.Popen(group.hosts[name].prefix + [
                'rsync', '-a', holder.address + '::data/', group.directory + '/' + name])

        group.shape_lines()
        result = group.race({'g0': daemon}, begin, lambda name: copies[name].poll() is not None)
        for name in group.takers:
            group.check_copy(group.directory + '/' + name)
        return result
