#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Members on the lines of homes get a file from one of them: hardly a byte comes
twice, and the first holder's line carries little more than one copy."""
import clientlib
import netlab
from clientlib import check, make_file, sha256

SIZE = 4 << 20
UPLINKS = (4000, 4000, 4000, 4000, 1000)  # kbit/s


def main():
    with netlab.Net() as net:
        with clientlib.Lab(net.host('t')) as lab:
            first = lab.member('first', 'lab', host=net.host('first', up=4000, delay=5))
            source = make_file(lab.path('data'), SIZE)
            first.do('upload_file %s lab' % source)
            takers = [lab.member('m%d' % i, 'lab', first,
                                 host=net.host('m%d' % i, up=up, delay=5))
                      for i, up in enumerate(UPLINKS)]
            for taker in takers:
                taker.send('download_file lab data')
            for taker in takers:
                check(taker.answer()['ok'], taker.name + ' has it')
            for taker in takers:
                check(sha256(taker.home + '/data') == sha256(source), 'it is the same')
                twice = taker.transfer('data')['total_down'] / SIZE - 1
                check(twice <= 0.05, '%.1f %% came twice' % (100 * twice))
            copies = first.transfer('data')['total_up'] / SIZE
            check(copies <= 2, 'the first holder gave %.2f copies' % copies)


clientlib.run(main)
