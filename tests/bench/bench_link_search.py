#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A guest's search among the files of a linked folder. Half of the names have accents.

    bench_link_search.py [FILES]
"""
import os
import sys
import time
from pathlib import Path
from urllib.parse import quote_plus

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)),
                                '..', 'system/lib'))
import goals  # noqa: E402
from clientlib import Lab, check, run  # noqa: E402
from linklib import BROWSER, get  # noqa: E402

FILES = int(sys.argv[1]) if len(sys.argv) > 1 else 100000
SEARCHES = [('the first search', 'protokoll 001'), ('one match', 'ubergabe 000001.pdf'),
            ('all match', 'pdf'), ('32 words', 'e ' * 31 + 'none')]


def main() -> None:
    with Lab() as lab:
        for n in range(FILES):
            name = '%s %06d.pdf' % ('Übergabeprotokoll' if n % 2 else 'Meeting agenda', n)
            path = Path(lab.path('archive', 'year %d' % (n % 10), 'case %d' % (n % 1000), name))
            path.parent.mkdir(parents=True, exist_ok=True)
            path.touch()
        alice = lab.member('alice', 'club')
        alice.do('upload_file %s club' % lab.path('archive'), 600)
        url = alice.do('link club archive --local')['url']
        cpu_clock = ~alice.process.pid << 3 | 2  # as clock_getcpuclockid(3)
        for what, text in SEARCHES:
            start, cpu = time.monotonic(), time.clock_gettime(cpu_clock)
            page = get(url + '?q=' + quote_plus(text), BROWSER)
            took, cpu = time.monotonic() - start, time.clock_gettime(cpu_clock) - cpu
            check(b'<h1>Found: ' in page.body, what + ' is answered')
            print('%s, among %d files: %.2f s, %.2f CPU s' % (what, FILES, took, cpu))
            goals.at_most('the time of %s in s' % what, took, 1)
    goals.finish()


run(main)
