#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Homes as they are: side by side, behind the NAT of a carrier, and with routers
that open a port. Only IPv4, and until the end nobody relays: so whatever arrives
has come directly."""
import os

import clientlib
import netlab
from clientlib import Lab, check, make_file, sha256, wait_for

SIZE = 1 << 20
ASK = ['--set', 'net.router=on']


def member(lab, name, router, options=()):
    host = lab.host.net.host(name, behind=router)
    host.ip('-6', 'addr', 'flush', 'dev', 'eth0')
    client = lab.member(name, 'lab', lab.clients[0] if lab.clients else None, options, host)
    client.host = host
    return client


def share(client, name):
    path = make_file(os.path.join(client.home, name), SIZE, seed=name)
    client.do('upload_file %s lab' % path)
    return path


def give(giver, taker):
    name = '%s-%s' % (giver.name, taker.name)
    path = share(giver, name)
    taker.do('download_file lab ' + name, seconds=60)
    return sha256(os.path.join(taker.home, name)) == sha256(path)


def be_open(client):
    share(client, client.name)
    wait_for(lambda: 'this computer is open' in client.log(), client.name + ' to be called')


def sent(host, device):
    return int(host.run('cat', '/sys/class/net/%s/statistics/tx_bytes' % device))


def homes(net, lab):
    home = net.router('home')
    alice, bob = member(lab, 'alice', home), member(lab, 'bob', home)
    check(give(alice, bob) and sent(home, 'wan0') < SIZE // 2, 'one home: it stays in the house')
    carol = member(lab, 'carol', net.router('flat'))
    check(give(alice, carol) and give(bob, carol) and give(carol, bob),
          'two homes: both ways, and from both behind one router')
    return carol


def opened_ports(net, lab):
    """Without such a port no two of these routers let their computers meet."""
    far = member(lab, 'far', net.router('rfar', 'symmetric'))
    for name, switches in ('upnp', {'pmp': 'no'}), ('pmp', {'upnp': 'no'}):
        router = net.router('r' + name, 'symmetric')
        router.open_ports(lab.dir, **switches)
        one = member(lab, name, router, ASK)
        be_open(one)
        check(router.passed_on() and give(one, far), name + ': who has a port gives')
        check(give(far, one), name + ': and gets')


def carrier(net, lab, outsider):
    provider = net.router('carrier', block='100.64')
    dave, erin = (member(lab, name, net.router('r' + name, behind=provider))
                  for name in ('dave', 'erin'))
    check(give(dave, outsider) and give(outsider, dave), 'a carrier NAT: out and in')
    relay = member(lab, 'relay', None, ['--set', 'net.relay=10240'])
    be_open(relay)
    check(give(dave, erin) and sent(relay.host, 'eth0') > SIZE,
          'two of its customers: through a member')


def main():
    os.environ['P2P_TRACE'] = 'reach'
    with netlab.Net() as net, Lab(net.host('t')) as lab:
        outsider = homes(net, lab)
        if netlab.MINIUPNPD:
            opened_ports(net, lab)
        else:
            print('left out: miniupnpd is not installed')
        carrier(net, lab, outsider)


clientlib.run(main)
