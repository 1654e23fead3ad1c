#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""story_cluster.py [MIB]: three trackers die one after the other while bob loads
a file, and come back. Prints his screen at each step."""
import os
import sys

import steps
from screenlib import Stage, require_tmux
from clientlib import Lab, check, make_file, run, sha256, wait_for
from clusterlib import Cluster
from netlab import Net

SIZE = int(sys.argv[1] if sys.argv[1:] else 32) << 20
SLOW = 1000  # kbit/s: the file lasts as long as the story


def show(bob, title, *patterns):
    print('--- %s ---\n%s' % (title, bob.wait(*patterns)))


def command(bob, line):
    bob.type(':' + line)
    bob.keys('Enter')


def received(host):
    return int(host.run('cat', '/sys/class/net/eth0/statistics/rx_bytes'))


def goes_on(host, copy):
    goal = received(host) + 200000
    wait_for(lambda: received(host) > goal, 'more of the file')
    check(not os.path.exists(copy), 'the transfer goes on')


def story(net, cluster, lab, stage):
    here, there = net.host('alice'), net.host('bob', down=SLOW, queue=16)
    here.enter()
    for n in cluster.nodes:
        n.host, n.address = here.address, '%s:%d' % (here.address, n.port)
    cluster.found()
    lab.tracker_options = lambda: ['--trackers', cluster.file]
    alice = lab.member('alice', 'lab', host=here)
    lab.member('bob', 'lab', alice, host=there).stop()
    alice.do('upload_file %s lab' % make_file(lab.path('film'), SIZE))
    copy = lab.path('copy')
    bob = stage.screen('bob', host=there, options=[
        '--no-config', '--state-dir', lab.path('bob'), *lab.tracker_options()])
    bob.wait(steps.ONLINE, 'film')
    command(bob, 'download_file lab film ' + copy)
    goes_on(there, copy)
    command(bob, 'view cluster')
    show(bob, 'three trackers', steps.ONLINE, 'leader', 'follower')

    cluster.leader().kill()
    alice.do('create_group second')
    goes_on(there, copy)
    show(bob, 'the leader is killed', 'bob ◐', cluster.leader().address + ' .*leader')

    cluster.leader().kill()
    bob.wait('read-only')
    print(alice.refused('create_group third', 'no_majority'))
    goes_on(there, copy)
    show(bob, 'the second one is killed', 'no majority')

    cluster.running()[0].kill()
    goes_on(there, copy)
    show(bob, 'the third one is killed', '0 of 3')
    there.cable(down=0, queue=1024)
    wait_for(lambda: os.path.exists(copy), 'the end of the transfer', 600)
    check(sha256(copy) == sha256(lab.path('film')), 'it ends right without a tracker')

    for n in cluster.nodes:
        n.start()
    show(bob, 'all are back', steps.ONLINE, 'All three hold the same log', '(?s)follower.*follower')
    wait_for(lambda: all([n.status()[k] for k in ('users', 'groups', 'items', 'peers')]
                         == [2, 2, 1, 2] for n in cluster.nodes), 'that nothing is missing')
    alice.do('create_group third')


def main():
    require_tmux()
    with Net() as net, Cluster() as cluster, Lab() as lab, Stage(lab) as stage:
        story(net, cluster, lab, stage)


run(main)
