#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Random scripts mean the same in this tree as in the last release, but for corrections.py.

Without seeds it plays the few of the gate, which together use every kind of step."""
import argparse
import collections
import multiprocessing
import re
import traceback
from typing import NamedTuple

from clientlib import BUILD, Failure, check, run
from scripts import KINDS, kinds_of
from trial import (REPLAYS, complaint, is_race, new_site, play_lines, play_seed, script_text,
                   try_tree)

GATE_SEEDS = 6, 7, 11, 12, 13, 19, 26, 32, 33, 35  # a run of many seeds prints such a set


class Report(NamedTuple):
    verdict: str
    text: str = ''
    steps: int = 0  # that were compared
    steps_left: int = 0  # that could not be played
    tally: collections.Counter = collections.Counter()  # of (kind of step, exit status)


def judge(site, options, play, shows_script):
    found = try_tree(site, options.tree, play)
    count = found.steps
    tally = collections.Counter(
        (kind, (outcome['answer'] or {}).get('status', 0))
        for step, outcome in zip(play.steps[:count], play.outcomes)
        for kind in kinds_of(step, outcome) & KINDS)
    verdict, text = 'the same', script_text(play.steps[:count], play.outcomes) * shows_script
    if found.fault and is_race(site, found, replays=options.replays):
        verdict = 'ended by a race that the release has too'
    elif found.fault:
        verdict, text = 'different', complaint(found)
    elif found.corrected:
        verdict = 'corrected: %.50s...' % found.corrected[0][0].news
    return Report(verdict, text, count, len(play.steps) - count, tally)


def try_seed(task):
    site, options, seed = task
    try:
        play = play_seed(site, seed)
        return judge(site, options, play, options.verbose)
    except (Failure, OSError):
        return Report('broken', traceback.format_exc())


def try_seeds(site, options, seeds):
    with multiprocessing.get_context('fork').Pool(options.jobs) as pool:
        tasks = [(site, options, seed) for seed in seeds]
        for seed, report in zip(seeds, pool.imap(try_seed, tasks)):
            print('seed %d, %d steps: %s\n%s' % (seed, report.steps, report.verdict, report.text),
                  end='', flush=True)
            yield report
        pool.close()
        pool.join()


def summarize(reports):
    tally = sum((one.tally for one in reports), collections.Counter())
    print('kinds of steps, by exit status:')
    for kind in sorted(KINDS):
        print('  %-32s%s' % (kind, '  '.join('%d: %d' % (status, tally[name, status])
                                             for name, status in sorted(tally) if name == kind)))
    for verdict, count in collections.Counter(one.verdict for one in reports).most_common():
        print('%d of %d scripts: %s' % (count, len(reports), verdict))


def covering_seeds(seeds, reports):
    """Few seeds with all the kinds of steps that these have, and the kinds that are left."""
    kinds = {seed: {kind for kind, _ in one.tally} for seed, one in zip(seeds, reports)}
    uses = collections.Counter(kind for some in kinds.values() for kind in some)
    chosen, unused = [], set(KINDS)
    while unused & uses.keys():
        chosen.append(max(kinds, key=lambda seed: sum(1 / uses[k] for k in kinds[seed] & unused)))
        unused -= kinds[chosen[-1]]
    return sorted(chosen), sorted(unused)


def play_script(site, options):
    lines = filter(str.strip, (re.sub('(^| )#.*', '', line) for line in options.script))
    report = judge(site, options, play_lines(site, lines), True)
    print(report.text, end='')
    check(report.verdict != 'different', report.verdict)


def play_seeds(site, options):
    is_gate = options.first is None
    seeds = GATE_SEEDS if is_gate else range(options.first, options.first + options.count)
    reports = list(try_seeds(site, options, seeds))
    summarize(reports)
    chosen, unused = covering_seeds(seeds, reports)
    if not is_gate and not unused:
        print('for GATE_SEEDS, these use every kind of step: %s' % chosen)
    failed = {seed: (one.steps, ' '.join(one.text.split('last step differs.')[-1].split())[-200:])
              for seed, one in zip(seeds, reports) if one.verdict in ('different', 'broken')}
    steps, left = sum(one.steps for one in reports), sum(one.steps_left for one in reports)
    check(not failed, '%d steps mean the same as in the release%s'
          % (steps, ', but for the seeds %s' % failed if failed else ''))
    if len(seeds) > 1:
        check(3 * left < steps, 'less than a quarter was cut off, %d steps' % left)
    if is_gate:
        check(not unused, 'the seeds use every kind of step %s' % (unused or ''))


def parse_options():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('first', type=int, nargs='?', help='the first seed')
    parser.add_argument('count', type=int, nargs='?', default=1, help='how many seeds')
    parser.add_argument('--jobs', type=int, default=3, help='seeds side by side')
    parser.add_argument('--script', type=open, help='play these steps, as a failure prints them')
    parser.add_argument('--tree', default=BUILD, help='the directory of the programs to judge')
    parser.add_argument('--replays', type=int, default=REPLAYS, help='to tell a race from a fault')
    parser.add_argument('--verbose', action='store_true', help='print every script')
    return parser.parse_args()


def main():
    options = parse_options()
    with new_site() as site:
        (play_script if options.script else play_seeds)(site, options)


run(main)
