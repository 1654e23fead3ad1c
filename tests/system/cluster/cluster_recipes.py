#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The recipes of "Clusters" in docs/tracker.md, one after the other."""
import os
import socket
import sqlite3
import struct
import subprocess

from clusterlib import Cluster, names, until
from trackerlib import LIMIT, check, log_in, publish

with Cluster() as cluster:
    files = set()

    def works(node):
        until("a majority", node.is_ready)
        session = alice.again(node.port)
        check(names(session, "lab") == files, "all files at " + node.address)
        name = "file%d" % len(files)
        publish(session, "lab", name, root)
        files.add(name)

    def start_alone(node):
        node.options = ["--listen", node.address]
        check(node.start().status()["role"] == "alone", "without a log")

    print("Found a cluster, from a tracker that stood alone")
    c, b, a = sorted(cluster.nodes, key=lambda n: n.address)
    start_alone(a)
    alice = a.member("alice", "a long password of hers")
    root = alice.create("lab").root
    works(a)
    state = a.order("state-hash")
    a.stop()
    cluster.write_file(beside=b)
    check("another tracker" in a.order(*a.options, status=1), "its key is kept")
    cluster.write_file(beside=a)
    b.start()
    c.start().said(a.address + " has not answered yet")
    check(not b.is_ready() and not c.is_ready(), "two do not found it")
    a.start()
    check(cluster.whole() == state, "nothing is lost")
    check(log_in(c.port, "alice", "a long password of hers").user == "alice", "login")
    works(b)
    shown = b.order("status")
    check(shown.count("\nmember: ") == 3 and "\nleader: 127." in shown, shown)

    print("Upgrade")
    for n, other in (a, b), (b, c), (c, a):
        check(n.stop() == 0, "a clean end")
        check("is the ID right?" in n.order(*other.options, status=1), "a wrong ID")
        works(other)
        until("ready", n.start().is_ready)

    print("Replace a machine")
    c.kill()
    until("it is missed", lambda: c.address + " down" in a.order("status"))
    cluster.leader()
    check("no majority" in a.order("remove-member", b.address, status=1), "a typo")
    a.order("remove-member", c.address)
    d = cluster.new_node()
    d.options = [b.order("add-member", d.address).strip()]
    d.start()
    with open("/proc/%d/cmdline" % d.process.pid) as f:
        check("p2p-member" not in f.read(), "ps does not show the secret")
    cluster.whole()
    d.stop()
    d.options = []
    works(d.start())
    c.start().said("goes on without this tracker")
    check(c.client().refused("server.hello") == "no_majority", "it serves nobody")
    c.stop()
    os.remove(c.database)
    check("was a member" in c.order("--listen", c.address, status=1),
          "not alone with the cluster's pin")

    print("Lose two of three")
    check("has a leader" in a.order("promote", "--yes", status=1), "no need")
    b.kill()
    d.kill()
    until("read-only", lambda: not a.is_ready())
    check("are lost" in a.order("promote", status=1), "what it means comes first")
    check(not a.is_ready(), "nothing was done")
    check("Promoted" in subprocess.run(a.command("promote", "--yes"), check=True, text=True,
                                       capture_output=True, timeout=LIMIT).stderr, "it says so")
    works(a)
    b.start().said("goes on without this tracker")
    b.stop()
    for n in b, c:
        n.wipe()
        n.start()
    state = cluster.whole()

    print("Back up and restore")
    copy = os.path.join(cluster.directory, "copy")
    b.order("backup", copy)
    b.stop()
    check("move the directory" in b.order("restore", copy, status=1), "not over data")
    b.wipe()
    b.order("restore", copy)
    b.start().said("cannot be merged")
    for n in a, c:
        n.kill()
        n.wipe()
    a.start()
    c.start()
    check(cluster.whole() == state, "as it was")
    works(c)

    print("Back to one tracker")
    leader, x, last = cluster.by_role()
    last.order("remove-member", leader.address)
    x.order("remove-member", x.address)
    works(last)
    check([n.stop() for n in (leader, x, last)] == [0, 0, 0], "clean ends")
    start_alone(last)
    works(last)

with Cluster() as cluster:
    print("A backup has all that was confirmed, also from a slow disk")
    library, trouble, copy = (os.path.join(cluster.directory, name)
                              for name in ("badhost.so", "trouble", "copy"))
    subprocess.run(["cc", "-shared", "-fPIC", "-o", library,
                    os.path.dirname(os.path.abspath(__file__)) + "/../../lib/badhost.c",
                    "-ldl"], check=True)
    a = cluster.nodes[0]
    a.prefix = ["env", "LD_PRELOAD=" + library, "BADHOST=" + trouble, "ASAN_OPTIONS="
                "verify_asan_link_order=0:" + os.environ.get("ASAN_OPTIONS", "")]
    with open(trouble, "wb", 0) as f:
        f.write(bytes(48))
        cluster.found()
        os.pwrite(f.fileno(), struct.pack("q", 50), 32)  # write_ms
    a.member("alice")
    a.order("backup", copy)
    users = sqlite3.connect(copy + "/tracker.db").execute("SELECT name FROM users")
    check(users.fetchall() == [("alice",)], "the last change is in it")

with Cluster(5) as cluster:
    print("Five bear the loss of two, and a new one need not queue for its copy")
    cluster.found()[0].member("alice")
    leader, x, y, *_ = cluster.by_role()
    x.kill()
    y.kill()
    leader.member("bob")
    for n in x, y:
        leader.order("remove-member", n.address)
    new = cluster.new_node()
    new.options = [" " + leader.order("add-member", new.address)]  # as pasted
    new.start()
    cluster.whole()
    with open(leader.log) as f:
        check("waits for its copy" not in f.read(), "those four have theirs")

with Cluster() as cluster:
    print("A member's name may mean another address at home, or none")
    a = cluster.nodes[0]
    a.address = "%s:%d" % (socket.gethostname(), a.port)
    cluster.write_file()
    a.address = ""
    a.start()
    if socket.gethostname() != "localhost":
        socket.create_connection(("127.0.0.9", a.port)).close()
