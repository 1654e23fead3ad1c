#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Power cuts at the points of a recorded trace (tracelib.py), during the story of crashlib.py and
during the upgrade of a profile of release 0.1. A seeded choice of them; with "full", all."""
import shutil
import subprocess
import sys

import crashlib
import tracelib
from clientlib import DEADLINE, Failure, Lab, check, run
from samplelib import SampleLab, expect, unpack

SHORT = 25  # images of each trace


def record(lab, client, story):
    """`client` does not run."""
    trace = tracelib.Trace([client.state, client.home])
    client.prefix = tracelib.recorder(lab.path('trace'))
    client.start()
    story()
    client.process.stdin.close()
    client.process.wait(DEADLINE)
    client.prefix = []
    trace.read(lab.path('trace'))
    trace.check_complete()
    return trace


def try_cuts(trace, client, verify, what):
    random = crashlib.seeded()
    cuts = [(cut, loss) for cut in range(len(trace.events) + 1) for loss in tracelib.LOSSES]
    random.shuffle(cuts)
    tried = set()
    for cut, loss in cuts:
        image = trace.image(cut, loss, random)
        answered = trace.events[:cut].count('answer')
        key = hash((answered, *sorted(image.items())))
        if key in tried:
            continue
        tried.add(key)
        trace.restore(image)
        client.start()
        try:
            verify(answered)
        except Failure as failure:
            raise Failure('%s, cut %d, loss of %s: %s' % (what, cut, loss, failure))
        client.kill()
        if len(tried) == SHORT and not crashlib.IS_FULL:
            break
    check(len(tried) >= SHORT, '%s: %d different images of %d cut points'
          % (what, len(tried), len(trace.events) + 1))


def story():
    with Lab() as lab:
        giver, victim = crashlib.set_up(lab)
        victim.stop()
        trace = record(lab, victim, lambda: [victim.do(crashlib.command(lab, number))
                                             for number in range(len(crashlib.STORY))])
        check(trace.events.count('answer') == len(crashlib.STORY), 'each answer is in the trace')
        giver.stop()  # nothing that is lost can come again
        lab.tracker.stop()
        try_cuts(trace, victim, lambda answered: crashlib.verify(lab, victim, answered), 'story')


def upgrade(name):
    with SampleLab() as lab:
        client = lab.person(name)
        client.kill()
        for top in client.state, client.home:
            shutil.rmtree(top, ignore_errors=True)
        facts = unpack(lab.dir, (name, name + '-home', 'files'))[name]

        def verify(_=None):
            expect(client, facts, is_alone=True)
            if 'damaged' in client.log() or 'not upgraded' in client.log():
                raise Failure('a crash is reported as damage')
        try_cuts(record(lab, client, lambda: client.do('show_downloads')), client, verify,
                 'upgrade of ' + name)


def main():
    if not shutil.which('strace') or subprocess.call(tracelib.recorder('/dev/null') + ['true']):
        print('strace is not installed, or not allowed')
        sys.exit(77)
    story()
    for name in ('bob', 'carol', 'alice') if crashlib.IS_FULL else ('bob',):
        upgrade(name)


run(main)
