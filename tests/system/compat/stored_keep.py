#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The kept files and the patterns in the samples from 0.7 on keep working."""
import json
import os

from clientlib import check, make_file, run, wait_for
from placelib import enter_namespace, tree
from samplelib import DISK_SAMPLES, DiskLab, expect


def publish(ruth, name, add=(), delete=()):
    top = os.path.join(ruth.home, name)
    for path in add:
        make_file(os.path.join(top, path), 2000, 'later ' + path)
    for path in delete:
        os.remove(os.path.join(top, path))
    ruth.do('upload_file %s studio' % top)
    return tree(top)


def story(archive):
    with DiskLab(archive) as lab:
        with open(lab.path('facts.json')) as f:
            facts = json.load(f)
        lab.server('tracker').start()
        ruth = lab.person('ruth', '--set', 'share.nested-ignore=on')
        sven = lab.person('sven')
        expect(ruth, facts['ruth'])
        expect(sven, facts['sven'])

        def his(name):
            return tree(os.path.join(sven.home, name))

        before = his('shoot')
        check('0.jpg' in before and not sven.do('changes studio shoot'),
              'the kept file is there, and is no local change')
        newest = publish(ruth, 'shoot', add=['new.jpg'], delete=['1.jpg'])
        sven.do('download_file studio shoot')
        check(his('shoot') == {**before, **newest}, 'the copy keeps that file and the next')

        before = his('proofs')
        newest = publish(ruth, 'proofs', add=['new.jpg'], delete=['1.jpg'])
        wait_for(lambda: '0.jpg' in before and his('proofs') == {**before, **newest},
                 'the rule to update its copy, and keep both files')

        publish(ruth, 'rolls', add=['new.jpg', 'new.raw', 'drafts/private2.jpg'])
        sven.do('download_file studio rolls')
        check(set(his('rolls')) == {'a.jpg', 'drafts/b.jpg', 'new.jpg'},
              "his --only pattern and her nested .p2pignore apply to a new version")
        ruth.stop()
        sven.stop()


def main():
    for release in '0.7', '0.8', '0.9', '0.10':
        story(DISK_SAMPLES[release])


enter_namespace()
run(main)
