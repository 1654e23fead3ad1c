#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Members in closed homes over UDP, beside the same homes with open ports over TCP.
The first holder hosts the tracker. Needs root, miniupnpd and python3-libtorrent.

  lines     one holder at 20 and 100 Mbit/s and 40 ms, with and without loss;
            MBIT/LOSS as a part is one such line
  unshaped  the speed and the CPU time of a GiB
  groups    ten random groups of bench_swarm.py; a seed as a part is that group alone
  first     share, join and get of 200 MB from new profiles, beside croc through a relay
"""
import argparse
import concurrent.futures
import contextlib
import dataclasses
import os
import re
import secrets
import shutil
import signal
import statistics
import subprocess
import sys
import tempfile
import time
from typing import Iterator

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '../system/lib'))
import goals  # noqa: E402
import meetlib  # noqa: E402
import netlab  # noqa: E402
from clientlib import BUILD, Client, Failure, HomeLab, make_file, run, wait_for  # noqa: E402
from rivals import cpu_of_pid  # noqa: E402
from shelllib import Shell, converse  # noqa: E402
from swarm_runs import LIMIT, Group, Lines, Result, publish, total  # noqa: E402
from swarm_shapes import LAN, Shape, draw  # noqa: E402

CLOSED, OPEN = 'plain', 'open'  # routers of meetlib.py
LINE_S = 12  # a line is measured for a time, since loss slows cubic down twentyfold
FAR = {'delay': 10}  # two such cables make a round trip of 40 ms
GIB = 1 << 30
CHEAP_PASSWORDS = ['env', 'LD_LIBRARY_PATH=' + os.path.abspath(BUILD + '/tests/lib/fake')]
SETS = {'lines': ['20/0', '20/0.5', '100/0', '100/0.5'], 'groups': list(map(str, range(1, 11)))}


class Internet(meetlib.Internet):
    """It leaves the processors to the programs: packets between homes skip the core, and only
    cables with a delay pass netswitch. The others end at a bridge."""

    def __init__(self, has_delay: bool) -> None:
        super().__init__()
        self.has_delay = has_delay
        self.bridged: list[str] = []

    def plug(self, host: netlab.Host, device: str) -> None:
        if host is self.core:
            super().plug(host, 'switch')
            host.ip('link', 'add', device, 'address', '02:00:00:00:00:01', 'up', 'type', 'bridge')
            host.ip('link', 'set', 'switch', 'master', device)
        elif self.has_delay or host.name == 'dht':
            super().plug(host, device)
        else:
            host.port = 'h%d' % host.number
            self.bridged.append(host.port)
            self.core.ip('link', 'add', host.port, 'master', 'eth0', 'up', 'type', 'veth',
                         'peer', 'name', device, 'netns', host.space)
            host.ip('link', 'set', device, 'up')

    def route(self, host: netlab.Host, device: str) -> None:
        super().route(host, device)
        host.ip('route', 'add', '11.78.0.0/24', 'dev', device)

    def order(self, line: str) -> None:
        if line.split()[1] in self.bridged:
            Lines.order(self, line)
        else:
            super().order(line)


class Homes(Group):
    """Each member is behind a router of this kind."""

    def __init__(self, net: Internet, shape: Shape, lab: HomeLab, kind: str) -> None:
        self.lab, self.kind = lab, kind
        self.members: dict[str, Client] = {}
        if kind == CLOSED:
            self.options = net.dht(delay=50).options
        else:
            self.options = ['--set', 'net.router=on', '--set', 'net.dht=off']
        super().__init__(net, shape, lab.dir)

    def add(self, letter: str, uplinks: list[float]) -> list[str]:
        names = ['%s%d' % (letter, i) for i in range(len(uplinks))]
        for name, up in zip(names, uplinks):
            home = self.net.home(name, self.kind, **self.shape.cable)
            self.hosts[name] = home.use_congestion(self.shape.congestion)
            self.lines[name] = home, up
        return names

    def found(self) -> None:
        for name, home in self.hosts.items():
            home.prefix = home.prefix + CHEAP_PASSWORDS
            self.members[name] = self.lab.client(name, self.options, home)
            if self.shape.files == 1:
                os.mkdir(self.members[name].home + '/data')
        founder, *friends = self.members.values()
        meetlib.found(founder)
        for friend in friends:
            friend.send('join %s %s' % (meetlib.invite(founder), friend.name))
        for friend in friends:
            expect_success(friend)

    def connect(self) -> float:
        """Seconds for the first taker's first byte. Its connection stays for the next file."""
        holder, taker = self.members['g0'], self.members['m0']
        holder.do('upload_file %s lab' % make_file(holder.home + '/byte', 1))
        start = time.monotonic()
        taker.do('download_file lab byte')
        return time.monotonic() - start

    def cpu(self) -> float:
        return sum(cpu_of_pid(pid) for home in self.hosts.values() for pid in home.pids())


def expect_success(client: Client) -> None:
    if not client.answer()['ok']:
        raise Failure('%s: %s' % (client.name, client.last_line.decode()))


@contextlib.contextmanager
def make_homes(shape: Shape, kind: str) -> Iterator[Homes]:
    with Internet(bool(shape.cable)) as net, HomeLab() as lab:
        with contextlib.suppress(PermissionError):  # a late switch looks like a full line
            os.setpriority(os.PRIO_PROCESS, net.switch.pid, -10)
        yield Homes(net, shape, lab, kind)


def line_speed(shape: Shape, kind: str) -> float:
    """Mbit/s that the taker has received."""
    with make_homes(shape, kind) as homes:
        homes.found()
        holder, taker = homes.members.values()
        command = publish(homes, holder)
        homes.shape_lines()
        shell = homes.lab.client(taker.name, homes.options, homes.hosts[taker.name])
        homes.connect()
        start = time.monotonic()
        shell.send(command % taker.home)
        time.sleep(LINE_S)
        speed = total(taker, 'total_down') * 8e-6 / (time.monotonic() - start)
        routes = [(peer['way'], peer['udp']) for peer in taker.do('peers lab f0')]
        if routes != [('met', True) if kind == CLOSED else ('direct', False)]:
            raise Failure('behind %s routers the routes are %s' % (kind, routes))
        shell.kill()
        return speed


def line(mbit: float, loss: float, congestion: str) -> None:
    shape = Shape(1.1 * LINE_S * mbit / 8, [mbit], [mbit], congestion=congestion,
                  cable={**FAR, 'loss': loss / 2})
    udp, tcp = (line_speed(shape, kind) for kind in (CLOSED, OPEN))
    name = '%g Mbit/s, %g %% loss' % (mbit, loss)
    print('%s: UDP %.1f Mbit/s, TCP %.1f' % (name, udp, tcp))
    goals.at_least(name + ", speed against TCP's", udp / tcp, 0.9)


def copy_gib(kind: str, congestion: str) -> tuple[float, float]:
    """Mbit/s, and the CPU seconds of all programs in both homes."""
    with make_homes(Shape(GIB / 1e6, [LAN], [LAN], congestion=congestion), kind) as homes:
        homes.found()
        holder, taker = homes.members.values()
        command = publish(homes, holder)
        homes.connect()
        start, cpu = time.monotonic(), homes.cpu()
        taker.do(command % taker.home, LIMIT)
        figures = GIB * 8e-6 / (time.monotonic() - start), homes.cpu() - cpu
        homes.check_copy(taker.home + '/data')
        return figures


def unshaped(congestion: str) -> None:
    udp, tcp = (copy_gib(kind, congestion) for kind in (CLOSED, OPEN))
    print('unshaped: UDP %.0f Mbit/s and %.1f CPU s per GiB, TCP %.0f and %.1f' % (*udp, *tcp))
    goals.at_least('unshaped, Mbit/s', udp[0], 300)
    goals.at_most("unshaped, CPU time against TCP's", udp[1] / tcp[1], 3)


def first_byte(kind: str) -> float:
    with make_homes(Shape(0, [LAN], [LAN], cable=FAR), kind) as homes:
        homes.found()
        return homes.connect()


def race(shape: Shape, kind: str) -> Result:
    with make_homes(shape, kind) as homes:
        homes.found()
        members, command = homes.members, publish(homes, homes.members['g0'])
        for name in homes.holders[1:]:
            members[name].do(command % members[name].home)
        homes.shape_lines()
        result = homes.race({name: one.process for name, one in members.items()},
                            lambda name: members[name].send(command % members[name].home),
                            lambda name: members[name].has_answer())
        for name in homes.takers:
            expect_success(members[name])
            homes.check_copy(members[name].home + '/data')
        return result


def groups(seeds: list[int], options: argparse.Namespace) -> None:
    shapes = [dataclasses.replace(draw(seed), congestion=options.congestion) for seed in seeds]
    ratios = []
    with concurrent.futures.ProcessPoolExecutor(2) as pool:
        closed, opened = pool.map(first_byte, (CLOSED, OPEN))
        print('the first byte: UDP %.2f s, TCP %.2f' % (closed, opened))
        for seed, shape in zip(seeds, shapes):
            udp, tcp = pool.map(race, (shape, shape), (CLOSED, OPEN))
            ratios.append((udp.seconds - (closed - opened)) / tcp.seconds)
            print('group %d: UDP %.1f s, TCP %.1f; %s' % (seed, udp.seconds, tcp.seconds, shape),
                  *(['UDP', *udp.uplinks, 'TCP', *tcp.uplinks] if options.uplinks else []),
                  sep='\n    ', flush=True)
    print("groups, time after the first meeting against TCP's: worst %.2f" % max(ratios))
    goals.at_most('groups, the median of that', statistics.median(ratios), 1.1)


def typed(homes: Homes, name: str, *words: str) -> str:
    shell = Shell(homes.lab, name)
    program = homes.hosts[name].prefix + shell.program[:-2]  # not only on the loopback
    status, said = converse(program + homes.options + list(words), shell.home,
                            shell.environment, {})
    if status != 0:
        raise Failure(said)
    return said


def send_first(shape: Shape, kind: str) -> float:
    with make_homes(shape, kind) as homes:
        homes.shape_lines()
        start = time.monotonic()
        said = typed(homes, 'g0', 'share', homes.source + '/f0')
        typed(homes, 'm0', 'join', re.findall(r'p2p:\S+', said)[0])
        typed(homes, 'm0', 'get', 'f0')
        took = time.monotonic() - start
        homes.check_copy(homes.lab.path('m0-home'))
        return took


def send_by_croc(shape: Shape) -> float:
    """Its relay lies on the way between the homes, and has no limit."""
    with make_homes(shape, CLOSED) as homes, tempfile.NamedTemporaryFile('r') as log:
        relay = homes.net.host('relay').without_ipv6().use_congestion(shape.congestion)
        croc = ['env', '-i', 'HOME=' + homes.directory, 'CROC_SECRET=' + secrets.token_hex(8),
                shutil.which('croc')]
        client = croc + ['--relay', relay.address + ':9009', '--relay6', '', '--ignore-stdin',
                         '--disable-clipboard', '--no-compress', '--yes']
        homes.shape_lines()
        subprocess.Popen(relay.prefix + croc + ['--debug', 'relay'], stdout=log, stderr=log)
        wait_for(lambda: ':9009 ' in relay.run('ss', '-ltn'), "croc's relay")
        start = time.monotonic()
        subprocess.Popen(homes.hosts['g0'].prefix + client + ['send', '--no-local', 'f0'],
                         cwd=homes.source, stderr=subprocess.DEVNULL)
        with open(log.name) as f:  # a receiver who comes first may fail
            wait_for(lambda: ' has 1' in f.read(), "croc's sender")
        homes.hosts['m0'].run(*client, cwd=homes.directory, timeout=LIMIT)
        took = time.monotonic() - start
        homes.check_copy(homes.directory)
        return took


def first(congestion: str) -> None:
    shape = Shape(200, [100], [100], congestion=congestion, cable=FAR)
    udp, tcp = (send_first(shape, kind) for kind in (CLOSED, OPEN))
    print('200 MB from new profiles: UDP %.1f s, TCP %.1f' % (udp, tcp))
    if not shutil.which('croc'):
        print('croc is not installed')
        return
    croc = send_by_croc(shape)
    print('200 MB by croc: %.1f s' % croc)
    goals.at_most("200 MB, seconds more than croc's", udp - croc, 10)


def read_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('parts', nargs='*', metavar='PART',
                        default=['lines', 'unshaped', 'first', 'groups'])
    parser.add_argument('--congestion', choices=['cubic', 'bbr'], default='cubic', help='of TCP')
    parser.add_argument('--uplinks', action='store_true',
                        help='show the tenths of each uplink in use, second by second')
    return parser.parse_args()


def main() -> None:
    options = read_options()
    if os.geteuid() != 0 or b'ngtcp2' in subprocess.check_output([BUILD + '/p2ptui', '--version']):
        print('skipped: this needs root, and a build with ngtcp2')
        return
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # and what was started ends
    seeds = []
    for part in (one for word in options.parts for one in SETS.get(word, [word])):
        if part.isdigit():
            seeds.append(int(part))
        elif '/' in part:
            mbit, loss = part.split('/')
            line(float(mbit), float(loss), options.congestion)
        else:
            {'unshaped': unshaped, 'first': first}[part](options.congestion)
    if seeds:
        groups(seeds, options)
    goals.finish()


if __name__ == '__main__':
    run(main)
