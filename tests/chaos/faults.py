# SPDX-License-Identifier: MIT
"""Members of a cluster on computers of their own, and what can happen to them.
Each fault is a context: it lasts as long as the with statement."""
import contextlib
import os
import random
import signal
import sqlite3
import struct

from clusterlib import Node

FULL, SYNC_MS, CLOCK = range(3)  # the fields of tests/lib/badhost.c
DAY = 86400


class Machine(Node):
    def __init__(self, directory, config, computer, library):
        super().__init__(directory, config)
        self.computer, self.host = computer, computer.address
        self.address = "%s:%d" % (self.host, self.port)
        self.trouble = os.path.join(directory, "trouble")
        with open(self.trouble, "wb") as f:
            f.write(bytes(48))
        self.prefix = computer.prefix + [
            "env", "LD_PRELOAD=" + library, "BADHOST=" + self.trouble,
            "ASAN_OPTIONS=verify_asan_link_order=0:" + os.environ.get("ASAN_OPTIONS", "")]

    @contextlib.contextmanager
    def troubled(self, field, value):
        with open(self.trouble, "r+b") as f:
            os.pwrite(f.fileno(), struct.pack("q", value), 8 * field)
            yield
            os.pwrite(f.fileno(), bytes(8), 8 * field)


@contextlib.contextmanager
def kill(node, _):
    node.process.kill()
    yield
    assert node.process.wait() == -signal.SIGKILL
    node.start()


@contextlib.contextmanager
def stop(node, _):
    node.process.send_signal(signal.SIGSTOP)
    yield
    node.process.send_signal(signal.SIGCONT)


@contextlib.contextmanager
def cut(node, others):
    """From one member or from all, either way. Its clients still reach it."""
    hosts = ",".join(n.host for n in random.choice([others, others, others[:1]]))
    hook, side = random.choice([("input", "saddr"), ("output", "daddr")])
    node.computer.run("nft", "table ip cut { chain c { type filter hook %s priority 0; "
                      "ip %s { %s } drop; }; }" % (hook, side, hosts))
    yield
    node.computer.run("nft", "delete table ip cut")


def full_disk(node, _):
    return node.troubled(FULL, 1)


def slow_disk(node, _):
    return node.troubled(SYNC_MS, random.choice([50, 400, 2000]))


def clock_jump(node, _):
    return node.troubled(CLOCK, random.choice([-1, 1]) * random.choice([60, DAY, 400 * DAY]))


@contextlib.contextmanager
def flipped_bit(node, others):
    """In the log or in a manifest; both are checked at the start."""
    with kill(node, others):
        yield
        node.process.wait()
        with contextlib.closing(sqlite3.connect(node.database)) as db, db:
            place = random.choice([("log", "data"), ("items", "info")])
            index, data = db.execute("SELECT rowid, {1} FROM {0} WHERE length({1}) > 0 "
                                     "ORDER BY random() LIMIT 1".format(*place)).fetchone()
            data = bytearray(data)
            data[random.randrange(len(data))] ^= 1 << random.randrange(8)
            db.execute("UPDATE %s SET %s = ? WHERE rowid = ?" % place, (data, index))
    node.said(place[0] + " is damaged")


FAULTS = kill, stop, cut, full_disk, slow_disk, clock_jump, flipped_bit
