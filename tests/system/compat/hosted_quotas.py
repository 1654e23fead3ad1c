#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The totals that release 0.1 wrote for a hosted tracker are raised, unless edited."""
import os

import clientlib
import netlab
from clientlib import HomeLab, check


def main():
    note = '# Whoever finds it can make an account, but cannot fill this computer.\n'
    with netlab.Net() as net, HomeLab() as lab:
        alice = lab.client('alice', host=net.host('desk'))
        path = os.path.join(alice.state, 'tracker', 'p2p-tracker.conf')
        os.makedirs(os.path.dirname(path))

        def after_start(text):
            with open(path, 'w') as f:
                f.write(text)
            alice.do('host start')
            alice.do('host stop')
            with open(path) as f:
                return f.read()
        text = after_start('http = off\n' + note + 'quota-total = 1G\nitems-total = 200000\n')
        check('quota-total = 5G\n#items-total' in text, "0.1's values are raised")
        check('= 1G\n' in after_start(text.replace('5G', '1G')), 'but only once')
        check('quota-total = 2G\n#items-total' in after_start(
            'http = off\n' + note + 'quota-total = 2G\nitems-total = 200000\n'), 'edits stay')


clientlib.run(main)
