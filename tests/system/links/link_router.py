#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The port of links is asked of the router; where that fails, link says so."""
import os
from urllib.parse import urlsplit

import clientlib
import netlab
from clientlib import Lab, check, make_file, sha256, wait_for

ON = ['--set', 'net.router=on']


def sharer(net, lab, name, **daemon):
    router = net.router(name + '-home')
    router.open_ports(lab.dir, **daemon)
    host = net.host(name, behind=router).without_ipv6()
    client = lab.member(name, name, options=ON, host=host)
    client.do('upload_file %s %s' % (make_file(os.path.join(client.home, 'film'), 100000), name))
    return client, host, router


def fetches(lab, guest, client, url):
    guest.run('curl', '-q', '-fsk', '--noproxy', '*', '-o', lab.path('got'), url)
    return sha256(lab.path('got')) == sha256(os.path.join(client.home, 'film'))


def opened(net, lab):
    alice, host, router = sharer(net, lab, 'alice')
    guest = net.host('guest')
    link = alice.do('link alice film')
    url = urlsplit(link['url'])
    check(link['reach'] == 'everywhere' and url.hostname == router.address
          and fetches(lab, guest, alice, link['url']), 'a guest comes in through the router')
    check(urlsplit(link['home_url']).hostname == host.address, 'there is a URL for home, too')
    alice.stop()
    wait_for(lambda: url.port not in router.passed_on(), 'the port to close')
    alice.start()
    wait_for(lambda: url.port in router.passed_on(), 'the same port after a restart')
    check(fetches(lab, guest, alice, link['url']), 'the link outlasts that')
    alice.do('unlink alice')
    wait_for(lambda: url.port not in router.passed_on(), 'the port to close with the last link')


def refused(net, lab):
    bob, host, router = sharer(net, lab, 'bob', pmp='no', rule='deny')
    reply = bob.ask('link bob film')
    link = reply['result']
    check(link['reach'] == 'home' and 'home_link' in reply['warnings']
          and 'only in your own network' in link['note']
          and 'port %d' % urlsplit(link['url']).port in link['note'] and 'ipv6_url' not in link,
          'behind a router that says no, it works at home only')
    check(fetches(lab, net.host('phone', behind=router), bob, link['url']), 'and there it does')


def by_ipv6(net, lab):
    host = net.host('cleo', behind=net.router('cleo-home'))
    cleo = lab.member('cleo', 'cleo', host=host)
    cleo.do('upload_file %s cleo' % make_file(os.path.join(cleo.home, 'film'), 1000))
    link = cleo.do('link cleo film')
    check(urlsplit(link['url']).hostname == host.address and link['ipv6_url'] in link['message']
          and 'IPv6' in link['note'] and urlsplit(link['ipv6_url']).hostname == host.address6
          and fetches(lab, host, cleo, link['ipv6_url']),
          'beside a private IPv4 address, the public IPv6 one is named')
    check('ipv6_url' not in cleo.do('link cleo film --home'), 'but not for a link that is for home')


def main():
    if netlab.MINIUPNPD is None:
        netlab.skip('miniupnpd is not installed')
    with netlab.Net() as net, Lab(host=net.host('tracker').without_ipv6()) as lab:
        opened(net, lab)
        refused(net, lab)
        by_ipv6(net, lab)


clientlib.run(main)
