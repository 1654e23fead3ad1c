#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A member that was long away, lost its disk, has a damaged one or a full one
becomes equal again by itself."""
import contextlib
import glob
import os
import signal
import sqlite3
import struct

from clusterlib import Cluster, names, until
from trackerlib import check, publish

IMAGES = "p2p_tracker_cluster_images_total"


def sql(node, text, *values):
    with contextlib.closing(sqlite3.connect(node.database)) as db, db:
        return db.execute(text, values).fetchone()


def flip_bit(node):
    index, data = sql(node, "SELECT i, data FROM log ORDER BY i DESC")
    sql(node, "UPDATE log SET data = ? WHERE i = ?",
        data[:-1] + bytes([data[-1] ^ 1]), index)


def flip_state(node):
    sql(node, "UPDATE users SET locked = 1")


def flip_manifest(node):
    row, info = sql(node, "SELECT rowid, info FROM items")
    sql(node, "UPDATE items SET info = ? WHERE rowid = ?",
        bytes([info[0] ^ 1]) + info[1:], row)


def spoil_file(node):
    sql(node, "PRAGMA wal_checkpoint(TRUNCATE)")
    with open(node.database, "r+b") as f:
        f.seek(4096)
        f.write(b"\xff" * 8192)


with Cluster(config="cluster-log-entries = 16\n") as cluster:
    alice = cluster.found()[0].member("alice")
    root = alice.create("lab").root
    files = {}

    def share(node, count=1):
        session = alice.again(node.port)
        for _ in range(count):
            name = "file%d" % len(files)
            files[name] = publish(session, "lab", name, root)

    def is_equal(node):
        cluster.whole()
        session = alice.again(node.port)
        check(names(session, "lab") == set(files), "all files")
        session.call("item.get", hash=list(files.values())[-1])

    for count, images in (3, 0), (40, 1):
        print("away for %d changes" % count)
        leader, x, _ = cluster.by_role()
        x.kill()
        share(leader, count)
        is_equal(x.start())
        check(x.metric(IMAGES) == images, "by the log if that is enough")
    check(sql(leader, "SELECT count(*) FROM log")[0] < 24, "the log is short")

    for harm, words in [
            (lambda n: n.wipe(), "fetching a copy"),
            (flip_bit, "of the log is damaged"),
            (lambda n: sql(n, "UPDATE raft SET vote = vote + 1"), "head of the log"),
            (flip_state, "table users is damaged"),
            (lambda n: sql(n, "UPDATE items SET info = zeroblob(length(info))"),
             "items is damaged"),
            (spoil_file, "put aside")]:
        print(words)
        leader, x, y = cluster.by_role()
        share(x)
        leader.kill()
        name = sql(leader, "SELECT id FROM raft")
        harm(leader)
        leader.start().said(words)
        cluster.leader([x, y])  # an election may take longer than a write waits
        until("a majority", x.is_ready)
        share(x)
        is_equal(leader)
        check(sql(leader, "SELECT id FROM raft") != name, "under a new id")
    check(glob.glob(leader.data + "/damaged-*/tracker.db"), "the file is kept")

    print("started without the file, as a service is")
    leader, x, _ = cluster.by_role()
    x.kill()
    flip_manifest(x)
    options, x.options = x.options, []
    x.start().said("table items is damaged")
    is_equal(x)
    x.options = options

    for harm in flip_manifest, flip_bit:
        print("damage is not handed on:", harm.__name__)
        leader, x, y = cluster.by_role()
        x.kill()
        share(leader, 40)
        leader = cluster.leader()
        harm(leader)
        leader.began = os.path.getsize(leader.log)
        x.start()
        leader.said("is damaged; it is replaced")
        until("the third one helps", x.is_ready)
        is_equal(leader.listening())  # and nobody has restarted it

    print("the leader's disk is full")
    leader, x, y = cluster.by_role()
    leader.write_config("min-free = 1000T\n")
    leader.process.send_signal(signal.SIGHUP)
    leader.said("reloaded")
    share(x, 3)
    until("it says so", lambda: "disk is full" in leader.get("/readyz")[1])
    leader.write_config(cluster.config)
    leader.process.send_signal(signal.SIGHUP)
    is_equal(leader)

    print("two empty members do not outvote the one that has everything")
    for n in x, y:
        n.kill()
    for n in x, y:
        n.wipe()
        n.start()
    for n in x, y:
        check(n.client().refused("server.hello") == "no_majority", "it waits")
    leader.order("promote", "--yes")
    is_equal(x)

    print("a change of a newer version is not skipped")
    leader = cluster.leader()
    lineage, term = sql(leader, "SELECT cluster, term FROM raft")
    proposal = struct.pack(">BB15Q", 1, 9, lineage, 5, 0, term, *[0] * 11)
    proposal += b"127.0.0.1:9\0" + struct.pack(">QQBB", 5, 1, 1, 200)
    newer = leader.client(identity=(x.data + "/tracker.crt", x.data + "/tracker.key"))
    newer.send_line(struct.pack(">Q", len(proposal)) + proposal)
    until("it says so", lambda: "upgrade this" in leader.get("/readyz")[1])
    check([n.stop() for n in cluster.nodes] == [0, 0, 0], "clean ends")
