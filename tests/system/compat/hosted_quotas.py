#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The totals that release 0.1 wrote for a hosted tracker are raised, unless edited."""
from pathlib import Path

from clientlib import HomeLab, check, run

NOTE = '# Whoever finds it can make an account, but cannot fill this computer.\n'


def after_start(lab, name, text):
    path = Path(lab.path(name, 'tracker', 'p2p-tracker.conf'))
    path.parent.mkdir(parents=True)
    path.write_text(text)
    lab.client(name).do('version')
    return path.read_text()


def main():
    old = 'http = off\n' + NOTE + 'quota-total = 1G\nitems-total = 200000\n'
    with HomeLab() as lab:
        text = after_start(lab, 'alice', old)
        check('quota-total = 5G\n#items-total' in text, "0.1's values are raised")
        check('= 1G\n' in after_start(lab, 'bob', text.replace('5G', '1G')), 'but only once')
        check('quota-total = 2G\n#items-total' in after_start(lab, 'cora', old.replace('1G', '2G')),
              'edits stay')


run(main)
