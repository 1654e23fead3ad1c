#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""NEWS and corrections.py list the same changes for scripts, and each is real and narrow."""
import os
import re
import subprocess

from clientlib import BUILD, check, run
from corrections import CORRECTIONS, TESTED_ELSEWHERE
from newslib import FOR_SCRIPTS, changes_for_scripts, sections, split_news
from releaselib import TESTS
from trial import complaint, new_site, play_lines, try_tree
from verdict import excused_strays

HEADINGS = {'What is new', 'What is fixed', 'What you must do', FOR_SCRIPTS, 'For packagers'}


def check_news(site):
    """The sections above that of the last release."""
    version = subprocess.check_output([site.release + '/p2ptui', '--version'], text=True)
    newer, older = split_news(re.search(r'\d+\.\d+\.\d+', version)[0])
    check(changes_for_scripts(older), 'the lists of earlier releases are found in NEWS')
    check({heading for heading, _ in sections(newer)} <= HEADINGS,
          'NEWS has no second list for scripts')
    news = changes_for_scripts(newer)
    phrases = [one.news for one in CORRECTIONS] + list(TESTED_ELSEWHERE)
    unsaid = [phrase for phrase in phrases if not any(phrase in entry for entry in news)]
    check(not unsaid, 'NEWS has the %d changes for scripts %s' % (len(phrases), unsaid or ''))
    untested = [entry for entry in news if not any(phrase in entry for phrase in phrases)]
    check(not untested, 'each of its entries has a test %s' % (untested or ''))
    for test in TESTED_ELSEWHERE.values():
        check(os.path.isfile(os.path.join(TESTS, test)), 'there is ' + test)


def check_correction(site, one):
    print(one.news)
    found = try_tree(site, BUILD, play_lines(site, one.example))
    print(complaint(found), end='')
    check(not found.fault and [(which, len(s.steps)) for which, s in found.corrected]
          == [(one, len(one.example))], 'its example ends in that correction')
    excused = excused_strays(site, *found.corrected[0], CORRECTIONS)
    check(not excused, 'it excuses no other exit status, and no other file %s' % (excused or ''))


def main():
    with new_site() as site:
        for one in CORRECTIONS:
            check_correction(site, one)
        check_news(site)


run(main)
