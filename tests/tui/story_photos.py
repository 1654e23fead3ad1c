#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Three of 200 photos, and one more later: with keys only, at three sizes."""
import os

from screenlib import Stage, clientlib, require_tmux
from clientlib import check, sha256, wait_for


def story(stage, lab, member, size):
    def has(*numbers):
        names = sorted('beach %d.jpg' % n for n in numbers)
        here = member.home + '/photos/'
        wait_for(lambda: os.path.isdir(here)
                 and sorted(os.listdir(here)) == names, str(names))
        return all(sha256(here + n) == sha256(lab.path('photos', n))
                   for n in names)

    member.stop()
    s = stage.screen(member.name, size=size, options=(
        '--config', lab.config, '--state-dir', member.state, '--download-dir',
        member.home, '-l', '127.0.0.1:0', *lab.tracker_options()))
    s.wait('photos/ 201 files' if size[0] == 120 else 'photos/')
    s.keys('Enter')
    s.wait(r'\.\. back', 'about.txt', r'beach 1.jpg.*\n.*beach 2.jpg')
    s.keys('Enter')
    s.wait('Preview about.txt', 'Photos of the trip')
    check(not os.path.exists(member.home + '/photos'), 'a look loads nothing')
    s.keys('BSpace', 'Down', 'Space', 'Space', 'Down', 'Space')
    s.wait(r'\+ +beach 4.jpg')
    s.keys('d')
    s.wait(*('beach %d.jpg.*✓' % n for n in (1, 2, 4)))
    check(has(1, 2, 4), 'three photos at %dx%d' % size)
    s.keys('End', 'd')
    s.wait('beach 200.jpg.*✓')
    check(has(1, 2, 4, 200), 'and one more')
    s.keys('BSpace')
    s.wait('photos/.* 1%' + ('.*4 of 201' if size[0] == 120 else ''))
    s.type(':quit\n')


def main():
    require_tmux()
    with clientlib.Lab() as lab, Stage(lab) as stage:
        os.mkdir(lab.path('photos'))
        for n in range(1, 201):
            clientlib.make_file(lab.path('photos', 'beach %d.jpg' % n), 20000, n)
        with open(lab.path('photos', 'about.txt'), 'w') as f:
            f.write('Photos of the trip\n')
        for entry in os.scandir(lab.path('photos')):  # What is new sorts by age
            os.utime(entry, (1700000000, 1700000000))
        carol = lab.member('carol', 'trip')
        carol.do('share %s trip' % lab.path('photos'))
        for size in (120, 36), (80, 24), (40, 12):
            member = lab.member('bob%d' % size[0], 'trip', carol)
            story(stage, lab, member, size)


clientlib.run(main)
