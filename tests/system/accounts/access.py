#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Who may see and do what: views of groups, decisions, the end of a login and
of a membership, strangers, and what was acknowledged before a kill -9."""
import os
import random
import re
import signal
import socket
import ssl
import subprocess
import time

import trackerlib
from clientlib import (DEADLINE, NO_TIMEOUTS, Failure, Lab, Staging, check, check_time, freeze,
                       make_file, run, wait_for)

KILLS = int(os.environ.get('P2P_TEST_KILLS', 50))
SIZE = 32 << 20


def roles(client):
    return {row['group']: row['role'] for row in client.do('list_groups')}


def views(alice, bob, carol, dave):
    """Each sees the groups with the own part in them."""
    alice.do('create_group club')
    check(roles(alice) == {'lab': 'owner', 'club': 'owner'}, 'the owner')
    check(roles(bob) == {'lab': 'member', 'club': 'none'}, 'a member')
    check(roles(carol) == {'lab': 'pending', 'club': 'none'}, 'who asked')
    check(roles(dave) == {'lab': 'none', 'club': 'none'}, 'a stranger')
    check([r['group'] for r in bob.do('list_my_groups')] == ['lab'],
          'my groups are not all groups')
    row = [r for r in alice.do('list_groups') if r['group'] == 'lab'][0]
    check(row['requests'] == 1 and row['members'] == 2, 'the owner sees requests')
    row = [r for r in dave.do('list_groups') if r['group'] == 'lab'][0]
    check(row['requests'] == 0, 'a stranger sees none')
    requests = alice.do('list_requests lab')
    check([r['user'] for r in requests] == ['carol'], 'the owner lists them')
    for client in (bob, carol, dave):
        client.refused('list_requests lab', 'not_authorised')
        client.refused('accept_request lab carol', 'not_authorised')
        client.refused('reject_request lab carol', 'not_authorised')
        client.refused('remove_member lab bob', 'not_authorised')
    for client in (carol, dave):
        client.refused('members lab', 'not_authorised')
        client.refused('list_files lab', 'not_authorised')
    for line in ('list_files lab', 'members lab', 'download_file lab x', 'history lab',
                 'list_requests lab'):
        check('waits for an answer' in carol.refused(line, 'not_authorised') and
              'join_group' in dave.refused(line, 'not_authorised'),
              '%s tells a request that waits from none' % line)
    print('ok: nobody else decides')


def rejection(alice, carol):
    """A reason, and a while until one may ask again."""
    alice.do("reject_request lab carol 'we do not know you'")
    wait_for(lambda: 'we do not know you' in carol.log(), 'the reason to arrive')
    check(alice.do('list_requests lab') == [], 'the request is closed')
    text = carol.refused('join_group lab', 'not_authorised')
    check(re.search(r'\d', text) is not None, 'asking again too early: ' + text)
    check(roles(carol)['lab'] == 'rejected', 'the role says so')


def logout(dave):
    dave.do('logout')
    dave.refused('list_groups', 'not_logged_in')
    dave.do('login dave')


def knock(port, sni, certificate=None):
    """Bytes that a peer server says to somebody with this certificate."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    if certificate is not None:
        context.load_cert_chain(*certificate)
    try:
        with socket.create_connection(('127.0.0.1', port), DEADLINE) as raw:
            with context.wrap_socket(raw, server_hostname=sni) as s:
                s.sendall(b'\x13BitTorrent protocol' + b'\0' * 8
                          + bytes.fromhex(sni) + b'-XX0000-000000000000')
                return s.recv(100)
    except (ssl.SSLError, ConnectionError):
        return b''


def strangers(lab, alice, bob, dave):
    """A non-member gets nothing, neither by asking nor by knocking."""
    dave.refused('download_file lab data.bin', 'not_authorised')
    dave.refused('download_file data.bin', 'not_found')
    dave.refused('export_member lab %s' % lab.path('dave-pem'), 'not_authorised')
    item = alice.do('list_files lab')[0]
    port = int(alice.do('whoami')['listen_port'])
    sni = item['hash'][:40]
    own = (lab.path('own.pem'), lab.path('own.key'))
    subprocess.run(['openssl', 'req', '-x509', '-newkey', 'ec', '-pkeyopt',
                    'ec_paramgen_curve:P-256', '-nodes', '-subj', '/CN=bob',
                    '-addext', 'subjectAltName=DNS:*,URI:p2p:user:0', '-keyout',
                    own[1], '-out', own[0]], check=True, capture_output=True)
    check(knock(port, sni) == b'', 'without a certificate there is not one byte')
    check(knock(port, sni, own) == b'', 'nor with one of its own making')
    check(knock(port, '00' * 20, own) == b'', 'nor for an item that is not there')
    bob.do('export_member lab %s' % lab.path('bob-pem'))
    pem = [lab.path('bob-pem', name) for name in ('cert.pem', 'key.pem')]
    check(os.stat(pem[1]).st_mode & 0o777 == 0o600, 'an exported key is private')
    check(knock(port, sni, pem)[:20] == b'\x13BitTorrent protocol',
          'a member is answered')


def removal(lab, alice, bob, erin):
    """A member who is removed in the middle of a transfer gets no more."""
    big = make_file(lab.path('big.bin'), SIZE, 7)
    alice.do('set_role lab erin admin')
    alice.do('share %s lab' % big)
    part = Staging(bob.home + '/big.bin')
    alice.do('limit up 256K')
    bob.send('download_file lab big.bin')
    wait_for(lambda: os.path.exists(part) and os.stat(part).st_blocks > 1024,
             'the transfer to run')
    freeze(alice.process)
    try:
        check(os.path.exists(part), 'the transfer is in the middle')
        begin = time.monotonic()
        erin.do('remove_member lab bob')
        reply = bob.answer()
        took = time.monotonic() - begin
    finally:
        os.kill(alice.process.pid, signal.SIGCONT)
    check(not reply['ok'] and reply['error']['code'] == 'not_authorised',
          'the transfer ends: %s' % reply['error']['message'])
    check_time(took, 2, 'from the removal to the end')
    check(bob.transfer('big.bin')['state'] == 'stopped', 'it is stopped, not lost')
    wait_for(lambda: alice.do('peers lab big.bin') == [], 'alice to drop bob')
    alice.do('limit up none')
    bob.refused('download_file lab big.bin', 'not_authorised')
    bob.do('whoami')  # the exit status is that of the last command
    bob.stop()
    bob.start()
    bob.refused('download_file lab big.bin', 'not_authorised')
    check(bob.transfer('big.bin')['rate_down'] == 0, 'also after a restart')
    # Taken back it goes on where it was.
    before = bob.transfer('big.bin')['have']
    bob.do('join_group lab')
    alice.do('accept_request lab bob')
    bob.do('download_file lab big.bin')
    row = bob.transfer('big.bin')
    check(row['state'] == 'sharing', 'taken back it is completed')
    check(before > 0 and row['total_down'] <= SIZE - before + row['piece_length'],
          'and only what was missing was loaded')


def leave(lab, alice, bob):
    """Leaving ends what runs."""
    bob.do('leave_group lab')
    check(bob.transfer('big.bin')['state'] != 'sharing', 'who left shares no more')
    bob.refused('list_files lab', 'not_authorised')
    alice.refused('leave_group lab', 'not_authorised')


def take_answers(client):
    """All complete answers of a client that is gone."""
    data = client.pending
    os.set_blocking(client.process.stdout.fileno(), True)
    while True:
        more = client.process.stdout.read(1 << 16)
        if not more:
            break
        data += more
    return [trackerlib.json.loads(line) for line in data.split(b'\n')[:-1]]


def kills(lab, alice, carol):
    """Fifty kills of a client in the middle of its writes: what it was told is
    done stays done."""
    worker = lab.client('worker')
    worker.do('create_user worker')
    dice = random.Random(4711)
    promised = {'create': [], 'join': [], 'accept': []}
    seen = 0
    for i in range(KILLS):
        commands = [('create', 'create_group made%d' % i)]
        if i % 2 == 0:  # a user may only have so many open requests
            alice.do('create_group open%d' % i)
            commands.append(('join', 'join_group open%d' % i))
        if i > 0 and roles(carol).get('made%d' % (i - 1)) == 'pending':
            commands.insert(1, ('accept', 'accept_request made%d carol' % (i - 1)))
        for _, line in commands:
            worker.send(line)
        before = []
        for _ in range(i % (len(commands) + 1)):
            before.append(worker.answer())
        end = time.monotonic() + dice.random() * 0.02
        while time.monotonic() < end:
            pass
        worker.kill()
        for (kind, line), reply in zip(commands, before + take_answers(worker)):
            if not reply['ok']:
                raise Failure('%s: %s' % (line, reply))
            promised[kind].append(line.split()[1])
            seen += 1
        worker.start()
        if 'made%d' % i in roles(carol):
            carol.do('join_group made%d' % i)
    print('%d answers before %d kills' % (seen, KILLS))
    check(seen > 0, 'some commands were acknowledged')
    mine, carols = roles(worker), roles(carol)
    check(worker.do('whoami')['user'] == 'worker', 'the login survived every kill')
    for group in promised['create']:
        if mine.get(group) != 'owner':
            raise Failure('%s was created and is gone' % group)
    for group in promised['join']:
        if mine.get(group) != 'pending':
            raise Failure('the request for %s is gone' % group)
    for group in promised['accept']:
        if carols.get(group) != 'member':
            raise Failure('carol was let into %s and is not' % group)
    print('ok: nothing that was acknowledged is lost: %s'
          % {k: len(v) for k, v in promised.items()})


def main():
    with Lab() as lab:
        alice = lab.member('alice', 'lab')
        bob = lab.member('bob', 'lab', alice, NO_TIMEOUTS)
        carol = lab.client('carol')
        carol.do('create_user carol')
        carol.do('join_group lab')
        dave = lab.client('dave')
        dave.do('create_user dave')
        views(alice, bob, carol, dave)
        alice.do('share %s lab' % make_file(lab.path('data.bin'), 1000000))
        bob.do('download_file lab data.bin')
        rejection(alice, carol)
        logout(dave)
        strangers(lab, alice, bob, dave)
        erin = lab.member('erin', 'lab', alice)
        removal(lab, alice, bob, erin)
        leave(lab, alice, bob)
        kills(lab, alice, carol)
        for client in lab.clients:
            client.do('whoami')  # the exit status is that of the last command


run(main)
