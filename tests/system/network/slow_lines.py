#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A file crosses a home router and a slow, lossy line. A giver whose line is
full says so, though all that it owes waits in its router."""
import clientlib
import netlab
from clientlib import check, make_file, sha256, wait_for
from limitlib import M, begin, share

SIZE = 1 << 20


def jam(alice, alice_at, bob):
    alice_at.cable(up=1000, loss=0, queue=1024)
    # Unlike BBR, this one fills a router's queue.
    alice_at.ip('route', 'replace', '11.78.0.0/24', 'dev', 'eth0', 'congctl', 'reno')
    share(alice, 'big', 64 * M)
    begin(bob, 'big')

    def jammed():
        return [row for row in bob.do('peers lab big') if (row['rtt_ms'] or 0) > 1200]
    row, = wait_for(jammed, "the router's queue to fill")
    check(row['load'] >= 25, 'a full line is a load of %d %%' % row['load'])


def after_a_fast_taker(net, lab, owner):
    host = net.host('giver')
    giver = lab.member('giver', 'lab', owner, host=host)
    fast, late = (lab.member(name, 'lab', owner, host=net.host(name))
                  for name in ('fast', 'late'))
    share(giver, 'film', 32 * M)
    fast.do('download_file lab film')
    fast.stop()
    host.cable(up=4000)
    begin(late, 'film')
    wait_for(lambda: late.transfer('film')['total_down'] > 4 * M, 'the line to be known')
    wait_for(lambda: any(row['load'] >= 30 for row in late.do('peers lab film')), 'load')
    check(late.transfer('film')['total_down'] < 10 * M,
          'what a giver once could does not hide that its line is full')
    late.stop()


def trickle(net, lab, owner):
    """A block takes so long that the giver's rate reads 0 before the next."""
    host = net.host('modem')
    giver = lab.member('modem', 'lab', owner, host=host)
    taker = lab.member('patient', 'lab', owner, host=net.host('patient'))
    share(giver, 'song', 4 * M)
    host.cable(up=32, queue=1024)
    begin(taker, 'song')
    loads = set()

    def six_blocks():
        loads.update(row['load'] for row in taker.do('peers lab song')
                     if row['load'] >= 0)
        return loads and taker.transfer('song')['total_down'] >= 6 << 14
    wait_for(six_blocks, 'six blocks', 120)
    check(min(loads) >= 50, 'a very slow line is a load of %s %%' % sorted(loads))
    taker.stop()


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
            after_a_fast_taker(net, lab, alice)
            trickle(net, lab, alice)
            jam(alice, alice_at, bob)


clientlib.run(main)
