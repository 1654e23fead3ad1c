#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Blocks are compressed as p2p-protocol(7) says, and text crosses a slow link or a speed limit
in fewer bytes."""
import ctypes
import os
import random
import struct
import subprocess

from clientlib import Lab, check, run, sha256, skip_part
from costlib import enter_own_network, loopback_bytes
from patchlib import ZSTD
from peerlib import BLOCK, EXTENDED, PIECE, Peer, Pems

OUR_ID = 9  # of p2p_zstd


def table(size):
    rows = random.Random(size)
    return b''.join(b'%d,2026-03-01,station %d,no remarks\n' % (i, rows.randrange(40))
                    for i in range(size // 30))[:size]


def share(alice, name, data):
    with open(alice.lab.path(name), 'wb') as f:
        f.write(data)
    alice.do('share %s lab 64K' % f.name)
    return f.name


def answer_to(peer, begin, length):
    peer.request(0, begin, length)
    while True:
        kind, payload = peer.next()
        if kind == PIECE or (kind == EXTENDED and payload[0] == OUR_ID):
            return kind, payload


def expand(padded):
    """Returns the block and the padding."""
    size = ZSTD.ZSTD_findFrameCompressedSize(padded, ctypes.c_size_t(len(padded)))
    out = ctypes.create_string_buffer(BLOCK)
    length = ZSTD.ZSTD_decompress(out, ctypes.c_size_t(BLOCK), padded, ctypes.c_size_t(size))
    return out.raw[:length], padded[size:]


def messages(lab, alice, bob):
    data = table(2 * BLOCK) + random.Random(1).randbytes(BLOCK)
    share(alice, 'mixed', data)
    bob.do('export_member lab ' + lab.path('pems'))
    sni = alice.transfer('mixed')['hash'][:40]
    peer = Peer(int(alice.do('whoami')['listen_port']), Pems(lab.path('pems')), sni)
    peer.greet(bytes.fromhex(sni))
    peer.ready()
    check(answer_to(peer, 0, BLOCK)[0] == PIECE, 'a peer without the extension gets plain blocks')
    peer.put(EXTENDED, b'\0d1:md8:p2p_zstdi%deee' % OUR_ID)
    for begin, length in (0, BLOCK), (BLOCK, BLOCK), (BLOCK, 5000):
        kind, payload = answer_to(peer, begin, length)
        check(kind == EXTENDED and payload[1:9] == struct.pack('>II', 0, begin),
              'one that names it gets text compressed')
        block, padding = expand(payload[9:])
        check(block == data[begin:begin + length], 'each block expands by itself')
        check((5 + len(payload)) % 1024 == 0 and not any(padding), 'zeros fill its last KiB')
    check(answer_to(peer, 2 * BLOCK, BLOCK)[1][8:] == data[2 * BLOCK:], 'noise stays plain')
    check(answer_to(peer, 0, 1000)[1][8:] == data[:1000], 'and so does less than 1 KiB')
    peer.close()


def limited(alice, bob):
    """The link is idle, and the text takes several times the first credit."""
    for direction, client, size in ('up', alice, 7 << 20), ('down', bob, 8 << 20):
        path = share(alice, direction, table(size))
        client.do('limit %s 500K' % direction)
        before = loopback_bytes()
        bob.do('download lab ' + direction)
        sent = loopback_bytes() - before
        check(sha256(bob.home + '/' + direction) == sha256(path), 'the copy is right')
        check(sent < size / 2, 'text shrinks under limit %s: %d bytes' % (direction, sent))
        client.do('limit %s none' % direction)


def slow_link(alice, bob):
    """The text takes several times the first credit, and half of it follows noise."""
    text, noise = table(6 << 20), random.Random(2).randbytes(1 << 19)
    path = share(alice, 'dump', text + noise + text[::-1])
    shaping = 'tc qdisc add dev lo root tbf rate 8mbit burst 6000 latency 100ms'
    subprocess.check_call('ip link set lo mtu 1500'.split())
    if subprocess.call(shaping, shell=True) != 0:
        return skip_part('tc cannot slow down the loopback')
    before = loopback_bytes()
    bob.do('download lab dump')
    sent = loopback_bytes() - before
    check(sha256(bob.home + '/dump') == sha256(path), 'the copy is right')
    check(sent < os.path.getsize(path) / 2, 'it took less than half its size: %d bytes' % sent)
    check(bob.transfer('dump')['total_down'] == os.path.getsize(path), 'totals count file bytes')


def main():
    is_alone = enter_own_network()
    with Lab() as lab:
        alice = lab.member('alice', 'lab')
        bob = lab.member('bob', 'lab', alice)
        messages(lab, alice, bob)
        if is_alone:
            limited(alice, bob)
            slow_link(alice, bob)
        else:
            skip_part('a slow link needs a network namespace')


run(main)
