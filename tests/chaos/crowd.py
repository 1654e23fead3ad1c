# SPDX-License-Identifier: MIT
"""Clients that publish, withdraw and read at any member of a cluster, and note
what they were told. Four at a time fight for one name."""
import collections
import queue
import random
import secrets
import threading
import time

from clusterlib import until
from linear import Call
from trackerlib import LIMIT, Client, Refused, manifest
from trustlib import sha256

RIVALS = 4
PATIENCE = 4  # seconds, then the next member is asked; more when all are slow
BEAT = 0.25  # seconds between two volleys of writes
LONG, LONG_SHARE = 70000, 0.01  # manifests that travel beside the log
AGAIN = {"no_majority", "timed_out", "busy", "disk_full"}


class Name:
    """The one file of a group of one account."""

    def __init__(self, node, number):
        self.group = "group%d" % number
        self.owner = node.member("user%d" % number)
        self.root = self.owner.create(self.group).root
        self.owner.close()
        self.calls, self.writers = [], []
        self.guess, self.busy_until = None, 0
        self.published = collections.deque(maxlen=8)


class Writer(threading.Thread):
    def __init__(self, crowd, name):
        super().__init__(daemon=True)
        self.crowd, self.file, self.session = crowd, name, None
        self.jobs = queue.Queue()
        name.writers.append(self)

    def run(self):
        try:
            while True:
                self.jobs.get()()
                self.jobs.task_done()
        except Exception as e:
            self.crowd.failure = e

    def attempt(self, method, params, patience):
        try:
            if self.session is None:
                node = random.choice(self.crowd.nodes)
                self.session = Client(node.port, "", self.file.owner.person.key,
                                      node.host, patience)
                self.session.call("server.hello")
            self.session.socket.settimeout(patience)
            self.session.notices.clear()
            number = self.session.send(method, params)
            if "op" in params:
                self.crowd.on_their_way.add(self)
            return self.session.answer(number)
        except Refused as e:
            return e.code
        finally:
            self.crowd.on_their_way.discard(self)

    def ask(self, method, params, refusal=None):
        """Until a member with a majority answers: the result, or None for
        `refusal`, and whether an attempt is still unaccounted for."""
        start, is_open = time.monotonic(), False
        while (waited := time.monotonic() - start) < LIMIT:
            try:
                answer = self.attempt(method, params, max(PATIENCE, waited / 2))
            except OSError:
                answer = "timed_out"
            is_word = isinstance(answer, str)
            if is_word and answer in AGAIN:
                is_open |= answer == "timed_out" and self.session is not None
            elif "op" in params or "server.stale" not in dict(self.session.notices):
                assert not is_word or answer == refusal, (method, answer)
                return None if is_word else answer, is_open
            if self.session is not None:
                self.crowd.counts["attempts in vain"] += 1
                self.session.close()
                self.session = None
            time.sleep(random.uniform(0, 2 * BEAT))
        raise AssertionError("%s: %s for %d s" % (method, answer, LIMIT))

    def note(self, start, kind, value):
        self.file.calls.append(Call(start, time.monotonic(), kind, value))
        self.crowd.counts[kind] += 1

    def read(self):
        start = time.monotonic()
        items = self.ask("item.list", {"group": self.file.group})[0]["items"]
        assert len(items) <= 1, items
        self.file.guess = value = items[0]["hash"] if items else None
        self.note(start, "read", value)

    def publish(self):
        f, op = self.file, secrets.token_hex(16)
        info = manifest("file", op.encode(), f.root)
        if random.random() < LONG_SHARE:
            info = info[:-1] + b"1:z%d:%se" % (LONG, bytes(LONG))
        params = dict(f.owner.item(f.group, "file", info), op=op)
        start, value = time.monotonic(), sha256(info)
        result, is_open = self.ask("item.publish", params, "exists")
        self.note(start, "not published" if result is None else "published", value)
        if result is not None:
            f.guess = value
            f.published.append(params)
        elif is_open:
            self.note(start, "unanswered", value)
        return result is not None

    def withdraw(self, value):
        start = time.monotonic()
        result, _ = self.ask("item.unpublish", {
            "group": self.file.group, "name": "file", "hash": value,
            "op": secrets.token_hex(16)}, "not_found")
        self.note(start, "not withdrawn" if result is None else "withdrawn", value)
        if self.file.guess == value:
            self.file.guess = None
        return result is not None

    def repeat(self):
        """As if an old answer had been lost. It must succeed, and is left out of
        the history, which any effect would therefore spoil."""
        self.ask("item.publish", random.choice(self.file.published))
        self.crowd.counts["repeated"] += 1

    def write(self):
        value = self.file.guess
        is_done = self.withdraw(value) if value else self.publish()
        rival, luck = random.choice(self.file.writers), random.random()
        if not is_done:
            self.read()
        elif luck < 0.2 and not rival.jobs.unfinished_tasks:
            rival.jobs.put(rival.read)
        elif luck > 0.97 and self.file.published:
            self.repeat()
        self.file.busy_until = 0
        if self.crowd.is_rushing:
            self.jobs.put(self.write)


class Crowd(threading.Thread):
    """It makes `rate` changes a second, and catches up after an outage."""

    def __init__(self, nodes, count, rate):
        super().__init__(daemon=True)
        self.nodes, self.rate = nodes, rate
        self.names = [Name(nodes[0], n) for n in range(count // RIVALS)]
        self.writers = [Writer(self, name) for name in self.names * RIVALS]
        self.counts, self.on_their_way = collections.Counter(), set()
        self.failure, self.is_rushing = None, False
        self.ending = threading.Event()
        self.began = time.monotonic()

    def changes(self):
        if self.failure:
            raise self.failure
        return self.counts["published"] + self.counts["withdrawn"]

    def seconds(self):
        return time.monotonic() - self.began

    def volley(self, count):
        """Writes for that many names; for one of them, two at once. The others
        are free or stuck, or a slow computer would do little but refuse."""
        for n, name in enumerate(random.sample(self.names, count)):
            if n > 0 and time.monotonic() < name.busy_until:
                continue
            name.busy_until = time.monotonic() + 1
            idle = [w for w in name.writers if not w.jobs.unfinished_tasks]
            for w in random.sample(idle, min(len(idle), 1 if n else 2)):
                w.jobs.put(w.write)

    def run(self):
        for w in self.writers:
            w.start()
        missing = 0
        while not self.ending.wait(BEAT / 2 if missing > self.rate else BEAT):
            missing = int(self.rate * self.seconds()) - self.changes()
            self.volley(max(1, min(missing, len(self.names))))

    def finish(self):
        self.ending.set()
        self.join()
        until("every write is answered", self.is_idle)

    def is_idle(self):
        if self.failure:
            raise self.failure
        return not any(w.jobs.unfinished_tasks for w in self.writers)
