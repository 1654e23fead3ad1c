#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The DHT names and the remembered ignore patterns in the samples from 0.6 on keep working."""
import json
import os
import shutil

import meetlib
from clientlib import check, run, wait_for
from placelib import enter_namespace, tree
from publishlib import contents
from samplelib import DISK_SAMPLES, DiskLab, two_homes


def story(archive):
    with DiskLab(archive) as lab, meetlib.Internet() as net:
        with open(lab.path('facts.json')) as f:
            facts = json.load(f)
        olga, paul = two_homes(lab, net)
        letters = os.path.join(olga.home, 'letters')
        public = {name: digest for name, digest in tree(letters).items() if name != 'private'}

        check(olga.do('host')['state'] == 'stopped', 'her tracker is offline')
        wait_for(lambda: paul.ask('download_file club letters')['ok'], 'a download')
        check(tree(paul.home + '/letters') == public, 'members connect by their stored names')

        check(olga.do('host start')['line'] == facts['dht line'], 'the tracker keeps its name')
        wait_for(lambda: paul.ask('list_files club --fresh')['ok'], 'paul to reach the tracker')

        os.rename(letters, letters + '.old')
        shutil.copytree(letters + '.old', letters, ignore=shutil.ignore_patterns('.p2pignore'))
        check('lost_patterns' in olga.ask('upload_file %s club' % letters)['warnings']
              and 'private' not in contents(olga, 'letters'), 'the stored patterns still apply')
        olga.stop()
        paul.stop()


def main():
    for release in '0.6', '0.7', '0.8', '0.9', '0.10':
        story(DISK_SAMPLES[release])


enter_namespace()
run(main)
