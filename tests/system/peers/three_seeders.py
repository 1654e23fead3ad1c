#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Three seeders: one is killed in the middle, one sends flipped bits, one is
fine. The download ends right and the culprit is named."""
import os

from clientlib import Lab, check, make_file, run, sha256, wait_for
from samplelib import preload

SIZE = 96 * 1024 * 1024 + 1


class FailingDisk:
    """A host that misreads the file to which the link "damaged" points."""

    def __init__(self, lab):
        self.prefix = [
            'env', 'BITROT=' + lab.path('damaged'),
            'LD_PRELOAD=%s %s' % (preload(lab, 'bitrot'), os.environ.get('LD_PRELOAD', '')),
            'ASAN_OPTIONS=%s:verify_asan_link_order=0' % os.environ.get('ASAN_OPTIONS', '')]


def main():
    with Lab() as lab:
        source = make_file(lab.path('data.bin'), SIZE)
        expected = sha256(source)
        good = lab.member('good', 'lab')
        doomed = lab.member('doomed', 'lab', good)
        evil = lab.member('evil', 'lab', good, ['-l', '127.0.0.1:0'], FailingDisk(lab))
        good.do('upload_file %s lab' % source)
        for client in (doomed, evil):
            client.do('download_file lab data.bin')

        # The evil one serves what it claims to be verified. A write would
        # change the ctime and be noticed, so the bits flip as they are read.
        os.symlink(evil.home + '/data.bin', lab.path('damaged'))

        victim = lab.member('victim', 'lab', good)
        for client in (good, doomed, evil):  # or it may end before each has had its turn
            client.do('limit up 512K')
        before = doomed.transfer('data.bin')['total_up']
        victim.send('download_file lab data.bin')
        wait_for(lambda: 'bad data' in victim.log() and
                 doomed.transfer('data.bin')['total_up'] > before, 'both to give')
        doomed.kill()
        check(not victim.has_answer(), 'one seeder is killed in the middle')
        lab.clients.remove(doomed)
        for client in (good, evil):
            client.do('limit up none')
        reply = victim.answer()
        check(reply['ok'], 'the download ends: %s' % reply.get('error'))
        check(sha256(victim.home + '/data.bin') == expected,
              'the result is right')
        row = reply['result'][0]
        check(row['bad_blocks'] > 0, 'bad blocks were seen and refused')
        named = [line for line in victim.log().splitlines() if 'bad data' in line]
        check(any('evil' in line for line in named), 'the culprit is named')
        check(not any('good (' in line or 'doomed (' in line for line in named),
              'nobody else is blamed')


run(main)
