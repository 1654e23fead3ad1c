#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A file crosses a home router and a slow, lossy line. A giver whose line is
full says so, though all that it owes waits in its router."""
import clientlib
import netlab
from clientlib import check, make_file, sha256, wait_for
from limitlib import M, begin, share

SIZE = 1 << 20


def watch(giver, observer):
    """The giver's load, as one sees it who takes next to nothing of another file."""
    name = 'by-' + giver.name
    share(giver, name, 2 * M)
    begin(observer, name)
    return lambda: max([row['load'] for row in observer.do('peers lab ' + name)], default=-1)


def jam(alice, alice_at, bob, observer):
    alice.do('set net.yield off')
    load = watch(alice, observer)
    alice_at.cable(up=1000, loss=0, queue=1024)
    # Unlike BBR, this one fills a router's queue.
    alice_at.ip('route', 'replace', '11.78.0.0/24', 'dev', 'eth0', 'congctl', 'reno')
    share(alice, 'big', 64 * M)
    begin(bob, 'big')

    def jammed():
        return [row for row in bob.do('peers lab big') if (row['rtt_ms'] or 0) > 1200]
    row, = wait_for(jammed, "the router's queue to fill")
    wait_for(lambda: load() >= 25, 'a full line to be a load')
    check(row['load'] < 25, "one's own requests are none: %d %%" % row['load'])


def after_a_fast_taker(net, lab, owner, observer):
    host = net.host('giver')
    giver = lab.member('giver', 'lab', owner, host=host)
    fast, late = (lab.member(name, 'lab', owner, host=net.host(name))
                  for name in ('fast', 'late'))
    share(giver, 'film', 32 * M)
    fast.do('download_file lab film')
    fast.stop()
    load = watch(giver, observer)
    host.cable(up=4000)
    begin(late, 'film')
    wait_for(lambda: late.transfer('film')['total_down'] > 4 * M, 'the line to be known')
    wait_for(lambda: load() >= 30, 'load')
    check(late.transfer('film')['total_down'] < 10 * M,
          'what a giver once could does not hide that its line is full')
    late.stop()


def trickle(net, lab, owner, observer):
    """A block takes so long that the giver's rate reads 0 before the next."""
    host = net.host('modem')
    giver = lab.member('modem', 'lab', owner, host=host)
    taker = lab.member('patient', 'lab', owner, host=net.host('patient'))
    share(giver, 'song', 4 * M)
    load = watch(giver, observer)
    wait_for(lambda: load() == 0, 'an idle giver')
    host.cable(up=32, queue=1024)
    begin(taker, 'song')
    wait_for(lambda: load() >= 50, 'a load')
    loads = set()

    def six_blocks():
        loads.add(load())
        return taker.transfer('song')['total_down'] >= 6 << 14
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
            observer = lab.member('observer', 'lab', alice, host=net.host('observer'))
            observer.do('limit down 1K')
            after_a_fast_taker(net, lab, alice, observer)
            trickle(net, lab, alice, observer)
            jam(alice, alice_at, bob, observer)


clientlib.run(main)
