#!/bin/sh
# SPDX-License-Identifier: MIT
""":"
[ -x /usr/bin/python3 ] || exit 77
exec /usr/bin/python3 -B "$0" "$@"
"""
# An account and a group made by hand, with openssl and the manual: the key is
# the login, a new password ends the old key at once, and only signed entries
# decide who is in a group.
import base64
import hashlib
import os
import shutil
import subprocess
import sys
import time

from trackerlib import Tracker, check, manifest

if shutil.which("openssl") is None:
    print("openssl is not installed")
    sys.exit(77)
t = Tracker().start()
written = []


def openssl(*words, data=None):
    return subprocess.run(["openssl", *words], input=data, check=True,
                          capture_output=True).stdout


class Key:
    """A key with a certificate of its own making."""

    def __init__(self, name):
        self.file = os.path.join(t.directory, name + ".key")
        self.cert = os.path.join(t.directory, name + ".cert")
        openssl("req", "-x509", "-newkey", "ec", "-pkeyopt",
                "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=x",
                "-keyout", self.file, "-out", self.cert)
        self.public = openssl("ec", "-in", self.file, "-pubout", "-conv_form",
                              "compressed", "-outform", "DER")[-33:]
        self.identity = (self.cert, self.file)

    def __str__(self):
        return self.public.hex()

    def sign(self, text):
        return base64.b64encode(openssl("dgst", "-sha256", "-sign", self.file,
                                        data=text.encode())).decode()


def sha256(text):
    return hashlib.sha256(text.encode()).hexdigest()


def lines(*words):
    return "".join("%s\n" % w for w in words)


class Person:
    def __init__(self, name):
        self.name = name
        self.number = 0
        self.master = Key(name + "-master")
        self.id = hashlib.sha256(self.master.public).hexdigest()[:32]
        self.new_password()

    def new_password(self):
        self.number += 1
        self.key = Key("%s-%d" % (self.name, self.number))
        self.login = os.urandom(32).hex()
        self.box = base64.b64encode(os.urandom(60)).decode()
        proof = sha256(lines("p2p password 1", sha256(self.login), self.box))
        self.card = lines("p2p card 1", self.name, self.number, self.master,
                          self.key, proof, proof)
        self.signature = self.master.sign(self.card)

    def connect(self):
        c = t.client(identity=self.key.identity)
        return c, c.call("server.hello").get("user")

    def put(self, c):
        return c.call("account.put", card=self.card, signature=self.signature,
                      box=self.box, login=sha256(self.login))

    def card_lines(self):
        return (base64.b64encode(self.card.encode()).decode(), self.signature)


def write(c, key, previous, *act, group=None):
    text = lines("p2p entry 1", previous, int(time.time()), key, *act)
    where = {"from": len(written), **({"group_id": group} if group else {})}
    written.append({"text": text, "signature": key.sign(text)})
    answer = c.write("group.write", entries=written[-1:], **where)
    check(answer["hash"] == sha256(text), "hash of an entry")
    return answer["hash"]


try:
    alice, bob = Person("alice"), Person("bob")
    at = {}
    for p in alice, bob:
        at[p], user = p.connect()
        check(user is None, "there is no account yet")
        check(p.put(at[p])["user_id"] == p.id, "id of the account")
        check(p.connect()[1] == p.name, "the key is the login")

    # Name and password give the sealed seed on a machine without a key.
    found = t.client().call("account.get", user="bob", login=bob.login)
    check(found["card"] == bob.card and found["box"] == bob.box, "account.get")
    check(t.client().refused("account.get", user="bob", login=alice.login) ==
          "bad_password", "another password")

    with open(Key("root").cert) as f:
        root = f.read()
    first = write(at[alice], alice.key, "0" * 64, "create", "films",
                  *alice.card_lines(), "".join(root.splitlines()[1:-1]),
                  "0" * 32)
    group = first[:32]
    consent = bob.key.sign(lines("p2p consent 1", first, bob.id))
    second = write(at[alice], alice.key, first, "add", *bob.card_lines(),
                   consent, "member", group=group)
    check(at[bob].notice("group.entry", group_id=group)["number"] == 1,
          "bob hears that he is in")
    members = at[bob].call("group.members", group="films")["members"]
    check(sorted((m["user"], m["role"]) for m in members) ==
          [("alice", "owner"), ("bob", "member")], "members")

    # What a member signs is a file of the group.
    info = manifest("film", b"film", root)
    listing = lines("p2p item 1", first, bob.id, "film",
                    hashlib.sha256(info).hexdigest(), len(b"film"), 1, 2)
    item = {"group": "films", "name": "film",
            "info": base64.b64encode(info).decode()}
    check(at[bob].refused_write("item.publish", **item) == "invalid",
          "without a signature")
    at[bob].write("item.publish", **item, listing=listing, signer=str(bob.key),
                  signature=bob.key.sign(listing))
    row = at[alice].notice("item.published", group="films", name="film")
    check((row["by"], row["signer"], row["serial"], row["entries"]) ==
          ("bob", str(bob.key), 1, 2), "row of a signed file")

    # What is stored is there after kill -9.
    t.kill()
    t.start()
    t.stop()
    shutil.copy(os.path.join(t.data, "tracker.db"),
                os.path.join(t.directory, "old"))
    t.start()
    for p in alice, bob:
        at[p], user = p.connect()
        check(user == p.name, "logged in after a restart")
    history = at[bob].call("group.entries", group_id=group)
    check([sha256(n["text"]) for n in history["entries"]] == [first, second],
          "history after a restart")

    # A new password, on another machine: the old key is out.
    old = at[bob]
    bob.new_password()
    at[bob], user = bob.connect()
    check(user is None, "a new key")
    begin = time.monotonic()
    bob.put(at[bob])
    # A timer sends the notice of the logins above, so it may still be unread.
    unread = {m["method"] for m in iter(old.read_line, None)}
    check(unread <= {"group.presence"}, "the old session ends: %s" % unread)
    print("the old key was out after %.3f s" % (time.monotonic() - begin))
    third = write(at[bob], bob.key, second, "card", *bob.card_lines(),
                  group=group)
    write(at[alice], alice.key, third, "remove", bob.id, group=group)
    check(at[bob].notice("group.entry", number=3)["text"].endswith(
        lines("remove", bob.id)), "bob hears that he is out")
    check(at[bob].refused("group.members", group="films") == "not_authorised",
          "bob is out")

    # The tracker is set back to an old copy, then to nothing: who comes brings
    # account and history, and all is as before.
    full = at[alice].call("group.entries", group_id=group)["entries"]
    for path in None, os.path.join(t.directory, "old"):
        t.stop()
        for end in "", "-wal", "-shm":
            file = os.path.join(t.data, "tracker.db" + end)
            if os.path.exists(file):
                os.remove(file)
        if path is not None:
            shutil.copy(path, os.path.join(t.data, "tracker.db"))
        t.start()
        at[alice] = alice.connect()[0]
        alice.put(at[alice])
        have = 0
        if path is not None:
            have = at[alice].call("group.entries", group_id=group)["count"]
            check(have == 2, "the old copy")
        at[alice].write("group.write", group_id=group, entries=full[have:],
                        **{"from": have})
        check(at[alice].call("group.entries", group_id=group)["entries"] ==
              full, "the history is whole again")
        at[bob] = bob.connect()[0]
        bob.put(at[bob])
        check(at[bob].refused("group.members", group="films") ==
              "not_authorised", "who was removed stays out")
    check(t.stop() == 0, "ends")
finally:
    t.kill()
    t.remove()
