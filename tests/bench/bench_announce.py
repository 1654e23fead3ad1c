#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What announces cost a tracker: one that lists 50 peers, and the storm after
its restart, when all members tell at once what they hold. Of the storm: CPU
seconds, bytes that everybody was sent, and how long somebody else waited for
the answer to a ping, for which a process of its own asks all the time.

Environment: BENCH_SESSIONS (100), BENCH_ITEMS (1000), BENCH_ANNOUNCES (5000).
"""
import json
import os
import subprocess
import sys
import threading
import time

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path.insert(0, os.path.join(os.path.dirname(HERE), 'system/lib'))
import goals  # noqa: E402
import trackerlib  # noqa: E402
from trackerlib import Client, Tracker, publish  # noqa: E402

trackerlib.LIMIT = 120  # seconds: a slow tracker is measured, not refused

SESSIONS = int(os.environ.get('BENCH_SESSIONS', 100))
ITEMS = int(os.environ.get('BENCH_ITEMS', 1000))
ANNOUNCES = int(os.environ.get('BENCH_ANNOUNCES', 5000))
ACCOUNTS = 10
BATCH = 128  # items in a line, as p2ptui sends them
TICK = os.sysconf('SC_CLK_TCK')


def cpu_of(pid):
    with open('/proc/%d/stat' % pid) as f:
        fields = f.read().rsplit(')', 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / TICK


def settled_cpu(pid):
    """When nothing is left to do."""
    last, now = -1, cpu_of(pid)
    while now - last > 0.02:
        time.sleep(1.5)
        last, now = now, cpu_of(pid)
    return now


def line_of(number, method, **params):
    return (json.dumps({'jsonrpc': '2.0', 'id': number, 'method': method,
                        'params': params}, separators=(',', ':')) +
            '\n').encode()


def run_first(pid):
    """What waits for the processor must not be taken for what the tracker
    makes others wait; only root may do this."""
    try:
        os.sched_setscheduler(pid, os.SCHED_FIFO, os.sched_param(1))
    except OSError:
        print('not root: waits include those for the processor')


class Member:
    """A session whose bytes are counted and not parsed."""

    def __init__(self, n, account, hashes):
        self.n, self.account = n, account
        lists = [hashes[k:k + BATCH] for k in range(0, len(hashes), BATCH)]
        self.lines = [line_of(k, 'swarm.announce', id='%016x' % (n + 1),
                              port=7000 + n,
                              items=part)
                      for k, part in enumerate(lists)]
        self.answers = self.received = 0
        self.done = threading.Event()

    def read(self, client):
        tail = b''
        while True:
            try:
                data = client.socket.recv(1 << 20)
            except OSError:
                return
            if not data:
                return
            self.received += len(data)
            self.answers += (tail + data).count(b'"interval":') - \
                tail.count(b'"interval":')
            tail = data[-10:]
            if self.answers >= len(self.lines):
                self.done.set()

    def come_back(self):
        client = self.account.again()
        threading.Thread(target=self.read, args=(client,), daemon=True).start()
        client.socket.sendall(b''.join(self.lines))
        self.done.wait(120)
        self.client = client


def ping_all_the_time(port):
    """Until our input ends; prints the longest wait in milliseconds."""
    client = Client(port)
    client.call('server.ping')
    run_first(0)
    print('ready', flush=True)
    longest = [0.0]

    def ask():
        while True:
            before = time.monotonic()
            client.call('server.ping')
            longest[0] = max(longest[0], time.monotonic() - before)
            time.sleep(0.005)

    threading.Thread(target=ask, daemon=True).start()
    sys.stdin.read()
    print('%.1f' % (longest[0] * 1000), flush=True)
    os._exit(0)


def storm(t, accounts, hashes):
    members = [Member(n, accounts[n % ACCOUNTS], hashes)
               for n in range(SESSIONS)]
    pinger = subprocess.Popen([sys.executable, __file__, 'ping', str(t.port)],
                              stdin=subprocess.PIPE, stdout=subprocess.PIPE)
    pinger.stdout.readline()
    run_first(t.process.pid)
    before, begin = cpu_of(t.process.pid), time.monotonic()
    threads = [threading.Thread(target=m.come_back) for m in members]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    wall = time.monotonic() - begin
    time.sleep(2.5)  # notices come once a second
    waited = pinger.communicate()[0].decode().strip()
    after = settled_cpu(t.process.pid)
    print('storm of %d x %d: %.2f CPU s, %.1f MB sent, %.1f s, longest wait '
          'of others %s ms' %
          (SESSIONS, ITEMS, after - before,
           sum(m.received for m in members) / 1e6, wall,
           waited), flush=True)
    goals.at_most('CPU seconds of the storm', after - before, 0.5)
    goals.at_most('ms that others wait', float(waited), 50)
    return members


def per_second(t, client, make):
    """Calls for a CPU second of the tracker."""
    lines = b''.join(make(n) for n in range(50))
    before = cpu_of(t.process.pid)
    for _ in range(ANNOUNCES // 50):
        client.socket.sendall(lines)
        seen = 0
        while seen < 50:
            seen += client.socket.recv(1 << 20).count(b'\n')
    return ANNOUNCES / max(cpu_of(t.process.pid) - before, 1 / TICK)


def main():
    t = Tracker(config='requests-per-second = 1000000\n'
                       'requests-burst = 1000000\n'
                       'max-per-address = 1000\n').start()
    try:
        owner = t.member('owner')
        root = owner.create('bench').root
        hashes = [publish(owner, 'bench', 'item %d' % n, root)
                  for n in range(ITEMS)]
        accounts = []
        for n in range(ACCOUNTS):
            one = t.member('member-%d' % n)
            one.join('bench')
            owner.accept('bench', 'member-%d' % n)
            accounts.append(one)
            one.close()
        members = storm(t, accounts, hashes)
        loader = accounts[0].again()
        listed = loader.call('swarm.announce', id='f' * 16, port=9000, items=[
            {'hash': hashes[0], 'have': 0, 'left': 1}])
        count = len(listed['swarms'][hashes[0]]['peers'])
        ping = per_second(t, loader, lambda n: line_of(n, 'server.ping'))
        announce = per_second(t, loader, lambda n: line_of(
            n, 'swarm.announce', id='f' * 16, port=9000,
            items=[{'hash': hashes[0], 'have': 0, 'left': 1}]))
        print('announce that lists %d peers: %.0f for a CPU second, %.0f us; '
              'ping %.0f us' % (count, announce, 1e6 / announce, 1e6 / ping))
        goals.at_most('us for such an announce', 1e6 / announce, 40)
        for m in members:
            m.client.close()
    finally:
        t.kill()
        t.remove()


if len(sys.argv) > 2 and sys.argv[1] == 'ping':
    ping_all_the_time(int(sys.argv[2]))
else:
    main()
    goals.finish()
