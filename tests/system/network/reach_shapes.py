#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Homes as they are: side by side, behind the NAT of a carrier, and with routers
that open a port. Only IPv4 unless it says so, and until the end nobody relays: so
whatever arrives has come directly."""
import os

import clientlib
import netlab
from clientlib import Lab, check, make_file, sha256, wait_for

SIZE = 1 << 20
ASK = ['--set', 'net.router=on']


def member(lab, name, router, options=(), ipv6=False):
    host = lab.host.net.host(name, behind=router)
    if not ipv6:
        host.without_ipv6()
    client = lab.member(name, 'lab', lab.clients[0] if lab.clients else None, options, host)
    client.host = host
    return client


def share(client, name):
    path = make_file(os.path.join(client.home, name), SIZE, seed=name)
    client.do('upload_file %s lab' % path)
    return path


def give(giver, taker, way=None):
    name = '%s-%s' % (giver.name, taker.name)
    path = share(giver, name)
    if way:
        giver.do('limit up 16K')
    taker.send('download_file lab ' + name)
    if way:
        wait_for(lambda: [p['way'] for p in giver.do('peers lab ' + name)] == [way],
                 'peers to say ' + way)
        giver.do('limit up none')
    assert taker.answer()['ok']
    return sha256(os.path.join(taker.home, name)) == sha256(path)


def be_open(client):
    share(client, client.name)
    wait_for(lambda: 'this computer is open' in client.log(), client.name + ' to be called')


def sent(host, device):
    return int(host.run('cat', '/sys/class/net/%s/statistics/tx_bytes' % device))


def homes(net, lab):
    home = net.router('home')
    alice, bob = member(lab, 'alice', home), member(lab, 'bob', home)
    check(give(alice, bob, 'lan') and sent(home, 'wan0') < SIZE // 2,
          'one home: it stays in the house')
    flat = net.router('flat')
    carol = member(lab, 'carol', flat)
    check(give(alice, carol, 'met') and give(bob, carol) and give(carol, bob),
          'two homes: both ways, and from both behind one router')
    for router in home, flat:
        router.run('nft', 'insert rule inet filter input iifname wan0 ct state new '
                   'meta l4proto tcp reject with tcp reset')
        router.cable(delay=25)
    flat.run('nft', 'insert rule inet filter forward ip daddr %s tcp flags syn / syn,ack '
             'numgen inc mod 1000 < 9 reject with tcp reset' % home.address)
    before = int(alice.do('whoami')['meetings'])
    check(give(carol, alice) and int(alice.do('whoami')['meetings']) <= before + 2,
          'routers that refuse, and one side is late: the calls are repeated')
    flat.run('nft', 'insert rule inet filter input iifname wan0 meta l4proto tcp drop')
    flat.cable(delay=0)
    return carol


def opened_ports(net, lab):
    """Without such a port no two of these routers let their computers meet."""
    far = member(lab, 'far', net.router('rfar', 'symmetric'))
    for name, switches in ('upnp', {'pmp': 'no'}), ('pmp', {'upnp': 'no'}):
        router = net.router('r' + name, 'symmetric')
        router.open_ports(lab.dir, **switches)
        one = member(lab, name, router, ASK)
        be_open(one)
        check(router.passed_on() and give(one, far, 'direct'),
              name + ': who has a port gives')
        check(give(far, one), name + ': and gets')


def families(net, lab, only_four):
    def at_home(name, kind):
        return member(lab, name, net.router('r' + name, kind), ipv6=True)
    ann, ben = at_home('ann', 'symmetric'), at_home('ben', 'symmetric')
    check(give(ann, ben), 'two who are kept apart in IPv4 meet in IPv6')
    lab.tracker.ip = '[%s]' % lab.host.address6
    six = at_home('six', 'port')
    lab.tracker.ip = lab.host.address
    check(give(only_four, six) and give(six, only_four),
          'who talks to the tracker in IPv6 meets who has only IPv4')
    check(give(six, ann), 'and in IPv6 who talks to it in IPv4')
    six.host.ip('route', 'replace', 'default', 'dev', 'eth0')
    check(give(ben, six), 'also when its own IPv4 leads nowhere')


def odd_homes(net, lab, outsider):
    router = net.router('rshift')
    one = member(lab, 'shift', router)
    router.shift_ports(one.host)
    one.host.ip('link', 'add', 'vpn0', 'up', 'type', 'veth', 'peer', 'name', 'vpn1')
    one.host.ip('link', 'set', 'vpn1', 'up')
    one.host.ip('addr', 'add', '11.80.0.2/24', 'dev', 'vpn0')
    check(give(one, outsider, 'met') and give(outsider, one),
          'a router that changes ports, and a public address that leads nowhere')


def carrier(net, lab, outsider):
    provider = net.router('carrier', block='100.64')
    dave, erin = (member(lab, name, net.router('r' + name, behind=provider))
                  for name in ('dave', 'erin'))
    check(give(dave, outsider) and give(outsider, dave), 'a carrier NAT: out and in')
    relay = member(lab, 'relay', None, ['--set', 'net.relay=10240'])
    be_open(relay)
    check(give(dave, erin) and sent(relay.host, 'eth0') > SIZE,
          'two of its customers: through a member')
    office = member(lab, 'office', net.router('roffice', block='11.79'))
    check(give(office, outsider), 'public addresses behind NAT: the file arrives')


def main():
    os.environ['P2P_TRACE'] = 'reach'
    with netlab.Net() as net, Lab(net.host('t')) as lab:
        outsider = homes(net, lab)
        if netlab.MINIUPNPD:
            opened_ports(net, lab)
        else:
            clientlib.skip_part('miniupnpd is not installed')
        families(net, lab, outsider)
        odd_homes(net, lab, outsider)
        carrier(net, lab, outsider)


clientlib.run(main)
