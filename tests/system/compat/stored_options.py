#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The options that a tracker of 0.5 or later has kept start it again, with all that it stored."""
import json
import subprocess

from clientlib import DEADLINE, check, run
from placelib import enter_namespace
from samplelib import DISK_SAMPLES, DiskLab, address


def restart(archive):
    with DiskLab(archive) as lab:
        with open(lab.path('facts.json')) as f:
            facts = json.load(f)
        tracker = lab.server('tracker')
        done = subprocess.run([tracker.command()[0], 'restart', '--data-dir', tracker.data],
                              text=True, timeout=DEADLINE, capture_output=True)
        check(done.returncode == 0, 'restart needs no other option: ' + done.stderr)
        try:
            for option in ('--listen ' + address('tracker'), '--relay 3M',
                           '--config ' + tracker.config):
                check('keeping ' + option in done.stderr, 'it keeps ' + option)
            check(address('tracker') in done.stdout, 'its line has the old address')
            check(tracker.order('state-hash') == facts['state'], 'the database is whole')
        finally:
            tracker.order('stop')


def main():
    for release, archive in DISK_SAMPLES.items():
        if release not in ('0.2', '0.3', '0.4'):
            restart(archive)


enter_namespace()
run(main)
