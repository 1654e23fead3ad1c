#!/bin/sh
# SPDX-License-Identifier: MIT
""":"
[ -x /usr/bin/python3 ] || exit 77
exec /usr/bin/python3 -B "$0" "$@"
"""
# Histories at a tracker: pages of entries, invitations, two histories, and a
# tracker that has lost some or all and gets it back from whoever comes.
import secrets
import subprocess
import time

from trackerlib import PROGRAM, Member, Refused, Tracker, check, publish
from trustlib import History, Key, Person

LAST_YEAR = int(time.time()) - 365 * 86400


def names(member, group="lab"):
    return sorted(m["user"] for m in
                  member.call("group.members", group=group)["members"])


def said(do):
    try:
        do()
    except Refused as e:
        return str(e)
    return "allowed"


def order(t, *words):
    return subprocess.check_output([PROGRAM, *words, "--data-dir", t.data],
                                   text=True)


def pages(t):
    alice, bob = t.member("alice"), t.member("bob")
    key = alice.person.key
    alice.create("lab")
    h = alice.add("lab", bob.person).sign(key, "remove", bob.person.id)
    for n in range(9):
        h.add(key, Person("user%d" % n))
    check(alice.refused_write("group.write", **h.page(3)) == "again", "a gap")
    for count in 3, 12:  # checked at once, and by a worker
        forged = History(h.entries[:count])
        forged.entries[-1] = dict(forged.entries[-1], signature=key.sign("x"))
        unasked = History(h.entries[:count]).sign(
            key, "add", *bob.person.card_lines(), key.sign("x"), "member")
        for bad in forged, unasked:
            check(alice.refused_write("group.write", **bad.page(0)) == "verify",
                  "each signature is checked")
    check(names(alice) == ["alice", "bob"], "all of a page or nothing")
    both = [(c, c.send("group.write", dict(h.page(1), op=secrets.token_hex(16))))
            for c in (alice, alice.again())]
    check([c.answer(n)["hash"] for c, n in both] == [h.hash()] * 2,
          "two bring the same")
    alice.notice("group.entry", number=11)
    check(bob.history("lab").entries == h.entries[:3] and
          [p["number"] for m, p in bob.notices if m == "group.entry"] == [1, 2],
          "who is removed sees nothing later")


def invitations(t):
    alice, bob, carol = (t.member(n) for n in ("alice", "bob", "carol"))
    publish(alice, "lab", "film", alice.create("lab", hidden=True).root)

    def look(c, h):
        return c.call("group.entries", invite=h.hash()[:32])
    line = Key()
    h = alice.act("lab", "invite", line, "member", 1, 1 << 40)
    seen = look(t.client(), h)
    check((seen["hidden"], seen["items"], seen["newest"]) ==
          (True, 1, {"name": "film", "size": 4}), "what waits")
    bob.bring(History(h.entries).add(line, bob.person))
    check("was used at" in said(lambda: look(carol, h)), "used")
    check(look(bob, h)["count"] == 3, "but not for who used it")
    line = Key()
    h = alice.act("lab", "invite", line, "member", 1, LAST_YEAR)
    check("is over" in said(lambda: look(carol, h)), "over")
    h.add(line, carol.person, when=LAST_YEAR - 1)
    check("is over" in said(lambda: carol.bring(h)), "whatever time she claims")
    bob.bring(h)
    check("carol" in names(alice), "an older member knows that it was in time")


def two_histories(t):
    alice, bob, eve = (t.member(n) for n in ("alice", "bob", "eve"))
    key, master = alice.person.key, alice.person.master
    true = History(alice.create("lab").entries).add(key, bob.person)
    false = alice.add("lab", eve.person)
    for n in range(60):
        false.add(key, Person("false%d" % n))
    alice.bring(false)
    for n in range(50):
        true.add(key, Person("true%d" % n))

    def settle(h):
        bob.write("group.settle", more=True, **h.page(0, 30))
        bob.write("group.settle", **h.page(30))
    check("has changed" in said(lambda: bob.bring(true)), "they part")
    check("no owner" in said(lambda: settle(true)), "nobody has settled")
    check("no owner" in said(lambda: settle(
        History(true.entries).sign(master, "role", bob.person.id, "owner")
        .sign(bob.person.master, "settle", false.hash(1)))),
        "an owner of the other one only has no say")
    settle(true.sign(master, "settle", false.hash(1)))
    for c in alice, bob, eve:
        c.notice("group.entry", **true.entries[-1])
    check(eve.refused("item.list", group="lab") == "not_authorised", "out")
    t.kill()
    bob = bob.again(t.start().port)
    check(bob.history("lab").entries == true.entries and len(names(bob)) == 52,
          "the shorter one counts, also after a restart")


def old_group(name):
    """With an invitation that is over, and more entries of a reader than he may
    write in an hour.  The history, and its people."""
    owner, reader, invited = (Person(name + n) for n in "abc")
    h = History.create(owner, name, LAST_YEAR).add(owner.key, reader, "reader")
    for n in range(70):
        reader.new_password()
        h.sign(reader.key, "card", *reader.card_lines())
    line = Key()
    h.sign(owner.key, "invite", line, "reader", 1, LAST_YEAR + 9)
    return h.add(line, invited, "reader", LAST_YEAR), (owner, reader, invited)


def whoever_comes_first(t):
    earlier = t.member("earlier")
    for kept in 0, 2:
        for first in range(3):
            name = "lab%d%d" % (kept, first)
            h, people = old_group(name)
            if kept:
                earlier.bring(History(h.entries[:kept]))
            for p in people[first:] + people[:first]:
                c = Member(t.port, p).put_account()
                c.bring(h)
                check(c.history(name).entries == h.entries and
                      len(names(c, name)) == 3, name + " is whole")


def a_stranger_was_faster(t):
    h, (owner, reader, _) = old_group("lab")
    h.sign(owner.key, "role", reader.id, "member")
    stranger, outsider = t.member(owner.name), t.member("outsider")
    false = stranger.create("lab")
    c = Member(t.port, reader).put_account()
    c.bring(h)
    publish(c, "lab", "film", h.root)
    check(c.history("lab").id == h.id and outsider.history("lab").id == false.id
          and stranger.call("item.list", group="lab")["items"] == [],
          "members have their group, and he has nothing of it")
    check(h.id in order(t, "list-groups"), "the operator sees both")
    check("name is taken" in said(Member(t.port, owner).put_account), "account")
    order(t, "delete-account", owner.name)
    order(t, "delete-group", "lab")
    Member(t.port, owner).put_account().act("lab", "role", reader.id, "admin")
    check(outsider.history("lab").id == h.id, "both have their names again")


for story in (pages, invitations, two_histories, whoever_comes_first,
              a_stranger_was_faster):
    tracker = Tracker().start()
    try:
        story(tracker)
        check(tracker.stop() == 0, "ends")
    finally:
        tracker.kill()
        tracker.remove()
