#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Copies in a cluster of trackers."""
from clientlib import Lab, check, make_file, run, wait_for
from clusterlib import Cluster
from copies import confirmed, expect, holders


def cluster_story(lab: Lab, cluster: Cluster) -> None:
    nodes = cluster.found()
    alice = lab.member('alice', 'lab', options=['-t', nodes[0].address])
    bob = lab.member('bob', 'lab', alice, ['-t', nodes[1].address])
    for client in alice, bob:
        wait_for(lambda: sum(r['logged_in'] for r in client.do('trackers')) == 3, 'all logins')
    alice.do('upload_file %s lab' % make_file(lab.path('a.bin'), 100000))
    before = cluster.leader().status()
    bob.do('download_file lab a.bin')
    check(confirmed(alice, 2) == ['alice', 'bob'], 'clients of different members confirm')
    bob.stop()
    expect(alice, ['alice', 'bob (off)'], 'a cluster remembers')
    after = cluster.leader().status()
    check(after['log_index'] - before['log_index'] <= after['term'] - before['term'],
          'without a write to its log, but the first entry of a new leader')
    nodes[0].kill()
    wait_for(lambda: holders(alice) == ['alice', 'bob (off)'], 'another member to know it too')


def main() -> None:
    with Cluster() as cluster, Lab() as lab:
        lab.tracker_options = lambda: []
        cluster_story(lab, cluster)


run(main)
