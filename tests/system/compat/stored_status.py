#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What releases from 0.4 on stored of the group "family" opens whole and goes on: the entries of
`status`, continuations and a half-done revert (tests/data/make-disk-sample.py has the details)."""
import json
import os

from clientlib import Staging, check, make_file, run, sha256, wait_for
from placelib import enter_namespace, tree
from revertlib import update, version
from samplelib import DISK_SAMPLES, DiskLab, expect, stamps, stored, touched
from shelllib import Shell
from statuslib import alerts, problems, wait_problem


def start(lab, name):
    return lab.person(name, '--set', 'status.command=' + lab.path('cora.alert') * (name == 'cora'))


def has_entries(rows, entries):
    """Later releases may add notes."""
    return (all(any(entry.items() <= row.items() for row in rows) for entry in entries)
            and sum(row['problem'] for row in rows if row['kind'] != 'not_running')
            == sum(entry['problem'] for entry in entries))


def by_hash(rows):
    """A name's prefix depends on who has signed ivan's items since."""
    return {row['hash']: dict(row, name=row['name'].split('/')[-1]) for row in rows}


def opens_whole(lab, facts, name):
    answers = dict(facts[name])
    entries, transfers = answers.pop('status'), answers.pop('show_downloads')
    last_list, = Shell(lab, name).answers('status', status=8)
    check(has_entries(last_list['result'], entries), name + ': the stored list, without an engine')
    client = start(lab, name)
    expect(client, answers)
    wait_for(lambda: by_hash(stored(client, 'show_downloads')) == by_hash(transfers), 'all rows')
    wait_for(lambda: client.ask('list_files family --fresh')['ok'], 'the tracker')
    check(has_entries(client.do('status'), entries), 'the entries keep ids, dates and commands')
    return client


def continuations(lab, facts, hana, cora):
    def arrives(name):
        wait_for(lambda: tree('%s/%s' % (cora.home, name)) == tree('%s/%s' % (hana.home, name)),
                 "hana's " + name)

    make_file(hana.home + '/recipes/third', 1000)
    arrives('recipes')
    cora.do('download_file family hana/recipes %s --version %s'
            % (lab.path('old'), facts['recipes']['hash']))
    check(tree(lab.path('old')) == facts['recipes']['files'],
          "a continuation goes on, and keeps the first author's version")
    check(tree(cora.home + '/songs') == facts['songs']['files'], 'the other waits for consent')
    cora.do(wait_problem(cora, 'continued')['command'])
    arrives('songs')


def revert(facts, hana, cora):
    lost = [row['place'] for row in cora.do('trash')
            if sha256(row['place']) in facts['fetched'].values()]
    for path in lost:
        os.remove(path)
    check(len(lost) == len(facts['fetched']) > 0, 'only the staging has the first scans now')
    entry, top = wait_problem(cora, 'mass_change'), hana.home + '/scans'
    hana.do(wait_problem(hana, 'mass_change')['command'])
    check(tree(top) == facts['scans']['files'] and not os.path.exists(Staging(top)),
          'the revert goes on where it was')
    update(cora, 'scans', version(hana, 'scans'))
    wait_for(lambda: not problems(hana) + problems(cora), 'the problems to end')
    wait_for(lambda: False in alerts(cora, entry), 'the alert about the end')
    check(alerts(cora, entry) == [True, False], 'the alert that the release sent is not repeated')


def story(archive):
    with DiskLab(archive) as lab:
        with open(lab.path('facts.json')) as f:
            facts = json.load(f)
        before = stamps(*(lab.path(home, name) for home in ('hana-home', 'cora-home')
                          for name in ('recipes', 'scans')))
        lab.server('tracker').start()
        cora, hana = (opens_whole(lab, facts, name) for name in ('cora', 'hana'))
        check(touched(before) == [], 'no file was hashed: %s' % touched(before))
        wait_for(lambda: any(row['name'] == 'slides' and row['seeders'] > 0
                             for row in hana.do('list_files family --fresh')),
                 "the tracker to count hana's copies")
        check(facts['dismissed'] not in [row['id'] for row in hana.do('status')],
              'a dismissed note stays so')
        cora.do('limit up none')
        continuations(lab, facts, hana, cora)
        revert(facts, hana, cora)
        check(tree(cora.home + '/slides') == facts['slides']['files'], 'a local revert stays')


def main():
    for release, archive in DISK_SAMPLES.items():
        if release not in ('0.2', '0.3'):
            print('the sample of ' + release)
            story(archive)


enter_namespace()
run(main)
