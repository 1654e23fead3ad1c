#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A friend's build lacks ngtcp2, and the host is behind NAT: join names cause and remedy."""
import os
import subprocess

import meetlib
from clientlib import BUILD, HomeLab, check, run

LACKING = os.path.join(BUILD, 'tests/lib/without_ngtcp2')
REMEDY = "'./quickstart build --with-ngtcp2'"


def main():
    note = subprocess.check_output([LACKING + '/p2ptui', '--version'], text=True)
    check('cannot join a group' in ' '.join(note.split()) and REMEDY in note,
          '--version says what a friend loses')
    with HomeLab() as lab, meetlib.Internet() as net:
        dht = net.dht()
        invitation = meetlib.found(lab.client('ann', dht.options, net.home('ann')))
        home = net.home('bob')
        bob = lab.client('bob', dht.options, home, LACKING)
        said = bob.refused('join %s bob' % invitation, 'no_tracker')
        check('built without ngtcp2' in said and REMEDY in said, 'join says: ' + said)

        cleo = lab.client('cleo', dht.options, home)
        cleo.do('join %s cleo' % invitation)
        check(cleo.do('whoami')['user'] == 'cleo', 'with ngtcp2 the same invitation works there')


run(main)
