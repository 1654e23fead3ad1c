#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""p2ptui at a cluster: one address is enough, and nobody has to do anything when
a member is stopped, cannot write or dies."""
import re
import signal
import time

from clientlib import Lab, check, make_file, run, sha256, wait_for
from clusterlib import Cluster


def rows(client):
    return {r['address']: r for r in client.do('trackers')}


def wait_for_all(client, nodes):
    wait_for(lambda: {a: r['logged_in'] and not r['problem'] for a, r in rows(client).items()}
             == {n.address: True for n in nodes}, 'a login at each member')


def shown_leader(cluster, client):
    leader = cluster.leader()
    row = rows(client)[leader.address]
    return row['role'] == 'leader' and (leader, row)


def share(lab, client, name):
    client.do('upload_file %s lab' % make_file(lab.path(name), 100000, name))


def load(lab, client, name):
    client.do('download_file lab %s %s/' % (name, client.home))
    check(sha256(client.home + '/' + name) == sha256(lab.path(name)), name + ' arrives')


def mixed_file(lab, node):
    stranger = '127.0.0.1:%d' % lab.tracker.port
    with open(lab.path('mixed'), 'w') as f:
        f.write('%s\n%s\n' % (node.address, stranger))
    eve = lab.client('eve', ['--trackers', lab.path('mixed')])
    for line in 'create_user eve', 'trackers':
        said = str(eve.ask(line).get('error'))
        check(all(w in said for w in ('different clusters', stranger, node.address)), said)
    check(node.status()['users'] == 0, 'no account was made')
    eve.kill()


def story(lab, cluster):
    nodes = cluster.found()
    mixed_file(lab, nodes[0])
    alice = lab.member('alice', 'lab', options=['--trackers', cluster.file])
    bob = lab.member('bob', 'lab', alice, ['-t', nodes[1].address])
    for client in alice, bob:
        wait_for_all(client, nodes)
    share(lab, alice, 'first')
    wait_for(lambda: all(n.status()['peers'] == 1 for n in nodes), 'all know the swarm')
    leader, row = wait_for(lambda: shown_leader(cluster, bob), 'the view to show the leader')
    check(row['term'] > 0 and row['log_index'] > 0 and row['behind'] >= 0, 'what the view shows')

    for client in alice, bob:
        client.do('tracker use ' + leader.address)
    leader.process.send_signal(signal.SIGSTOP)
    began = time.monotonic()
    share(lab, alice, 'stopped')
    print('shared %.1f s after the leader was stopped' % (time.monotonic() - began))
    load(lab, bob, 'stopped')
    check('stopped answering' not in alice.log() + bob.log(), 'before the connection is given up')
    leader.process.send_signal(signal.SIGCONT)

    wait_for_all(alice, nodes)
    alice.do('tracker use ' + nodes[1].address)
    line = re.search(r'p2p:[^ "\']+', str(alice.do('invite lab')))[0]
    nodes[1].write_config('min-free = 1000T\n')
    nodes[1].process.send_signal(signal.SIGHUP)
    nodes[1].said('reloaded')
    share(lab, alice, 'half-dead')
    nodes[1].kill()
    bob.stop()
    bob.start()  # with the address of the dead one alone
    load(lab, bob, 'half-dead')
    lab.client('carol').do('join %s carol' % line)  # it names the others too

    nodes[0].kill()
    wait_for(lambda: not nodes[2].is_ready(), 'a minority')
    alice.refused('create_group other', 'no_majority')
    check(rows(alice)[nodes[2].address]['problem'] == 'read-only: no majority', 'it says so')
    check('old_list' in alice.ask('list_groups')['warnings'], 'lists may be old')
    wait_for(lambda: 'lists are as of' in alice.log(), 'how old they are')
    bob.stop()
    bob.start()
    load(lab, bob, 'first')

    wait_for(nodes[0].start().is_ready, 'a majority')
    nodes[0].order('remove-member', nodes[1].address)
    wait_for_all(alice, [nodes[0], nodes[2]])
    alice.do('create_group other')


def main():
    with Cluster() as cluster, Lab() as lab:
        lab.tracker_options = lambda: []
        story(lab, cluster)


run(main)
