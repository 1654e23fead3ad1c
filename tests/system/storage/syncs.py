#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Waiting for the disk is for the workers: a sync on a loop would hold every
other transfer. Needs strace, and to be allowed to use it."""
import os
import re
import shutil
import subprocess
import sys

from clientlib import Lab, Staging, allow_inspection, check, make_file, run, sha256, wait_for
from profilelib import stored_items


def syncs_of(lab, member, *commands):
    """(name of the thread, call) of every sync during these commands."""
    pid = member.process.pid
    with subprocess.Popen(
            ['strace', '-f', '-y', '-e', 'trace=fsync,fdatasync,syncfs', '-o',
             lab.path('trace'), '-p', str(pid)], stderr=subprocess.PIPE) as trace:
        try:
            if b'attached' not in trace.stderr.readline():
                print('strace is not allowed here')
                sys.exit(77)
            for command in commands:
                member.do(command)
        finally:
            trace.terminate()
            trace.communicate()
    with open(lab.path('trace')) as f:
        calls = re.findall(r'^(\d+) +(\w+\(.*)', f.read(), re.M)
    for thread, call in calls:
        with open('/proc/%d/task/%s/comm' % (pid, thread)) as f:
            yield f.read().strip(), call


def only_workers_sync(lab, member, *commands):
    syncs = list(syncs_of(lab, member, *commands))
    wrong = [one for one in syncs if not one[0].startswith(('p2p-disk-', 'p2p-db'))]
    check(syncs and not wrong, '%s: %d syncs; on a loop: %s'
          % (member.name, len(syncs), wrong))


def small_file(lab, giver, taker):
    """People load thousands. It needs no journal to come through a kill."""
    path = make_file(lab.path('small'), 16384)
    giver.do('upload_file %s club' % path)
    giver.do('stop_share club small')
    taker.send('download_file club small')
    wait_for(lambda: 'small' in stored_items(taker), 'its record')
    here = taker.home + '/small'
    wait_for(lambda: os.path.exists(Staging(here)), 'its staging')
    staging = str(Staging(here))
    taker.kill()
    begun = shutil.copytree(taker.state, lab.path('begun'), ignore=shutil.ignore_patterns('socket'))

    def rewind():
        shutil.rmtree(taker.state)
        shutil.copytree(begun, taker.state)
    taker.start()
    taker.do('remove club small')
    giver.do('resume club small')
    syncs = [call for _, call in syncs_of(lab, taker, 'download_file club small')
             if taker.state in call or taker.home in call]
    check(len(syncs) <= 6, 'a small file waits for the disk %d times' % len(syncs))
    for moment in 'writing', 'renaming', 'recording':
        taker.kill()
        rewind()
        if moment != 'recording':
            os.rename(here, staging)
        if moment == 'writing':
            make_file(staging, 16384, seed=2)
        taker.start()
        taker.do('download_file club small')
        check(sha256(here) == sha256(path), 'whole, when killed before ' + moment)
        giver.stop()  # from now on all is here
    giver.start()
    giver.do('list')  # it has begun, and can be ended
    taker.kill()
    rewind()
    edited = sha256(make_file(here, 16384, seed=3))
    taker.start()
    check(not taker.ask('download_file club small')['ok'] and sha256(here) == edited,
          'an edit stays when a power cut takes the stamps')
    taker.kill()  # or it ends with the status of that refusal


def main():
    allow_inspection()
    if shutil.which('strace') is None:
        print('strace is not installed')
        sys.exit(77)
    with Lab() as lab:
        giver = lab.member('giver', 'club')
        taker = lab.member('taker', 'club', giver)
        # The group's notes name a file that both hold, and are saved when it goes.
        giver.do('upload_file %s club' % make_file(lab.path('kept'), 100))
        taker.do('download_file club kept')
        path = make_file(lab.path('data'), 1 << 20)
        only_workers_sync(lab, giver, 'upload_file %s club' % path)
        only_workers_sync(lab, taker, 'download_file club data',
                          'stop_share club data', 'remove club data')
        small_file(lab, giver, taker)


run(main)
