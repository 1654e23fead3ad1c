#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Throughput and added latency on links whose rate, delay, loss and reordering change.
All TCP begins with CUBIC. Needs root and python3-libtorrent.

A LINK is one of:
  a name      see below; "named" is all of them
  a seed      a random link; FIRST-LAST is a range of seeds
  a schedule  states SECONDS,MBIT,RTT[,LOSS[,REORDERING]] joined by ":", then
              optionally @KIB for the queue: 6,20,20:4,5,140,0.1@200

The contenders are:
  plain             plain TCP, which the ratios refer to
  utp               libtorrent over uTP
  tcp, udp          p2ptui through a forwarded port, and over QUIC between two NATs
  tcp-off, udp-off  the same with net.yield = off; by default not on random links
"""
import argparse
import multiprocessing
import os
import re
import signal
import statistics
import sys
import tempfile
import threading
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '../system/lib'))
import clientlib  # noqa: E402
import goals  # noqa: E402
import meetlib  # noqa: E402
import netlab  # noqa: E402
import varying_links  # noqa: E402
import varying_trial  # noqa: E402
from swarm_runs import LTSWARM  # noqa: E402
from varying_trial import Figures, Trial  # noqa: E402

Row = dict[str, Figures]  # by contender

CONTENDERS = ['plain', 'utp', 'tcp', 'udp', 'tcp-off', 'udp-off']
EXACT_LINKS = ['reordering']  # delivery in batches would hide it
WARM_S, MEASURED_S = 3, 20
LOSSY_WARM_S, LOSSY_S = 15, 45  # on the named lossy links, after the change of controller
MIN_FILE_MB = 100
# Trials start at intervals that fit their CPU time, with a margin.
SETUP_CPU_S, CPU_S_PER_MBIT = 3, 0.009
SATURATED = 0.9
TIE_RATIO, TIE_MS = 1.02, 2  # a smaller lead of uTP is noise


class CpuMeter:
    """The busy fraction of all processors, second by second."""

    def __init__(self) -> None:
        self.seconds: list[float] = []
        threading.Thread(target=self.watch, daemon=True).start()

    @staticmethod
    def idle_seconds() -> float:
        with open('/proc/stat') as f:
            return sum(map(int, f.readline().split()[4:6])) / os.sysconf('SC_CLK_TCK')

    def watch(self) -> None:
        while True:
            before, began = self.idle_seconds(), time.monotonic()
            time.sleep(1)
            available = (time.monotonic() - began) * os.cpu_count()
            self.seconds.append(1 - (self.idle_seconds() - before) / available)

    def report(self) -> None:
        saturated = sum(busy > SATURATED for busy in self.seconds)
        print('CPU: %.0f %% busy; saturated in %d of %d seconds' % (
            100 * statistics.mean(self.seconds or [0]), saturated, len(self.seconds)))
        if saturated > len(self.seconds) / 5:
            print('WARNING: the CPU may have limited these figures; try fewer --jobs')


next_start = multiprocessing.get_context('fork').Value('d')


def attempt(trial: Trial) -> Figures | str:
    """The figures, or why the trial failed."""
    seconds = trial.warm_s + trial.seconds
    cpu_s = SETUP_CPU_S + CPU_S_PER_MBIT * trial.link.mean_mbit(0, seconds) * seconds
    with next_start.get_lock():
        start = max(next_start.value, time.time())
        next_start.value = start + cpu_s / os.cpu_count()
    varying_trial.sleep_until(start)
    try:
        return varying_trial.run(trial)
    except (clientlib.Failure, OSError) as error:
        return str(error)


def make_source(path: str, trials: list[Trial]) -> None:
    """A file that outlasts every trial."""
    spans = [trial.warm_s + trial.seconds + 2 for trial in trials]
    megabytes = max(trial.link.mean_mbit(0, span) * span for trial, span in zip(trials, spans)) / 8
    with open(path, 'wb') as f:
        for _ in range(max(MIN_FILE_MB, round(megabytes))):
            f.write(os.urandom(10**6))
    if any(trial.contender == 'utp' for trial in trials):
        netlab.run(sys.executable, LTSWARM, 'make', path + '.torrent', path)


def capacity(trial: Trial) -> float:
    return trial.link.mean_mbit(trial.warm_s, trial.warm_s + trial.seconds)


def describe(trial: Trial, figures: Figures, plain: Figures | None) -> str:
    ratios = '  %5.2f of plain (wire %.2f)' % (
        figures.mbit / plain.mbit, figures.wire_mbit / plain.wire_mbit) if plain else ''
    rival = '  the other upload: %.2f of the link' % (figures.rival_mbit / capacity(trial))
    return '%5.1f Mbit/s  %.2f of the link%s  added ms: median %3.0f, p95 %3.0f%s' % (
        figures.mbit, figures.mbit / capacity(trial), ratios, figures.median_ms, figures.p95_ms,
        rival * trial.link.has_rival)


def is_lossy(name: str) -> bool:
    return name.startswith('loss')


def is_noisy(name: str) -> bool:
    return is_lossy(name) or name == 'shared'


def judge_share(trial: Trial, figures: Figures) -> None:
    what = '%s, %s, ' % (trial.name, trial.contender)
    if trial.contender in ('tcp', 'udp') and is_lossy(trial.name):
        goals.at_least(what + 'share of the link', figures.mbit / capacity(trial), 0.75)
    elif trial.contender in ('tcp', 'udp') and trial.link.has_rival:
        goals.at_least(what + "the other upload's share", figures.rival_mbit / capacity(trial), 0.4)


def measure(trials: list[Trial], jobs: int) -> dict[str, Row]:
    table: dict[str, Row] = {}
    with multiprocessing.get_context('fork').Pool(jobs, maxtasksperchild=1) as pool:
        meter = CpuMeter()
        for trial, result in zip(trials, pool.imap(attempt, trials)):
            if trial.name not in table:
                print('%s: %s; mean %.1f Mbit/s' % (trial.name, trial.link, capacity(trial)))
            row = table.setdefault(trial.name, {})
            if isinstance(result, str):
                goals.missed.append('%s, %s failed' % (trial.name, trial.contender))
                text = 'FAILED: ' + result
            else:
                row[trial.contender] = result
                text = describe(trial, result, row.get('plain'))
                judge_share(trial, result)
            print('    %-8s%s' % (trial.contender, text), flush=True)
        pool.close()  # a worker that is just starting would miss the pool's SIGTERM
        pool.join()
    meter.report()
    return table


def speed_goal(contender: str) -> float:
    return 0.9 if contender.endswith('-off') else 0.85


def judge_speed(contender: str, table: dict[str, Row]) -> None:
    ratios = {name: row[contender].mbit / row['plain'].mbit
              for name, row in table.items() if 'plain' in row}
    for name, ratio in ratios.items():
        what = '%s, %s, speed against plain TCP' % (name, contender)
        if name in varying_links.NAMED and not is_noisy(name):
            goals.at_least(what, ratio, speed_goal(contender))
    drawn = sorted((ratio, name) for name, ratio in ratios.items() if name.isdigit())
    if drawn:
        what = 'random links, %s, ' % contender
        goals.at_least(what + 'median speed', statistics.median(ratio for ratio, _ in drawn), 0.9)
        goals.at_least(what + 'worst speed (seed %s)' % drawn[0][1], drawn[0][0], 0.7)


def judge_latency(contender: str, table: dict[str, Row]) -> None:
    for kind, is_varying, limit in ('constant', False, 60), ('varying', True, 100):
        medians = [(row[contender].median_ms, name) for name, row in table.items()
                   if (len(varying_links.parse(name).states) > 1) == is_varying]
        if medians:
            worst, name = max(medians)
            goals.at_most('%s links, %s, highest median of added ms (%s)' % (kind, contender, name),
                          worst, limit)
    pairs = {name: (row['utp'], row[contender]) for name, row in table.items() if 'utp' in row}
    if pairs:
        lost = [name for name, (utp, ours) in pairs.items()
                if utp.mbit > ours.mbit * TIE_RATIO and utp.median_ms < ours.median_ms - TIE_MS]
        goals.at_most('%s, number of links where uTP is faster and adds less (%s)'
                      % (contender, ' '.join(lost) or 'none'), len(lost), 0)


def link_names(word: str) -> list[str]:
    if word == 'named':
        return list(varying_links.NAMED)
    if seeds := re.fullmatch(r'(\d+)-(\d+)', word):
        first, last = sorted(map(int, seeds.groups()))
        return list(map(str, range(first, last + 1)))
    varying_links.parse(word)
    return [word]


def contenders(text: str) -> list[str]:
    return sorted(set(text.split(',')), key=CONTENDERS.index)


def read_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('links', nargs='*', metavar='LINK', type=link_names,
                        default=[link_names('named'), link_names('1-20')],
                        help=' '.join(varying_links.NAMED) + ' (default: named 1-20)')
    parser.add_argument('-c', '--contenders', type=contenders, metavar='NAME,...')
    parser.add_argument('-j', '--jobs', type=int, default=12, help='most at once (%(default)s)')
    parser.add_argument('--seconds', type=int,
                        help='to measure (%d; %d on lossy or shared links)' % (MEASURED_S, LOSSY_S))
    parser.add_argument('--exact', action='store_true',
                        help='deliver packets on time, not every 2 ms; use with --jobs 4')
    parser.add_argument('--build', metavar='DIR', default=clientlib.BUILD,
                        help='the programs to measure')
    parser.add_argument('--sender', metavar='DIR', help='other programs for the sender')
    parser.add_argument('--receiver', metavar='DIR', help='other programs for the receiver')
    parser.add_argument('--keep', metavar='DIR',
                        help='save figures for each second, and the logs (see P2P_TRACE)')
    return parser.parse_args()


def main() -> None:
    options = read_options()
    netlab.Net()  # skips where namespaces are not available
    meetlib.require_dht()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # so that trials clean up
    os.environ['LD_LIBRARY_PATH'] = os.path.abspath(clientlib.BUILD + '/tests/lib/fake')
    if options.keep:
        os.makedirs(options.keep, exist_ok=True)
    with tempfile.TemporaryDirectory(prefix='p2p-bench.') as directory:
        source = directory + '/film'
        trials = [Trial(name, varying_links.parse(name), contender,
                        LOSSY_WARM_S if is_lossy(name) else WARM_S,
                        options.seconds or (LOSSY_S if is_noisy(name) else MEASURED_S), source,
                        options.sender or options.build, options.receiver or options.build,
                        options.exact or name in EXACT_LINKS, options.keep)
                  for names in options.links for name in names
                  for contender in options.contenders or CONTENDERS[:4 if name.isdigit() else None]]
        make_source(source, trials)
        table = measure(trials, options.jobs)
    for contender in CONTENDERS[2:]:
        rows = {name: row for name, row in table.items() if contender in row}
        judge_speed(contender, rows)
        if not contender.endswith('-off'):
            judge_latency(contender, rows)
    goals.finish()


if __name__ == '__main__':
    clientlib.run(main)
