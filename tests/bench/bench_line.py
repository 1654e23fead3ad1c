#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What uploads do to a home's line: the round trip that they add for a bystander in the same
home, and the part of the line that they use, beside plain TCP and libtorrent over uTP.
All TCP is cubic. Needs root for network namespaces.

A SCENE is a name in SCENES, "meter" for the load meter, or "lan" for a download within
the home; without any, all of them.
"""
import argparse
import concurrent.futures
import contextlib
import dataclasses
import importlib.util
import os
import statistics
import subprocess
import sys
import tempfile
import time
from typing import Callable, Iterator

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path.insert(0, os.path.join(os.path.dirname(HERE), 'system/lib'))
import clientlib  # noqa: E402
import goals  # noqa: E402
import limitlib  # noqa: E402
import meetlib  # noqa: E402
import netlab  # noqa: E402
import samples  # noqa: E402
from swarm_runs import LTSWARM  # noqa: E402

WARM_S = 6      # from the first byte until measuring begins
MEASURE_S = 15
NOISE_MS = 10   # between the medians of two equal runs
LAN_MBIT = 200
RECOVER_S = 10  # after somebody else's upload has ended


@dataclasses.dataclass
class Scene:
    mbit: float
    queue_s: float = 1
    takers: int = 1
    jitter_ms: float = 0
    slow_mbit: float = 0    # the downlink of one more taker, who begins first
    bulk: str = ''          # somebody else's upload begins 'before' or 'after' ours
    to: str = 'member'      # or 'guest' of a link, or through our 'relay' or hosted 'tracker'
    text: bool = False      # the upload is a log, which compresses
    udp: bool = False       # all routers are closed, so members meet on a UDP path


SCENES = {
    '2': Scene(2, 3),
    '2x5': Scene(2, 1, 5),
    '5': Scene(5, 1),
    'text': Scene(5, text=True),
    '5x3': Scene(5, 0.3, 3),
    '40': Scene(40, 0.3),
    '40x5': Scene(40, 3, 5),
    'jitter': Scene(5, jitter_ms=30),
    'slow-taker': Scene(5, slow_mbit=0.5),
    'bulk': Scene(5, bulk='after'),
    'bulk-first': Scene(5, bulk='before'),
    'guest': Scene(5, to='guest'),
    'relay': Scene(5, to='relay'),
    'tracker': Scene(5, to='tracker'),
    'udp-2': Scene(2, 3, udp=True),
    'udp-5x3': Scene(5, 1, 3, udp=True),
    'udp-40': Scene(40, 0.3, udp=True),
}
# On a line of 4 Mbit/s: the sharer's limit, the taker's, and the true percentage.
METER_STEPS = {
    'full': ('none', 'none', 100),
    'half': ('none', '232K', 50),
    'idle': ('none', '1K', 0),
    'limit': ('200K', 'none', 100),
}

ECHO = '''
import socket
s = socket.socket(type=socket.SOCK_DGRAM); s.bind(('', 7000)); print(flush=True)
while True: s.sendto(*s.recvfrom(99))
'''
PING = '''
import select, socket, sys, time
s = socket.socket(type=socket.SOCK_DGRAM); s.connect((sys.argv[1], 7000))
due = time.monotonic(); end = due + float(sys.argv[2])
while due < end:
    if select.select([s], [], [], max(0, due - time.monotonic()))[0]:
        print(1000 * (time.monotonic() - float(s.recv(99))))
    else:
        s.send(repr(time.monotonic()).encode()); due += 0.023
'''
SINK = '''
import socket
l = socket.create_server(('', 9999)); print(flush=True); s = l.accept()[0]
while s.recv(1 << 20): pass
'''
POUR = '''
import socket, sys
s = socket.create_connection((sys.argv[1], 9999))
while True: s.sendall(bytes(1 << 16))
'''
GUEST = '''
import ssl, sys, urllib.request
answer = urllib.request.urlopen(sys.argv[1], context=ssl._create_unverified_context())
while answer.read(1 << 16): pass
'''


def start(host: netlab.Host, code: str, *words: str, waits: bool = False) -> subprocess.Popen:
    process = subprocess.Popen(host.prefix + [sys.executable, '-c', code, *words],
                               stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
    if waits:
        process.stdout.readline()
    return process


def use_cubic(host: netlab.Host) -> netlab.Host:
    return host.without_ipv6().use_congestion('cubic')


class Home:
    """The sharer and a bystander behind one router, and the world beyond it."""

    def __init__(self, net: netlab.Net, scene: Scene, directory: str) -> None:
        self.net, self.scene = net, scene
        self.router = net.router('home', 'port' if scene.udp else 'cone')
        self.sharer = use_cubic(net.host('sharer', behind=self.router))
        self.bystander = use_cubic(net.host('bystander', behind=self.router))
        self.far = net.host('far')
        self.takers = [net.home('m%d' % i) if scene.udp else use_cubic(net.host('m%d' % i))
                       for i in range(scene.takers + bool(scene.slow_mbit))]
        self.size = int(scene.mbit / 8 * 1e6 * (80 if scene.bulk else 40))
        self.directory = directory
        start(self.far, ECHO, waits=True)

    def make_file(self, number: int) -> str:
        """One for each taker, so that they cannot help each other."""
        os.makedirs('%s/%d' % (self.directory, number))
        path = '%s/%d/f%d' % (self.directory, number, number)
        size = self.size // self.scene.takers * 3 // 2
        if self.scene.text:
            return samples.write_sample('log', path, 4 * size, number)
        return clientlib.make_file(path, size, number)

    def shape(self) -> None:
        scene = self.scene
        self.router.cable(up=scene.mbit * 1000, delay=5,
                          queue=round(scene.mbit * 1e6 / 8 * scene.queue_s / 1024))
        for host in self.takers:
            host.cable(delay=5 + scene.jitter_ms / 2, jitter=scene.jitter_ms / 2)
        if scene.slow_mbit:
            self.takers[0].cable(down=scene.slow_mbit * 1000, queue=64)

    def received(self) -> int:
        return sum(int(host.run('cat', '/sys/class/net/eth0/statistics/rx_bytes'))
                   for host in self.takers)

    def ping(self, seconds: float) -> list[float]:
        said = self.bystander.run(sys.executable, '-c', PING, self.far.address, str(seconds))
        return sorted(map(float, said.split()))

    def watch(self, seconds: float, idle_ms: float) -> dict[str, float]:
        before, began = self.received(), time.monotonic()
        trips = self.ping(seconds)
        rate = (self.received() - before) / (time.monotonic() - began)
        return {'median': statistics.median(trips) - idle_ms,
                'p95': trips[len(trips) * 95 // 100] - idle_ms,
                'used': rate * 8 / 1e6 / self.scene.mbit}

    def begin_bulk(self) -> subprocess.Popen:
        start(self.far, SINK, waits=True)
        bulk = start(self.bystander, POUR, self.far.address)
        time.sleep(WARM_S)
        return bulk

    def measure(self, begin: Callable[[int], None]) -> dict[str, float]:
        """`begin` starts the upload to the taker of that number."""
        self.shape()
        idle_ms = statistics.median(self.ping(0.5))
        bulk = self.begin_bulk() if self.scene.bulk == 'before' else None
        before = self.received()
        for number in range(len(self.takers)):
            begin(number)
            if self.scene.slow_mbit and number == 0:
                time.sleep(WARM_S)
        clientlib.wait_for(lambda: self.received() > before + 50000, 'the first bytes')
        time.sleep(WARM_S)
        bulk = self.begin_bulk() if self.scene.bulk == 'after' else bulk
        figures = self.watch(MEASURE_S * (2 if bulk else 1), idle_ms)
        if bulk:
            bulk.kill()
            time.sleep(RECOVER_S - 3)
            figures['afterwards'] = self.watch(3, idle_ms)['used']
        return figures


@contextlib.contextmanager
def make_home(scene: Scene) -> Iterator[Home]:
    with tempfile.TemporaryDirectory(prefix='p2p-bench.') as directory:
        with meetlib.Internet() if scene.udp else netlab.Net() as net:
            yield Home(net, scene, directory)


def open_port(home: Home, port: int) -> None:
    home.router.run('nft', 'add rule ip nat pre iifname wan0 meta l4proto { tcp, udp } '
                    'th dport %d dnat to %s' % (port, home.sharer.address))


def wall_off(one: netlab.Host, other: netlab.Host) -> None:
    one.run('nft', '-f', '-', input='table ip wall { chain c {\n'
            'type filter hook input priority 0\nip saddr %s drop\n}\n}\n' % other.address)


def run_p2ptui(scene: Scene, build: str) -> dict[str, float]:
    with make_home(scene) as home, \
            clientlib.Lab(home.net.host('t'), ['--relay', '0'], build) as lab:
        open_port(home, 6881)
        open_port(home, 8443)
        options = ['-l', '6881', '--set', 'link.listen=8443']
        if scene.to == 'relay':
            options += ['--set', 'net.relay=100000']
        giver = owner = lab.member('sharer', 'lab', host=home.sharer, options=options, build=build)
        if scene.to == 'relay':
            origin = use_cubic(home.net.host('origin'))
            wall_off(origin, home.takers[0])
            giver = lab.member('origin', 'lab', owner, host=origin, build=build)
        takers = [lab.member(host.name, 'lab', owner, host=host, build=build)
                  for host in home.takers]
        for number in range(len(takers)):
            giver.do('upload_file %s lab' % home.make_file(number))
        if scene.to == 'guest':
            path = giver.do('link lab f0')['url'].split('/', 3)[3]
            url = 'https://%s:8443/%s?download' % (home.router.address, path)
            return home.measure(lambda number: start(home.takers[number], GUEST, url))
        figures = home.measure(lambda number: takers[number].send('download_file lab f%d' % number))
        for taker in takers:
            taker.kill()
        return figures


def run_tracker(scene: Scene, build: str) -> dict[str, float]:
    """A tracker in the home relays between two members, as that of `host start` does."""
    with make_home(scene) as home, clientlib.HomeLab() as lab:
        owner = lab.client('sharer', host=home.sharer, build=build)
        port = owner.do('host start')['tracker'].split(':')[1]
        open_port(home, int(port))
        owner.do('host start %s:%s' % (home.router.address, port))
        owner.do('create_user sharer')
        owner.do('create_group lab')
        line = owner.do('invite lab --uses 2')['line']
        origin = use_cubic(home.net.host('origin'))
        wall_off(origin, home.takers[0])
        giver, taker = (lab.client(host.name, host=host, build=build)
                        for host in (origin, home.takers[0]))
        giver.do('join %s origin' % line)
        taker.do('join %s taker' % line)
        giver.do('upload_file %s lab' % home.make_file(0))
        figures = home.measure(lambda _: taker.send('download_file lab f0'))
        taker.kill()
        return figures


def run_udp(scene: Scene, build: str) -> dict[str, float]:
    """The founder lives in a further home, and relays nothing."""
    with make_home(scene) as home, clientlib.HomeLab() as lab:
        options = home.net.dht().options
        founder, giver, *takers = (lab.client(host.name, options, host, build=build) for host in (
            home.net.home('founder'), home.sharer, *home.takers))
        giver.do('join %s sharer' % meetlib.found(founder))
        founder.do('host relay off')
        for number, taker in enumerate(takers):
            meetlib.nft(home.takers[number], 'table ip wall { chain c {\n'
                        'type filter hook input priority 0\nip protocol tcp drop\n}\n}')
            taker.do('join %s %s' % (meetlib.invite(founder), taker.name))
            giver.do('upload_file %s lab' % home.make_file(number))
        figures = home.measure(lambda number: takers[number].send('download_file lab f%d' % number))
        for taker in takers:
            taker.kill()
        return figures


def run_meter(build: str) -> dict[str, float]:
    """The median of what a taker reads of the sharer's load, in each of METER_STEPS."""
    with netlab.Net() as net, clientlib.Lab(net.host('t'), build=build) as lab:
        host = use_cubic(net.host('sharer'))
        giver = lab.member('sharer', 'lab', host=host, build=build)
        taker = lab.member('taker', 'lab', giver, host=net.host('taker'), build=build)
        limitlib.share(giver, 'film', 32 << 20)
        host.cable(up=4000, queue=512, delay=5)
        limitlib.begin(taker, 'film')
        figures = {}
        for name, (up, down, _) in METER_STEPS.items():
            giver.do('limit up ' + up)
            taker.do('limit down ' + down)
            time.sleep(WARM_S)
            readings = []
            for _ in range(9):
                time.sleep(0.5)
                readings += [row['use'] for row in taker.do('peers lab film')]
            figures[name] = statistics.median(readings)
        taker.kill()
        return figures


def run_lan(build: str) -> dict[str, float]:
    """Nothing holds back here, so the time should be that of the cable."""
    with make_home(Scene(LAN_MBIT)) as home, clientlib.Lab(home.far, build=build) as lab:
        giver = lab.member('sharer', 'lab', host=home.sharer, build=build)
        taker = lab.member('taker', 'lab', giver, host=home.bystander, build=build)
        size = 200 * 10**6
        giver.do('upload_file %s lab' % clientlib.make_file(lab.path('film'), size))
        home.sharer.run('tc', 'qdisc', 'replace', 'dev', 'eth0', 'root', 'tbf', 'rate',
                        '%dmbit' % LAN_MBIT, 'burst', '128kb', 'latency', '200ms')
        began = time.monotonic()
        taker.do('download_file lab film')
        seconds = time.monotonic() - began
        return {'seconds': seconds, 'used': size * 8 / 1e6 / LAN_MBIT / seconds}


def run_tcp(scene: Scene) -> dict[str, float]:
    with make_home(scene) as home:
        def begin(number: int) -> None:
            start(home.takers[number], SINK, waits=True)
            start(home.sharer, POUR, home.takers[number].address)

        return home.measure(begin)


def run_utp(scene: Scene) -> dict[str, float]:
    """A session for each taker, at a port of its own."""
    with make_home(scene) as home:
        def node(host: netlab.Host, number: int, place: str) -> subprocess.Popen:
            process = subprocess.Popen(
                host.prefix + [sys.executable, LTSWARM, host.address, torrent, place],
                stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0,
                env=dict(os.environ, LTSWARM_UTP='1', LTSWARM_PORT=str(6881 + number)))
            process.stdout.readline()
            return process

        pairs = []
        for number, host in enumerate(home.takers):
            source = os.path.dirname(home.make_file(number))
            torrent = source + '.torrent'
            netlab.run(sys.executable, LTSWARM, 'make', torrent, source)
            open_port(home, 6881 + number)
            pairs.append((node(home.sharer, number, home.directory),
                          node(host, number, home.directory + '/' + host.name)))
        return home.measure(
            lambda number: pairs[number][1].stdin.write(home.router.address.encode() + b'\n'))


def measure(name: str, options: argparse.Namespace) -> dict[str, dict[str, float]]:
    if name not in SCENES:
        return {'p2ptui': {'meter': run_meter, 'lan': run_lan}[name](options.build)}
    scene = SCENES[name]
    run = run_tracker if scene.to == 'tracker' else run_p2ptui
    runs = {'p2ptui': (run_udp if scene.udp else run)(scene, options.build)}
    scene = dataclasses.replace(scene, udp=False)  # the rivals need open routers
    if 'tcp' in options.rivals:
        runs['tcp'] = run_tcp(scene)
    if ('utp' in options.rivals and importlib.util.find_spec('libtorrent')
            and scene.to == 'member' and not scene.bulk):
        runs['utp'] = run_utp(scene)
    return runs


def judge(name: str, runs: dict[str, dict[str, float]]) -> None:
    if name == 'meter':
        for step, (_, _, percent) in METER_STEPS.items():
            goals.at_most('meter, points off at ' + step, abs(runs['p2ptui'][step] - percent), 15)
        return
    if name == 'lan':
        goals.at_least('lan, part of the cable', runs['p2ptui']['used'], 0.9)
        return
    ours, scene = runs['p2ptui'], SCENES[name]
    if scene.bulk:
        goals.at_least(name + ', part of the line beside it', ours['used'], 0.25)
        goals.at_least(name + ', part of the line afterwards', ours['afterwards'], 0.9)
        return
    goals.at_most(name + ', median of added ms', ours['median'], 60)
    goals.at_most(name + ', 95th percentile of added ms', ours['p95'], 150)
    if 'utp' in runs and not scene.jitter_ms:  # which makes uTP leave the line idle
        goals.at_most(name + ", median less uTP's", ours['median'] - runs['utp']['median'], 0)
    if 'tcp' in runs:
        goals.at_least(name + ', use of the line against plain TCP',
                       ours['used'] / runs['tcp']['used'], 0.85 if scene.jitter_ms else 0.9)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('scenes', nargs='*', metavar='SCENE', default=[*SCENES, 'meter', 'lan'],
                        help=' '.join(SCENES))
    parser.add_argument('--build', help='the directory of other programs to measure')
    parser.add_argument('--rivals', default='tcp,utp', help='default: %(default)s')
    parser.add_argument('--jobs', type=int, default=3, help='scenes at once (%(default)s)')
    options = parser.parse_args()
    os.environ['LD_LIBRARY_PATH'] = os.path.abspath(clientlib.BUILD + '/tests/lib/fake')
    with concurrent.futures.ProcessPoolExecutor(options.jobs) as pool:
        table = {}
        for name, runs in zip(options.scenes,
                              pool.map(measure, options.scenes, [options] * len(options.scenes))):
            table[name] = runs
            for who, figures in runs.items():
                print('%-12s%-8s' % (name, who)
                      + '  '.join('%s %.2f' % pair for pair in figures.items()), flush=True)
    for name, runs in table.items():
        judge(name, runs)
    if 'text' in table and '5' in table:
        goals.at_most("text, median of added ms less random data's",
                      table['text']['p2ptui']['median'] - table['5']['p2ptui']['median'], NOISE_MS)
    goals.finish()


clientlib.run(main)
