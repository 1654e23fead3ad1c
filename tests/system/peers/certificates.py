#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The certificates for programs like libtorrent: who signs them and when, what
they tell a stranger, and that they last."""
import os
import ssl
import subprocess

from clientlib import Lab, check, make_file, run, wait_for
from data_plane_access import exported
from peerlib import Peer, context
from trackerlib import log_in
from trustlib import Key, Person, pem

DAY = 86400


def openssl(*words):
    return subprocess.run(('openssl',) + words, capture_output=True).returncode == 0


def is_signed(client):
    pems = exported(client, 'club', client.lab.path('pems'))
    context(pems)  # the key belongs to it
    return openssl('verify', '-CAfile', pems.root, pems.cert)


def shows_signed(client, item):
    """As a stranger sees it who knows the hash of an item."""
    wait_for(lambda: (client.transfer('data') or {}).get('state') == 'sharing',
             client.name + ' to share')
    peer = Peer(int(client.do('whoami')['listen_port']), None, item['hash'][:40])
    shown = peer.sock.getpeercert(True)
    peer.close()
    assert b'club' not in shown and client.name.encode() not in shown
    with open(client.lab.path('shown'), 'w') as f:
        f.write(ssl.DER_cert_to_PEM_cert(shown))
    return openssl('verify', '-CAfile', client.lab.path('pems', 'root.pem'), f.name)


def refusals(creator, other):
    key = str(other.person.key)
    for who, word, certificates in (
            (other, 'not_authorised', {key: 'x'}),
            (creator, 'invalid', {key: 'x' * 1025}),
            (creator, 'invalid', {'no key': 'x'}),
            (creator, 'invalid', {str(Key()): 'x' for _ in range(17)})):
        check(who.refused_write('group.certify', group='club',
                                certificates=certificates) == word, 'refused: ' + word)


def main():
    os.environ['P2PTUI_NEW_PASSWORD'] = 'the second password of anna'
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bert = lab.member('bert', 'club', anna)
        check(is_signed(anna) and is_signed(bert), 'the creator signs whom she lets in')
        lasts = [openssl('x509', '-in', lab.path('pems', 'cert.pem'), '-checkend',
                         str(days * DAY)) for days in (29, 31)]
        check(lasts == [True, False], 'for 30 days')
        anna.do('set_role club bert admin')
        item = bert.do('upload_file %s club' % make_file(lab.path('data'), 9999))[0]
        anna.stop()

        carl, dora = (lab.member(name, 'club', bert) for name in ('carl', 'dora'))
        carl.do('download_file club data')
        check(not shows_signed(carl, item) and not is_signed(carl),
              'who comes while she is away loads without one')
        creator, member = (log_in(lab.tracker.port, name, 'password of ' + name)
                           for name in ('anna', 'dora'))
        refusals(creator, member)
        false = pem(member.person.key.certificate())
        creator.write('group.certify', group='club',
                      certificates={str(member.person.key): false})
        with open(exported(dora, 'club', lab.path('pems')).cert) as f:
            check(f.read() != false, 'what the root has not signed is not taken')
        for n in range(40):
            creator.add('club', Person('guest%d' % n))

        anna.start()
        wait_for(lambda: shows_signed(carl, item), 'carl to get his by himself')
        wait_for(lambda: creator.call('group.certificate', group='club')['due'] == [],
                 'all 40 others to be signed')
        anna.do('passwd')
        check(is_signed(anna), 'she has the root after a new password, too')
        anna.stop()
        lab.tracker.kill()
        carl.stop()
        carl.start()
        check(shows_signed(carl, item), 'a member keeps his')
        lab.tracker.start()
        check(member.again().call('group.certificate', group='club') ==
              {'certificate': false}, 'the tracker keeps them')


run(main)
