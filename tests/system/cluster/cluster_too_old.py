#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A node from before 0.10 is named and takes no part until it is upgraded. One of 0.10 is
accepted, and one that has not reported is not old."""
from clientlib import BUILD
from clusterlib import Cluster, until
from releaselib import release_build, too_old_build
from trackerlib import check

RELEASE, TOO_OLD = release_build(), too_old_build()


def sentence(node):
    return ('the tracker %s (version 0.9.99) is too old for this cluster; '
            'upgrade its p2p-tracker to 0.10 or later' % node.address)


def member(node, other):
    """What `node` knows of `other`."""
    return next(m for m in node.status()['members'] if m['address'] == other.address)


def hears(node, other, version):
    until('the version ' + version, lambda: member(node, other).get('version') == version)


def founding(cluster):
    old = max(cluster.nodes, key=lambda node: node.address)  # the lowest address is the founder
    cluster.write_file()
    for node in cluster.nodes:
        node.use(TOO_OLD if node is old else BUILD).start()
    for node in cluster.nodes:
        if node is not old:
            node.said(sentence(old))
            until('the problem', lambda: 'problem: ' + sentence(old) in node.order('status'))
            check(node.status()['term'] == 0, 'no cluster is founded with it')
    old.stop()
    old.use(RELEASE).start()
    cluster.whole()
    return old


def beside_release(new, old):
    hears(new, old, '0.10.0')
    status = old.status()
    check(status['common_abilities'] == status['abilities'] == new.status()['abilities'] and
          all(m['abilities'] == status['abilities'] for m in status['members']),
          '0.10 shows all abilities for every member')
    check(member(new, old)['needs_upgrade'] and 'too old' not in new.order('status'),
          '0.10 is the older one, and is accepted')


def too_old(cluster, alice, new, old):
    cluster.whole()
    old.stop()
    old.use(TOO_OLD).start()
    for node in cluster.nodes:
        if node is not old:
            hears(node, old, '0.9.99')
    check('advice: ' + sentence(old) in new.order('status'), 'status says what to upgrade')
    until('its own status to say so', lambda: member(old, old)['needs_upgrade'])
    cluster.leader([node for node in cluster.nodes if node is not old])
    before = old.status()['groups']
    alice.again(new.port).create('without the old one')
    until('it to be cut off', lambda: not old.is_ready())
    check(old.status()['groups'] == before, 'it gets no entry')
    old.stop()
    old.use(BUILD).start()
    cluster.whole()
    check(old.status()['groups'] == before + 1, 'after its upgrade it catches up')
    check('too old' not in new.order('status'), 'and nobody is named')


def silent(cluster, alice, new, off):
    for node in cluster.nodes:
        node.stop()
    for node in cluster.nodes:
        if node is not off:
            node.start()
    until('a majority', new.is_ready)
    status = new.status()
    check('version' not in member(new, off) and status['common_abilities'] == status['abilities'],
          'a member that has not reported takes no ability away')
    session = alice.again(new.port)
    for n in range(65):  # one more than log entries without has_raised_limits allow
        session.create('group %d' % n)
    off.use(RELEASE).start()
    cluster.whole()


def main():
    with Cluster() as cluster:
        old = founding(cluster)
        new = next(node for node in cluster.nodes if node is not old)
        beside_release(new, old)
        alice = new.member('alice')
        too_old(cluster, alice, new, old)
        silent(cluster, alice, new, old)


main()
