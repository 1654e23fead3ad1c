#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What the releases from 0.3 on stored of the group "home" opens whole and goes on: versions,
backups, two computers, additions, an upload and downloads (see tests/data/make-disk-sample.py)."""
import json
import os

import linklib
from clientlib import Staging, check, make_file, run, sha256, wait_for
from placelib import enter_namespace, tree, wait_sharing
from samplelib import (DISK_SAMPLES, DiskLab, expect, send_upload, stamps, touched,
                       upload_offset)

BACKUPS = 'backup', 'stick', 'part'


def listed(client):
    return {row['name']: row for row in client.do('list_files home')}


def wait_version(client, name, version):
    wait_for(lambda: listed(client)[name]['hash'] == version, 'the next version of ' + name)


def start(lab, name):
    client = lab.person(name, '--set', 'computer.name=' + name)
    wait_for(lambda: client.ask('list_files home --fresh')['ok'], 'the tracker')
    return client


def opens_whole(lab, facts):
    """Each profile alone; frank's first without his stick. Returns the stamps of the files."""
    def answers(name, of_versions=False):
        return {line: rows for line, rows in facts[name].items()
                if line.startswith('versions ') == of_versions}

    def opens(name, of_versions=False):
        client = lab.person(name)
        expect(client, answers(name, of_versions), is_alone=True)
        client.stop()

    before = stamps(*map(lab.path, ('desk', 'laptop-home', 'frank-home', 'backup', 'part')),
                    *(lab.path('gina-home', name) for name in ('photos', 'trip', 'party', 'index')))
    for name in 'erin', 'laptop', 'frank', 'gina':
        opens(name)
    check(os.listdir(lab.path('stick')) == [], 'nothing is written into the mount point')
    lab.plug(lab.stick, lab.path('stick'))
    before.update(stamps(lab.path('stick')))
    opens('frank')
    lab.server('tracker').start()
    erin = start(lab, 'erin')
    expect(erin, answers('erin'))
    check({row['computer_name'] for row in erin.do('sessions --all')} == {'erin', 'laptop'},
          'the tracker knows her other computer')
    # These answer after a whole scan.
    check(erin.do('changes home photos') == erin.do('changes home index') == [], 'no changes')
    check(touched(before) == [], 'no file was hashed: %s' % touched(before))
    erin.stop()
    # `versions` hashes the files if their loop device has another number than in the sample.
    for name in 'erin', 'laptop', 'frank', 'gina':
        opens(name, of_versions=True)
    return before


def old_versions(lab, versions, frank):
    """From his copy and his trash: the author is off."""
    for version in versions:
        place = lab.path(version['hash'])
        frank.do('download_file home photos %s --version %s' % (place, version['hash']))
        check(tree(place) == version['files'], 'version %.8s is rebuilt' % version['hash'])


def inodes(*tops):
    return {path: stamp[0] for path, stamp in stamps(*tops).items()}


def backups(lab, versions, before, frank):
    """From his main copy: the author is off."""
    first, second, newest = (version['files'] for version in versions)
    part = {'raw/c.raw': newest['raw/c.raw']}
    places = [lab.path(name, 'photos') for name in BACKUPS]
    check({row['path'] for row in frank.do('show_downloads --all') if not row['main']}
          == set(places), 'each backup has a row')
    for place, files, choice in zip(places, (newest, newest, part), ('', '', '--only raw')):
        unchanged = place + '/raw/c.raw'
        others = {frank.home, *places} - {place}
        their_files = inodes(*others)
        frank.do('download_file home photos %s %s' % (place, choice))
        check(touched({unchanged: before[unchanged]}) == [],
              'the unchanged file of %s is neither read nor replaced' % place)
        check(inodes(*others) == their_files, 'the other copies stay')
        check(tree(place) == files and not os.path.exists(Staging(place)),
              place + ' is updated in place')
    trashed = {(row['path'], sha256(row['place'])) for row in frank.do('trash')}
    check(trashed >= {(places[0] + '/a.jpg', first['a.jpg']),
                      (places[0] + '/b.jpg', first['b.jpg']),
                      (places[1] + '/b.jpg', second['b.jpg'])}, 'their old files are in the trash')
    check([row['path'] for row in frank.do('show_downloads') if row['name'] == 'photos']
          == [frank.home + '/photos'], 'the main copy is still the one that is listed')


def downloads(lab, facts, erin):
    sent = erin.transfer('film')['total_up']
    gina = start(lab, 'gina')
    had, = (row for row in facts['gina']['show_downloads'] if row['name'] == 'film')
    gina.do('limit down none')
    for name in 'film', 'tune.bin':
        wait_sharing(gina, name)
    came = erin.transfer('film')['total_up'] - sent
    check(0 < came == had['size'] - had['have'] < had['size'],
          'only the missing %d bytes came' % came)
    check(tree(gina.home + '/film') == tree(lab.path('desk', 'film'))
          and not os.path.exists(Staging(gina.home + '/film')), 'the film is whole')
    check(sha256(gina.home + '/tune.bin') == sha256(lab.path('desk', 'tune.bin')),
          'the order has begun by itself')
    return gina


def unusual_copies(lab, erin, gina):
    check(gina.transfer('party')['state'] == 'stopped', 'a stopped copy stays so')
    check(gina.transfer('photos') is None, 'a forgotten copy stays so')
    before = stamps(gina.home + '/photos')
    gina.do('download_file home photos ' + gina.home)
    check(before and touched(before) == [], 'and is taken up again without hashing')
    one = make_file(lab.path('desk', 'index', 'one'), 300)
    wait_version(gina, 'index', erin.do('upload_file %s home' % os.path.dirname(one))[0]['hash'])
    gina.do('download_file home index')
    check(tree(gina.home + '/index') == {'one': sha256(one)}, 'an update keeps the selection')


def additions(lab, erin, frank):
    trip, copy, name = lab.path('desk', 'trip'), frank.home + '/trip', 'trip (+frank)'
    check([item for item, row in listed(erin).items() if row['can_take']] == [name],
          'only the additions that she has not taken are offered')
    make_file(copy + '/later.jpg', 1000)
    wait_for(lambda: (row := listed(erin)[name])['files'] == 2 and row['seeders'], 'a later one')
    erin.do('take_additions home trip')
    check(tree(trip) == tree(copy) and len(tree(trip)) == 3,
          'she has his files, and the one that she deleted does not come back')
    wait_version(frank, 'trip', listed(erin)['trip']['hash'])
    frank.do('download_file home trip')
    wait_for(lambda: name not in listed(erin), 'his additions to leave the list')


def revert(lab, versions, erin, frank):
    """Only frank has the files that she has replaced and deleted."""
    first = versions[0]
    erin.do('revert home photos ' + first['hash'])
    check(tree(lab.path('desk', 'photos')) == first['files'], 'the first version is back')
    wait_version(frank, 'photos', listed(erin)['photos']['hash'])
    before = tree(lab.path('stick'))
    frank.do('download_file home photos')
    check(tree(frank.home + '/photos') == first['files'] and tree(lab.path('stick')) == before,
          'the main copy gets it, and the backup does not')


def turns(lab, erin):
    laptop = start(lab, 'laptop')
    here, there = lab.path('desk', 'notes'), laptop.home + '/notes'
    joined = {**tree(there), 'c': tree(here)['c']}
    check('from laptop' in erin.refused('upload_file %s home' % here, 'exists'), 'she is behind')
    erin.do('download_file home notes')
    check(tree(here) == joined, "her edit is joined with the laptop's edit and deletion")
    for giver, top, taker in (erin, here, laptop), (laptop, there, erin):
        make_file('%s/of-%s' % (top, giver.name), 100, giver.name)
        wait_version(taker, 'notes', giver.do('upload_file %s home' % top)[0]['hash'])
        taker.do('download_file home notes')
        check(tree(here) == tree(there) and tree(top).items() > joined.items(),
              '%s takes the version of %s' % (taker.name, giver.name))
    laptop.do('remove home notes')
    check(tree(here) == tree(there), 'it is an original on the laptop too, which remove spares')


def upload(lab, made, erin):
    with open(lab.path('phone', 'half.jpg'), 'rb') as f:
        data = f.read()
    offset = upload_offset(made['url'])
    check(offset == made['offset'], 'the upload has kept its %d bytes' % offset)
    line = send_upload(made['url'], offset, len(data), data[offset:])
    check(line.getresponse().status == 204, 'the rest is taken')
    line.close()
    check(tree(lab.path('desk', 'party', 'Mia')) == tree(lab.path('phone')),
          "both of the guest's files are whole, in one directory")
    row, = erin.do('links')
    check((row['added_files'], row['added']) == (2, 2 * len(data)), 'the link counts both')
    erin.do('upload_file %s home' % lab.path('desk', 'party'))
    check(linklib.get(made['link'] + 'Mia/half.jpg').body == data, 'the next version has it')


def story(archive):
    with DiskLab(archive) as lab:
        with open(lab.path('facts.json')) as f:
            facts = json.load(f)
        before = opens_whole(lab, facts)
        frank = start(lab, 'frank')
        old_versions(lab, facts['photos'], frank)
        backups(lab, facts['photos'], before, frank)
        erin = start(lab, 'erin')
        gina = downloads(lab, facts, erin)
        unusual_copies(lab, erin, gina)
        additions(lab, erin, frank)
        revert(lab, facts['photos'], erin, frank)
        turns(lab, erin)
        upload(lab, facts['upload'], erin)
        for client in lab.clients:
            check('damaged' not in client.log(), client.name + ' found no damage')


def main():
    for release, archive in DISK_SAMPLES.items():
        if release != '0.2':
            print('the sample of ' + release)
            story(archive)


enter_namespace()
run(main)
