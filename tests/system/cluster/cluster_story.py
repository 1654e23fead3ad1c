#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Three trackers are one: writes, reads and pushes at any of them, while any
one of them dies. One that is left alone says so."""
import base64
import os
import secrets
import signal
import struct
import threading
import time

from clusterlib import Cluster, names, until
from trackerlib import PART, Refused, check, manifest, publish, put_parts
from trustlib import History, Person


class Witness(threading.Thread):
    """Sees whether the machine stands still: that causes an election, too."""

    def __init__(self):
        super().__init__(daemon=True)
        self.end, self.longest = threading.Event(), 0
        self.start()

    def run(self):
        while not self.end.is_set():
            before = time.monotonic()
            self.end.wait(0.01)
            self.longest = max(self.longest, time.monotonic() - before)

    def saw_stall(self):
        self.end.set()
        self.join()
        print("the machine's longest stall: %d ms" % (1000 * self.longest))
        return self.longest > 0.15


with Cluster(config="traffic-per-account = 1G\ntraffic-per-address = 1G\n") as cluster:
    a, b, c = cluster.found()
    check(a.pin == b.pin == c.pin, "one identity")

    print("what one was told, all know at once")
    alice, bob = a.member("alice"), b.member("bob")
    root = alice.create("lab").root
    bob.join("lab")
    alice.notice("group.requested", user="bob")
    alice.accept("lab", "bob")
    bob.notice("group.entry")
    at = {n: alice.again(n.port) for n in cluster.nodes}
    files = set()

    def share(node):
        name = "file%d" % len(files)
        files.add(name)
        began = time.monotonic()
        try:
            return publish(at[node], "lab", name, root)
        except Refused as e:  # a busy machine may elect for longer than a write waits
            check(e.code == "no_majority" and time.monotonic() - began > 1.5, str(e))
        until("a majority", node.is_ready)
        return publish(at[node], "lab", name, root)

    def comes_back(node):
        node.start()
        cluster.whole()
        at[node] = alice.again(node.port)
        check(names(at[node], "lab") == files, "nothing is missing")

    for i in range(30):
        digest = share(cluster.nodes[i % 3])
        got = at[cluster.nodes[(i + 1 + i % 2) % 3]].call("item.get", hash=digest)
        check(b"file%d" % i in base64.b64decode(got["info"]), "its manifest")
        bob.notice("item.published", hash=digest)

    print("one operation at all three has one effect")
    once = alice.item("lab", "once", manifest("once", b"x", root))
    forged = dict(once, signature=alice.person.consent(alice.groups["lab"]))
    once["op"] = secrets.token_hex(16)
    check(names(alice, "lab") == files, "it has applied the last write")
    before = a.metric("p2p_tracker_cluster_commits_total")
    check(alice.refused_write("item.publish", **forged) == "verify", "forged")
    check(a.metric("p2p_tracker_cluster_commits_total") == before, "not in the log")
    for m, number in [(m, m.send("item.publish", once)) for m in at.values()]:
        m.answer(number)
    at[b].write("item.unpublish", group="lab", name="once")
    at[c].call("item.publish", **once)
    check(names(alice, "lab") == files, "it stays withdrawn")

    print("a history that replaces another")
    true = History(alice.create("fork").entries).add(alice.person.key, bob.person)
    false = alice.add("fork", Person("eve"))
    true.sign(alice.person.master, "settle", false.hash(1))
    bob.write("group.settle", **true.page(0))
    check(all(m.history("fork").entries == true.entries for m in at.values()),
          "settled at all three")

    print("to a stranger the port is that of the clients")
    ping = struct.pack(">BB15Q", 1, 7, 0, 5, *[0] * 13) + b"127.0.0.1:9\0"
    for stranger in a.client(), a.client(identity=bob.person.key):
        stranger.send_line(struct.pack(">Q", len(ping)) + ping + b"\n")
        check("error" in stranger.read_line(), "a packet is no call")

    print("60 MB of manifest change no leader")

    def keeps_leader():
        leader, follower, _ = cluster.by_role()
        term = leader.status()["term"]
        put_parts(at[follower], "lab", os.urandom(60 * PART))
        cluster.whole()
        return leader.status()["term"] == term

    def is_conclusive():
        witness = Witness()
        is_kept, is_excused = keeps_leader(), witness.saw_stall()
        if os.environ.get("INSTRUMENTED") == "":  # too slow for time-outs of 300 ms
            return True
        check(is_kept or is_excused, "the same term")
        return is_kept

    check(any(is_conclusive() for _ in range(4)), "an attempt without a stall")

    print("the leader is killed")
    leader, x, y = cluster.by_role()
    leader.kill()
    share(x)
    check(names(at[y], "lab") == files, "the others go on")
    comes_back(leader)

    print("the leader is stopped, and tells nothing old when it wakes")
    leader, x, y = cluster.by_role()
    leader.process.send_signal(signal.SIGSTOP)
    share(x)
    number = at[leader].send("item.list", {"group": "lab"})
    leader.process.send_signal(signal.SIGCONT)
    check(len(at[leader].answer(number)["items"]) == len(files), "not stale")

    print("the leader hands over before it ends")
    cluster.whole()
    leader, x, y = cluster.by_role()
    term = leader.status()["term"]
    check(leader.stop() == 0, "a clean end")
    check(max(x.status()["term"], y.status()["term"]) > term, "a new term already")
    share(y)

    print("a minority reads, and refuses changes")
    x.kill()
    until("not ready", lambda: y.get("/readyz")[1] == "read-only: no majority\n")
    check(names(at[y], "lab") == files, "it still lists")
    check(at[y].notice("server.stale")["age"] >= 2, "and says how old that is")
    check(at[y].refused_write("item.unpublish", group="lab", name="file0") ==
          "no_majority", "refused")

    print("all die and come back")
    y.kill()
    x.start()
    y.start()
    comes_back(leader)
    check([n.stop() for n in cluster.nodes] == [0, 0, 0], "clean ends")
