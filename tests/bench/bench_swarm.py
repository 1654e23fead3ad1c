#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Groups on the lines that homes have: the time until the last member has the file, beside
what the lines allow, libtorrent, and a whole copy for each; for random groups also beside
release 0.10. Needs root for network namespaces.

A SHAPE is a name in swarm_shapes.py, the seed of a random group, or a seed with "+" for the
same group with one more holder. Without any: the usual names, seeds 1 to 30, and 1+ to 10+.
P2PTUI_NET_YIELD=off measures without that setting, against stricter goals.
"""
import argparse
import concurrent.futures
import dataclasses
import importlib.util
import os
import shutil
import signal
import statistics
import subprocess
import sys
import time

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path.insert(0, os.path.join(os.path.dirname(HERE), 'system/lib'))
import clientlib  # noqa: E402
import goals  # noqa: E402
import swarm_chart  # noqa: E402
import swarm_shapes  # noqa: E402
from rivals import build_releases  # noqa: E402
from swarm_runs import LIMIT, make_group, run_libtorrent, run_p2ptui, run_rsync  # noqa: E402

PATH_RUNS = 5
FIGURES = {
    'seconds': 'time of the last member',
    'ideal': 'time against the ideal',
    'whole': 'time against whole copies, as computed',
    'libtorrent': 'time against libtorrent',
    'rsync': 'time against rsync',
    '0.10': 'time against release 0.10',
    'tcp': 'time against plain TCP',
    'alone': 'seconds more than from the first holder alone',
    'server': 'seconds more than 1.5 times those of the server alone, as computed',
    'copies': 'copies from the first holder',
    'twice': 'percent received twice',
    'relayed': 'percent relayed',
    'memory': 'MB of memory of a taker',
}
YIELDS = os.environ.get('P2PTUI_NET_YIELD') != 'off'
RANDOM_MEDIAN = 1.27 if YIELDS else 1.2
RANDOM_GOALS = {'ideal': 1.6 if YIELDS else 1.5, 'whole': 1.1, 'libtorrent': 1.1, 'server': 2}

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


def measure_path(shape, build):
    """Plain TCP takes turns with us, since each run has other luck."""
    size = int(shape.mb * 1e6)
    ours, plain = [], []
    with make_group(shape) as group, clientlib.Lab(group.net.host('t'), build=build) as lab:
        group.shape_lines()
        giver = lab.member('g0', 'lab', host=group.hosts['g0'], build=build)
        taker = lab.member('m0', 'lab', giver, host=group.hosts['m0'], build=build)
        for i in range(PATH_RUNS):
            giver.do('upload_file %s lab' % clientlib.make_file(lab.path('data%d' % i), size, i))
            start = time.monotonic()
            taker.do('download_file lab data%d' % i, LIMIT)
            ours.append(time.monotonic() - start)
            plain.append(plain_tcp(group.hosts['g0'], group.hosts['m0'], size))
    return {'seconds': statistics.median(ours),
            'tcp': statistics.median(ours) / statistics.median(plain)}


def time_libtorrent(name, shape, path):
    """`path` keeps the times from one run to the next, a line for each shape."""
    key = '%s: %s:' % (name, shape)
    with open(path, 'a+') as f:
        f.seek(0)
        for line in f:
            if line.startswith(key):
                return float(line[len(key):])
        seconds = run_libtorrent(dataclasses.replace(shape, holders=shape.used_holders())).seconds
        print(key, '%.2f' % seconds, file=f)
    return seconds


def time_rivals(name, shape, options):
    seconds = {'ideal': shape.ideal(), 'whole': shape.whole_copies()}
    if ('libtorrent' in options.rivals and importlib.util.find_spec('libtorrent')
            and not shape.routers and not shape.lacks and not name.endswith('+')):
        seconds['libtorrent'] = time_libtorrent(name, shape, options.libtorrent_times)
    if 'rsync' in options.rivals and shutil.which('rsync') and 'rsync' in shape.goals:
        seconds['rsync'] = run_rsync(shape).seconds
    if options.release and name.isdigit():
        seconds['0.10'] = run_p2ptui(shape, options.release).seconds
    return seconds


def goals_of(name):
    if not name.rstrip('+').isdigit():
        return swarm_shapes.find(name).goals
    return {'server': 2} if name.endswith('+') else RANDOM_GOALS


def measure(name, options):
    """The figures of a shape, and how its uplinks were used."""
    shape = swarm_shapes.find(name)
    shape.congestion = options.congestion or shape.congestion
    if name in swarm_shapes.PATHS:
        return measure_path(shape, options.build), []
    rivals = time_rivals(name, shape, options)

    def run():
        result = run_p2ptui(shape, options.build)
        figures = {'seconds': result.seconds,
                   **{rival: result.seconds / seconds for rival, seconds in rivals.items()},
                   **result.figures}
        if shape.serve:
            figures['server'] = result.seconds - 1.5 * shape.server_alone()
        if 'alone' in shape.goals:
            alone = dataclasses.replace(shape, holders=shape.holders[:1])
            figures['alone'] = result.seconds - run_p2ptui(alone, options.build).seconds
        return figures, [str(shape)] + result.uplinks

    runs = [run()]
    if not options.once and any(runs[0][0].get(what, 0) > limit
                                for what, limit in goals_of(name).items()):
        runs += [run(), run()]
    return sorted(runs, key=lambda one: one[0]['seconds'])[len(runs) // 2]


def chart_rows(table):
    def row(title, figures):
        ideal = figures['ideal']
        return swarm_chart.Row(
            title, ideal, ideal / figures['libtorrent'] if 'libtorrent' in figures else None)

    rows = [row(title, table[name]) for name, title in swarm_shapes.TITLES.items()
            if name in table]
    drawn = [row(name, figures) for name, figures in table.items() if name.isdigit()]
    rivals = [one.libtorrent for one in drawn if one.libtorrent]
    for word, choose in (('median', statistics.median), ('worst', max)) if drawn else ():
        rows.append(swarm_chart.Row('%d random groups, %s' % (len(drawn), word),
                                    choose(one.p2ptui for one in drawn),
                                    choose(rivals) if rivals else None))
    return rows


def judge(table):
    for name, figures in table.items():
        for what, limit in goals_of(name).items():
            if what in figures:
                goals.at_most('%s, %s' % (name, FIGURES[what]), figures[what], limit)
        if name + '+' in table and 'server' not in figures:
            goals.at_most(name + ', time with one more holder against without',
                          table[name + '+']['seconds'] / figures['seconds'], 1.1)
    drawn = [figures['ideal'] for name, figures in table.items() if name.isdigit()]
    if drawn:
        goals.at_most('random groups, median ' + FIGURES['ideal'], statistics.median(drawn),
                      RANDOM_MEDIAN)
    compared = [figures['0.10'] for figures in table.values() if '0.10' in figures]
    if compared:
        goals.at_most('random groups, median ' + FIGURES['0.10'], statistics.median(compared), 1.03)
    goals.finish()


def read_options():
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter,
        epilog='figures:\n' + '\n'.join('  %-12s%s' % pair for pair in FIGURES.items()))
    parser.add_argument('shapes', nargs='*', metavar='SHAPE', default=[
        *swarm_shapes.SHAPES, *swarm_shapes.PATHS, *map(str, range(1, 31)),
        *('%d+' % seed for seed in range(1, 11))])
    parser.add_argument('--build', help='the directory of other programs to measure')
    parser.add_argument('--rivals', default='libtorrent,rsync,0.10', help='default: %(default)s')
    parser.add_argument('--libtorrent-times', metavar='FILE', default=os.devnull,
                        help='keep them there, and measure only those that it lacks')
    parser.add_argument('--chart', metavar='FILE', help='draw the times, as SVG')
    parser.add_argument('--congestion', choices=['cubic', 'bbr'], help='for all shapes')
    parser.add_argument('--jobs', type=int, default=2, help='shapes at once (%(default)s)')
    parser.add_argument('--once', action='store_true',
                        help='do not judge a missed goal by the median of three runs')
    parser.add_argument('--uplinks', action='store_true',
                        help='show the tenths of each uplink in use, second by second')
    return parser.parse_args()


def stop(*_):
    raise SystemExit(1)  # and what was started ends


def main():
    signal.signal(signal.SIGTERM, stop)
    options = read_options()
    options.release = build_releases(options.rivals.split(',')).get('0.10')
    # As in run-test: the members' passwords would take half of a run's processor time.
    os.environ['LD_LIBRARY_PATH'] = os.path.abspath(clientlib.BUILD + '/tests/lib/fake')
    table = {}
    with concurrent.futures.ProcessPoolExecutor(options.jobs) as pool:
        results = pool.map(measure, options.shapes, [options] * len(options.shapes))
        for name, (figures, uplinks) in zip(options.shapes, results):
            table[name] = figures
            print('%-13s' % name + '  '.join('%s %.2f' % pair for pair in figures.items()),
                  *(uplinks if options.uplinks else []), sep='\n    ', flush=True)
    if options.chart:
        with open(options.chart, 'w', encoding='utf-8') as f:
            f.write(swarm_chart.draw(chart_rows(table)))
    judge(table)


clientlib.run(main)
