#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""/announce and /scrape: for members of the group, and for nobody else."""
import base64
import http.client
import socket
from urllib.parse import quote

from clusterlib import until
from trackerlib import LIMIT, Tracker, bencode, check, publish
from trustlib import lines


def passkey(person, group, signer=None):
    signature = (signer or person).key.sign(lines("p2p passkey 1", group.id))
    return group.id + str(person.key) + base64.b64decode(signature).hex()


def ask(path, key, hashes, more=""):
    c = http.client.HTTPConnection("127.0.0.1", t.http, LIMIT)
    c.request("GET", "/%s?passkey=%s%s&%s" % (path, key, "".join(
        "&info_hash=" + quote(bytes.fromhex(h[:40]), "") for h in hashes), more))
    return c.getresponse().read()


def is_refused(key):
    return all(b"not that of a member" in ask(path, key, [one], "port=7001")
               for path in ("announce", "scrape"))


def listed():
    return [(p["user"], p["addresses"], p["seed"])
            for p in alice.call("swarm.peers", hash=one)["peers"]]


t = Tracker().start()
try:
    alice, bob, eve = map(t.member, ("alice", "bob", "eve"))
    lab, den = alice.create("lab"), eve.create("den")
    alice.add("lab", bob.person)
    one, two = (publish(alice, "lab", name, lab.root) for name in "12")
    alice.call("swarm.announce", id="1" * 16, port=0x1f40, items=[{"hash": one, "have": 1}])
    key = passkey(bob.person, lab)

    print("sessions and guests find each other")
    check(ask("announce", key, [one], "port=7001&left=1&ip=9.9.9.9") == bencode({
        "complete": 1, "incomplete": 1, "interval": 300,
        "peers": b"\x7f\0\0\1\x1f\x40", "peers6": ""}), "alice is named")
    check(listed() == [("bob", ["127.0.0.1:7001"], False)], "bob, where he was seen")
    check(b"5:peers0:" in ask("announce", key, [one], "port=7001&left=0&numwant=0"), "numwant")
    check(ask("scrape", key, [two, one, one, "0" * 40]) == bencode({"files": {
        bytes.fromhex(h[:40]): {"complete": n, "downloaded": d, "incomplete": 0}
        for h, n, d in ((one, 2, 1), (two, 0, 0))}}), "the counts")
    ask("announce", key, [one], "port=7001&event=stopped")
    check(not listed(), "he has stopped")
    for event in "completed", "completed", "stopped", "started", "stopped":
        ask("announce", key, [two], "port=7001&left=0&event=" + event)
    check(b"d8:completei0e10:downloadedi1e10:incompletei0ee" in ask("scrape", key, [two]),
          "a download counts once, and outlasts its swarm")

    print("strangers and nonsense")
    own = passkey(eve.person, den)
    for bad in ("", "%", "%0", key[:98], key[:-1], key + "00", key * 9, lab.id + own[32:],
                passkey(eve.person, lab), passkey(bob.person, lab, eve.person)):
        check(is_refused(bad), "pass key " + bad)
    check(b"no such file" in ask("announce", own, [one], "port=7001"), "another group")
    check(ask("scrape", own, [one]) == ask("scrape", key, []) == b"d5:filesdee", "no counts")
    for port in "", "0", "-1", "65536", "9" * 99, "1x":
        check(b"failure" in ask("announce", key, [one], "port=" + port), "port " + port)
    for port in range(7001, 7100):
        ask("announce", key, [one], "port=%d" % port)
    check(t.metric("p2p_tracker_peers") == 1 + 64, "one member has 64 places")

    print("who asks and never reads is cut off")
    with socket.create_connection(("127.0.0.1", t.http), LIMIT) as s:
        s.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 65536)
        try:
            s.sendall((b"GET /metrics HTTP/1.1\r\nHost: %s\r\n\r\n" % (b"x" * 2000)) * 30000)
            check(False, "all answers are kept")
        except ConnectionError:
            pass

    print("a pass key ends with the password, and with the membership")
    bob.person.new_password()
    bob.again().put_account()
    check(is_refused(key), "the old one")
    until("his guests are gone", lambda: not listed())
    key = passkey(bob.person, lab)
    check(not is_refused(key) and listed(), "the new one")
    alice.act("lab", "remove", bob.person.id)
    check(is_refused(key), "removed")
    until("his guest is gone", lambda: not listed())
    check(t.stop() == 0, "a clean end")
finally:
    t.kill()
    t.remove()
