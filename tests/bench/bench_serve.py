#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Many small files: serving them, listing them, starting again, signing anew.

    bench_serve.py [FILES]
"""
import os
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)),
                                '..', 'system/lib'))
from clientlib import Lab, check, make_file, run, wait_for

COUNT = int(sys.argv[1]) if len(sys.argv) > 1 else 10000


def cpu(one):
    with open('/proc/%d/stat' % one.process.pid) as f:
        fields = f.read().rsplit(')', 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf('SC_CLK_TCK')


def measure(what, client, line):
    tracker = client.lab.tracker
    before = time.monotonic(), cpu(client), cpu(tracker)
    result = client.do(line, 1800)
    took = time.monotonic() - before[0]
    print('%-12s %6.1f s, %6.0f files/s; CPU: client %.1f s, tracker %.1f s'
          % (what, took, COUNT / took, cpu(client) - before[1],
             cpu(tracker) - before[2]), flush=True)
    return result


def main():
    os.environ['P2PTUI_NEW_PASSWORD'] = 'another password of anna'
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        os.mkdir(lab.path('top'))
        for i in range(COUNT):
            make_file(lab.path('top', 'file-%05d' % i), 1000, i)
        serve = 'serve %s club' % lab.path('top')
        check(int(measure('serve', anna, serve)['files']) == COUNT, 'served')
        wait_for(lambda: 'anna shared' in bob.log(), 'the notice')
        print('notices to another member: %d' % bob.log().count('anna shared'))
        bob.stop()
        bob.start()
        check(len(measure('first list', bob, 'list_files club')) == COUNT,
              'listed')
        measure('next list', bob, 'list_files club')
        anna.stop()
        anna.start()
        measure('start again', anna, serve)
        measure('new password', anna, 'passwd')
        check(len(bob.do('list_files club')) == COUNT, 'signed anew')


run(main)
