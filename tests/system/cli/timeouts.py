#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The settings for time-outs and disk threads reach the engine. Each wait here
outlasts the built-in one."""
import glob
import signal
import socket
import time

from clientlib import DEADLINE, Lab, check, freeze, run


def count_workers(member):
    count = 0
    for path in glob.glob('/proc/%d/task/*/comm' % member.process.pid):
        with open(path) as f:
            count += f.read().startswith('p2p-disk-')
    return count


def silent_caller(member):
    with open(member.state + '/port') as f:
        port = int(f.read().split()[-1])
    start = time.monotonic()
    with socket.create_connection(('127.0.0.1', port), DEADLINE) as s:
        while s.recv(100):
            pass
    took = time.monotonic() - start
    check(took > 14, 'a silent caller is let go after %.1f s' % took)


def main():
    with Lab() as lab:
        member = lab.member('mia', 'club', options=[
            '--set', 'timeout.connect=15', '--set', 'timeout.tracker=40',
            '--set', 'disk.threads=19'])
        check(count_workers(member) == 19 + 2, '19 workers, and two spare')
        start = time.monotonic()
        member.do('create_group last-heard')
        freeze(lab.tracker.process)
        member.send('join_group other')
        silent_caller(member)
        reply = member.answer()
        took = time.monotonic() - start
        lab.tracker.process.send_signal(signal.SIGCONT)
        check(not reply['ok'] and took > 34,
              'a silent tracker is given up after %.1f s: %s' % (took, reply))
        member.do('list')  # its last command gives the exit status


run(main)
