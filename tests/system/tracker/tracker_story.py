#!/bin/sh
# SPDX-License-Identifier: MIT
""":"
[ -x /usr/bin/python3 ] || exit 77
exec /usr/bin/python3 -B "$0" "$@"
"""
# The story of a group, with every method of the control protocol:
# account, group, join, accept, publish, announce, locate, remove.
import base64
import glob
import hashlib
import os
import secrets
import time

from trackerlib import Member, Tracker, check, log_in, manifest, publish
from trustlib import History, Person, Secret

t = Tracker().start()
try:
    # Before the login.
    anonymous = t.client()
    hello = anonymous.call("server.hello")
    check(hello["name"] == "p2p-tracker" and hello["protocol"] == 1, "hello")
    check(hello["tracker"] == t.pin == anonymous.pin, "the pin is the same")
    check(hello["address"].startswith("127.0.0.1:"), "address as seen")
    check(abs(anonymous.call("server.ping")["time"] - time.time()) < 60, "ping")
    check(anonymous.refused("group.list") == "not_logged_in", "default refuse")
    check(anonymous.refused("no.such") == "unsupported", "unknown method")

    # Accounts.
    alice = t.member("alice")
    check(alice.call("account.put", **alice.person.account()) ==
          {"user_id": alice.person.id}, "a retry makes no second account")
    for user in "Alice", "", "a" * 65, " x", "a\u202eb":
        p = Person(user)
        check(Member(t.port, p).refused("account.put", **p.account()) ==
              ("exists" if user == "Alice" else "invalid"), "name %r" % user)
    for user in "alice", "nobody":
        check(anonymous.refused("account.get", user=user, login="0" * 64) ==
              "bad_password", "wrong or unknown")
    check(alice.call("account.whoami")["user"] == "alice", "whoami")
    resumed = alice.again()
    check(sorted(s["own"] for s in alice.call("account.sessions")["sessions"])
          == [False, True], "sessions")

    # A group.
    op = secrets.token_hex(16)
    group = History.create(alice.person, "films")
    for attempt in "first", "retry":
        check(alice.call("group.write", op=op, **group.page(0)) ==
              {"hash": group.hash()}, attempt)
    check(alice.refused("group.join", op=op, group="films") == "invalid",
          "an operation id is for one operation")
    root = group.root
    bob = t.member("bob", "correct horse")
    bob_id = bob.person.id
    eve = t.member("eve")
    check(bob.refused_write("group.write", **History.create(
        bob.person, "Films").page(0)) == "exists", "twin")
    seen = bob.call("group.list")["groups"]
    created = seen[0].pop("created")
    check(abs(created - time.time()) < 60, "created")
    check(seen == [
        {"group": "films", "group_id": group.id, "owner": "alice",
         "role": "none", "note": "", "members": 1, "online": 1, "items": 0,
         "requests": 0}], "an outsider sees existence and counts")
    check(bob.call("group.list", mine=True)["groups"] == [], "mine")
    check(bob.join("films", message="it's me")["state"] ==
          "pending", "join")
    asked = alice.notice("group.requested", group="films", user="bob")
    check(asked["message"] == "it's me", "message")
    check(bob.refused_write("group.join", group="films") == "exists",
          "one request at a time")
    check(bob.refused("group.requests", group="films") == "not_authorised",
          "a member does not decide")
    check(bob.refused("item.list", group="films") == "not_authorised",
          "pending is no member")
    # Who decides learns of groups both are in, and of no other.
    bob.create("of bob alone")
    bob.create("of both")
    alice.join("of both")
    bob.accept("of both", "alice")
    asking = alice.call("group.requests")["requests"]
    check([(r["user"], r["common"]) for r in asking] == [("bob", ["of both"])],
          "requests")
    check(abs(asking[0]["created"] - time.time()) < 60, "age of the account")
    alice.accept("films", "bob")
    bob.notice("group.entry", group_id=group.id, number=1)
    members = alice.call("group.members", group="films")["members"]
    check(sorted((m["user"], m["role"], m["online"]) for m in members) ==
          [("alice", "owner", True), ("bob", "member", True)], "members")

    # Reject, and the time until the next request.
    eve.join("films")
    alice.write("group.reject", group="films", user="eve", reason="who?")
    eve.notice("group.rejected", group="films", reason="who?")
    check(eve.refused_write("group.join", group="films",
                            consent=eve.person.consent(group)) ==
          "not_authorised", "cool-down")
    mine = [g for g in eve.call("group.list")["groups"]
            if g["group"] == "films"][0]
    check((mine["role"], mine["note"]) == ("rejected", "who?"), "note")
    check("bytes" not in mine, "not for outsiders")

    # Items.
    digest = publish(bob, "films", "a film.mkv", root)
    seen = alice.notice("item.published", group="films", hash=digest)
    check(seen["publisher"] == "bob" and seen["name"] == "a film.mkv", "push")
    check(eve.notices == [], "outsiders hear nothing")

    def refused_publish(name, info):
        return bob.refused_write("item.publish", **bob.item("films", name, info))

    check(refused_publish("a film.mkv", manifest("a film.mkv", b"2", root)) ==
          "exists", "same name")
    check(refused_publish("other", manifest("a film", b"x", root)) ==
          "invalid", "name of the manifest")
    check(refused_publish("p", manifest("p", b"x", root, private=0)) ==
          "invalid", "not private")
    check(refused_publish("q", manifest("q", b"x", root + "\n")) == "invalid",
          "another certificate")
    tree = {"s": {"": {"length": 16385, "pieces root": b"x" * 32}}}
    check(refused_publish("s", manifest("s", b"x", root, **{"file tree": tree}))
          == "invalid", "two pieces and no layer")
    check(refused_publish("r", b"d1:ai1ee") in ("invalid", "protocol"),
          "broken")
    item = alice.call("item.list", group="films")["items"][0]
    check(len(item) <= 17 and not any(isinstance(v, (list, dict)) for v in item.values()),
          "without pages a row has few enough values for the longest list")
    check((item["name"], item["size"], item["pieces"], item["seeders"]) ==
          ("a film.mkv", 10, 1, 0), "list")
    check([g["bytes"] for g in alice.call("group.list")["groups"]
           if g["group"] == "films"] == [10], "bytes of a group")
    full = alice.call("item.get", hash=digest)
    check(hashlib.sha256(base64.b64decode(full["info"])).hexdigest() == digest
          and full == alice.call("item.get", group="films",
                                 name="a film.mkv"), "get")
    check(alice.call("item.get", hash=digest, more=[7, "", "0" * 64, digest])["more"]
          == {digest: full["info"]}, "more manifests in one answer")
    secret = publish(bob, "of bob alone", "secret", bob.groups["of bob alone"].root)
    check(list(bob.call("item.get", hash=secret, more=[digest, secret])["more"]) == [secret]
          and list(alice.call("item.get", hash=digest, more=[secret, digest])["more"])
          == [digest], "but none of another group")
    check(eve.refused("item.get", hash=digest) == "not_authorised", "nor its manifest")
    check(eve.refused("item.get", hash="0" * 64) == "not_found", "unknown")

    # A list is asked for once; then the changes come, or are asked for.
    listed = alice.call("item.list", group="films", watch=True)
    check("removed" not in listed, "the whole list")
    other = publish(bob, "films", "another", root)
    added = alice.notice("item.published", group="films", name="another")
    check((added["since"], added["hash"], added["pieces"], added["seeders"]) ==
          (listed["revision"], other, 1, 0), "a notice carries the row")
    newer = alice.call("item.list", group="films", since=listed["revision"])
    check(([i["name"] for i in newer["items"]], newer["removed"]) ==
          (["another"], []), "only what is new")
    bob.write("item.unpublish", group="films", name="another")
    check(alice.notice("item.unpublished", group="films")["since"] ==
          newer["revision"], "no gap")
    newest = alice.call("item.list", group="films", since=newer["revision"])
    check((newest["items"], newest["removed"]) == ([], [other]), "removed")
    check(len(alice.call("item.list", group="films", since=1)["items"]) == 1,
          "a revision of another tracker")

    # Pages, and many manifests in one answer.
    group = "of bob alone"
    many = [publish(bob, group, "p%d" % n, bob.groups[group].root) for n in range(20)]
    check(sorted(bob.call("item.get", hash=secret, more=many)["more"]) == sorted(many),
          "more than 15 manifests")
    page = bob.call("item.list", group=group, limit=20)
    check(len(page["items"]) == 20 and not {"removed", "revision"} & set(page), "a first page")
    bob.write("item.unpublish", group=group, name="p0")
    page = bob.call("item.list", group=group, limit=20, cursor=page["next"])
    check(([i["name"] for i in page["items"]], page["removed"], "next" in page) ==
          (["p19"], [many[0]], False), "the last page has what changed meanwhile")
    bob.call("item.list", group=group, limit=1, watch=True)
    bob.call("swarm.announce", id="b" * 16, port=7001, items=[many[1]])
    bob.notice("item.counts", group=group)
    page = bob.call("item.list", group=group, limit=20, since=page["revision"], watch=False)
    check((page["items"], page["counts"]) == ([], {many[1]: [1, 0]}), "counts without rows")
    bob.call("swarm.leave", hash=many[1])
    check("removed" not in bob.call("item.list", group=group, limit=1, cursor="1" * 33)
          and bob.refused("item.list", group=group, limit=1, cursor="x") == "invalid",
          "cursors that this tracker did not give")

    # The swarm.
    bob.call("swarm.announce", id="b" * 16, port=7001, items=[digest, "0" * 64])
    check(alice.call("swarm.peers", hash=digest)["seeders"] == 1,
          "a hash alone means all of it")
    first = bob.call("swarm.announce", id="b" * 16, port=7001, items=[
        {"hash": digest, "have": 1, "left": 0, "event": "started"}])
    check(first["swarms"][digest] == {"seeders": 1, "leechers": 0,
                                      "peers": []}, "alone")
    told = alice.notice("item.counts", group="films")
    check((told["since"], told["counts"]) ==
          (newest["revision"], {digest: [1, 0]}),
          "who looks at the list hears who holds what")
    second = alice.call("swarm.announce", id="a" * 16, port=7002, items=[
        {"hash": digest, "have": 0, "left": 10}])
    check(second["swarms"][digest]["peers"] == [
        {"user": "bob", "user_id": bob_id, "id": "b" * 16,
         "addresses": ["127.0.0.1:7001"], "have": 1, "seed": True}], "peers")
    check(alice.call("swarm.locate", hash=digest, piece=0)["peers"] ==
          second["swarms"][digest]["peers"], "locate")
    check(alice.refused("swarm.locate", hash=digest, piece=1) == "invalid",
          "no such piece")
    check(eve.refused("swarm.announce", id="e" * 16, port=7003, items=[
        {"hash": digest, "have": 0, "left": 10}]) == "not_authorised",
        "outsiders do not join")
    check(eve.refused("swarm.announce", id="e" * 16, port=7003,
                      items=[digest]) == "not_authorised", "nor as seeds")
    check(eve.refused("swarm.peers", hash=digest) == "not_authorised", "peers")
    alice.call("reach.meet", group="films", ticket="1" * 32, proof="2" * 32, id="b" * 16,
               user_id=bob.call("account.whoami")["user_id"])
    check(bob.notice("reach.meet", proof="2" * 32)["user_id"] ==
          alice.call("account.whoami")["user_id"], "who loads asks for a call")

    # Nobody makes others call a stranger, also where the tracker sees no public
    # address at all. From outside, its network is where the tracker is.
    stranger = "203.0.113.9:8080"
    check(bob.refused("swarm.announce", id="b" * 16, port=7001, items=[],
                      outside=stranger) == "invalid", "a port, no address")
    bob.call("swarm.announce", id="b" * 16, port=7001, items=[],
             local=[stranger, "[2001:db8::9]:8080"])
    alice.call("server.hello", host="198.51.100.7:16666")
    check([p["addresses"] for p in alice.call(
        "swarm.peers", hash=digest)["peers"]] ==
          [["127.0.0.1:7001", "198.51.100.7:7001"]], "no stranger is named")
    alice.call("server.hello", host="127.0.0.1:16666")

    # Who loads hears of others; who goes away is gone at once.
    resumed.call("swarm.announce", id="c" * 16, port=7009, items=[
        {"hash": digest, "have": 0, "left": 10}])
    joined = alice.notice("swarm.changed", hash=digest)["joined"]
    check([(j["id"], j["addresses"]) for j in joined] ==
          [("c" * 16, ["127.0.0.1:7009"])], "joined")
    resumed.close()
    left = alice.notice("swarm.changed", hash=digest, joined=[])["left"]
    check([p["id"] for p in left] == ["c" * 16], "left")

    # Who has all of it hears nothing, and is named to others.
    alice.send_line('{"jsonrpc":"2.0","method":"swarm.have","params":{"hash":'
                    '"%s","have":1,"left":0}}' % digest)
    check(alice.call("swarm.peers", hash=digest)["seeders"] == 2,
          "a notification has no answer but its effect")
    alice.call("swarm.leave", hash=digest)
    check(bob.call("swarm.peers", hash=digest)["seeders"] == 1, "left")
    check({"swarm.changed", "item.counts"}.isdisjoint(
        n[0] for n in bob.notices), "seeds rest")

    # Who is offline was seen a moment ago.
    gone = t.member("gone")
    gone.join("films")
    alice.notice("group.requested", user="gone")
    alice.accept("films", "gone")
    gone.close()

    def last_seen():
        return [m.get("seen") for m in
                alice.call("group.members", group="films")["members"]
                if m["user"] == "gone"][0]

    while True:
        notice = alice.notice("group.presence", group="films")
        if notice["left"] == ["gone"]:
            break
    check(notice["online"] == sum(
        m["online"] for m in
        alice.call("group.members", group="films")["members"]), "how many")
    check(abs(last_seen() - time.time()) < 60, "last seen")

    # Who enters one group has not come online in the others.
    alice.create("aside")
    alice.notice("group.presence", group="aside")
    alice.call("server.ping")
    check(("group.presence", "films") not in
          [(n[0], n[1].get("group")) for n in alice.notices], "no news")

    # Roles and hand-over.
    def refused_act(member, key, *act):
        return member.refused_write(
            "group.write", **member.history("films").sign(key, *act).page(-1))

    alice_id, master = alice.person.id, alice.person.master
    check(refused_act(alice, master, "remove", alice_id) == "not_authorised",
          "the owner stays")
    h = alice.act("films", "role", bob_id, "reader")
    bob.notice("group.entry", **h.entries[-1])
    check(bob.refused_write("item.publish", group="films", name="x",
                            info="") == "not_authorised", "readers read")
    alice.act("films", "role", bob_id, "owner", key=master)
    alice.act("films", "role", alice_id, "admin", key=master)
    check(refused_act(alice, master, "delete") == "not_authorised",
          "no longer the owner")

    # Removal, and a request that is taken back.
    h = bob.act("films", "remove", alice_id)
    alice.notice("group.entry", **h.entries[-1])
    check(alice.refused("item.list", group="films") == "not_authorised",
          "removed")
    alice.join("films")
    op = secrets.token_hex(16)
    alice.call("group.leave", op=op, group="films")
    alice.call("group.leave", op=op, group="films")  # a retry is answered
    check(bob.call("group.requests")["requests"] == [], "taken back")

    # Unpublish, delete.
    bob.write("item.unpublish", group="films", name="a film.mkv")
    bob.notice("item.unpublished", group="films", hash=digest)
    publish(bob, "films", "a film.mkv", root)
    h = bob.act("films", "delete", key=bob.person.master)
    bob.notice("group.entry", **h.entries[-1])
    check(gone.again().call("group.entries", group_id=h.id)["entries"] ==
          h.entries, "who was away sees who deleted it")
    check(bob.refused("item.get", hash=digest) == "not_found", "gone")
    check("films" not in [g["group"]
                          for g in bob.call("group.list")["groups"]], "gone")

    # A new password, on another computer.
    other = log_in(t.port, "bob", "correct horse").person
    other.new_password(Secret("battery staple", t.pin, "bob"))
    Member(t.port, other).put_account()
    check(bob.again().user is None, "the old key is out")
    check(anonymous.refused("account.get", user="bob",
                            login=bob.person.secret.login) == "bad_password",
          "and so is the old password")
    login = bob.person.secret.login

    # Nothing secret and nothing of this on disk or in the log.
    for path in filter(os.path.isfile, glob.glob(t.data + "/*") + [t.log]):
        with open(path, "rb") as f:
            data = f.read()
        for secret in (other.seed, login.encode(), bytes.fromhex(login)):
            check(secret not in data, "%r in %s" % (secret, path))
        if not path.endswith("tracker.key"):
            check(b"PRIVATE KEY" not in data, "a private key in " + path)

    # All of it is there after a restart.
    check(t.stop() == 0, "SIGTERM ends it with 0")
    t.start()
    bob = log_in(t.port, "bob", "battery staple")
    check(bob.call("account.whoami")["user_id"] == bob_id, "restart")
    check(t.stop() == 0, "SIGTERM ends it with 0")
finally:
    t.kill()
    t.remove()
