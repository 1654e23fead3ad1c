#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Which address and port links and invitations name, and what status says when that has changed."""
import re
from urllib.parse import urlsplit

import clientlib
import laptoplib
import netlab
from clientlib import Lab, check, wait_for
from laptoplib import Laptop
from samplelib import preload
from statuslib import entries


def port_of(link: dict) -> int:
    return urlsplit(link['url']).port or 0


def link_meanwhile(laptop: Laptop) -> None:
    first = laptop.link()
    laptop.host.move(9)
    text = laptop.await_problem(first, 'port_taken')
    base = re.findall(r'https://[\d.]+:\d+', text)[-1]
    wait_for(lambda: laptop.works(base + urlsplit(first['url']).path), 'the substitute port')
    second = laptop.link()
    check(port_of(second) != port_of(first), 'a link gets another port while the first is taken')
    laptop.await_health(second)
    laptop.pass_lease(first)
    for link in first, second:
        laptop.await_health(link)
    note, = entries(laptop.client, 'link_broken', 'lan_moved')
    check(not note['problem'] and laptop.host.address in note['message'],
          'both work after the lease, and the new URL for the LAN is a note')
    laptop.client.stop()
    laptop.client.start()
    for link in first, second:
        laptop.await_health(link)
    laptop.client.do('unlink ' + second['id'])
    wait_for(lambda: port_of(second) not in laptop.router.passed_on(), 'its port to close')


def forward_by_hand(laptop: Laptop) -> None:
    link = laptop.link()
    laptop.stop_router()
    text = laptop.await_problem(link, 'not_mapped')
    (port, to, command), = re.findall(r"port (\d+) to (\S+) by hand, and run '(.*)'", text)
    laptop.router.run('nft', 'add rule ip nat pre tcp dport %s dnat to %s' % (port, to))
    laptop.client.do(command)
    laptop.await_health(link)
    check(port_of(link) == int(port), 'the advice for a port that is not mapped works')


def invitation(laptop: Laptop) -> None:
    def addresses() -> list[str]:
        return laptop.client.do('host')['addresses'].split()

    link = laptop.link()
    laptop.client.do('host start')
    outside = addresses()[0]
    laptop.host.move(9)
    wait_for(lambda: addresses()[0] not in (outside, laptop.host.address + ':16666'),
             'a substitute')
    meanwhile = addresses()
    laptop.pass_lease(link)
    wait_for(lambda: addresses()[0] == outside, "the invitation's port to return")
    check(outside in meanwhile, 'invitations of that hour name it too')
    for kind in laptoplib.VPNS:
        laptop.start_vpn(kind)
        wait_for(lambda: outside not in addresses(), "the home's public address to go")
        check(addresses()[0] == laptop.host.address + ':16666'
              and 'VPN takes' in laptop.client.do('host')['advice'], kind + ': host names the LAN')
        laptop.await_problem(link, 'vpn')
        made = wait_for(lambda: (new := laptop.link())['reach'] == 'home' and new, 'a LAN link')
        check(urlsplit(made['url']).hostname == laptop.host.address and 'VPN' in made['note'],
              'and so does a link')
        laptop.end_vpn(kind)
        wait_for(lambda: outside in addresses(), 'the public address after the VPN')
    laptop.client.do('host stop')


def restless_address(laptop: Laptop) -> None:
    def is_recorded() -> bool:
        return any(laptop.router.address + ':' in row['text']
                   for row in client.do('history ' + client.name))

    client = laptop.client
    client.do('move_group %s %s' % (client.name, client.do('host start')['line']))
    for number in range(101, 109):
        laptop.set_public_address('11.78.0.%d' % number)
        wait_for(lambda: laptop.router.address in client.do('host')['addresses'], 'a new address')
    check(laptop.router.address in client.do('invite ' + client.name)['line'] and not is_recorded(),
          'an invitation has the eighth new address, while the history waits')
    laptop.tick(1800)
    wait_for(is_recorded, 'the history to get it half an hour later')
    client.do('host stop')


def ipv6(laptop: Laptop) -> None:
    def set_address(address: str, preferred: str) -> None:
        laptop.host.ip('addr', 'replace', address + '/64', 'dev', 'eth0', 'nodad', 'mngtmpaddr',
                       'valid_lft', '86400', 'preferred_lft', preferred)

    def named() -> list[str]:
        return re.findall(r'\[(.*?)\]', laptop.client.do('host')['addresses'])

    old, new = '2001:db8:aa::2', '2001:db8:bb::2'
    laptop.stop_router()
    laptop.host.run('sysctl', '-qw', 'net.ipv6.conf.eth0.use_tempaddr=2',
                    'net.ipv6.conf.eth0.accept_dad=0')
    set_address(old, '14400')
    laptop.host.ip('-6', 'route', 'replace', 'default', 'dev', 'eth0')
    wait_for(lambda: 'temporary' in laptop.host.run('ip', '-6', 'addr'), 'a privacy address')
    laptop.client.do('host start')
    link = laptop.link()
    check(urlsplit(link['ipv6_url']).hostname == old and named() == [old], 'no privacy address')
    set_address(new, '14400')
    set_address(old, '0')
    wait_for(lambda: named() == [new], 'the invitation to leave a deprecated prefix')
    check(urlsplit(laptop.link()['ipv6_url']).hostname == new, 'a new link leaves it too')
    laptop.host.ip('addr', 'del', old + '/64', 'dev', 'eth0')
    laptop.await_problem(link, 'moved', '[%s]' % new)
    laptop.client.do('dismiss ' + entries(laptop.client, 'link_broken')[0]['id'])
    check(not laptop.problem(link), 'the entry can be dismissed')
    laptop.client.do('stop_share %s film' % laptop.client.name)
    check(all(words in laptop.client.do('links')[0]['reason'] for words in (new, 'stopped')),
          'the moved URL hides no other reason')
    laptop.client.do('resume %s film' % laptop.client.name)
    laptop.start_vpn('metric')
    wait_for(lambda: not named(), 'no IPv6 address of the home under a VPN')
    laptop.host.ip('link', 'add', 'sink0', 'up', 'type', 'veth', 'peer', 'name', 'sink1')
    laptop.host.ip('link', 'set', 'sink1', 'up')
    for route in ('default dev eth0', 'default dev sink0', 'unreachable default',
                  'default dev tun0'):
        laptop.host.ip('-6', 'route', 'replace', *route.split(), 'metric', '1')
        check('ipv6_url' not in laptop.link(), 'nor in a link, with the route ' + route)
    laptop.host.ip('addr', 'add', '2001:db8:cc::2/64', 'dev', 'tun0', 'nodad')
    wait_for(lambda: named() == ['2001:db8:cc::2'], "the VPN's own IPv6 address")
    laptop.client.do('host stop')


def main() -> None:
    if netlab.MINIUPNPD is None:
        netlab.skip('miniupnpd is not installed')
    with netlab.Net() as net, Lab(host=net.host('tracker').without_ipv6()) as lab:
        preloads = [preload(lab, name) for name in ('clockshift', 'quickrenew')]
        # The last one changes a setting that all share.
        for story in link_meanwhile, invitation, restless_address, ipv6, forward_by_hand:
            laptop = Laptop(net, lab, 'pmp', preloads)
            story(laptop)
            laptop.client.stop()


clientlib.run(main)
