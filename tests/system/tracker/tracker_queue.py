#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Requests that wait for their turn are all answered, without further traffic."""
import os
import signal

from trackerlib import Tracker, check

SHORT_LINE = 4096  # CLIENT_SHORT_LINE: a longer one waits for its turn


def ping(number, padding=0):
    return b'{"jsonrpc":"2.0","id":%d,"method":"server.ping"%s}\n' % (number, b' ' * padding)


tracker = Tracker().start()
try:
    members = [tracker.member('member%d' % n) for n in range(8)]
    # The tracker finds all requests at once, and sends each first answer while
    # the second request is in the queue.
    tracker.process.send_signal(signal.SIGSTOP)
    os.waitid(os.P_PID, tracker.process.pid, os.WSTOPPED)
    for member in members:
        member.send_line(ping(100) + ping(101, SHORT_LINE))
    tracker.process.send_signal(signal.SIGCONT)
    for member in members:
        check('time' in member.answer(100) and 'time' in member.answer(101), 'both answers')
finally:
    tracker.kill()
    tracker.remove()
