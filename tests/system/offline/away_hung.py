#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A tracker with a slow disk is waited for. One that hangs, while its computer goes on
acknowledging, is given up as soon as one that is gone."""
import shutil
import signal
import subprocess
import time

import clientlib
import netlab
from awaylib import Member, crowd, restart, within
from clientlib import Lab, check, freeze, wait_for

SYNC = 6  # seconds


def slow_disk(lab: Lab, alice: Member) -> None:
    with subprocess.Popen(['strace', '-f', '-p', str(lab.tracker.process.pid), '-o', '/dev/null',
                           '-e', 'inject=fsync,fdatasync:delay_enter=%ds:when=1' % SYNC],
                          stderr=subprocess.PIPE) as strace:
        try:
            check(b'attached' in strace.stderr.readline(), 'the disk is slow')
            began = time.monotonic()
            alice.do('create_group patient')
            check(time.monotonic() - began > SYNC - 1 and 'not answered' not in alice.log(),
                  'a slow tracker is not given up')
        finally:
            strace.terminate()


def hangs(lab: Lab, alice: Member, bob: Member) -> None:
    freeze(lab.tracker.process)
    try:
        with within(3, 'the first share'):
            bob.share('late.bin')
        with within(1, 'a later command that needs the tracker'):
            bob.refused('create_group other', 'no_tracker')
        restart(alice)
        with within(3, 'the first one after a start'):
            alice.refused('create_group other', 'no_tracker')
        alice.load(bob, 'late.bin')
    finally:
        lab.tracker.process.send_signal(signal.SIGCONT)
    wait_for(lambda: alice.trackers() and bob.trackers(), 'the tracker to be back')
    bob.do('create_group other')


def main() -> None:
    if shutil.which('strace') is None:
        netlab.skip('strace is not installed')
    with crowd(2) as (lab, (alice, bob)):
        alice.sees('m1.bin')
        slow_disk(lab, alice)
        hangs(lab, alice, bob)


clientlib.run(main)
