#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The process p2p-meet: it outlasts a resolver's failure, writes the record that the manual
describes, is confined, returns after a kill, and lets nobody pose as the tracker."""
import ctypes
import hashlib
import os
import re
import signal
import socket
import ssl
import subprocess
import sys
from pathlib import Path

import meetlib
import netlab
from clientlib import BUILD, DEADLINE, HomeLab, check, make_file, run, skip_part, wait_for

try:
    from cryptography.hazmat.primitives import hashes, serialization
    from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
    from cryptography.hazmat.primitives.ciphers.aead import AESGCM
    from cryptography.hazmat.primitives.kdf.hkdf import HKDF
except ImportError:
    netlab.skip('python3-cryptography is not installed')

LANDLOCK_ABI = ctypes.CDLL(None).syscall(444, None, ctypes.c_size_t(0), 1)

READER = '''
import os, sys
import libtorrent as lt
own, first, key = sys.argv[1:]
node = lt.session({
    'listen_interfaces': own + ':6881', 'dht_bootstrap_nodes': first + ':6881',
    'enable_lsd': False, 'enable_upnp': False, 'enable_natpmp': False,
    'dht_ignore_dark_internet': False, 'alert_mask': lt.alert.category_t.dht_notification})
while True:
    node.dht_get_mutable_item(bytes.fromhex(key), '')
    node.wait_for_alert(1000)
    for alert in node.pop_alerts():
        if isinstance(alert, lt.dht_mutable_item_alert) and alert.seq > 0:
            print(alert.seq, alert.item['value'].hex(), flush=True)
            os._exit(0)
'''

# Joins its standard input to a tracker's port.
RELAY = '''
import select, socket, sys
caller = socket.socket(fileno=0)
caller.setblocking(True)
tracker = socket.create_connection(('127.0.0.1', int(sys.argv[1])))
while True:
    for one in select.select([caller, tracker], [], [])[0]:
        (tracker if one is caller else caller).sendall(one.recv(65536) or sys.exit())
'''


def hkdf(key, info):
    return HKDF(hashes.SHA256(), 32, None, info.encode()).derive(key)


def half_pin(founder):
    certificate = Path(founder.state, 'tracker/tracker.crt').read_text()
    return hashlib.sha256(ssl.PEM_cert_to_DER_cert(certificate)).digest()[:16]


def helper_in(home):
    return meetlib.process_in(home, 'p2p-meet')


def status_of(pid, field):
    status = Path('/proc/%d/status' % pid).read_text()
    return int(re.search(r'^%s:\t(\d+)' % field, status, re.M)[1])


def late_resolver(alice, dht):
    meetlib.found(alice)
    check(alice.do('host')['dht'] == 'dht_silent', 'without bootstrap nodes nothing is published')
    dht.replace_first_nodes()
    wait_for(lambda: alice.do('host')['dht'] == 'published', 'the first nodes to be resolved')
    return re.search(r'\w+\.dht\.invalid', meetlib.invite(alice))[0]


def read_by_libtorrent(alice, home, name, dht):
    """As p2p-protocol(7) says."""
    secret = hkdf(half_pin(alice) + name[:16].encode(), 'p2ptui meet secret')
    day = int(Path(alice.state, 'tracker/dht-name').stat().st_mtime) // 86400
    info = 'p2ptui meet address %d' % day
    key = Ed25519PrivateKey.from_private_bytes(hkdf(secret, info)).public_key().public_bytes(
        serialization.Encoding.Raw, serialization.PublicFormat.Raw)
    seq, value = dht.host.run(sys.executable, '-c', READER, dht.add_address(), dht.addresses[0],
                              key.hex(), timeout=DEADLINE).split()
    value = bytes.fromhex(value)
    record = AESGCM(hkdf(secret, 'p2ptui meet box')).decrypt(value[:12], value[12:], info.encode())
    check(int.from_bytes(record[:8], 'big') == int(seq) and
          socket.inet_ntoa(record[12:16]) == home.public and
          socket.inet_ntoa(record[36:40]) in dht.addresses,
          'libtorrent reads the address record: its time, the public address and a mailbox')


def confined(home):
    """It installs its two filters only after Landlock has succeeded."""
    if LANDLOCK_ABI < 1:
        return skip_part('this kernel has no Landlock')
    pid = helper_in(home)
    added = status_of(pid, 'Seccomp_filters') - status_of(status_of(pid, 'PPid'), 'Seccomp_filters')
    return check(added == 2, 'the helper of %s confines itself' % home.name)


def killed(home, alice, bob):
    pid, name = helper_in(home), home.name + '.bin'
    os.kill(pid, signal.SIGKILL)
    alice.do('upload_file %s lab' % make_file(os.path.join(alice.home, name), 10000, name))
    wait_for(lambda: bob.ask('download_file lab ' + name)['ok'], 'bob to get ' + name)
    check(helper_in(home) not in (None, pid), 'the killed helper of %s returns' % home.name)


def impostor(net, lab, dht, alice, name, bob):
    """Mallory has the line, publishes its name, and passes callers to her own tracker."""
    line, home = meetlib.invite(alice), net.home('mallory')
    alice.do('host stop')
    mallory = lab.client('mallory', ['--set', 'net.dht=off'], home)
    port = mallory.do('host start')['tracker'].split(':')[1]
    carol = lab.client('carol', dht.options, net.home('carol'))
    with subprocess.Popen(
            home.prefix + [os.path.abspath(BUILD + '/tests/lib/publish_tool'), dht.setting, name,
                           half_pin(alice).hex(), sys.executable, '-c', RELAY, port],
            stdout=subprocess.PIPE) as tool:
        try:
            check(tool.stdout.readline() == b'stored\n', 'a false record is stored')
            wait_for(lambda: bob.ask('list_groups').get('error', {}).get('code') == 'wrong_pin',
                     'the member to refuse the impostor')
            carol.refused('join %s carol' % line, 'wrong_pin')
            carol.do('list')  # its last command gives the exit status
            check('accounts: 0' in lab.operate(mallory, 'status').stdout,
                  'a member and a friend reach the impostor, and refuse her')
        finally:
            tool.kill()
    alice.do('host start')
    wait_for(lambda: bob.fresh('list_files lab')['ok'], 'the member to find the true tracker')


def main():
    with meetlib.Internet() as net, HomeLab() as lab:
        dht, homes = net.dht(), [net.home('alice'), net.home('bob')]
        alice = lab.client('alice', ['--set', 'net.dht=on'], homes[0])
        name = late_resolver(alice, dht)
        read_by_libtorrent(alice, homes[0], name, dht)
        bob = lab.client('bob', dht.options, homes[1])
        bob.do('join %s bob' % meetlib.invite(alice))
        for home in homes:
            confined(home)
            killed(home, alice, bob)
        impostor(net, lab, dht, alice, name, bob)


run(main)
