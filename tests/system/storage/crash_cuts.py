#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Power cuts at the points of a recorded trace (tracelib.py), during the story of crashlib.py, an
update, and the upgrade of a profile of release 0.1. A seeded choice of them; with "full", all."""
import os
import shutil
import subprocess
import sys

import crashlib
import tracelib
from clientlib import (DEADLINE, Failure, Lab, Staging, allow_inspection, check, make_file, run,
                       wait_for)
from profilelib import CHUNKED_FILES, chunked_tables
from samplelib import SampleLab, expect, killat, unpack

SHORT = 25  # images of each trace


def record(lab, client, story):
    """`client` does not run."""
    trace = tracelib.Trace([client.state, client.home])
    prefix = client.prefix
    client.prefix = tracelib.recorder(lab.path('trace')) + prefix
    client.start()
    story()
    client.process.stdin.close()
    client.process.wait(DEADLINE)
    client.prefix = prefix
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


def files_below(top, image):
    return {os.path.relpath(path, top): data for path, (data, _) in image.items()
            if data is not None and path.startswith(top + '/')}


def write_version(top, seeds):
    shutil.rmtree(top, ignore_errors=True)
    for path, seed in seeds.items():
        os.makedirs(os.path.dirname(os.path.join(top, path)), exist_ok=True)
        make_file(os.path.join(top, path), 20000, seed)
    return files_below(top, tracelib.Trace([top]).image(0))


def update(must_copy):
    """Where files must be copied, two cannot change places, and a name is free for a moment."""
    with Lab() as lab:
        giver = lab.member('giver', 'lab')
        victim = lab.member('victim', 'lab', giver)
        source, copy = lab.path('album'), os.path.join(victim.home, 'album')
        share, download = 'upload_file %s lab 16K' % source, 'download_file lab album ' + copy
        old = write_version(source, dict(same=1, changed=2, left=3, right=4, gone=5, file=6,
                                         edited=7, log=16, log1=17, **{'dir/a': 8, 'dir/b': 9}))
        giver.do(share)
        victim.do(download)
        victim.stop()
        mine = crashlib.read(make_file(copy + '/edited', 500, 'mine'))
        new = write_version(source, dict(same=1, changed=12, left=4, right=3, dir=13, edited=14,
                                         moved=8, log=18, log1=16, log2=17, **{'file/c': 15}))
        giver.do(share)
        if must_copy:
            victim.prefix = killat(lab) + ['KILLAT_EXDEV=1']
        trace = record(lab, victim, lambda: victim.do(download))
        staying = {'same'} if must_copy else {'same', 'changed', 'edited', 'log', 'log1'}
        random = crashlib.seeded()
        for cut in range(len(trace.events) + 1):
            for loss in tracelib.LOSSES:
                found = {path: data for path, data in
                         files_below(copy, trace.image(cut, loss, random)).items()
                         if not path.endswith('.p2ptui-move')}
                if (any(data not in (old.get(path), new.get(path), mine)
                        for path, data in found.items())
                        or mine not in found.values() or not staying <= set(found)):
                    raise Failure('cut %d, loss of %s: a file is not whole' % (cut, loss))

        def verify(answered):
            def wrong():
                found = files_below(copy, tracelib.Trace([copy]).image(0))
                kept = [found.pop(path) for path in list(found) if 'my changes' in path]
                return ([path for path in {*found, *new} if found.get(path) != new.get(path)]
                        + ['my changes'] * (kept != [mine]))
            if answered and wrong():
                raise Failure('an acknowledged update has lost %s' % wrong())
            victim.do('login victim')
            victim.do(download)
            if wrong() or os.path.exists(Staging(copy)):
                raise Failure('the update has left album.part, or %s' % wrong())
        try_cuts(trace, victim, verify, 'update with EXDEV' if must_copy else 'update')


def long_manifest():
    """Its versions, and their stamps, share chunks in profile.db."""
    with Lab() as lab:
        victim = lab.member('victim', 'lab')
        share = 'upload_file %s lab' % lab.path('album')
        os.mkdir(lab.path('album'))
        for number in range(CHUNKED_FILES):
            make_file(lab.path('album', str(number)), 10, number)
        victim.do(share)
        victim.stop()
        check(chunked_tables(victim) == {'manifests', 'stamps'}, 'both are in chunks')
        trace = record(lab, victim, lambda: [(make_file(lab.path('album', name), 10),
                                              victim.do(share)) for name in ('1a', '3a', '5a')])
        lab.tracker.stop()  # it could restore the manifest

        def verify(answered):
            victim.do('info lab album')
            wait_for(lambda: len(victim.do('show_downloads')) == 1, 'one version to remain')
            wait_for(lambda: victim.transfer('album')['have'], 'the record to be loaded')
            sizes = [row['have'] for row in crashlib.settled_rows(victim).values()]
            least = 10 * (CHUNKED_FILES + answered)
            if sizes not in ([least], [least + 10]) or 'damaged' in victim.log():
                raise Failure('the share has %s bytes, or is damaged' % sizes)
        try_cuts(trace, victim, verify, 'long manifest')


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
    allow_inspection()
    if not shutil.which('strace') or subprocess.call(tracelib.recorder('/dev/null') + ['true']):
        print('strace is not installed, or not allowed')
        sys.exit(77)
    update(must_copy=False)
    update(must_copy=True)
    story()
    long_manifest()
    for name in ('bob', 'carol', 'alice') if crashlib.IS_FULL else ('bob',):
        upgrade(name)


run(main)
