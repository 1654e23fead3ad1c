#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A running engine and a running tracker of release 0.1 after an upgrade."""
import os
import subprocess

from clientlib import BUILD, DEADLINE, Lab, check, engine_of, is_running, run, wait_for
from releaselib import release_build

OLD = release_build()


def program(build, name, *words):
    return subprocess.run([os.path.join(build, name), *words], capture_output=True,
                          text=True, timeout=DEADLINE, env=dict(os.environ, LC_ALL='C'))


def main():
    with Lab(build=OLD) as lab:
        data = '--config', lab.config, '--data-dir', lab.tracker.data
        shown = program(BUILD, 'p2p-tracker', *data, 'status').stdout
        check('version: 0.1.0' in shown and 'restart the running tracker' in shown,
              'status says that the old tracker still runs')
        alice = lab.member('alice', 'lab', build=OLD)
        alice.stop()
        check('alice' in program(BUILD, 'p2p-tracker', *data, 'list-accounts').stdout,
              'its commands work')

        profile = '--config', lab.config, '--state-dir', alice.state, '-l', '127.0.0.1:0'
        check(program(OLD, 'p2ptui', *profile, '--background').returncode == 0, 'it runs')
        pid = engine_of(alice.state)
        done = program(BUILD, 'p2ptui', *profile, '-c', 'whoami')
        check(done.returncode == 1 and 'the older 0.1.0' in done.stderr and is_running(pid),
              'the old engine is named: ' + done.stderr)
        check(program(BUILD, 'p2ptui', *profile, '-c', 'quit').returncode == 0, 'quit')
        check('alice' in program(BUILD, 'p2ptui', *profile, '-c', 'whoami').stdout,
              'the new engine takes the profile over at once')
        wait_for(lambda: not is_running(pid), 'the old engine to end')


run(main)
