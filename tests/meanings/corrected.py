#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""NEWS and corrections.py list the same changes for scripts, and each is real and narrow."""
import copy
import os
import re
import subprocess

from clientlib import BUILD, check, run
from corrections import CORRECTIONS, TESTED_ELSEWHERE
from releaselib import TESTS
from trial import complaint, new_site, play_lines, try_tree
from verdict import contents, judge, losses

FOR_SCRIPTS = 'What changes for scripts'
HEADINGS = {'What is new', 'What you must do', FOR_SCRIPTS, 'For packagers'}


def check_news(site):
    """The sections above that of the last release."""
    version = subprocess.check_output([site.release + '/p2ptui', '--version'], text=True)
    with open(os.path.join(TESTS, '..', 'NEWS')) as f:
        newer, _ = f.read().split('\n%s\n' % re.search(r'\d+\.\d+\.\d+', version)[0])
    parts = re.findall(r'^  (\w.*)\n\n((?:  .+\n|\n(?!  \w.*\n\n))*)', newer, re.M)
    check({heading for heading, _ in parts} <= HEADINGS, 'NEWS has no second list for scripts')
    news = [' '.join(entry.split()) for heading, text in parts if heading == FOR_SCRIPTS
            for entry in re.split('^  - ', text, flags=re.M)[1:]]
    ours = [one.news for one in CORRECTIONS] + list(TESTED_ELSEWHERE)
    check(sorted(news) == sorted(ours), 'NEWS has the same %d changes for scripts %s'
          % (len(ours), sorted(set(news) ^ set(ours)) or ''))
    for test in TESTED_ELSEWHERE.values():
        check(os.path.isfile(os.path.join(TESTS, test)), 'there is ' + test)


def stray_differences(s):
    """The tree's last outcome, each time with one more difference."""
    def changed(*keys, to=None):
        outcome = part = copy.deepcopy(s.tree_outcomes[-1])
        for key in keys[:-1]:
            part = part[key]
        if to is None:
            del part[keys[-1]]
        else:
            part[keys[-1]] = to
        return (keys, to), outcome

    old, new = s.outcomes[-1], s.tree_outcomes[-1]
    if new['answer']:
        for status in {-11, *range(9)} - {old['answer']['status'], new['answer']['status']}:
            yield changed('answer', 'status', to=status)
    for computer, files in new['files'].items():
        yield changed('files', computer, 'stray/', to='folder')
        for path in sorted(contents(files).keys() & old['files'][computer].keys())[:4]:
            yield changed('files', computer, path)
            yield changed('files', computer, path, 'content', to='stray')


def check_correction(site, one):
    print(one.news)
    found = try_tree(site, BUILD, play_lines(site, one.example))
    print(complaint(found), end='')
    check(not found.fault and [(which, len(s.steps)) for which, s in found.corrected]
          == [(one, len(one.example))], 'its example ends in that correction')
    s = found.corrected[0][1]
    excused = [what for what, outcome in stray_differences(s)
               if not judge(site, s.steps, iter(s.outcomes),
                            iter([*s.tree_outcomes[:-1], outcome]), CORRECTIONS).fault]
    check(not excused, 'it excuses no other exit status, and no other file %s' % (excused or ''))
    check(not one.entails or not any(
        one.entails(s, fact, *values) for _, outcome in stray_differences(s)
        for fact, values in losses(s.step, s.tree_outcomes[-1], outcome).items()),
        'nor does it in later steps')


def main():
    with new_site() as site:
        for one in CORRECTIONS:
            check_correction(site, one)
        check_news(site)


run(main)
