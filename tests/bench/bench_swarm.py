#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Many members on the lines that homes have, with the real programs.

    bench_swarm.py [SHAPE...]

For each shape: the time until the last one has the file, as a multiple of what
the lines allow; what was received twice; how often the first holder gave the
whole file away; what the takers said besides, for each byte they gave. Between two members on a long and bad path: how much longer it
takes than plain TCP, which takes turns with us, since each run has other luck.
Needs root for network namespaces; without it nothing is measured.
"""
import os
import signal
import statistics
import subprocess
import sys
import time

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path.insert(0, os.path.join(os.path.dirname(HERE), 'system/lib'))
import clientlib  # noqa: E402
import goals  # noqa: E402
import netlab  # noqa: E402
from clientlib import make_file, sha256  # noqa: E402

LIMIT = 600     # seconds for one shape
QUEUE_MS = 200  # what the router of a home keeps

# Rates in kbit/s. `givers` have the file at the start, `takers` load it.
SHAPES = {
    '3x2': dict(mb=10, takers=2, up=2000),
    '8x2': dict(mb=20, takers=8, up=2000, giver_up=10000),
    '10x5': dict(mb=10, takers=9, up=5000),
    '20x5': dict(mb=20, takers=19, up=5000, goal=1.12),
    '15x20': dict(mb=50, takers=14, up=20000),
    '10to10': dict(mb=20, givers=10, takers=10, up=5000),
    # Beside the takers there are `slow` ones whose downlink is `down`; nobody
    # waits for those.
    'laggards': dict(mb=10, takers=5, up=5000, slow=4, down=64, cable=dict(delay=5)),
    'narrow': dict(mb=1, givers=10, takers=1, up=5000, down=128, cable=dict(delay=5)),
    'rough': dict(mb=20, takers=4, up=20000,
                  cable=dict(delay=50, jitter=25, loss=2.5, disorder=5)),
    # Half are behind routers, the giver behind one that none of those can meet.
    # The tracker would relay it all; it fails when that is a tenth.
    'routers': dict(mb=10, takers=19, up=5000, routers={
        'g0': 'symmetric', **{'m%d' % i: 'port' for i in range(0, 18, 2)}}),
    # So many programs, or for so long: only when they are named. Two cores carry
    # about 25 MB/s between 200 members.
    '20x05': dict(mb=2, takers=19, up=500, is_big=True),
    '60x05': dict(mb=2, takers=59, up=500, is_big=True),
    '200x05': dict(mb=2, takers=199, up=500, is_big=True),
    '200x20': dict(mb=10, takers=199, up=20000, is_big=True),
}

# Two cables make one path: 200 ms there and back, and twice the loss of one.
PATHS = {
    'lossy': dict(mb=50, up=100000, runs=5, cable=dict(delay=50, loss=0.5)),
    'unruly': dict(mb=3, up=20000, runs=5,
                   cable=dict(delay=50, jitter=25, loss=2.5, disorder=5)),
}
WITH_GOALS = '3x2', '8x2', '20x5', '15x20', 'lossy'


def ideal(shape):
    """Seconds that the uplinks need: for one copy to leave a single holder, and
    for all copies together."""
    givers = shape.get('givers', 1)
    giver_up = shape.get('giver_up', shape['up'])
    bits = shape['mb'] * 8000
    if 'down' in shape and 'slow' not in shape:
        return bits / shape['down']
    return max(bits / (givers * giver_up),
               shape['takers'] * bits / (givers * giver_up + shape['takers'] * shape['up']))


class Lines(netlab.Net):
    """Hosts whose lines have a rate and nothing else. The kernel makes it, which
    costs a tenth of netswitch: many hosts fit on one computer."""

    def __enter__(self):
        super().__enter__()
        self.middle = netlab.Host(self, 'middle', 0)
        self.middle.ip('link', 'add', 'br0', 'type', 'bridge')
        self.middle.ip('link', 'set', 'br0', 'up')
        return self

    def join(self, host, device):
        host.port = 'h%d' % host.number
        self.middle.ip('link', 'add', host.port, 'type', 'veth', 'peer', 'name',
                       device, 'netns', host.space)
        self.middle.ip('link', 'set', host.port, 'master', 'br0', 'up')
        host.ip('link', 'set', device, 'up')
        host.own('11.78.0.%d' % host.number, '2001:db8::%d' % host.number, device)

    def order(self, line):
        port, up = line.split()[1:]
        host = next(h for h in self.hosts if h.port == port)
        device = 'wan0' if isinstance(host, netlab.Router) else 'eth0'
        netlab.run('tc', '-n', host.space, 'qdisc', 'replace', 'dev', device, 'root',
                   'tbf', 'rate', '%dkbit' % (int(up.split('=')[1]) or 10000000),
                   'burst', '16kb', 'latency', '%dms' % QUEUE_MS)


PLAIN = '''
import socket, sys, time
def pipe(s, size):
    while size > 0:
        got = len(s.recv(1 << 20))
        size = size - got if got else 0
if sys.argv[1] == 'give':
    l = socket.create_server(('', 9999)); print('up', flush=True)
    s = l.accept()[0]; s.sendall(bytes(int(sys.argv[2]))); s.shutdown(1); s.recv(1)
else:
    t = time.monotonic()
    pipe(socket.create_connection((sys.argv[3], 9999)), int(sys.argv[2]))
    print(time.monotonic() - t)
'''


def plain_tcp(giver, taker, size):
    words = [sys.executable, '-c', PLAIN]
    server = subprocess.Popen(giver.prefix + words + ['give', str(size)],
                              stdout=subprocess.PIPE)
    server.stdout.readline()
    seconds = float(taker.run(*words, 'take', str(size), giver.address))
    server.wait()
    return seconds


def member(lab, net, name, owner, shape, up):
    kind = shape.get('routers', {}).get(name)
    if kind:
        host = net.host(name, behind=net.router('r' + name, kind, up=up))
        host.without_ipv6()
    else:
        host = net.host(name, up=up, **shape.get('cable', {}))
    return lab.member(name, 'lab', owner, host=host), host


def sent(client):
    return sum(row['total_up'] for row in client.do('show_downloads'))


def left_home(host):
    return int(host.run('cat', '/sys/class/net/eth0/statistics/tx_bytes'))


def measure(name, shape):
    size = shape['mb'] * 1000000
    make_net = netlab.Net if 'cable' in shape else Lines
    options = ['--relay', '100M'] if 'routers' in shape else []
    with make_net() as net, clientlib.Lab(net.host('t'), options) as lab:
        source = make_file(lab.path('data'), size)
        expected = sha256(source)
        first, first_host = member(lab, net, 'g0', None, shape,
                                   shape.get('giver_up', shape['up']))
        first.do('upload_file %s lab' % source)
        takers, hosts = [], []
        for i in range(shape['takers']):
            taker, host = member(lab, net, 'm%d' % i, first, shape, shape['up'])
            takers.append(taker)
            hosts.append(host)
        others = []
        for i in range(1, shape.get('givers', 1)):
            other, other_host = member(lab, net, 'g%d' % i, first, shape, shape['up'])
            for end in (first_host, other_host):
                end.cable(up=0)
            other.do('download_file lab data')
            for end in (first_host, other_host):
                end.cable(up=shape['up'])
            others.append(other)
        slow = [member(lab, net, 's%d' % i, first, shape, shape['up'])
                for i in range(shape.get('slow', 0))]
        if 'down' in shape:
            for host in [host for _, host in slow] or hosts:
                host.cable(down=shape['down'])
        for one, _ in slow:  # they come first, and get the first turns
            one.send('download_file lab data')
        if slow:
            clientlib.wait_for(lambda: sent(first) > 0, 'the slow ones to begin')
        given = sent(first)
        relayed = left_home(lab.host)  # with all else that the tracker says
        said = sum(left_home(host) for host in hosts)
        start = time.monotonic()
        for taker in takers:
            taker.send('download_file lab data')
        ends = []
        for taker in takers:
            answer = taker.answer(LIMIT)
            if not answer['ok']:
                raise clientlib.Failure(str(answer))
            ends.append(time.monotonic() - start)
        for one, _ in slow:
            one.kill()
        came = [taker.transfer('data')['total_down'] for taker in takers]
        copies = (sent(first) - given) / size
        said = sum(left_home(host) for host in hosts) - said
        gave = sum(sent(taker) for taker in takers) or said
        for taker in takers[:3]:
            if sha256(taker.home + '/data') != expected:
                raise clientlib.Failure('the copy differs')
        twice = 100 * (sum(came) / len(came) / size - 1)
        worst = 100 * (max(came) / size - 1)
        line = ('%-7s %6.1f s = %4.2f x ideal   twice %5.1f %% (worst %5.1f)   '
                'first holder gave %4.2f copies   besides %4.1f %%'
                % (name, max(ends), max(ends) / ideal(shape), twice, worst, copies,
                   100 * (said / gave - 1)))
        print(line, flush=True)
        if name in WITH_GOALS:
            goals.at_most(name + ', time against the ideal', max(ends) / ideal(shape),
                          shape.get('goal', 1.35))
            goals.at_most(name + ', percent received twice', twice, 3)
            goals.at_most(name + ', copies from the first holder', copies, 2)
        if 'routers' in shape:
            relayed = 100 * (left_home(lab.host) - relayed) / (size * len(takers))
            clientlib.check(relayed < 10, 'all have it; %.1f %% were relayed' % relayed)


def compare(name, path):
    size = path['mb'] * 1000000
    ours, plain = [], []
    with netlab.Net() as net, clientlib.Lab(net.host('t')) as lab:
        giver, giver_host = member(lab, net, 'g', None, path, path['up'])
        taker, taker_host = member(lab, net, 'm', giver, path, path['up'])
        for i in range(path['runs']):
            giver.do('upload_file %s lab' % make_file(lab.path('data%d' % i), size, i))
            start = time.monotonic()
            taker.do('download_file lab data%d' % i, LIMIT)
            ours.append(time.monotonic() - start)
            plain.append(plain_tcp(giver_host, taker_host, size))
    print('%-7s %6.1f s   plain TCP %5.1f s: %4.2f x   (median of %d)'
          % (name, statistics.median(ours), statistics.median(plain),
             statistics.median(ours) / statistics.median(plain), path['runs']), flush=True)
    if name in WITH_GOALS:
        goals.at_most(name + ', time against plain TCP',
                      statistics.median(ours) / statistics.median(plain), 1.2)


def stop(*_):
    raise SystemExit(1)  # and what was started ends


def main():
    signal.signal(signal.SIGTERM, stop)
    usual = [n for n in SHAPES if not SHAPES[n].get('is_big')] + list(PATHS)
    for name in sys.argv[1:] or usual:
        if name in PATHS:
            compare(name, PATHS[name])
        else:
            measure(name, SHAPES[name])
    goals.finish()


clientlib.run(main)
