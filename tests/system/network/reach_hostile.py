#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Forged tickets, greedy pairs at a relay, and a tracker that introduces
strangers.  reach_third.py has one that lies about addresses, reach_relays.py
relays that misbehave, home_routers.py routers."""
import os
import select
import socket

import clientlib
import trackerlib
from clientlib import DEADLINE, Lab, allow_inspection, check, make_file, wait_for
from evillib import Evil
from reachlib import Player, call, heard, key_of, pour, prove, token

RATE = 2 << 20


def is_called(listener):
    return bool(select.select([listener], [], [], 0)[0])


def tickets(lab, bob, carol, eve):
    port, ticket = lab.tracker.port, token()

    def knock(side):
        return call(port, side, ticket, token(), '2000,0,-,-')
    forged = [knock('ask'), knock('give'), call(port, 'back', ticket), call(port, 'test', ticket)]
    check(not any(map(heard, forged)), 'a forged ticket tells nobody of anybody')
    check(eve.session.refused('reach.meet', **bob.wish(ticket)) == 'not_authorised' and
          bob.session.refused('reach.meet', **eve.wish(ticket)) == 'not_found',
          'only members meet')
    bob.session.call('reach.meet', **carol.wish(ticket))
    for _ in range(2):
        flood = trackerlib.Member(port, carol.session.person)
        for _ in range(550):
            flood.call('reach.meet', **bob.wish(token()))
    twins = [knock('ask') for _ in range(2)]
    second, = select.select(twins, [], [], DEADLINE)[0]
    twins.remove(second)
    check(heard(second) == b'', 'each side knocks once')
    ends = twins[0], knock('give')
    ports = [b'%d' % s.getsockname()[1] for s in ends]
    check([heard(s).split()[:3] for s in ends] ==
          [[b'go', b'127.0.0.1', p] for p in reversed(ports)],
          'and is told where the other knock came from, whatever others ask for')
    again = [knock(side) for side in ('ask', 'give')]
    check(not any(map(heard, again)), 'a ticket is good once')
    check(bob.session.refused('reach.relay', **carol.wish(token())),
          'nobody relays unasked')
    with socket.create_server(('127.0.0.1', 0)) as service:
        answer = bob.session.call('reach.test', ticket=ticket, port=service.getsockname()[1])
        bob.session.call('server.ping')
        check(answer == {} and not is_called(service),
              'a tracker calls nothing in its own network')


def strangers(lab, alice, bob, eve):
    alice.do('upload_file %s lab' % make_file(lab.path('plans'), 1000))
    key, group_id = key_of(lab, 'alice'), bob.session.history('lab').id
    evil = Evil(lab)
    third, honest = (socket.create_server(('127.0.0.1', 0)) for _ in range(2))
    honest.settimeout(DEADLINE)

    def push(to, who=bob, signer=bob, ticket=None, run=None, method='reach.relay',
             relay=bob):
        ticket = ticket or token()
        address = '%s:%d' % to.getsockname()
        evil.push('alice', method, group_id=group_id, user_id=who.user_id, ticket=ticket,
                  proof=prove(signer.key, key, ticket, run or own_run),
                  said_by='%s:%d' % third.getsockname(),
                  peer={'user_id': relay.user_id, 'addresses': [address]})
        return ticket

    def answered(ticket):
        s = honest.accept()[0]
        s.shutdown(socket.SHUT_WR)
        line, rest = heard(s).split(b'\n', 1)
        return len(rest) <= 7 and line.decode() == 'p2p relay %s %s' % (  # and an alert
            ticket, prove(bob.key, key, ticket, 'give'))

    try:
        evil.open()
        own_run = evil.hear('alice', 'swarm.announce')['id']
        used = push(honest)
        check(answered(used), 'a member who relays is called, and told only the ticket')
        for method in 'reach.meet', 'reach.relay':
            push(third, method=method, who=eve, signer=eve)
            push(third, method=method, signer=eve)
            push(third, method=method, run='0' * 16)
            push(third, method=method, ticket=used)
        push(third, relay=eve)
        push(third, method='reach.meet')  # she knocks at the tracker, nowhere else
        check(answered(push(honest)) and not is_called(third) and
              alice.log().count('a wish is ignored') == 8,
              'strangers, wrong proofs and repeated ones make her call nobody')
        for _ in range(200):
            push(honest)
        wait_for(lambda: alice.log().count('a wish is') == 212, 'all wishes')
        check(alice.log().count('a wish is followed') <= 36,
              'a member and the tracker together get a few calls only')
    finally:
        evil.close()


def check_equal_shares(links):
    """A pause of this process between two reads skews the counts once. Unfairness lasts."""
    totals = [0] * len(links)

    def are_equal():
        totals[:] = map(sum, zip(totals, pour(links, RATE)[0]))
        return max(totals) - min(totals) <= sum(totals) // 20
    check(any(are_equal() for _ in range(10)), 'four greedy pairs get the same: %s' % totals)


def relay(lab, alice, process):
    bob, *others = (Player(lab, 'user%d' % n, alice) for n in range(5))
    ask, give = bob.relay_to(others[0])
    for _ in range(70):  # these tickets do not push out his
        others[1].relay_to(others[2])
    check(heard(call(*ask[:3], token())) == b'', 'a relay takes no wrong proof')
    a, b = call(*ask), call(*give)
    data = os.urandom(50000)
    a.sendall(data)
    a.shutdown(socket.SHUT_WR)
    check(b.makefile('rb').read() == data, 'it carries bytes and their end')
    check(heard(call(*give)) == b'', 'a line that was overheard is worth nothing')
    b.sendall(b'back')
    b.close()
    check(heard(a) == b'back', 'the other direction outlives that')

    def files():
        return len(os.listdir('/proc/%d/fd' % process.pid))
    before = files()
    flood = [call(ask[0], 'relay', token(), token()) for _ in range(300)]
    wait_for(lambda: len(select.select(flood, [], [], 0)[0]) >= 300 - 64, 'refusals', 8)
    check(files() <= before + 70, 'forged tickets take few descriptors')
    links = [bob.link(other) for other in others]
    second = bob.link(others[-1])
    third = [call(*way) for way in bob.relay_to(others[-1])]
    check(not any(map(heard, third)), 'a pair has two links at most')
    got, seconds = pour(links, RATE)
    check(sum(got) <= RATE * (seconds + 0.15), 'the rate holds')
    check_equal_shares(links)  # now that all are under way
    spare = [second] + [bob.link(other) for other in others[:-1]]
    modest = others[0].link(others[1])  # a member's eight places were all taken
    pour([modest] + spare, RATE // 2)
    got, _ = pour([modest] + spare, RATE)
    check(got[0] > sum(got) * 0.4, 'who has many links leaves others a place, and half: %s' % got)
    for s in flood:
        s.close()


def removed(lab, alice):
    bob, carol, dave = (Player(lab, name, alice) for name in ('bob', 'carol', 'dave'))
    kept, *ended = bob.link(carol), bob.link(dave), dave.link(carol)
    alice.do('remove_member lab dave')
    check(not any(heard(a) for a, _ in ended), 'nothing is relayed for who was removed')
    kept[0].sendall(b'!')
    check(kept[1].recv(1) == b'!', 'the links of others stay')
    for s in kept:
        s.close()


def main():
    allow_inspection()
    os.environ['P2P_TRACE'] = 'reach'
    with Lab() as lab:
        alice = lab.member('alice', 'lab')
        bob, carol = Player(lab, 'bob', alice), Player(lab, 'carol', alice)
        eve = Player(lab, 'eve', None)
        tickets(lab, bob, carol, eve)
        strangers(lab, alice, bob, eve)
    with Lab(options=['--relay', str(RATE)]) as lab:
        alice = lab.member('alice', 'lab')
        removed(lab, alice)
        relay(lab, alice, lab.tracker.process)
    with Lab() as lab:
        alice = lab.member('alice', 'lab', options=['--set', 'net.relay=%d' % (RATE >> 10)])
        removed(lab, alice)
        relay(lab, alice, alice.process)


clientlib.run(main)
