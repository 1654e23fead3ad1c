#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Accounts of the last release can be recovered once their programs are upgraded."""
import clientlib
import releaselib
from clientlib import HomeLab, check
from rescuelib import come_back, names, wait_holders


def main() -> None:
    with HomeLab() as lab:
        alice, carol = (lab.client(name, build=releaselib.release_build())
                        for name in ('alice', 'carol'))
        alice.do('host start')
        words = alice.do('create_user alice')['spare']
        alice.do('create_group lab')
        carol.do('join %s carol' % alice.do('invite lab')['line'])
        for one in alice, carol:
            one.stop()
            lab.operate(one, 'stop')
            one.build = None
            one.start()
            one.do('whoami')
        wait_holders(alice, 'carol')
        alice.do('host stop')
        alice.stop()
        new = lab.client('new')
        check(come_back(new, carol.do('host start')['line'], words)['ok']
              and names(new) == {'alice', 'carol'}, 'the note from the last release works')


clientlib.run(main)
