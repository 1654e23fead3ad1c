#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Trackers of 0.10 and of this tree: each goes on with the other's
database, a mixed cluster has one state, and a cluster is upgraded member by
member under writes."""
import itertools
import threading

from clientlib import BUILD
from clusterlib import Cluster, names, until
from releaselib import release_build
from trackerlib import Refused, check, manifest, publish

alice = root = None  # of the present cluster
files = set()
numbers = itertools.count()


def share(node, count):
    session = alice.again(node.port)
    for _ in range(count):
        name = "file%d" % len(files)
        publish(session, "lab", name, root)
        files.add(name)


def restart(node, build):
    before = node.order("state-hash")
    node.stop()
    check(node.use(build).start().order("state-hash") == before, "the same state")


def stays_withdrawn(node):
    """Members of both releases must apply these log entries alike."""
    session = alice.again(node.port)
    name = "gone%d" % next(numbers)
    first = publish(session, "lab", name, root)
    session.write("item.unpublish", group="lab", name=name, hash=first)
    later = session.item("lab", name, manifest(name, b"later", root), serial=1 << 40)
    for how, error in ({"replaces": first}, "not_found"), ({"restore": True}, "verify"):
        refusal = session.refused_write("item.publish", **later, **how)
        check(refusal == error, "%r is refused: %r" % (how, refusal))
    second = session.write("item.publish", **later, restore=True, anew=1 << 40)["hash"]
    files.add(name)
    session.write("item.publish", replaces=second, **session.item(
        "lab", name, manifest(name, b"last", root), serial=1 << 41))


class Writer(threading.Thread):
    """Publishes at one member without pause, whenever that answers."""

    def __init__(self, node):
        super().__init__(daemon=True)
        self.node, self.acknowledged, self.end = node, set(), threading.Event()
        self.start()

    def run(self):
        session = None
        for number in itertools.count():
            if self.end.wait(0.02):
                return
            name = "%d-%d" % (self.node.port, number)
            try:
                session = session or alice.again(self.node.port)
                publish(session, "lab", name, root)
                self.acknowledged.add(name)
            except (OSError, Refused):
                session = None

    def goes_on(self):
        goal = len(self.acknowledged) + 10
        until("writes at " + self.node.address, lambda: len(self.acknowledged) >= goal)


def mixed(old):
    global alice, root
    files.clear()
    with Cluster(config="cluster-log-entries = 16\n") as cluster:
        first, second, third = cluster.nodes
        first.options = ["--listen", first.address]
        alice = first.use(old).start().member("alice")
        root = alice.create("lab").root
        share(first, 30)
        restart(first, BUILD)

        print("back and forth")
        for build in old, BUILD:
            share(first, 2)
            restart(first, build)
        first.stop()

        print("a mixed cluster hands on copies in both directions")
        second.use(old)
        third.use(old)
        cluster.found(first)
        for away, build in (first, BUILD), (third, BUILD), (second, old):
            away.kill()
            share(cluster.leader(), 40)
            away.use(build).start()
            cluster.whole()
            check(names(alice.again(away.port), "lab") == files, "all files")
            check(away.metric("p2p_tracker_cluster_images_total") == 1, "by a copy")
        stays_withdrawn(first)
        cluster.whole()
        for node in cluster.nodes:
            with open(node.log) as log:
                check("damaged" not in log.read().replace("damaged or was cut off", ""),
                      "nothing is taken for damage")


def rolling(old):
    global alice, root
    print("member by member under writes")
    with Cluster() as cluster:
        for node in cluster.nodes:
            node.use(old)
        alice = cluster.found()[0].member("alice")
        root = alice.create("lab").root
        writers = [Writer(node) for node in cluster.nodes]
        # The leader is second, so that a mixed cluster holds an election.
        leader, one, other = cluster.by_role()
        for number, node in enumerate((one, leader, other)):
            for writer in writers:
                writer.goes_on()
            check(node.stop() == 0, "the old one ends")
            for writer in writers:
                if writer.node is not node:
                    writer.goes_on()
            node.use(BUILD).start()
            until("all are members", cluster.is_whole)
            node.member("user%d" % number)
        for writer in writers:
            writer.goes_on()
            writer.end.set()
        for writer in writers:
            writer.join()
        stays_withdrawn(other)
        cluster.whole()
        for node in cluster.nodes:
            listed = names(alice.again(node.port), "lab")
            lost = set.union(*(w.acknowledged for w in writers)) - listed
            check(not lost, "acknowledged and lost: %r" % lost)
            check(node.status()["users"] == 4, "all accounts")


for part in mixed, rolling:
    part(release_build())
