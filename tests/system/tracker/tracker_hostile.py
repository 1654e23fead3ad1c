#!/bin/sh
# SPDX-License-Identifier: MIT
""":"
[ -x /usr/bin/python3 ] || exit 77
exec /usr/bin/python3 -B "$0" "$@"
"""
# What a tracker must survive: broken and long lines, half-open connections,
# floods, guesses of passwords, a reader that does not read, a full disk.
import os
import resource
import socket
import sqlite3
import subprocess
import time

from clientlib import allow_inspection
from trackerlib import (LIMIT, PROGRAM, Refused, Tracker, check, manifest,
                        publish_long, put_parts, read_long)
from trustlib import History

allow_inspection()
t = Tracker(config="requests-per-second = 1000000\n"
                   "requests-burst = 1000000\n").start()


def closed(c):
    """Read until the end of the stream; the words of errors on the way."""
    words = []
    while True:
        m = c.read_line()
        if m is None:
            return words
        if "error" in m:
            words.append(m["error"]["data"]["code"])


def raw(source):
    """A connection from another address, so that it has a count of its own."""
    s = socket.create_connection(("127.0.0.1", t.port), LIMIT, (source, 0))
    s.settimeout(LIMIT)
    return s


def refused_group(c, name):
    return c.refused_write("group.write",
                           **History.create(c.person, name).page(0))


def threads():
    return len(os.listdir("/proc/%d/task" % t.process.pid))


def descriptors():
    return len(os.listdir("/proc/%d/fd" % t.process.pid))


try:
    # Lines that are no calls are answered, and the session goes on.
    c = t.client()
    for line in (b"\n", b"\r\n"):
        c.send_line(line)
    for line in (b"x", b"{}", b"[]", b"null", b'"x"', b"1", b"{" * 100,
                 b'{"jsonrpc":"2.0","id":1,"method":"a","method":"b"}',
                 b'{"jsonrpc":"2.0","id":1.5,"method":"server.ping"}',
                 b'{"jsonrpc":"2.0","id":[],"method":"server.ping"}',
                 b'{"jsonrpc":"1.0","id":1,"method":"server.ping"}',
                 b'{"jsonrpc":"2.0","id":1,"method":1}',
                 b'{"jsonrpc":"2.0","id":1,"method":"server.ping","params":1}',
                 b'{"jsonrpc":"2.0","id":1,"method":"x\\u0000"}',
                 b'{"jsonrpc":"2.0","id":1,"method":"x","params":{"a":1e999}}',
                 b'{"jsonrpc":"2.0","id":1,"result":{}}',
                 b"\xff\xfe", b"\x00", b"[" * 60000, b'"' * 60000):
        c.send_line(line + b"\n")
        m = c.read_line()
        check("error" in m, "no error for %r" % line[:60])
        check(m["error"]["data"]["code"] in ("protocol", "unsupported"),
              "wrong error %r" % m)
    for number, lines in (
            (-32700, (b"x", b'{"jsonrpc":"2.0","id":1,', b"{} x", b'"\xff"', b"[1,]")),
            (-32600, (b"{}", b"[]", b"1", b"null", b'"x"', b'{"a":1,"a":2}',
                      b'["\\u0000"]', b"[1e999]"))):
        for line in lines:
            c.send_line(line + b"\n")
            m = c.read_line()
            check((m["error"]["code"], m["id"]) == (number, None), "%r: %r" % (line, m))
    check(c.call("server.ping")["time"] > 0, "goes on after broken lines")
    for params in ({"user": 1, "login": "x"}, {"user": "x"}, {},
                   {"user": "x", "login": "y" * 1025},
                   {"user": "x" * 1000, "login": "y"}):
        check(c.refused("account.get", **params) == "invalid", "types")

    # A peer that announced and is silent is gone after 30 seconds;
    # the rest of this script is the waiting.
    quiet = t.member("quiet")
    silence_begins = time.monotonic()
    quiet.create("quiet")
    quiet.call("swarm.announce", id="0" * 16, port=7777, items=[])

    # A long line before the login, and of another method after it. Limits
    # are exact: a line of 64 KiB is read.
    fill = '{"jsonrpc":"2.0","id":1,"method":"server.ping","params":{"a":"'
    c.send_line(fill + "x" * (65536 - len(fill) - 3) + '"}}')
    check("result" in c.read_line(), "64 KiB are a line")
    c.send_line(fill + "x" * (65537 - len(fill) - 3) + '"}}')
    check(closed(c) == ["too_big"], "one byte more is not")
    c = t.client()
    try:
        c.send_line(b'{"method":"item.publish",' + b" " * (1 << 20))
    except OSError:
        pass
    check(closed(c) in (["too_big"], []), "not even item.publish")

    # A member may publish a long manifest, in parts.
    alice = t.member("alice")
    root = alice.create("films").root
    big = manifest("big", b"x", root, source="y" * (9 << 20))
    digest = publish_long(alice, "films", "big", big)
    check(read_long(alice, digest, 10) == big, "9 MiB come back as they were")
    huge = manifest("huge", b"x", root, source="y" * (10 << 20))
    check(alice.refused_write("item.publish", **alice.signed("films", "huge", huge),
                              parts=put_parts(alice, "films", huge)[:1] * 300) in
          ("too_big", "invalid"), "a manifest of more parts than any may have")
    check(alice.refused_write("item.put_part", group="films",
                              data="A" * (1400 << 10)) == "invalid",
          "a part of more than 1 MiB")
    c = alice.again(t.port)
    try:
        c.send_line('{"jsonrpc":"2.0","id":1,"method":"item.publish",'
                    '"params":{"x":"' + "A" * (2 << 20))
    except OSError:
        pass
    closed(c)
    c = alice.again(t.port)
    try:
        c.send_line('{"jsonrpc":"2.0","id":1,"method":"group.list",'
                    '"params":{"x":"\\"item.publish\\"' + "A" * 100000 + '"}}')
    except OSError:
        pass
    check(closed(c) == ["too_big"], "long lines are for item.publish")

    # A report of a thousand items is longer than an ordinary line. Not from
    # the session that is used below: one that announced may not be silent.
    reporter = alice.again(t.port)
    hashes = [i["hash"] for i in
              alice.call("item.list", group="films")["items"]]
    items = [{"hash": h, "have": 0, "left": 1, "event": "started"}
             for h in hashes + ["%064x" % n for n in range(999)]]
    swarms = reporter.call("swarm.announce", id="0" * 16, port=7001,
                           items=items)["swarms"]
    check(sorted(swarms) == hashes, "1000 items in an announce")
    check(reporter.refused("swarm.announce", id="0" * 16, port=7001,
                           items=items + items[:1]) == "invalid", "1001 items")
    reporter.close()

    # Many requests at once are answered in order.
    numbers = [alice.send("server.ping", {}) for n in range(2000)]
    for n in numbers:
        alice.answer(n)

    # A guesser is slowed down, and not the owner's sessions. The delay doubles
    # from the sixth guess on and begins with the guess before, so where a guess
    # takes long itself it is felt a few guesses later.
    guesser = t.client()
    guesses = 0
    delay = None
    while delay is None:
        try:
            guesser.call("account.get", user="alice", login="0" * 64)
        except Refused as e:
            check(e.code in ("bad_password", "busy"), "a guess: " + e.code)
            delay = e.data["retry_after"] if e.code == "busy" else None
            guesses += e.code == "bad_password"
        check(guesses < 12, "%d guesses without a delay" % guesses)
    check(guesses >= 5 and delay >= 1, "delay after %d guesses" % guesses)
    check(alice.call("account.whoami")["user"] == "alice", "the session")
    check(t.metric("p2p_tracker_login_failures_total") == guesses, "metric")

    # One address cannot try name after name.
    flood = t.client("127.0.0.4")
    check({flood.refused("account.get", user="u%d" % n, login="0" * 64)
           for n in range(400)} == {"bad_password", "busy"}, "a flood of logins")
    flood.close()
    check(t.member("after").call("account.whoami")["user"] == "after",
          "a login after the flood")

    # Half-open connections: the handshake has 10 seconds; then they end.
    before = descriptors()
    begin = time.monotonic()
    slow = [raw("127.0.0.2") for n in range(60)]
    for s in slow:
        s.sendall(b"\x16")
    honest = t.client()
    honest.call("server.ping")
    honest.close()
    for s in slow:
        try:
            s.recv(100)
        except ConnectionError:
            pass
    passed = time.monotonic() - begin
    check(passed > 8, "handshakes ended after %.1f s" % passed)
    for s in slow:
        s.close()
    end = time.monotonic() + LIMIT
    while descriptors() > before:
        check(time.monotonic() < end, "descriptors come back")
    before = threads()
    many = [raw("127.0.0.3") for n in range(70)]
    check(alice.call("server.ping")["time"] > 0, "they are accepted")
    check(threads() == before, "connections cost no threads")
    for s in many:
        s.close()
    check(alice.call("server.ping")["time"] > 0, "who is inside stays")

    # Who asks and does not read is not read from, and then let go.
    lazy = t.client()
    lazy.socket.settimeout(5)
    line = ('{"jsonrpc":"2.0","id":1,"method":"server.hello"}\n' * 200).encode()
    sent = 0
    try:
        while sent < 64 << 20:
            sent += lazy.socket.send(line)
    except (socket.timeout, OSError):
        pass
    check(sent < 64 << 20, "it stopped reading after %d bytes" % sent)
    lazy.close()
    check(alice.call("server.ping")["time"] > 0, "others are served")

    # HTTP.
    check(t.get("/healthz") == ("HTTP/1.1 200 OK", "ok\n"), "healthz")
    for path, method, status in (("/x", "GET", "404"), ("/", "DELETE", "405"),
                                 ("/metrics", "HEAD", "200")):
        got = t.get(path, method)[0]
        check(status in got, "%s %s: %s" % (method, path, got))
    s = socket.create_connection(("127.0.0.1", t.http), LIMIT)
    s.sendall(b"GET /" + b"x" * 10000)
    check(s.recv(100).startswith(b"HTTP/1.1 4"), "long request line")
    s.close()
    metrics = t.get("/metrics")[1]
    check("films" not in metrics and "alice" not in metrics, "no names")

    # Disk full: a limit on the size of files stands in for it. Reading goes
    # on, and so does writing when there is room again.
    pid = t.process.pid
    unlimited = resource.prlimit(pid, resource.RLIMIT_FSIZE)
    resource.prlimit(pid, resource.RLIMIT_FSIZE, (4096, unlimited[1]))
    words = set()
    for n in range(20):
        words.add(refused_group(alice, "full %d" % n))
    check(words == {"disk_full"}, "disk full: %r" % words)
    check(len(alice.call("group.list")["groups"]) == 2, "reads go on")
    check(t.metric("p2p_tracker_writable") == 0, "metric")
    status, text = t.get("/healthz")
    check("503" in status and "disk is full" in text, "healthz: " + text)
    resource.prlimit(pid, resource.RLIMIT_FSIZE, unlimited)
    end = time.monotonic() + LIMIT
    while t.get("/healthz")[1] != "ok\n":  # without anybody writing
        check(time.monotonic() < end, "healthz sees that there is room")
        time.sleep(0.1)
    alice.create("room")
    check(t.metric("p2p_tracker_writable") == 1, "metric")
    check(sorted(g["group"] for g in alice.call("group.list")["groups"]) ==
          ["films", "quiet", "room"], "only what was acknowledged")

    # The same from the free space of the disk, set by the operator.
    t.write_config("min-free = 900000 GiB\n")
    size = t.log_size()
    t.process.send_signal(1)
    t.wait_log("reloaded", size)
    check(refused_group(alice, "no") == "disk_full",
          "min-free")
    check("min-free" in t.get("/healthz")[1], "healthz: min-free")
    t.write_config("min-free = 1 MiB\nrequests-per-second = 50\n"
                   "requests-burst = 10\n")
    size = t.log_size()
    t.process.send_signal(1)
    t.wait_log("reloaded", size)
    alice.create("yes")

    # Requests beyond the rate wait, they are not lost.
    c = t.client()
    begin = time.monotonic()
    for n in [c.send("server.ping", {}) for n in range(60)]:
        c.answer(n)
    check(time.monotonic() - begin > 0.8, "50 a second")

    # Who said nothing since the start is closed now.
    check(closed(quiet) == [], "silence")
    passed = time.monotonic() - silence_begins
    check(passed > 29, "gone after %.1f s" % passed)
    alice.call("server.ping")

    # The state after all this is the state on disk.
    groups = alice.call("group.list")["groups"]
    t.kill()
    t.start()
    alice = alice.again(t.port)
    now = alice.call("group.list")["groups"]
    check(sorted(g["group_id"] for g in groups) ==
          sorted(g["group_id"] for g in now), "after kill -9")
    check(t.stop() == 0, "ends")

    # A database of another version is left alone.
    for schema, said in (99, "newer version"), (8, "move it away"):
        db = sqlite3.connect(os.path.join(t.data, "tracker.db"))
        db.execute("PRAGMA user_version = %d" % schema)
        db.close()
        late = subprocess.run([PROGRAM, "--data-dir", t.data, "--listen",
                               "127.0.0.1:0", "--http", "off"],
                              capture_output=True, text=True, timeout=LIMIT)
        check(late.returncode == 1 and said in late.stderr,
              "schema %d: %r" % (schema, late.stderr))
finally:
    t.kill()
    t.remove()
