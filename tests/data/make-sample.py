#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Let release 0.1 write release-0.1.tar.xz, the sample of tests/system/compat/stored_data.py.

    builddir=build tests/data/make-sample.py

The keys are new with each run. Never replace the archive to make a test pass.

tracker    a single tracker, ended by kill -9, with a locked account and a quota
alice      owner of "lab" and of the hidden "den": shares, a served directory, an invitation
bob        admin: limits; a finished, a partial and a half-done download, ended by kill -9
carol      reader: a half-done folder, paused
dave       has asked to join
erin       was removed
hana       hosts her own tracker
member1-3  a cluster, where cora has a group
facts.json what 0.1 answered about all this
"""
import importlib
import json
import os
import socket
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '..', 'system/lib'))
clientlib, releaselib, sample = map(importlib.import_module,
                                    ('clientlib', 'releaselib', 'samplelib'))

FILES = {
    'report.bin': 100000, 'film.bin': 1 << 20, 'old.bin': 100, 'plan.bin': 200,
    'album/one.bin': 70000, 'album/two.bin': 50000, 'album/deep/three.bin': 40000,
    'album/empty': 0, 'season/first.bin': 1 << 19, 'season/second.bin': 1 << 19,
    'public/a.bin': 3000, 'public/sub/b.bin': 20000, 'public/Thumbs.db': 50,
}
GROUP = ['members lab', 'history lab', 'list_files lab']
OWN = ['whoami', 'list_my_groups', 'limit', 'show_downloads']


def answers(client, *lines):
    return {line: sample.stored(client, line) for line in lines}


def listed(server):
    return {order: server.order(order) for order in ('state-hash', 'list-accounts', 'list-groups')}


def make_group(lab):
    people = {}
    for name in 'alice', 'bob', 'carol', 'dave', 'erin':
        people[name] = lab.person(name, '-t', sample.address('tracker'))
        people[name].do('create_user ' + name)
    alice = people['alice']
    alice.do('create_group lab')
    alice.do('create_group den --hidden')
    for name, role in ('bob', 'member'), ('carol', 'reader'), ('erin', 'member'):
        people[name].do('join_group lab')
        alice.do('accept_request lab %s %s' % (name, role))
    alice.do('set_role lab bob admin')
    alice.do('remove_member lab erin')
    people['dave'].do('join_group lab "I am Dave"')
    alice.do('compare lab bob ' + next(
        row['numbers'] for row in people['bob'].do('members lab') if row['user'] == 'bob'))
    return people


def share(lab, alice):
    for name in 'report.bin', 'film.bin', 'old.bin', 'album', 'season':
        alice.do('upload_file %s lab 16K' % lab.path('files', name))
    alice.do('unpublish lab old.bin')
    alice.do('upload_file %s den' % lab.path('files', 'plan.bin'))
    alice.do('serve %s lab' % lab.path('files', 'public'))


def begin_download(client, name, options=''):
    """It has a part of the item after this, and is started anew."""
    client.do('limit down 40K')
    client.options += ['--timeout=8']
    client.stop()
    client.start()
    client.ask('download_file lab %s %s' % (name, options))
    row = client.transfer(name)
    clientlib.check(0 < row['have'] < row['size'], name + ' is half done')


def download(bob, carol):
    bob.do('download_file lab report.bin')
    bob.do('download_file lab album --only=deep')
    bob.do('priority lab report.bin 3')
    bob.do('limit up 900K lab report.bin')
    bob.do('limit up 800K --user=carol --hours=8-18')
    begin_download(carol, 'season')
    carol.do('pause lab season')
    begin_download(bob, 'film.bin', '--sequential')


def single(lab, facts):
    tracker = lab.server('tracker').start()
    people = make_group(lab)
    alice, bob = people['alice'], people['bob']
    facts['invitation'] = alice.do('invite lab --role=reader --uses=2 --for=7d')['line']
    facts['invites'] = sample.stored(alice, 'invites lab')
    share(lab, alice)
    download(bob, people['carol'])
    tracker.order('set-account-quota', 'bob', '5G', '77')
    facts['alice'] = answers(alice, *OWN, *GROUP, 'list_requests', 'list_files den')
    alice.stop()
    clientlib.wait_for(lambda: bob.transfer('film.bin')['peers'] == 0, 'the end of the transfer')
    for name in 'bob', 'carol', 'dave', 'erin':
        facts[name] = answers(people[name], *OWN, *(GROUP if name in ('bob', 'carol') else []))
    bob.kill()
    for client in people.values():
        client.stop()
    tracker.order('lock-account', 'erin')
    facts['tracker'] = listed(tracker)
    facts['pin'] = tracker.pin
    tracker.kill()


def own_group(lab, client):
    client.do('create_user ' + client.name)
    client.do('create_group lab')
    client.do('upload_file %s lab' % lab.path('files', 'report.bin'))
    return answers(client, *OWN, *GROUP)


def hosted(lab, facts):
    os.makedirs(lab.path('hana', 'tracker'), 0o700)
    with open(lab.path('hana', 'tracker', 'p2p-tracker.conf'), 'w') as f:
        f.write('http = off\nlisten = %s\n' % sample.address('hana'))
    hana = lab.person('hana')
    facts['host'] = hana.do('host start')['line']
    facts['hana'] = own_group(lab, hana)
    hana.stop()
    facts['hosted'] = lab.operate(hana, 'state-hash').stdout
    lab.operate(hana, 'stop').check_returncode()


def cluster(lab, facts):
    members = [lab.server(name) for name in sample.MEMBERS]
    with open(lab.path('trackers'), 'w') as f:
        f.write(members[0].order('new-cluster', *(m.address for m in members)))
    sample.whole_cluster([m.start() for m in members])
    cora = lab.person('cora', '--trackers', lab.path('trackers'))
    facts['cora'] = own_group(lab, cora)
    cora.stop()
    sample.whole_cluster(members)
    facts['cluster'] = listed(members[0])
    members[0].kill()
    members[1].stop()
    members[2].stop()


def write(lab, facts):
    with open(lab.path('facts.json'), 'w') as f:
        json.dump(facts, f, indent=1)
    names = sorted(n for n in os.listdir(lab.dir) if not n.endswith(('.log', '.conf')))
    for path, (_, data) in sample.tree(lab.dir).items():
        name = os.path.basename(path)
        if path.split('/')[0] in names and name not in ('log', 'facts.json'):
            assert lab.dir.encode() not in data or name in sample.NAMING_PATHS, path
            assert os.path.dirname(sample.TESTS).encode() not in data, path
            assert socket.gethostname().encode() not in data.split(), path
    sample.pack(lab.dir, names, sample.SAMPLE)


def main():
    clientlib.use_compressible_files()
    with sample.SampleLab(build=releaselib.release_build('ad7620d4')) as lab:
        for name, size in FILES.items():
            os.makedirs(os.path.dirname(lab.path('files', name)), exist_ok=True)
            clientlib.make_file(lab.path('files', name), size, name)
        facts = {'top': lab.dir}
        for part in single, hosted, cluster:
            part(lab, facts)
        write(lab, facts)


clientlib.run(main)
