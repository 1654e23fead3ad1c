#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Let 81ff322, the release before 0.1, write release-81ff322.tar.xz for the tests first_*.py.

    builddir=build tests/data/make-first-sample.py

The keys are new with each run. Never replace the archive to make a test pass. The programs' clock
is set back, so that every certificate has expired, and the tracker has deleted gina's.

tracker    ended by kill -9
alice      owner of "lab", member of "den": shares, an untidy folder, a served directory,
           a stopped share, and lost.bin, which nobody holds
bob        admin of "lab", owner of "den": a share, a finished download under another name and
           a half-done one; ended by kill -9
carol      reader of "lab": a half-done folder, paused
gina       member of "lab", with a finished folder; has been away for days
dave       has asked to join "lab"
erin       was removed from "lab"
frank      is in no group, and has logged out
facts.json what 81ff322 answered about all this
"""
import importlib
import json
import os
import socket
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '..', 'system/lib'))
clientlib, releaselib, sample = map(importlib.import_module,
                                    ('clientlib', 'releaselib', 'samplelib'))

DAY = 86400
FILES = {
    'report.bin': 100000, 'film.bin': 1 << 20, 'old.bin': 100, 'plan.bin': 200, 'lost.bin': 300,
    'stopped.bin': 400, 'album/one.bin': 70000, 'album/deep/two.bin': 40000, 'album/empty': 0,
    'season/first.bin': 1 << 19, 'season/second.bin': 1 << 19,
    'public/a.bin': 3000, 'public/sub/b.bin': 20000, 'public/Thumbs.db': 50,
    'untidy/text.txt': 500, 'untidy/.hidden': 60, 'untidy/.git/config': 70, 'untidy/.DS_Store': 80,
    'untidy/Thumbs.db': 90, 'untidy/draft~': 110, 'untidy/x.part': 120,
    'untidy/cafe\u0301 a:b?.txt': 140,
}
PEOPLE = 'alice', 'bob', 'carol', 'gina', 'dave', 'erin', 'frank'


def begin(lab, days_ago, names):
    os.environ['CLOCKSHIFT'] = str(-days_ago * DAY)
    return lab.server('tracker').start(), {
        name: lab.client(name, ['-t', sample.address('tracker')], build=lab.build)
        for name in names}


def make_groups(people):
    for name, client in people.items():
        client.do('create_user ' + name)
    alice, bob = people['alice'], people['bob']
    alice.do('create_group lab')
    for name, role in dict(bob='member', carol='reader', gina='member', erin='member').items():
        people[name].do('join_group lab')
        alice.do('accept_request lab %s %s' % (name, role))
    alice.do('set_role lab bob admin')
    bob.do('create_group den')
    alice.do('join_group den')
    bob.do('accept_request den alice')


def share(lab, alice, bob):
    for name in 'report.bin', 'film.bin', 'old.bin', 'lost.bin', 'stopped.bin', 'album', 'season':
        alice.do('upload_file %s lab 16K' % lab.path('files', name))
    alice.do('upload_file %s lab' % lab.path('files', 'untidy'))
    alice.do('unpublish lab old.bin')
    alice.do('forget lab lost.bin')
    alice.do('stop_share lab stopped.bin')
    alice.do('serve %s lab' % lab.path('files', 'public'))
    bob.do('upload_file %s den' % lab.path('files', 'plan.bin'))


def half_download(lab, alice, client, name, path, intact):
    """For a while, the only holder has no more of `path` than `intact` bytes."""
    path = lab.path('files', path)
    with open(path, 'r+b') as f:
        whole = f.read()
        f.seek(intact)
        f.write(bytes(len(whole) - intact))
    alice.ask('verify lab ' + name)
    client.send('download_file lab ' + name)
    clientlib.wait_for(lambda: has_half(client, name), 'half of ' + name, 20)
    client.process.terminate()
    client.process.wait()
    with open(path, 'r+b') as f:
        f.write(whole)
    os.utime(path, (time.time() - 30 * DAY,) * 2)
    alice.do('verify lab ' + name)


def has_half(client, name):
    part = os.path.join(client.home, name + '.part')
    part = os.path.join(part, 'first.bin') if os.path.isdir(part) else part
    if not os.path.exists(part):
        return False
    with open(part, 'rb') as f:
        data = f.read(1 << 19)
    return len(data) == 1 << 19 and all(any(data[at:at + 64]) for at in range(0, 1 << 19, 1 << 14))


def answers(client, *lines):
    return {line: client.do(line)
            for line in ('whoami', 'list_my_groups', 'show_downloads', *lines)}


def first_days(lab, facts):
    tracker, people = begin(lab, 10, PEOPLE)
    make_groups(people)
    share(lab, people['alice'], people['bob'])
    people['gina'].do('download_file lab album')
    for name in 'gina', 'frank':
        facts[name] = answers(people[name])
    people['frank'].do('logout')
    for one in *people.values(), tracker:
        one.stop()


def last_day(lab, facts):
    tracker, people = begin(lab, 5, ('alice', 'bob', 'carol', 'dave', 'erin'))
    alice, bob, carol = people['alice'], people['bob'], people['carol']
    people['erin'].do('download_file lab report.bin')
    alice.do('remove_member lab erin')
    people['dave'].do('join_group lab "I am Dave"')
    alice.do('download_file den plan.bin')
    bob.do('download_file lab report.bin %s/renamed.bin' % bob.home)
    half_download(lab, alice, carol, 'season', 'season/second.bin', 0)
    half_download(lab, alice, bob, 'film.bin', 'film.bin', 1 << 19)
    facts['alice'] = answers(alice, 'list_requests', *(
        '%s %s' % (verb, group) for verb in ('members', 'list_files') for group in ('lab', 'den')))
    alice.stop()
    bob.start()
    carol.start()
    carol.do('pause lab season')
    for name in 'bob', 'carol', 'dave', 'erin':
        clientlib.wait_for(lambda: all(row['state'] != 'checking' for row in
                                       people[name].do('show_downloads')), 'the start')
        facts[name] = answers(people[name])
    for client, name in (bob, 'film.bin'), (carol, 'season'):
        clientlib.check(0 < client.transfer(name)['have'] <= 1 << 19, name + ' is half done')
    bob.kill()
    for client in people.values():
        client.stop()
    facts['pin'] = tracker.pin
    tracker.kill()


def write(lab, facts):
    with open(lab.path('facts.json'), 'w') as f:
        json.dump(facts, f, indent=1)
    names = sorted(n for n in os.listdir(lab.dir) if not n.endswith(('.log', '.conf', '.so')))
    for path, (_, data) in sample.tree(lab.dir).items():
        name = os.path.basename(path)
        if path.split('/')[0] in names and name not in ('log', 'facts.json'):
            assert lab.dir.encode() not in data or name in sample.NAMING_PATHS, path
            assert os.path.dirname(sample.TESTS).encode() not in data, path
            assert socket.gethostname().encode() not in data.split(), path
    sample.pack(lab.dir, names, sample.FIRST_SAMPLE)


def main():
    clientlib.use_compressible_files()
    with sample.SampleLab(build=releaselib.release_build('81ff322')) as lab:
        for name, size in FILES.items():
            os.makedirs(os.path.dirname(lab.path('files', name)), exist_ok=True)
            clientlib.make_file(lab.path('files', name), size, name)
            os.utime(lab.path('files', name), (time.time() - 31 * DAY,) * 2)
        os.environ['LD_PRELOAD'] = sample.preload(lab, 'clockshift')
        facts = {'top': lab.dir}
        first_days(lab, facts)
        last_day(lab, facts)
        write(lab, facts)


clientlib.run(main)
