#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Whom an invitation to a tracker at home can reach, and what both sides are told."""
import os
import subprocess
import sys
import threading
from concurrent.futures import ThreadPoolExecutor

import clientlib
import netlab
from clientlib import HomeLab, check, wait_for

ON = ['--set', 'net.router=on']
WIRING = threading.Lock()


def computer(net, lab, name, router=None, ipv6=False):
    with WIRING:
        router = router or net.router(name + 'r')
        host = net.host(name, behind=router)
        if not ipv6:
            host.without_ipv6()
    client = lab.client(name, ON, host)
    client.host, client.router = host, router
    return client


def invite(founder):
    for line in 'host start', 'create_user ' + founder.name, 'create_group lab':
        founder.do(line)
    return founder.ask('invite lab')


def is_warned(reply):
    return 'local_invitation' in reply.get('warnings', [])


def closed(net, lab):
    ann, bob = computer(net, lab, 'ann'), computer(net, lab, 'bob')
    reply = invite(ann)
    made = reply['result']
    check(is_warned(reply) and made['reach'] == 'home' and 'vpns' not in made
          and all(way in made['advice'] for way in ('by hand', 'let a friend start', 'elsewhere')),
          'behind a closed router the invitation comes with a warning and the ways out')
    ann.stop()
    done = subprocess.run(
        ann.prefix + [os.path.join(clientlib.BUILD, 'p2ptui'), '--config', lab.config,
                      '--state-dir', ann.state, '-c', 'invite lab'],
        capture_output=True, text=True, check=True, env=dict(os.environ, LC_ALL='C.UTF-8'))
    check('warning: This invitation works only in your own network.' in done.stderr
          and len(done.stdout.split()) == 1, 'the line stays alone on standard output')
    said = bob.refused('join %s bob' % made['line'], 'no_tracker')
    check("the cause is at your friend's" in said and 'your network' not in said,
          'the friend is told where the cause is')
    near = computer(net, lab, 'nia', ann.router)
    ann.host.run('nft', 'add table inet wall; add chain inet wall in { type filter hook input '
                 'priority 0; }; add rule inet wall in tcp dport 16666 reject')
    check('firewall there may block TCP port 16666'
          in near.refused('join %s nia' % made['line'], 'no_tracker'), 'a neighbour reads more')
    near.kill()
    bob.kill()  # his exit status would be that of the refusal


def opened(net, lab):
    cat = computer(net, lab, 'cat')
    cat.router.open_ports(lab.dir, pmp='no')
    cat.start_tracker()
    reply = invite(cat)
    check(not is_warned(reply) and reply['result']['reach'] == 'everywhere'
          and 'limit' not in reply['result'], 'with an open port there is no warning')
    wait_for(lambda: any(row['act'] == 'meet' for row in cat.do('history lab')), 'the address')
    dan = computer(net, lab, 'dan', cat.router)
    dan.do('join p2p:%s/%s dan' % (cat.host.address, reply['result']['line'].split('/')[1]))
    cat.do('set_role lab dan admin')
    wait_for(lambda: dan.do('list_groups')[0]['role'] == 'admin', 'the role')
    reply = dan.ask('invite lab')
    check(not is_warned(reply) and cat.router.address in reply['result']['line'],
          'an admin in the same home invites with the public address, too')
    with WIRING:
        cat.router.redial(201)
    wait_for(lambda: cat.do('host')['addresses'].startswith('11.78.0.201:'),
             'a new address to be noticed by UPnP alone')


def ipv6(net, lab):
    eve, fay = computer(net, lab, 'eve', ipv6=True), computer(net, lab, 'fay', ipv6=True)
    made = invite(eve)['result']
    check('IPv6' in made['limit'] and eve.host.address6 in made['advice'], 'IPv6 is named')
    eve.router.run('nft', 'add rule inet filter forward meta nfproto ipv6 tcp dport 16666 accept')
    check(fay.do('join %s fay' % made['line'])['group'] == 'lab', 'and lets a friend in')


def vpn(net, lab):
    gus, hal = computer(net, lab, 'gus'), computer(net, lab, 'hal')
    gus.host.ip('link', 'add', 'wg0', 'type', 'veth', 'peer', 'name', 'wg0',
                'netns', hal.host.space)
    gus.host.ip('link', 'add', 'docker0', 'type', 'veth', 'peer', 'name', 'inner')
    for host, device, address in ((gus.host, 'wg0', '10.8.0.1'), (hal.host, 'wg0', '10.8.0.2'),
                                  (gus.host, 'docker0', '172.17.0.1')):
        host.ip('addr', 'add', address + '/24', 'dev', device)
        host.ip('link', 'set', device, 'up')
    made = invite(gus)['result']
    check(made['vpns'] == '10.8.0.1:16666' and 'host start 10.8.0.1:16666' in made['advice']
          and '10.8.0.1' not in made['line'], 'a VPN is offered, and not used unasked')
    gus.do('host start 172.17.0.1')
    check(is_warned(gus.ask('invite lab')), 'another private address is no way in')
    gus.do('host start ' + made['vpns'])
    reply = gus.ask('invite lab')
    check(not is_warned(reply) and reply['result']['reach'] == 'vpn', 'the VPN is picked')
    check(hal.do('join %s hal' % reply['result']['line'])['group'] == 'lab', 'a friend joins by it')


def carrier(net, lab):
    with WIRING:
        provider = net.router('isp', block='100.64')
    for name, protocol in ('ida', {'upnp': 'no'}), ('jon', {'pmp': 'no'}), ('kim', None):
        with WIRING:
            router = net.router(name + 'r', behind=provider) if protocol else provider
        if protocol:
            router.open_ports(lab.dir, **protocol)
        one = computer(net, lab, name, router)
        one.start_tracker('hidden')
        reply = invite(one)
        advice = reply['result']['advice']
        check(is_warned(reply) and one.do('host')['router'] == 'hidden'
              and 'no public' in advice and 'open' not in advice.lower(),
              'carrier-grade NAT, %s: no port is to be opened' % (protocol or 'no own router'))


def main():
    if netlab.MINIUPNPD is None:
        netlab.skip('miniupnpd is not installed')
    stories = {story.__name__: story for story in (closed, opened, carrier, ipv6, vpn)}
    with netlab.Net() as net, HomeLab() as lab, ThreadPoolExecutor(3) as pool:
        list(pool.map(lambda name: stories[name](net, lab), sys.argv[1:] or stories))


clientlib.run(main)
