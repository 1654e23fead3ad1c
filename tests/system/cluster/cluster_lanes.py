#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A cluster takes changes while the connections that carry its heartbeats are stalled, as
TCP's are on a lossy path."""
import re
from collections import Counter

import netlab
from clientlib import Lab, check, run, wait_for
from clusterlib import Cluster


def segments_sent(host: netlab.Host, cluster: Cluster) -> Counter[str]:
    """For each connection to a member, named by its two ports as nft writes them."""
    members = {str(node.port) for node in cluster.nodes}
    found = re.findall(r':(\d+) +[\d.]+:(\d+) .*data_segs_out:(\d+)', host.run('ss', '-tinOH'))
    return Counter({'%s . %s' % (source, to): int(count)
                    for source, to, count in found if to in members})


def heartbeat_connections(host: netlab.Host, cluster: Cluster) -> list[str]:
    """In an idle cluster, only one connection from each member to each other is busy."""
    before = segments_sent(host, cluster)

    def busiest() -> list[tuple[str, int]]:
        return (segments_sent(host, cluster) - before).most_common(6)
    wait_for(lambda: sum(count > 20 for _, count in busiest()) == 6, 'six busy connections')
    return [ports for ports, _ in busiest()]


def main() -> None:
    with netlab.Net() as net:
        host = net.host('all')
        host.enter()
        with Cluster() as cluster, Lab() as lab:
            cluster.found()
            stalled = heartbeat_connections(host, cluster)
            lab.tracker_options = lambda: ['--trackers', cluster.file]
            alice = lab.member('alice', 'lab')
            wait_for(lambda: sum(row['logged_in'] for row in alice.do('trackers')) == 3,
                     'a session at each member')
            # No new connection may replace them, so the result does not depend on time.
            host.run('nft', '-f', '-', input='''table ip stall {
                chain input {
                    type filter hook input priority 0
                    tcp sport . tcp dport { %s } drop
                    tcp flags & (syn | ack) == syn drop
                }
            }
            ''' % ', '.join(stalled))
            check(alice.ask('create_group first')['ok'], 'a change while they are stalled')
            wait_for(lambda: not segments_sent(host, cluster).keys() & stalled, 'TCP to give up')
            check(alice.ask('create_group second')['ok'], 'and one after they have ended')


run(main)
