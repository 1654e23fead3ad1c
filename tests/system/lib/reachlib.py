# SPDX-License-Identifier: MIT
"""Members of the group "lab" that speak "NAT TRAVERSAL" of
p2p-protocol(7) by hand."""
import hmac
import secrets
import select
import socket
import time

import evillib
import trackerlib
from clientlib import DEADLINE, wait_for
from trustlib import ec, expand


def token():
    return secrets.token_hex(16)


def prove(own, other, ticket, what):
    """`own` is a Key, `other` a public key in hex."""
    common = own.private.exchange(ec.ECDH(), ec.EllipticCurvePublicKey.from_encoded_point(
        ec.SECP256R1(), bytes.fromhex(other)))
    return hmac.digest(expand(common, 'p2p pair 1', 32),
                       ('p2p reach 1\0%s %s' % (ticket, what)).encode(), 'sha256')[:16].hex()


def knock_words(own, other, ticket, side, place):
    key = prove(own, other, ticket, 'key').encode()
    return hmac.digest(key, (side + '\0' + place).encode(), 'sha256')[:16].hex(), place


def call(port, *words):
    s = socket.create_connection(('127.0.0.1', port), DEADLINE)
    s.sendall(('p2p %s\n' % ' '.join(words)).encode())
    return s


def heard(s):
    """All until its end."""
    with s, s.makefile('rb') as f:
        try:
            return f.read()
        except ConnectionError:
            return b''


def key_of(lab, name):
    with evillib.database(lab.tracker.data) as db:
        return db.execute('SELECT key FROM users WHERE name = ?', [name]).fetchone()[0]


class Player:
    """Let in by `owner`, a real client; without one an outsider."""

    def __init__(self, lab, name, owner, port=2000, **place):
        self.lab, self.id = lab, secrets.token_hex(8)
        self.session = trackerlib.register(lab.tracker.port, name, host=lab.tracker.ip)
        self.key, self.user_id = self.session.person.key, self.session.person.id
        if owner is not None:
            self.session.join('lab')
            owner.do('accept_request lab ' + name)
        self.session.call('swarm.announce', id=self.id, port=port, items=[], **place)

    def wish(self, ticket):
        """What others send to ask for this one, which looks at no proof."""
        return dict(group='lab', user_id=self.user_id, id=self.id, ticket=ticket,
                    proof=token())

    def way(self, told, ticket, side):
        if 'pass' in told:
            return self.lab.tracker.port, 'relay', ticket, told['pass']
        peer = told['peer']
        return (int(peer['addresses'][0].split(':')[1]), 'relay', ticket,
                prove(self.key, key_of(self.lab, peer['user']), ticket, side))

    def relay_to(self, other, **more):
        """The arguments of call(), for both."""
        ticket = token()

        def offer():
            try:
                return self.session.call('reach.relay', **other.wish(ticket), **more)
            except trackerlib.Refused:
                return None
        return (self.way(wait_for(offer, 'a relay'), ticket, 'ask'),
                other.way(other.session.notice('reach.relay', ticket=ticket), ticket, 'give'))

    def link(self, other):
        a, b = (call(*way) for way in self.relay_to(other))
        a.sendall(b'!')
        assert b.recv(1) == b'!'
        return a, b


def pour(links, total):
    """Send on all links what they take, until `total` bytes have arrived.
    Returns the bytes of each, and the seconds."""
    got, data, began = {b: 0 for _, b in links}, bytearray(1 << 20), time.monotonic()
    while sum(got.values()) < total:
        readers, writers, _ = select.select(got, [a for a, _ in links], [], DEADLINE)
        assert readers or writers, 'the relay stands still'
        for a in writers:
            a.send(data)
        for b in readers:
            count = b.recv_into(data)
            assert count > 0, 'the relay has cut a link'
            got[b] += count
    return list(got.values()), time.monotonic() - began
