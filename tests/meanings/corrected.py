#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""NEWS and corrections.py list the same changes for scripts, and each is real and narrow."""
import os
import re
import subprocess

from clientlib import BUILD, check, run
from corrections import CORRECTIONS, TESTED_ELSEWHERE
from releaselib import TESTS
from trial import complaint, new_site, play_lines, try_tree
from verdict import excused_strays

FOR_SCRIPTS = 'What changes for scripts'
HEADINGS = {'What is new', 'What is fixed', 'What you must do', FOR_SCRIPTS, 'For packagers'}


def sections(text):
    """Each heading, with what stands below it."""
    return re.findall(r'^  (\w.*)\n((?:\n(?!  \w.*\n\n)|  .+\n)*)', text, re.M)


def changes_for_scripts(text):
    return [' '.join(entry.split()) for heading, below in sections(text) if heading == FOR_SCRIPTS
            for entry in re.split('^  - ', below, flags=re.M)[1:]]


def check_news(site):
    """The sections above that of the last release."""
    version = subprocess.check_output([site.release + '/p2ptui', '--version'], text=True)
    with open(os.path.join(TESTS, '..', 'NEWS')) as f:
        newer, older = f.read().split('\n%s\n' % re.search(r'\d+\.\d+\.\d+', version)[0])
    check(changes_for_scripts(older), 'the lists of earlier releases are found in NEWS')
    check({heading for heading, _ in sections(newer)} <= HEADINGS,
          'NEWS has no second list for scripts')
    news = changes_for_scripts(newer)
    ours = [one.news for one in CORRECTIONS] + list(TESTED_ELSEWHERE)
    check(sorted(news) == sorted(ours), 'NEWS has the same %d changes for scripts %s'
          % (len(ours), sorted(set(news) ^ set(ours)) or ''))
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
