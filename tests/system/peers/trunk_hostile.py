#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A member who abuses the one connection for all items: to get into another
group, to stay after his removal, to seem near, and to make work for nothing."""
import itertools
import os
import socket
import struct
import subprocess

from clientlib import Lab, allow_inspection, check, make_file, run, wait_for
from data_plane_access import Door, port_of
from peerlib import (BLOCK, EXTENDED, HAVE_ALL, HAVE_NONE, INTERESTED, REQUEST,
                     UNCHOKE, Ended, Pems, context)
from reachlib import Player, call, key_of, prove, token
from trustlib import form

HELLO, OPEN, DATA, CLOSE = range(4)
LIMITED = b'\1d4:heldi100e5:limiti1e5:queuei0e4:ratei1000000000e5:slotsi1ee'


def frame(kind, number, body):
    return struct.pack('>II', kind << 24 | len(body), number) + body


def opening(number, item):
    return frame(OPEN, number, b'\x13BitTorrent protocol\0\0\0\0\0\x10\0\x04' +
                 bytes.fromhex(item['hash'][:40]) + os.urandom(20))


class Trunk:
    def __init__(self, door, **changes):
        tls = context(door.pems)
        tls.set_alpn_protocols(['trunk/1'])
        self.peer = door.open(tls=tls, **changes)
        self.peer.sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.peer.write(frame(HELLO, 0, os.urandom(20) + b'\0'))  # "direct"

    def next(self):
        word, number = struct.unpack('>II', self.peer.read(8))
        return word >> 24, number, self.peer.read(word & 0xffffff)

    def put(self, number, kind, body=b''):
        self.peer.write(frame(DATA, number, struct.pack('>IB', 1 + len(body), kind) + body))

    def gets(self, number, item):
        """Whether a channel for it is answered."""
        self.peer.write(opening(number, item))
        while True:
            kind, theirs, _ = self.next()
            if theirs == number:
                return kind == DATA


def pems_of(lab, player):
    pems = Pems(lab.dir)
    with open(pems.key, 'wb') as f:
        f.write(player.key.private.private_bytes(
            form.Encoding.PEM, form.PrivateFormat.PKCS8, form.NoEncryption()))
    subprocess.run(['openssl', 'req', '-x509', '-subj', '/CN=m', '-key', pems.key,
                    '-out', pems.cert], check=True)
    return pems


def share(client, name, size, group='lab'):
    path = make_file(client.lab.path(name), size)
    return client.do('upload_file %s %s' % (path, group))[0]


def seems_near(lab, bob, mallory, door, item):
    """The relay is on bob's computer; who is behind it may be anywhere."""
    peer, = mallory.session.call('swarm.locate', group='lab', hash=item['hash'],
                                 piece=0)['peers']
    ticket = token()
    told = mallory.session.call(
        'reach.relay', group='lab', user_id=peer['user_id'], id=peer['id'], ticket=ticket,
        proof=prove(mallory.key, key_of(lab, 'bob'), ticket, peer['id']))
    trunk = Trunk(door, raw=call(*mallory.way(told, ticket, 'ask')))
    check(trunk.gets(1, item), 'a member is served through a relay')
    row, = wait_for(lambda: bob.do('peers lab own'), 'him to be listed')
    check(row['way'] == 'relay', 'and cannot make it seem direct')
    trunk.put(1, EXTENDED, b'\0d1:md8:p2p_loadi1eee')
    trunk.put(1, HAVE_NONE)
    trunk.put(1, INTERESTED)
    for _ in range(200):
        trunk.put(1, REQUEST, struct.pack('>III', 0, 0, BLOCK))
    got = b''
    while b'5:limit' not in got and len(got) < 200 * BLOCK:
        got += trunk.next()[2]
    check(b'5:limit' in got, 'the limit that spares the LAN holds for him')
    trunk.peer.close()


def comes_and_goes(bob, door, item):
    """A channel costs him a hundred bytes and no handshake."""
    def written():
        with open('/proc/%d/io' % bob.process.pid) as f:
            return int(f.read().split('\nwrite_bytes:')[1].split()[0])
    trunk, before = Trunk(door), written()
    for number in range(1, 500):
        assert trunk.gets(number, item)
        trunk.put(number, HAVE_ALL)
        trunk.peer.write(frame(CLOSE, number, b'\0'))
    trunk.peer.close()
    grown = written() - before
    check(grown < 100 * 4096, 'who comes and goes makes few writes (%d bytes)' % grown)


def holds_back(alice, bob, door):
    """Three connections are asked for the only block, and blame a limit."""
    liars = []
    for _ in range(3):
        liar = door.open()
        liar.greet(door.info_hash)
        liar.put(EXTENDED, LIMITED)
        liar.put(HAVE_ALL)
        liar.put(UNCHOKE)
        liars.append(liar)
        liar.sock.settimeout(0.1)

        def talk():
            for one in liars:
                try:
                    one.write(bytes(4))
                except Ended:
                    pass

        def is_asked():
            talk()
            try:
                return liar.next()[0] == REQUEST
            except socket.timeout:
                return False
        wait_for(is_asked, 'a request')
    alice.start()
    wait_for(lambda: talk() or bob.has_answer(), 'the download')
    check(bob.answer()['ok'], 'who blames a speed limit cannot keep a block from others')


def wastes_limit(carol, door, item):
    """He lets himself be asked, which is paid for, and comes anew."""
    carol.do('limit down 1M')
    carol.send('download lab big')
    wait_for(lambda: Trunk(door).gets(1, item), 'the download to begin')
    trunk, numbers, mine = Trunk(door), itertools.count(1), set()
    trunk.peer.sock.settimeout(1)
    while not carol.has_answer():
        while len(mine) < 6:
            number = next(numbers)
            assert number < 1000, 'he has wasted more than ten times the file'
            mine.add(number)
            trunk.peer.write(opening(number, item))
            trunk.put(number, HAVE_ALL)
            trunk.put(number, UNCHOKE)
        try:
            _, number, body = trunk.next()
        except socket.timeout:
            continue
        if number in mine and struct.pack('>IB', 13, REQUEST) in body:
            mine.remove(number)
            trunk.peer.write(frame(CLOSE, number, b'\0'))
    check(carol.answer()['ok'], 'nobody takes all turns of a speed limit')


def is_cut(trunk):
    try:
        while True:
            trunk.next()
    except Ended:
        return True


def hoards(doors, item):
    """Whichever item they name first, they count together."""
    trunks = []
    for door in doors * 8:
        trunks.append(Trunk(door))
        trunks[-1].next()
    nothing = {'hash': '0' * 40}
    assert not trunks[0].gets(1, nothing)  # now the second is the most silent
    trunks.append(Trunk(doors[0]))
    check(trunks[-1].gets(1, item) and is_cut(trunks.pop(1)),
          'a 17th connection ends the most silent one')
    check(not any(trunk.gets(2, nothing) for trunk in trunks), 'and 16 still answer')
    for trunk in trunks:
        trunk.peer.close()


def main():
    allow_inspection()
    with Lab(options=['--relay', '10000000']) as lab:
        alice = lab.member('alice', 'lab')
        bob = lab.member('bob', 'lab', alice, options=[
            '--set', 'timeout.request=2', '--set', 'limit.lan=off', '--set', 'limit.up=16K'])
        mallory = Player(lab, 'mallory', alice)
        bob.do('create_group other')
        own, secret = share(bob, 'own', 4 * BLOCK), share(bob, 'secret', 10, 'other')
        small = share(alice, 'small', 1000)
        port, pems = port_of(alice, 'lab', 'own'), pems_of(lab, mallory)
        alice.stop()
        served, loading = Door(port, pems, own), Door(port, pems, small)
        seems_near(lab, bob, mallory, served, own)
        bob.send('download lab small')
        wait_for(lambda: Trunk(served).gets(1, small), 'the download to begin')
        comes_and_goes(bob, loading, small)
        hoards([served, loading], own)
        trunks = Trunk(served), Trunk(loading)
        for trunk in trunks:
            check(trunk.gets(1, own) and not trunk.gets(2, secret),
                  'a connection is for one group')
        holds_back(alice, bob, loading)
        carol = lab.member('carol', 'lab', alice)
        note, big = share(carol, 'note', 10), share(alice, 'big', 1 << 20)
        wastes_limit(carol, Door(port_of(alice, 'lab', 'note'), pems, note), big)
        alice.do('remove_member lab mallory')
        check(all(map(is_cut, trunks)), 'and ends with the membership')


if __name__ == '__main__':
    run(main)
