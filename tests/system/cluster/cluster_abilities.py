#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An ability counts in a cluster only while every member has reported it."""
import os

from clusterlib import Cluster, until
from releaselib import release_build
from trackerlib import PROGRAM, Refused, check

OLD = os.path.join(release_build(), "p2p-tracker")


def use(node, program):
    node.command = lambda *words: [program, "--data-dir", node.data,
                                   "--config", node.config, *words]
    return node


def reports(node, *versions):
    """Its status, when it has heard these versions from the members."""
    def heard():
        status = node.status()
        told = {m["address"]: m.get("version") for m in status["members"]}
        return told == {n.address: v for n, v in zip(cluster.nodes, versions)} and status
    return until("the versions %r" % (versions,), heard)


with Cluster() as cluster:
    first, second, third = cluster.nodes
    use(second, OLD)
    cluster.found()
    new, abilities = first.status()["version"], first.status()["abilities"]
    status = reports(first, new, "0.1.0", new)
    check(abilities and status["common_abilities"] == [], "none beside a member of 0.1")
    check([m["address"] for m in status["members"] if m["needs_upgrade"]] == [second.address],
          "the old member is named")
    check(first.order("status").count("version 0.1.0, abilities none, must be upgraded") == 1,
          "also by the command")

    alice = first.member("alice")
    for n in range(64):
        alice.create("group %d" % n)
    try:
        alice.create("one more")
        check(False, "the limit of 0.1 holds")
    except Refused as e:
        check("64 groups" in str(e) and "0.1" in str(e), "and is named")
    check("10000 items" in first.order("set-group-quota", "group 0", "default", "10001"),
          "a quota past that limit is accepted, and the limit is named")
    cluster.whole()

    second.stop()
    first.stop()
    first.start()
    check(reports(first, new, None, new)["common_abilities"] == [], "none beside a silent one")

    use(second, PROGRAM).start()
    for node in cluster.nodes:
        status = reports(node, new, new, new)
        check(status["common_abilities"] == abilities, "all after the last upgrade")
        check(not any(m["needs_upgrade"] for m in status["members"]), "nobody is named")

    second.stop()
    use(second, OLD).start()
    check(reports(first, new, "0.1.0", new)["common_abilities"] == [], "none after a downgrade")
    cluster.whole()

    second.stop()
    use(second, PROGRAM).start()
    reports(first, new, new, new)
    cluster.whole()
    alice.again(first.port).create("one more")
    cluster.whole()
    second.stop()
    first.stop()
    first.start()
    until("a majority", first.is_ready)
    alice.again(first.port).create("raised beside a silent member")
