#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Copies at a tracker of 0.1 and after its upgrade, of clients of 0.1, and in a cluster."""
from clientlib import Lab, check, make_file, run, skip_part, wait_for
from clusterlib import Cluster
from copies import confirmed, expect, holders, times_out
from releaselib import release_build


def release(old: str) -> None:
    with Lab(build=old) as lab:
        alice = lab.member('alice', 'lab')
        bob = lab.member('bob', 'lab', alice, build=old)
        second = lab.client('second', build=old)
        second.do('login bob "password of bob"')
        alice.do('upload_file %s lab' % make_file(lab.path('a.bin'), 100000))
        bob.do('download_file lab a.bin')
        expect(alice, ['alice', 'bob'], 'a tracker of 0.1 tells who is online')
        check('too old' in alice.refused('wait lab a.bin', 'unsupported'), 'but cannot confirm')
        check(confirmed(alice, 1) == ['alice'], 'this computer can')
        second.do('download_file lab a.bin')
        lab.tracker.stop()
        lab.tracker.build = None
        lab.tracker.start()
        wait_for(lambda: [r['seeders'] for r in alice.fresh('list_files lab')['result']] == [3],
                 'all holders at the upgraded tracker')
        expect(alice, ['alice', 'bob'], 'clients of 0.1 count once for each user')
        check(times_out(lab, alice, 2), 'and do not confirm')
        second.stop()
        bob.stop()
        expect(alice, ['alice', 'bob (off)'], 'they are remembered')
        bob.build = None
        bob.start()
        expect(alice, ['alice', 'bob'], 'an upgraded client is no further copy')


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
    try:
        release(release_build())
    except SystemExit:
        skip_part('release 0.1 is not available')
    with Cluster() as cluster, Lab() as lab:
        lab.tracker_options = lambda: []
        cluster_story(lab, cluster)


run(main)
