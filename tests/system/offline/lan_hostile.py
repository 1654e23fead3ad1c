#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Bad neighbours, played from what p2p-protocol(7) says: Eve is a member, Mallory
was one. Their computer has a second address, which stands for a third machine."""
import os
import select
import socket
import ssl
import struct
import time

import clientlib
import netlab
import trustlib
from clientlib import DEADLINE, Lab, check, make_file, wait_for
from talklib import Talk, key_of, proof
from trustlib import Key

ON = ['--set', 'lan.discovery=on']
GROUP = ('239.192.112.50', 26667)
FLOOD = 30000  # datagrams


def tag(sender, reader, head, host):
    return proof(sender, reader, b'p2p beacon 1', head + ('%s %s' % (sender, host)).encode())[:8]


def tags(answer):
    return {answer[i:i + 8] for i in range(32, len(answer), 8)}


def forge(sender, reader, nonce, host, port):
    head = struct.pack('>BBH', 1, 1, port) + nonce + os.urandom(16)
    return head + b''.join(sorted([tag(sender, reader, head, host)] +
                                  [os.urandom(8) for _ in range(127)]))


def mouth(host):
    """Sends to the group from any address."""
    s = socket.socket(type=socket.SOCK_DGRAM)
    s.setsockopt(socket.SOL_IP, socket.IP_TRANSPARENT, 1)
    s.setsockopt(socket.SOL_IP, socket.IP_MULTICAST_LOOP, 0)
    s.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, b'eth0')
    s.bind((host, 0))
    return s


def ear():
    s = socket.socket(type=socket.SOCK_DGRAM)
    s.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    s.setsockopt(socket.SOL_SOCKET, 33, 16 << 20)  # SO_RCVBUFFORCE
    s.bind(GROUP)
    s.setsockopt(socket.SOL_IP, socket.IP_ADD_MEMBERSHIP, socket.inet_aton(GROUP[0]) + bytes(4))
    return s


def heard(s, seconds=0):
    while select.select([s], [], [], seconds)[0]:
        yield s.recv(2000)


def call(host, nonce):
    """The answer to a call, which is repeated as datagrams have to be."""
    def once():
        mouth(host).sendto(b'\1\0\0\0' + nonce, GROUP)
        return next((d for d in heard(s, 0.5) if d[4:16] == nonce), None)
    with ear() as s:
        return wait_for(once, 'an answer')


def dial(host, own, other, seen=None):
    return Talk(socket.create_connection((host, GROUP[1]), DEADLINE), own, other, seen)


def strangers(there, here, alice, eve, mallory):
    nonce = os.urandom(12)
    first, second = call(here, nonce), call(here, nonce)
    check(tag(alice, eve, first[:32], there) in tags(first), 'a member knows who answers')
    check(tag(alice, mallory, first[:32], there) not in tags(first), 'a former one does not')
    check(len(tags(first) | tags(second)) == 256 and first[:4] == b'\1\1\x68\x2b',
          'a repeated call shows nothing twice, nor how many people she knows')
    talks = [dial(there, mallory, alice), dial(there, eve, alice, seen=Key())]
    check(all(t.answer == b'' for t in talks),
          'not a byte for a former member, or for who passes on a proof')
    check(len({str(alice)} | {t.shown for t in talks}) == 3 and
          b'alice' not in talks[0].certificate, 'each handshake shows a new key and no name')


def replays(client, here, third, alice, eve, mallory):
    trap, true = socket.create_server(('', 7001)), socket.create_server((here, 7002))
    other_host, victim = socket.create_server((third, 7002)), mouth(third)

    def once():
        with ear() as s:
            client.send('list_files lab')
            nonce = next(d for d in heard(s, DEADLINE) if len(d) == 16)[4:]
        good = forge(eve, alice, nonce, here, 7002)
        old = forge(eve, alice, os.urandom(12), here, 7001)
        for data in good, b'\1\0\0\0' + os.urandom(12):
            victim.sendto(data, GROUP)
        for data in (old, old[:4] + nonce + old[16:], old[:4] + good[4:],
                     forge(mallory, alice, nonce, here, 7001), good, good):
            mouth(here).sendto(data, GROUP)
        client.answer()
        return select.select([true], [], [], 0)[0]
    wait_for(once, 'the true answer to be followed')
    with true.accept()[0] as s:
        check(not select.select([trap, other_host, victim, true], [], [], 0)[0],
              'copies from elsewhere, of before or with another port lead nowhere')
        context, names = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER), []
        Key().show(context)
        context.sni_callback = lambda _, name, __: names.append(name)
        with context.wrap_socket(s, server_side=True) as tls:
            tls.sendall(tls.recv(100))
            check(names == [None] and tls.recv(100) == b'',
                  'who takes a call that was for another gets no name and no line')


def cpu_seconds(client):
    with open('/proc/%d/stat' % client.process.pid) as f:
        return sum(map(int, f.read().split()[13:15])) / os.sysconf('SC_CLK_TCK')


def flood(client, here):
    mouths = [mouth('%s.%d' % (here.rsplit('.', 1)[0], n)) for n in range(100, 250)]
    began, used = time.monotonic(), cpu_seconds(client)
    with ear() as s:
        client.send('list_files lab')
        nonce = next(d for d in heard(s, DEADLINE) if len(d) == 16)[4:]
        for i in range(FLOOD):
            mouths[i % 149].sendto(b'\1\0\0\0' + os.urandom(12) if i % 2 else
                                   b'\1\1\1\1' + nonce + bytes(1040), GROUP)
        client.answer()
        call(here, os.urandom(12))
        answers = sum(len(d) > 16 for d in heard(s))
    seconds, used = time.monotonic() - began, cpu_seconds(client) - used
    check(answers <= 80 + 10 * seconds and used < 0.25 * seconds,
          '%d datagrams: %d answers, %.2f s of CPU in %.1f s' % (FLOOD, answers, used, seconds))


def member(client, there, alice, eve, mallory, hidden):
    talk = dial(there, eve, alice)
    check(talk.is_proven, 'a member gets a proof')
    talk.send(method='lan.hello', params={'id': 'f' * 16, 'port': 7003, 'ping_ms': 290000})
    head = talk.until('lan.history')['params']
    talk.send(method='lan.history', params=dict(head, group=hidden['group']))
    talk.send(method='lan.history', params=dict(head, group=hidden['group'], **{'from': 0}))
    talk.send(method='lan.history', params=head)
    row, = talk.until('lan.items')['params']['items']
    _, group, _, _, digest, _, serial, _ = row['listing'].splitlines()
    check(talk.ask('item.get', hash=hidden['hash']) is None and
          hidden['group'].encode() not in talk.said, 'she hears nothing of another group')
    talk.send(method='lan.gone', params={'hash': digest, 'serial': int(serial)})
    manifest = talk.ask('item.get_part', hash=digest, part=0)
    check(manifest, "and cannot withdraw another's file")
    check(not any(talk.ask('item.get_part', hash=digest, part=n) for n in (-1, 1, 1 << 44)),
          'nor read beside a manifest')

    def offer(name, key, signer=None):
        text = trustlib.lines('p2p item 1', group, 'e' * 32, name, trustlib.sha256(name), 1, 1, 1)
        talk.send(method='lan.items', params={'items': [
            dict(row, listing=text, signer=str(signer or key), signature=key.sign(text))]})
    offer('former', mallory)
    offer('swapped', eve)
    talk.ask('item.get')
    check({r['name'] for r in client.do('list_files lab')} == {'lab.bin', 'swapped'},
          'what a former member signed is not listed')
    client.send('download_file lab swapped')
    talk.send(id=talk.until('item.get')['id'], result={'parts': 1})
    talk.send(id=talk.until('item.get_part')['id'], result=manifest)
    check('does not match' in client.answer()['error']['message'], 'a false manifest is refused')
    offer('forged', eve, alice)
    check(talk.until('the end') is None, 'a false signature ends the talk')


def main():
    with netlab.Net() as net, Lab(net.host('t')) as lab:
        home = net.router('home')
        there, here = (net.host(name, behind=home) for name in 'ae')
        third = here.address + '0'
        here.ip('addr', 'add', third + '/24', 'dev', 'eth0')
        client = lab.member('alice', 'lab', options=ON, host=there)
        others = [lab.member(name, 'lab', client, host=here) for name in ('eve', 'mallory')]
        keys = [key_of(one) for one in [client] + others]
        client.do('create_group other')
        for group in 'lab', 'other':
            client.do('upload_file %s %s' % (make_file(lab.path(group + '.bin'), 100), group))
        hidden = {'hash': client.do('list_files other')[0]['hash'],
                  'group': client.do('list_groups')[1]['key'][:32]}
        client.do('remove_member lab mallory')
        for group in 'lab', 'other':  # nothing is under way when the tracker goes
            client.do('list_files ' + group)
        lab.tracker.kill()
        wait_for(lambda: 'lost' in client.log(), 'Alice to miss it')
        here.enter()
        strangers(there.address, here.address, *keys)
        replays(client, here.address, third, *keys)
        flood(client, here.address)
        member(client, there.address, *keys, hidden)
        client.do('list')  # the last command makes the exit status


clientlib.run(main)
