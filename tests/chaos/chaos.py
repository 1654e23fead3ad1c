#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""chaos.py [SECONDS]: three trackers in network namespaces suffer one fault
after another, singly and in pairs, while 200 clients write. What these were told
must be linearizable, so that nothing acknowledged is lost or done twice.

A run needs 100 changes for each of the SECONDS, 300 faults for each hour, and one of
each kind; a fault counts only if a write was on its way. A busy computer gets up to
nine minutes more for them; after that a run without a violation is skipped. Logs and
databases of a failure stay in chaos-failed/.
"""
import collections
import contextlib
import os
import random
import shutil
import signal
import sys
import time

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path.insert(0, os.path.join(HERE, "../system/lib"))
import linear  # noqa: E402
from clusterlib import Cluster, until  # noqa: E402
from crowd import Crowd  # noqa: E402
from faults import FAULTS, Machine  # noqa: E402
from netlab import Net, run, skip  # noqa: E402
from trackerlib import check  # noqa: E402

SECONDS = int(sys.argv[1]) if sys.argv[1:] else 60
CLIENTS, LEAST_RATE, FAULTS_AN_HOUR = 200, 100, 300
CONFIG = "cluster-log-entries = 2000\n"  # so that it is shortened often


def found(net, cluster):
    library = os.path.join(cluster.directory, "badhost.so")
    run("cc", "-shared", "-fPIC", "-o", library, HERE + "/../lib/badhost.c", "-ldl")
    room = net.router("room")
    for name in "123":
        cluster.nodes.append(Machine(os.path.join(cluster.directory, name), CONFIG,
                                     net.host(name, behind=room), library))
    room.enter()
    return cluster.found()


def rounds():
    """Every fault once, four of them in pairs; and again in another order."""
    while True:
        deck = random.sample(FAULTS, len(FAULTS))
        yield from (deck[:1], deck[1:3], deck[3:4], deck[4:6], deck[6:])
        yield [random.choice(FAULTS[:-1])] * 2  # two damaged ones need an operator


def strike(cluster, crowd, faults, counted):
    """The leader is hit more often than not."""
    order = cluster.by_role()
    leader = order[0]
    if random.random() < 0.6:
        random.shuffle(order)
    with contextlib.ExitStack() as lasting:
        for fault, node in zip(faults, order):
            crowd.is_rushing = True
            crowd.volley(8)
            until("a write", lambda: crowd.changes() and crowd.on_their_way)
            lasting.enter_context(fault(node, [n for n in order if n is not node]))
            writes, crowd.is_rushing = len(crowd.on_their_way), False
            counted[fault.__name__] += writes > 0
            print("%6.1f s, %6d changes, %3d on their way: %s of %s %s" % (
                crowd.seconds(), crowd.changes(), writes, fault.__name__,
                "leader" if node is leader else "follower", node.host), flush=True)
            time.sleep(random.uniform(0, 1))
        time.sleep(random.uniform(0.5, 5))


def recover(cluster, crowd, faults):
    """Clients may catch up until the next fault is due."""
    for n in cluster.nodes:
        check(n.runs(), "%s has ended by itself" % n.host)
    until("all are members again", cluster.is_whole)
    goal = crowd.changes() + 2 * CLIENTS
    end = min(crowd.seconds() + 30, (faults - 2) * 3600 / FAULTS_AN_HOUR)
    until("writes go on", lambda: crowd.changes() > goal)
    until("they catch up", lambda: crowd.seconds() > end or
          crowd.changes() > LEAST_RATE * crowd.seconds())


def last_words(cluster, crowd):
    """What the disks have, after all members were killed at once."""
    crowd.finish()
    state = cluster.whole()
    for n in cluster.nodes:
        n.kill()
    for n in cluster.nodes:
        n.start()
    print("state hash of all:", state.strip(), "\nafter a restart:  ", cluster.whole().strip())
    for w in crowd.writers:
        w.jobs.put(w.read)
    until("the last reads", crowd.is_idle)


def judge(crowd):
    for name in crowd.names:
        if bad := linear.violation(name.calls):
            for c in name.calls:
                if c.end > bad.start - 10 and c.start < bad.end + 1:
                    print("%9.3f %9.3f %-13s %.8s %s" % (
                        c.start - crowd.began, c.end - crowd.began, c.kind, c.value,
                        "<- impossible" * (c == bad)))
            check(False, name.group + " is not linearizable")
    longest = max((name.calls for name in crowd.names), key=len)
    for what, calls in linear.forgeries(longest).items():
        check(linear.violation(calls), "the checker overlooks a " + what)
    print("linearizable:", dict(crowd.counts))


def torment(cluster, crowd):
    """Whether the run counts."""
    counted, plan = collections.Counter(), rounds()

    def is_enough():
        return (crowd.changes() >= LEAST_RATE * SECONDS and
                all(counted[fault.__name__] for fault in FAULTS) and
                sum(counted.values()) >= FAULTS_AN_HOUR * SECONDS / 3600)

    crowd.start()
    recover(cluster, crowd, 0)
    while crowd.seconds() < (SECONDS if is_enough() else SECONDS + 540):
        strike(cluster, crowd, next(plan), counted)
        recover(cluster, crowd, sum(counted.values()))
    seconds, faults = crowd.seconds(), sum(counted.values())
    rate = crowd.changes() / seconds
    last_words(cluster, crowd)
    judge(crowd)
    check([n.stop() for n in cluster.nodes] == [0, 0, 0], "clean ends")
    print("%d s, %.1f changes a second, %d faults: %s" % (seconds, rate, faults, dict(counted)))
    print("CPU seconds: %d of clients, %d of trackers" % (sum(os.times()[:2]), sum(os.times()[2:4])))
    return is_enough()


def main():
    linear.test()
    if not shutil.which("cc"):
        skip("no compiler")
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("terminated"))
    with Net() as net, Cluster(0) as cluster:
        try:
            counts = torment(cluster, Crowd(found(net, cluster), CLIENTS, LEAST_RATE + 5))
        except BaseException:
            shutil.rmtree("chaos-failed", ignore_errors=True)
            with contextlib.suppress(shutil.Error):  # sockets cannot be copied
                shutil.copytree(cluster.directory, "chaos-failed")
            raise
    if not counts:
        skip("too few changes or faults: this run does not count")


main()
