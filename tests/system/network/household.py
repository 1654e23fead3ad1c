#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An upload holds back on a full line, both sides are told, and the meter shows how much of a
line or limit is in use. bench_line.py measures the delays."""
import clientlib
import netlab
from clientlib import check, wait_for
from limitlib import M, begin, share


def main():
    with netlab.Net() as net, clientlib.Lab(net.host('t')) as lab:
        home = net.host('alice').without_ipv6()
        # Unlike BBR, this one fills a router's queue.
        home.use_congestion('reno')
        alice = lab.member('alice', 'lab', host=home)
        bob = lab.member('bob', 'lab', alice, host=net.host('bob'))
        share(alice, 'film', 64 * M)
        home.cable(up=4000, queue=1024, delay=5)
        begin(bob, 'film')

        def seen(client, field):
            return max([row[field] for row in client.do('peers lab film')], default=-1)

        def expect_use(percent, what):
            check(wait_for(lambda: abs(seen(bob, 'use') - percent) <= 15
                           and seen(bob, 'use') >= 0, what), what)

        for client, cause in (alice, 'own_yield'), (bob, 'their_yield'):
            check(wait_for(lambda: client.do('why lab film')['cause'] == cause, cause), cause)
        check(wait_for(lambda: bob.transfer('film')['total_down'] > 3 * M
                       and seen(alice, 'rtt_ms') < 100, 'a short queue'), 'the queue is short')
        expect_use(100, 'a full line')
        check(seen(bob, 'load') < 25, 'on which nobody else waits')
        bob.do('limit down 230K')
        expect_use(50, 'half of the line')
        bob.do('limit down 1K')
        expect_use(0, 'an idle line')
        alice.do('limit up 200K')
        bob.do('limit down none')
        expect_use(100, 'a limit')

        alice.do('limit up none')
        alice.do('set net.yield off')
        check(wait_for(lambda: seen(alice, 'rtt_ms') > 400, 'a long queue'),
              'with net.yield off the queue fills')
        check(alice.do('why lab film')['cause'] == 'none', 'and nothing holds back')
        expect_use(100, 'a full line again')
        bob.kill()


clientlib.run(main)
