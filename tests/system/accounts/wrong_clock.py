#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A member whose clock is hours or years off is told so, and can do everything."""
import os
import subprocess
import sys
import time

from clientlib import Lab, check, make_file, run, sha256

HERE = os.path.dirname(os.path.abspath(__file__))
HOUR = 3600


def with_clock(lab, name, library, seconds):
    """A client whose clock is wrong by so much."""
    os.environ.update(LD_PRELOAD=library, CLOCKSHIFT=str(seconds))
    try:
        return lab.client(name)
    finally:
        del os.environ['LD_PRELOAD'], os.environ['CLOCKSHIFT']


def main():
    with Lab() as lab:
        library = lab.path('clockshift.so')
        if subprocess.run([os.environ.get('CC', 'cc'), '-shared', '-fPIC', '-o',
                           library, os.path.join(HERE, '../../lib/clockshift.c'),
                           '-ldl']).returncode != 0:
            print('no compiler')
            sys.exit(77)
        alice = lab.member('alice', 'lab')
        path = make_file(lab.path('a.bin'), 100000)
        alice.do('upload_file %s lab' % path)
        for name, shift, said in (('bob', -3 * HOUR, '3 h behind'),
                                  ('carol', 100 * HOUR, '4 d 4 h ahead of'),
                                  ('dora', -30000 * HOUR, 'behind'),
                                  ('erin', 90000 * HOUR, 'ahead of')):
            member = with_clock(lab, name, library, shift)
            member.do('create_user ' + name)
            member.do('join_group lab')
            alice.do('accept_request lab ' + name)
            check("Set this computer's clock" in member.log() and
                  said + " the tracker's" in member.log(), name + ' is told')
            own = make_file(lab.path(name + '.bin'), 100000, name)
            member.do('download_file lab a.bin')
            member.do('upload_file %s lab' % own)
            alice.do('download_file lab %s.bin' % name)
            check(sha256(member.home + '/a.bin') == sha256(path) and
                  sha256('%s/%s.bin' % (alice.home, name)) == sha256(own),
                  'and loads and shares')
            member.do('passwd "password of %s" another-long-password' % name)
            last = member.do('history lab')[-1]
            check(last['act'] == 'card' and
                  abs(last['time'] - time.time()) < HOUR,
                  "the history has the tracker's time")


run(main)
