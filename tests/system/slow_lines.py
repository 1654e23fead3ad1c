#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A file crosses a home router and a slow, lossy line."""
import clientlib
import netlab
from clientlib import check, make_file, sha256

SIZE = 1 << 20


def main():
    with netlab.Net() as net:
        tracker = net.host('t')
        alice_at = net.host('alice', up=8000, delay=20, loss=1)
        home = net.router('home', delay=10)
        bob_at = net.host('bob', behind=home)
        with clientlib.Lab(tracker) as lab:
            alice = lab.member('alice', 'lab', host=alice_at)
            bob = lab.member('bob', 'lab', alice, host=bob_at)
            source = make_file(lab.path('data'), SIZE)
            alice.do('upload_file %s lab' % source)
            bob.do('download_file lab data')
            check(sha256(bob.home + '/data') == sha256(source),
                  'the file is there and the same')


clientlib.run(main)
