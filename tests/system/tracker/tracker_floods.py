#!/bin/sh
# SPDX-License-Identifier: MIT
""":"
[ -x /usr/bin/python3 ] || exit 77
exec /usr/bin/python3 -B "$0" "$@"
"""
# Members and strangers who take all they can get: answers that nobody reads,
# halves of long lines, silent connections, sessions without end. The tracker
# stays small, and everybody else is served.
import base64
import os
import resource
import secrets
import socket
import threading
import time

from clientlib import check_time
from trackerlib import (LIMIT, Member, Refused, Tracker, check, manifest,
                        publish, publish_long, read_long)

GROWTH = 300 << 20  # bytes; 67 unread answers alone are 840 MB
MANIFEST = 9 << 20
PART = 1 << 20
PARTS = 10
SOON = 60  # seconds; what is kept waiting is so for minutes, and runs into LIMIT

resource.setrlimit(resource.RLIMIT_NOFILE,
                   (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)


def memory(t):
    with open("/proc/%d/status" % t.process.pid) as f:
        return int(f.read().split("VmRSS:")[1].split()[0]) * 1024


def soon(what, do):
    begin = time.monotonic()
    result = do()
    check_time(time.monotonic() - begin, SOON, what)
    return result


def answers_nobody_reads():
    """One account, 67 sessions, each asks for 12 MB and reads nothing."""
    t = Tracker().start()
    try:
        owner = t.member("owner")
        root = owner.create("films").root
        info = manifest("big", b"x", root, source="y" * MANIFEST)
        digest = publish_long(owner, "films", "big", info)
        friend = t.member("friend")
        friend.join("films")
        owner.accept("films", "friend")
        before = memory(t)
        lazy = []
        for n in range(67):
            c = owner.again()
            c.numbers = [c.send("item.get_part", {"hash": digest, "part": n})
                         for n in range(PARTS)]
            lazy.append(c)
        got = soon("an answer for somebody else",
                   lambda: read_long(friend, digest, PARTS))
        check(got == info, "the whole answer")
        grown = memory(t) - before
        if os.environ.get("INSTRUMENTED") == "":
            grown //= 5  # ThreadSanitizer keeps four bytes about each one
        check(grown < GROWTH, "memory grew by %d MiB" % (grown >> 20))
        # What waited is answered when the others are gone.
        last = lazy.pop()
        for c in lazy:
            c.close()
        got = soon("the answers that waited",
                   lambda: [last.answer(n)["data"] for n in last.numbers])
        check(b"".join(map(base64.b64decode, got)) == info, "all is there, too")
        # Of more than 64 sessions of an account the idlest ended.
        sessions = t.metric("p2p_tracker_sessions")
        check(sessions <= 64 + 1, "%d sessions are left" % sessions)
    finally:
        t.kill()
        t.remove()


def halves_of_lines():
    """Publishers who stop in the middle of a long line."""
    t = Tracker().start()
    try:
        owner = t.member("owner")
        root = owner.create("films").root
        for n in range(20):
            c = t.member("half%d" % n)
            c.create("group%d" % n)
            c.send_line(b'{"jsonrpc":"2.0","id":9,"method":"item.publish",'
                        b'"params":{"x":"' + b"A" * (200 << 10))
            t.halves = getattr(t, "halves", []) + [c]
        info = manifest("big", b"x", root, source="y" * MANIFEST)
        soon("a publish among them",
             lambda: publish_long(owner, "films", "big", info))
    finally:
        t.kill()
        t.remove()


def is_answered(client, number):
    """Notices may have come meanwhile, which say nothing of the answer."""
    client.socket.settimeout(0.1)
    try:
        client.answer(number)
    except Refused:
        pass
    except TimeoutError:
        return False
    return True


def little_lines_for_much_work():
    """Short requests to check 60 MiB, of which most are the same part, over many
    connections. Whoever wants to download something does not wait for them."""
    t = Tracker().start()
    try:
        owner = t.member("owner")
        root = owner.create("films").root
        friend = t.member("friend")
        publish(friend, "books", "book",
                friend.create("books").root)
        hashes = 60 * PART
        head = manifest("big", b"x", root) + b"d32:" + b"r" * 32 + b"%d:" % hashes
        parts = [head + b"h" * (PART - len(head)), b"h" * PART,
                 b"h" * len(head) + b"e"]
        first, middle, last = [
            owner.write("item.put_part", group="films",
                        data=base64.b64encode(p).decode())["part"]
            for p in parts]
        many = [owner.again() for n in range(30)]
        for c in many:
            c.number = c.send("item.publish", {
                "op": secrets.token_hex(16), **c.signed("films", "big", head),
                "parts": [first] + [middle] * 59 + [last]})
        try:
            many[0].answer(many[0].number)
        except Refused:
            pass  # now the others are under way
        soon("an item among them",
             lambda: friend.call("item.get", group="books", name="book"))
        check(not all(is_answered(c, c.number) for c in reversed(many[1:])),
              "it came before all others were done")
    finally:
        t.kill()
        t.remove()


def silent_connections():
    """They fill all places and say nothing; the newcomer gets one."""
    t = Tracker(config="max-anonymous = 64\n").start()
    try:
        silent = [socket.create_connection(("127.0.0.1", t.port), LIMIT)
                  for n in range(64)]

        def come():
            end = time.monotonic() + LIMIT
            while time.monotonic() < end:
                try:
                    return t.member("late")
                except (ConnectionError, OSError):
                    time.sleep(0.1)
            return None
        late = soon("a login among them", come)
        check(late is not None, "the newcomer gets in")
        check(late.call("account.whoami")["user"] == "late", "and stays")
        silent += [socket.create_connection(("127.0.0.1", t.http), LIMIT)
                   for n in range(64)]
        check(t.get("/healthz")[1] == "ok\n", "monitoring goes on")
        for s in silent:
            s.close()
    finally:
        t.kill()
        t.remove()


def people_behind_one_address():
    """200 clients of 50 members who behave: all log in at once, nobody is sent
    away."""
    t = Tracker().start()
    try:
        known = [t.member("user%d" % n).person for n in range(50)]
        problems = []
        inside = []
        # So many handshakes in one slow program would outlast their 10 seconds.
        door = threading.Semaphore(16)

        def go(number):
            try:
                person = known[number % 50]
                with door:
                    c = t.client()
                    c.call("account.get", user=person.name,
                           login=person.secret.login)
                    c.close()
                    c = Member(t.port, person)
                inside.append(c)
            except Exception as e:
                problems.append(repr(e))
        people = [threading.Thread(target=go, args=(n,)) for n in range(200)]
        for p in people:
            p.start()
        for p in people:
            p.join()
        check(not problems, "%d had trouble: %s" % (len(problems),
                                                   problems[:3]))
        for c in inside:
            check(len(c.call("account.sessions")["sessions"]) == 4, "is inside")
    finally:
        t.kill()
        t.remove()


def lists_without_end():
    """One member asks for a long list again and again, over many connections;
    another one is answered in between."""
    t = Tracker().start()
    try:
        owner = t.member("owner")
        root = owner.create("films").root
        many = [owner.again() for n in range(40)]
        for n, c in enumerate(many):
            c.numbers = [
                c.send("item.publish", {
                    "op": secrets.token_hex(16), **c.item(
                        "films", "%d %d" % (n, k),
                        manifest("%d %d" % (n, k), b"x", root))})
                for k in range(20)]
        for c in many:
            for number in c.numbers:
                c.answer(number)
        friend = t.member("friend")
        owner.call("item.list", group="films")
        first = t.metric("p2p_tracker_requests_total")
        for c in many:
            for k in range(3):
                c.send("item.list", {"group": "films"})
        answers = 0
        while t.metric("p2p_tracker_requests_total") < first + 120 + answers:
            friend.call("server.ping")
            answers += 1
        check(answers > 1, "somebody else was answered %d times" % answers)
    finally:
        t.kill()
        t.remove()


answers_nobody_reads()
halves_of_lines()
little_lines_for_much_work()
silent_connections()
people_behind_one_address()
lists_without_end()
