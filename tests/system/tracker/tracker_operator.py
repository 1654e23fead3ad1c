#!/bin/sh
# SPDX-License-Identifier: MIT
""":"
[ -x /usr/bin/python3 ] || exit 77
exec /usr/bin/python3 -B "$0" "$@"
"""
# What whoever runs a tracker can do while it runs: list, lock and delete
# accounts and groups, and give them quotas.
import copy
import os
import signal
import stat
import subprocess

from trackerlib import (LIMIT, PROGRAM, Member, Refused, Tracker, check,
                        manifest)

t = Tracker().start()


def order(*words, status=0):
    done = subprocess.run([PROGRAM, *words, "--data-dir", t.data],
                          capture_output=True, text=True, timeout=LIMIT)
    check(done.returncode == status, "%s: status %d, %s%s" % (
        words, done.returncode, done.stdout, done.stderr))
    return done.stdout if status == 0 else done.stderr


def publish(member, group, name, root, size=0):
    info = manifest(name, name.encode(), root, source="y" * size)
    return member.write("item.publish", **member.item(group, name, info))


def refused(what, text, do):
    try:
        do()
    except Refused as e:
        check(text in str(e), "%s: %s" % (what, e))
        return
    check(False, what + " was allowed")


def closed(c):
    while c.read_line() is not None:
        pass
    return True


try:
    mode = os.stat(os.path.join(t.data, "control")).st_mode
    check(stat.S_ISSOCK(mode) and mode & 0o777 == 0o600, "mode %o" % mode)
    alice, bob, carol = (t.member(n) for n in ("alice", "bob", "carol"))
    root = alice.create("films").root
    for member in bob, carol:
        films = alice.add("films", member.person)
    publish(alice, "films", "one", root)

    # Members have none of these methods.
    check(alice.refused("operator.accounts") == "not_authorised", "by members")

    rows = order("list-accounts").splitlines()
    check(len(rows) == 4 and rows[1].split()[:3] == ["alice", "1", "1"],
          "accounts: %r" % rows)
    rows = order("list-groups").splitlines()
    check(rows[1].split()[:3] == ["films", "3", "1"] and
          rows[1].split()[-1] == "alice", "groups: %r" % rows)

    # Quotas of items and of bytes, of an account and of a group.
    order("set-account-quota", "alice", "default", "2")
    publish(alice, "films", "two", root)
    refused("a third item", "your quota", lambda: publish(
        alice, "films", "three", root))
    order("set-account-quota", "alice", "default", "default")
    publish(alice, "films", "three", root)
    order("set-group-quota", "films", "20K", "default")
    refused("a large manifest", "the group's quota", lambda: publish(
        carol, "films", "large", root, 20000))
    order("set-group-quota", "films", "1M", "default")
    publish(carol, "films", "large", root, 20000)
    check("is not a size" in order("set-group-quota", "films", "x", "1",
                                   status=2), "a wrong size")

    # The room for all manifests: what does not fit is refused, and said.
    check(t.get("/healthz")[1] == "ok\n", "there is room")
    check(t.metric("p2p_tracker_manifest_limit_bytes") > 1 << 20, "by the disk")

    def set_total(text):
        size = t.log_size()
        t.write_config("quota-total = %s\n" % text)
        t.process.send_signal(signal.SIGHUP)
        t.wait_log("reloaded", size)
    set_total("30K")
    refused("more than there is room for", "no room for more files",
            lambda: publish(carol, "films", "too much", root, 20000))
    status, text = t.get("/healthz")
    check("503" in status and "quota-total" in text, "healthz: " + text)
    set_total("1G")
    check(t.get("/healthz")[1] == "ok\n", "there is room again")

    # A locked account is out at once, and stays out.
    order("lock-account", "carol")
    check(closed(carol), "the session ended")
    refused("a login", "the account is locked", lambda: t.client().call(
        "account.get", user="carol", login=carol.person.secret.login))
    check(carol.again().user is None, "her key opens nothing")
    renewed = copy.copy(carol.person)
    renewed.new_password()
    refused("a new password", "the account is locked",
            Member(t.port, renewed).put_account)
    check("locked" in order("list-accounts"), "it is shown")
    order("unlock-account", "carol")
    check(carol.again().user == "carol", "unlocked")

    # A deleted account does not come back; its groups are not touched.
    order("delete-account", "alice")
    check(closed(alice), "the session ended")
    refused("her card", "has deleted the account", alice.again().put_account)
    check(bob.history("films").entries == films.entries, "members decide")
    check(len(bob.call("item.list", group="films")["items"]) == 4,
          "what was published stays")
    t.member("alice")  # the name is free

    order("delete-group", "films")
    bob.notice("group.deleted", group="films")
    check("no such group" in order("delete-group", "films", status=1), "twice")
    check("no such user" in order("lock-account", "nobody", status=1), "nobody")
    check("usage" in order("lock-account", status=2), "usage")

    # All of it is on disk; without a tracker there is a clear sentence.
    before = order("list-accounts").splitlines()
    t.kill()
    check("no tracker runs" in order("list-accounts", status=1), "killed")
    t.start()
    after = order("list-accounts").splitlines()
    check([r.split()[:4] for r in before] == [r.split()[:4] for r in after],
          "after kill -9")
    refused("a deleted group", "has deleted the group",
            lambda: bob.again(t.port).bring(films))
    check(t.stop() == 0, "ends")
    check("no tracker runs" in order("list-accounts", status=1), "stopped")
finally:
    t.kill()
    t.remove()
