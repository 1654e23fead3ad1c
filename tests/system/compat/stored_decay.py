#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Of the mismatches that release 0.2 found, bit rot is held back and an edit is published. The
sample is case-decay.tar.xz."""
import os

from clientlib import check, run, wait_for
from placelib import enter_namespace
from samplelib import CaseLab


def main() -> None:
    with CaseLab('decay') as lab:
        lab.plug(lab.stick, lab.path('stick'))
        top = lab.path('stick', 'year')
        alice = lab.online('alice')
        wait_for(lambda: 'bit rot' in (alice.transfer('year')['reason'] or ''), 'the upgrade')
        os.chmod(top + '/rots', 0o600)
        refusal = alice.refused('upload_file %s club' % top, 'io')
        check('except for rots (it has bit rot' in refusal, 'decay that 0.2 found stays known')
        check('1 changed' in alice.log(), 'and an edit that it found is published')
        alice.do('list')  # its last command gives the exit status


enter_namespace()
run(main)
