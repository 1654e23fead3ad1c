#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Versions at a tracker of 0.1, at a cluster with a member of 0.1 and after its upgrade; a member
of 0.1 downloads the newest afresh."""
import os

from clientlib import Lab, check, make_file, run, sha256, wait_for
from clusterlib import Cluster
from releaselib import release_build
from trackerlib import PROGRAM

OLD = release_build()


def contents(path):
    return {name: sha256(os.path.join(path, name)) for name in os.listdir(path)}


def add_photo(lab, anna, number):
    make_file(lab.path('photos', str(number)), 1000, number)
    anna.do('upload_file %s lab' % lab.path('photos'))


def gather(lab, options=()):
    anna = lab.member('anna', 'lab', options=options)
    bob = lab.member('bob', 'lab', anna, options)
    old = lab.member('old', 'lab', anna, options, build=OLD)
    os.mkdir(lab.path('photos'))
    for number in range(100):
        make_file(lab.path('photos', str(number)), 10, number)
    add_photo(lab, anna, 100)
    for client in bob, old:
        client.do('download_file lab photos')
    return anna, bob, old


def next_version(lab, anna, bob, old, number):
    add_photo(lab, anna, number)
    row, = bob.do('download_file lab photos')
    check(row['path'] == os.path.join(bob.home, 'photos') and
          contents(row['path']) == contents(lab.path('photos')), 'the copy is updated')
    check(len(old.do('list_files lab')) == 1, 'one version is listed')
    row, = old.do('download_file lab photos ' + lab.path('afresh-%d' % number))
    check(contents(row['path']) == contents(lab.path('photos')), 'a member of 0.1 has it')


def served_before(lab, bob, old):
    """Its manifests name no path, which is no reason for a new version."""
    def hashes():
        return {row['name']: row['hash'] for row in bob.do('list_files lab')}
    os.makedirs(lab.path('served', 'sub'))
    paths = [make_file(lab.path('served', 'sub', name), 100, name) for name in 'abc']
    old.do('serve %s lab' % lab.path('served'))
    before = hashes()
    old.stop()
    os.utime(paths[1], (1, 1))
    os.rename(make_file(lab.path('next'), 200), paths[2])
    old.build = None
    old.start()
    wait_for(lambda: hashes().get('sub--c') not in (None, before['sub--c']), 'the changed file')
    old.do('serve %s lab' % lab.path('served'))  # answered when nothing is left to do
    check([name for name, digest in hashes().items() if digest != before[name]] == ['sub--c'],
          'nothing else is published again')
    bob.do('follow lab sub--c --once --into ' + lab.path('tree'))
    check(sha256(lab.path('tree', 'sub', 'c')) == sha256(paths[2]), 'it has its path')


def use(node, program):
    node.command = lambda *words: [program, '--data-dir', node.data, '--config', node.config,
                                   *words]
    return node


def main():
    with Lab(build=OLD) as lab:
        members = gather(lab)
        for number in 101, 102:
            next_version(lab, *members, number)
        served_before(lab, *members[1:])
    with Cluster() as cluster, Lab() as lab:
        lab.tracker_options = lambda: []
        late = use(cluster.nodes[2], os.path.join(OLD, 'p2p-tracker'))
        first = cluster.found()[0]
        members = gather(lab, ['-t', first.address])
        members[0].do('tracker use ' + first.address)
        next_version(lab, *members, 101)
        cluster.whole()
        late.stop()
        use(late, PROGRAM).start()
        wait_for(lambda: 'versions' in first.status()['common_abilities'], 'the upgrade')
        next_version(lab, *members, 102)
        cluster.whole()


run(main)
