#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Time and bytes until a real p2ptui is a member of a large group.

    bench_newcomer.py [MEMBERS]
"""
import os
import socket
import sys
import threading
import time

sys.path.insert(0, os.path.join(os.path.dirname(__file__), '..', 'system/lib'))
import trackerlib
from clientlib import Lab, check, run
from trustlib import Person


class Meter:
    """Stands before the tracker and counts bytes, those of TLS included."""

    def __init__(self, port):
        self.door = socket.create_server(('127.0.0.1', 0))
        self.port = self.door.getsockname()[1]
        self.sent, self.received = [], []
        threading.Thread(target=self.accept, args=(port,), daemon=True).start()

    def accept(self, port):
        while True:
            near = self.door.accept()[0]
            far = socket.create_connection(('127.0.0.1', port))
            for way in (near, far, self.sent), (far, near, self.received):
                threading.Thread(target=self.carry, args=way, daemon=True).start()

    @staticmethod
    def carry(source, sink, sizes):
        try:
            sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while data := source.recv(1 << 16):
                sizes.append(len(data))
                sink.sendall(data)
            sink.shutdown(socket.SHUT_WR)
        except OSError:
            pass


def cpu_seconds(client):
    with open('/proc/%d/stat' % client.process.pid) as f:
        fields = f.read().rsplit(')', 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf('SC_CLK_TCK')


def fill(lab, members):
    """Each comes, and is given another role."""
    session = trackerlib.log_in(lab.tracker.port, 'owner', 'password of owner')
    history, key = session.history('big'), session.person.key
    for n in range(members - 1):
        person = Person('member%d' % n)
        history.add(key, person).sign(key, 'role', person.id, 'reader')
    session.again().bring(history, 1)
    return len(history.entries)


def measure(what, meter, client, line, cpu_before):
    began = time.monotonic()
    client.do(line)
    print('%-12s %5.2f s, %5.2f CPU s, %5d KiB received, %3d KiB sent' % (
        what, time.monotonic() - began, cpu_seconds(client) - cpu_before,
        sum(meter.received) >> 10, sum(meter.sent) >> 10))


def main():
    members = int(sys.argv[1]) if sys.argv[1:] else 1000
    with Lab() as lab:
        meter = Meter(lab.tracker.port)
        lab.tracker_options = lambda: ['-t', '127.0.0.1:%d' % meter.port]
        owner = lab.member('owner', 'big')
        print('%d members, %d entries' % (members, fill(lab, members)))
        line = owner.do('invite big')['line']
        owner.stop()
        maria = lab.client('maria')
        maria.do('create_user maria')
        del meter.sent[:], meter.received[:]
        measure('join', meter, maria, 'join ' + line, cpu_seconds(maria))
        maria.stop()
        del meter.sent[:], meter.received[:]
        maria.start()
        measure('next start', meter, maria, 'list_files big', 0)
        check(maria.do('list_my_groups')[0]['members'] == members + 1, 'she is in')


run(main)
