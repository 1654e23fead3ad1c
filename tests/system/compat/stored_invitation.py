#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An invitation of release 0.1 keeps its role, its uses and its end. The programs' clock is set to
the week of the sample."""
import os
import time

from clientlib import check, run
from samplelib import SampleLab, expect, preload, unpack


def at_time(lab, when):
    """The tracker and the owner, started with this clock."""
    os.environ['CLOCKSHIFT'] = str(when - int(time.time()))
    return lab.server('tracker').start(), lab.person('alice')


def main():
    with SampleLab() as lab:
        facts = unpack(lab.dir)
        invitation, = facts['invites']
        os.environ['LD_PRELOAD'] = preload(lab, 'clockshift')
        tracker, alice = at_time(lab, invitation['made'] + 3600)
        expect(alice, {'invites lab': facts['invites']})
        guest = lab.client('early')
        guest.do('join %s early' % facts['invitation'])
        check([(r['group'], r['role']) for r in guest.do('list_my_groups')] == [('lab', 'reader')],
              'it lets a reader in')
        guest.do('download_file lab report.bin')
        expect(alice, {'invites lab': [dict(invitation, uses=1)]})
        for one in guest, alice, tracker:
            one.stop()

        at_time(lab, invitation['until'] + 86400)
        guest = lab.client('late')
        reply = guest.ask('join %s late' % facts['invitation'])
        check(not reply['ok'] and 'no longer valid' in reply['error']['message'],
              'but not after its end: %s' % reply)
        guest.kill()


run(main)
