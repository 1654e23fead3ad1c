#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An invitation and a link work in the same network while a VPN has the default route."""
from concurrent.futures import ThreadPoolExecutor

import clientlib
import linklib
import netlab
from clientlib import HomeLab, check, make_file, wait_for

# Arguments of ip(8). NetworkManager, OpenVPN with and without def1, and wg-quick do so.
ROUTES = {
    'metric': ['route add default via 10.8.0.1 metric 50'],
    'device': ['route add default dev tun0 metric 50'],
    'replaced': ['route add 11.78.0.99 via ROUTER', 'route del default',
                 'route add default via 10.8.0.1'],
    'halves': ['route add 0.0.0.0/1 via 10.8.0.1', 'route add 128.0.0.0/1 via 10.8.0.1'],
    'policy': ['route add default dev tun0 table 51820', 'rule add not fwmark 51820 table 51820',
               'rule add table main suppress_prefixlength 0'],
}


def fetches(host: netlab.Host, url: str) -> bool:
    def get() -> bool:
        host.enter()
        return linklib.get(url).status == 200

    with ThreadPoolExecutor(1) as pool:  # only that thread changes its network
        return pool.submit(get).result()


def story(net: netlab.Net, lab: HomeLab, kind: str) -> None:
    router = net.router(kind + '-r')
    host = netlab.Host(net, kind, len(net.hosts) + 1)
    # These come before the network card, so "the first address" would be wrong.
    for device, address in ('docker0', '172.17.0.1/16'), ('tun0', '10.8.0.6/24'):
        host.ip('link', 'add', device, 'type', 'veth', 'peer', 'name', 'far-' + device)
        host.ip('addr', 'add', address, 'dev', device)
        for end in device, 'far-' + device:
            host.ip('link', 'set', end, 'up')
    router.connect(host)
    host.without_ipv6()
    host.ip('route', 'del', 'default')
    host.ip('route', 'add', 'default', 'via', router.block + '1', 'metric', '600')
    friend = net.host(kind + '-f', behind=router).without_ipv6()
    wait_for(lambda: 'state UP' in host.run('ip', 'link', 'show', 'eth0'), 'the carrier')
    ann, bob = lab.client('ann-' + kind, host=host), lab.client('bob-' + kind, host=friend)
    for line in ROUTES[kind]:
        host.ip(*line.replace('ROUTER', router.block + '1').split())
    for line in ('host start', 'create_user ann', 'create_group lab',
                 'upload_file %s lab' % make_file(lab.path('song'), 1000)):
        ann.do(line)
    made = ann.do('invite lab')
    check(made['reach'] == 'home' and made['line'].startswith('p2p:' + host.address),
          '%s: the invitation leads to the local address' % kind)
    if kind in ('metric', 'replaced'):
        check('10.8.0.6' in made['line'], 'and to the VPN that has the default route')
    bob.do('join %s bob' % made['line'])
    bob.do('download_file lab song')
    for option in '', '--home':
        url = ann.do('link lab song ' + option)['url']
        check('//%s:' % host.address in url and fetches(friend, url), '%s: %s' % (kind, url))
    host.ip('link', 'del', 'tun0')
    host.ip('route', 'replace', 'default', 'via', router.block + '1', 'metric', '600')
    wait_for(lambda: '10.8.0.6' not in ann.do('host')['addresses'], 'the VPN to be gone')
    check(fetches(friend, url), 'the link outlasts the VPN')


def main() -> None:
    with netlab.Net() as net:
        for kind in ROUTES:
            with HomeLab() as lab:
                story(net, lab, kind)


clientlib.run(main)
