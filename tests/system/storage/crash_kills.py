#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""kill -9 before a seeded write of each step of the story of crashlib.py, which goes round and
round: 20 kills; with "full", 200. upgrade_faults.py does the same to an upgrade."""
import collections
import contextlib
import os
import signal
import subprocess
import sys

import crashlib
from clientlib import Failure, Lab, check, run
from samplelib import killat

KILLS = 200 if crashlib.IS_FULL else 20
WRITES = 48  # of a step, at most about


def is_killed(client, line):
    try:
        client.do(line)
        return False
    except (Failure, BrokenPipeError):
        with contextlib.suppress(subprocess.TimeoutExpired):
            client.process.wait(60)
        if client.process.returncode != -signal.SIGKILL:
            raise
        return True


def finish(client, line, state, step):
    if state == 'forgotten' and line.startswith('remove'):
        client.do('undo')
    if state != crashlib.STORY[step][2] or line.startswith(('upload', 'download')):
        client.do(line)


def main():
    random = crashlib.seeded()
    kills = collections.Counter()
    with Lab() as lab:
        _, victim = crashlib.set_up(lab)
        victim.stop()
        plan = lab.path('killat')
        victim.prefix = killat(lab) + ['KILLAT_FILE=' + plan]
        with open(plan, 'wb', 0) as f:
            def kill_before(write):
                os.pwrite(f.fileno(), write.to_bytes(8, sys.byteorder), 0)
            kill_before(0)
            victim.start()
            step = 0
            while sum(kills.values()) < KILLS:
                line = crashlib.command(lab, step)
                kill_before(random.randint(1, random.randint(1, WRITES)))
                if is_killed(victim, line):
                    kills[line.split()[0]] += 1
                    kill_before(0)
                    victim.start()
                    finish(victim, line, crashlib.verify(lab, victim, step), step)
                else:
                    victim.kill()  # just after the answer
                    kill_before(0)
                    victim.start()
                crashlib.verify(lab, victim, step + 1)
                step = (step + 1) % len(crashlib.STORY)
    check({'upload_file', 'download_file', 'remove'} <= set(kills), 'kills: %s' % dict(kills))


run(main)
