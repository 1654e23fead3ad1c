#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A member who streams a file or has raised its priority goes first at its seeder, and stops
nobody else. Shares are counted in bytes."""
import threading

import linklib
import streamlib
from clientlib import Lab, check, run, wait_for
from limitlib import M, begin, share, totals
from peerlib import EXTENDED, Ended, Peer, Pems

URGENT = b'\1d5:queuei0e4:ratei0e5:slotsi0e6:urgenti1ee'


def next_shares(takers):
    """Each download's part of the next MiB that the takers receive, by "taker:file"."""
    before = totals(takers)

    def grown():
        got = {key: total - before[key] for key, total in totals(takers).items()}
        return got if sum(got.values()) >= M else None
    got = wait_for(grown, 'another MiB')
    print(got)
    return {key: size / sum(got.values()) for key, size in got.items()}


def expect(takers, key, least, most, what):
    check(wait_for(lambda: least < next_shares(takers)[key] < most, what), what)


def priority_and_player(bob, carol):
    takers = bob, carol
    bob.do('priority lab a 2')
    expect(takers, 'bob:a', 0.65, 0.85, 'a raised priority gets three quarters')
    bob.do('priority lab a 1')
    expect(takers, 'bob:a', 0.2, 0.45, 'and an equal share once it is normal again')
    with streamlib.request(bob.do('link lab a --local')['url']):
        expect(takers, 'bob:a', 0.65, 0.85, 'a player gets three quarters')
    expect(takers, 'bob:a', 0.2, 0.45, 'until it is closed')


def liar(alice, carol):
    """Claims urgency and keeps many requests waiting. First it reads, then it does not."""
    alice.do('export_member lab ' + alice.lab.path('pems'))
    name = alice.transfer('a')['hash'][:40]
    peer = Peer(int(alice.do('whoami')['listen_port']), Pems(alice.lab.path('pems')), name)
    peer.greet(bytes.fromhex(name))
    peer.ready()
    peer.put(EXTENDED, URGENT)
    for _ in range(500):
        peer.request(0, 0)
    enough = threading.Event()

    def read():
        try:
            while not enough.is_set():
                peer.next()
                peer.request(0, 0)
        except Ended:
            pass
    reader = threading.Thread(target=read, daemon=True)
    reader.start()
    check(min(next_shares([carol]).values()) > 0, 'all downloads go on beside a greedy liar')
    check(peer.payload > M, 'who was served first')
    enough.set()
    reader.join()
    check(min(next_shares([carol]).values()) > 0, 'and beside one who stops reading')
    peer.close()


def beside_guest(bob, dave, linked, other):
    """The bytes that dave gets of `other` while bob's guest reads 2 MiB of `linked`."""
    dave.do('pause lab ' + linked)
    with linklib.begin(bob.do('link lab ' + linked)['url']) as guest:
        guest.read(M // 2)
        before = dave.transfer(other)['total_down']
        guest.read(2 * M)
        got = dave.transfer(other)['total_down'] - before
    print(got)
    return got


def passing_on(alice, bob, carol):
    """bob has much of a, and sends it on faster than alice sends the rest."""
    alice.do('limit up 16M')
    carol.do('pause')
    linklib.get(bob.do('link lab a --local')['url'], {'Range': 'bytes=0-%d' % (4 * M)})
    wait_for(lambda: bob.transfer('a')['have'] > 24 * M, 'a head start')
    alice.do('limit up 32K')
    bob.do('limit up 1M')
    bob.do('priority lab a 9')
    share(bob, 'own', 32 * M)
    dave = alice.lab.member('dave', 'lab', alice)
    begin(dave, 'a', 'own')
    expect([dave], 'dave:own', 0.35, 0.65, "a download's priority does not weigh its upload")
    wait_for(lambda: 'limit that alice has set' in dave.do('why lab a')['reason'], 'the source')
    print('ok: why names the only source, not the member who passes pieces on')
    bob.do('set link.address 127.0.0.1')
    check(beside_guest(bob, dave, 'a', 'own') > M, 'nor its upload to a guest')
    bob.do('priority lab own 9')
    dave.do('resume lab a')
    check(beside_guest(bob, dave, 'own', 'a') < M, "but a complete file's does")


def main():
    with Lab() as lab:
        alice = lab.member('alice', 'lab')
        bob, carol = (lab.member(name, 'lab', alice) for name in ('bob', 'carol'))
        for more, name in enumerate('abc'):  # equal files would come from the disk
            share(alice, name, 96 * M + more)
        alice.do('limit up 1M')
        begin(bob, 'a')
        begin(carol, 'b', 'c')
        priority_and_player(bob, carol)
        liar(alice, carol)
        passing_on(alice, bob, carol)


run(main)
