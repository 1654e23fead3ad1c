#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The exclusions, paused limits, links to paths and archived files in the samples from 0.8 on keep
working."""
import json
import os
import shutil
import time

from clientlib import check, make_file, run, sha256, wait_for
from linklib import get
from placelib import enter_namespace, tree
from samplelib import DISK_SAMPLES, DiskLab, expect
from statuslib import entries


def publish(vera, name, *new_files):
    top = os.path.join(vera.home, name)
    for path in new_files:
        make_file(os.path.join(top, path), 2000, 'later ' + path)
    vera.do('upload_file %s attic' % top)


def selections(vera, walt, is_case_sensitive):
    publish(vera, 'albums', 'june/new.jpg', 'films/new.mp4')
    walt.do('download_file attic albums')
    check(set(tree(walt.home + '/albums')) == {'cover.jpg', 'june/a.jpg', 'june/b.jpg',
                                               'june/new.jpg'},
          "the copy's exclusion applies to a new version")
    publish(vera, 'papers', 'tax/new.pdf', 'tax/new.tmp', 'tax/OLD.TMP', 'letters/new.pdf')
    files = {'tax/d.pdf', 'tax/new.pdf'} | ({'tax/OLD.TMP'} if is_case_sensitive else set())
    wait_for(lambda: set(tree(walt.home + '/papers')) == files,
             "the rule's --only and --exclude to apply to a new version")


def links(vera, urls):
    with open(vera.home + '/albums/cover.jpg', 'rb') as f:
        check(get(urls['cover.jpg']).body == f.read(), 'the link to a file gives it')
    check(b'new.jpg' in get(urls['june']).body, 'the link to a directory shows its new file')
    shutil.rmtree(vera.home + '/albums/june')
    publish(vera, 'albums')
    wait_for(lambda: len(vera.do('links')) == 1, 'the link to end with its directory')


def pauses(vera, walt, yuri):
    check([sum(row['paused'] for row in client.do('limits')) for client in (vera, walt)] == [1, 1],
          'the paused limits are still pauses')
    check([row['command'] for row in entries(yuri, 'paused')] == ['resume --all'],
          '"pause --all" is still on')


def archive(walt, digest):
    row, = walt.do('trash')
    check(sha256(row['place']) == digest, 'the replaced photo is in the trash')
    check(row['retention'] == 'archived', 'and is known to be archived')


def story(archive_path, hour, is_case_sensitive=True):
    """The sample has limits by the hour, so it is opened at the `hour` of its recorded answers."""
    os.environ['TZ'] = 'XXX%d' % (time.gmtime().tm_hour - hour)
    with DiskLab(archive_path) as lab:
        with open(lab.path('facts.json')) as f:
            facts = json.load(f)
        lab.server('tracker').start()
        vera, walt, yuri = people = [lab.person(name) for name in ('vera', 'walt', 'yuri')]
        for client in people:
            expect(client, facts[client.name])
        pauses(vera, walt, yuri)
        selections(vera, walt, is_case_sensitive)
        links(vera, facts['path links'])
        archive(walt, facts['archived'])
        for client in people:
            client.stop()


def main():
    story(DISK_SAMPLES['0.8'], 20)
    story(DISK_SAMPLES['0.9'], 14)
    story(DISK_SAMPLES['0.10'], 19, is_case_sensitive=False)


enter_namespace()
run(main)
