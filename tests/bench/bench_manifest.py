#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What an item of a million pieces costs: hashing, publishing and reading its
manifest. The file is sparse and takes no room."""
import os
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)),
                                '..', 'system/lib'))
from clientlib import Lab, run

SIZE = 16 << 30
LIMIT = 600


def cpu(process):
    """CPU seconds of a running process."""
    with open('/proc/%d/stat' % process.pid) as f:
        fields = f.read().rsplit(')', 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf('SC_CLK_TCK')


def memory(process):
    """The most memory that it had, MiB."""
    with open('/proc/%d/status' % process.pid) as f:
        for line in f:
            if line.startswith('VmHWM'):
                return int(line.split()[1]) // 1024
    return 0


def measure(what, lab, client, line):
    before = cpu(client.process), cpu(lab.tracker.process)
    began = time.monotonic()
    client.do(line, LIMIT)
    print('%-8s %6.1f s; CPU: client %5.2f s, tracker %5.2f s; memory: client '
          '%d MiB, tracker %d MiB'
          % (what, time.monotonic() - began, cpu(client.process) - before[0],
             cpu(lab.tracker.process) - before[1], memory(client.process),
             memory(lab.tracker.process)))


def main():
    with Lab() as lab:
        path = lab.path('vast')
        with open(path, 'wb') as f:
            f.truncate(SIZE)
        giver = lab.member('giver', 'club')
        taker = lab.member('taker', 'club', giver)
        measure('publish', lab, giver, 'upload_file %s club 16K' % path)
        measure('read', lab, taker, 'export club vast %s' % lab.path('torrent'))


run(main)
