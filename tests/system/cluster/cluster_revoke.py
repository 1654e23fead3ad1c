#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""'sessions revoke' in a cluster, whose members each keep their own list of computers."""
import glob

from clientlib import Client, Lab, check, run, wait_for
from clusterlib import Cluster

LOGIN = 'login alice "password of alice"'
NAMED = ['--set', 'computer.name=laptop']


def wait_trackers(count: int, *clients: Client) -> None:
    for one in clients:
        wait_for(lambda: sum(row['connected'] and row['logged_in']
                             for row in one.do('trackers')) == count, '%d trackers' % count)
        one.do('sessions --all')  # then each member has its name


def laptops(desk: Client) -> list[dict]:
    return [row for row in desk.do('sessions --all') if row['computer_name'] == 'laptop']


def in_cluster(lab: Lab, cluster: Cluster) -> None:
    first, second, _ = nodes = cluster.found()
    lab.tracker_options = lambda: ['--trackers', cluster.file]
    desk, laptop = lab.member('alice', 'lab'), lab.client('laptop', NAMED)
    laptop.do(LOGIN)
    wait_trackers(3, desk, laptop)
    check(len(desk.do('sessions')) == 2, 'each computer is listed once')
    check(desk.do('sessions revoke laptop')['state'] == 'done', 'one that is online obeys')
    for node in nodes:
        desk.do('tracker use ' + node.address)
        wait_for(lambda: not laptops(desk), 'each member to know it')

    first.stop()
    wait_for(lambda: laptop.ask(LOGIN)['ok'], 'a login that one member misses')
    wait_trackers(2, laptop)
    laptop.stop()
    first.start()
    wait_trackers(3, desk)
    desk.do('tracker use ' + first.address)
    check(len(laptops(desk)) == 1, 'it is listed by way of that member, too')
    check(desk.do('sessions revoke laptop')['state'] == 'pending', 'the order waits')
    second.kill()
    laptop.start()
    wait_for(lambda: 'has logged this one out' in laptop.log() and not laptop.ask('whoami')['ok'],
             'the order to outlast a member')
    laptop.kill()

    files = cluster.directory + '/**/computers/*'
    wait_for(lambda: len(glob.glob(files, recursive=True)) == 3, 'the lists on disk')
    desk.stop()
    cluster.leader().order('delete-account', 'alice')
    second.start()
    wait_for(lambda: not glob.glob(files, recursive=True), 'the lists to go with the account')


def main() -> None:
    with Cluster() as cluster, Lab() as lab:
        in_cluster(lab, cluster)


run(main)
