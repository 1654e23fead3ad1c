#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""While IPv4 goes through a VPN, nobody is told the home's IPv6 address: not in an announce,
for hole punching or in the DHT. Files still arrive, also in the same home."""
import contextlib
import os
import re

import clientlib
import meetlib
import netlab
from clientlib import Client, HomeLab, Lab, check, make_file, sha256
from evillib import Evil


def home_with_vpn(net: meetlib.Internet, name: str) -> meetlib.Home:
    """The lab's addresses keep their route through the router, which stands in for the tunnel."""
    home = net.home(name, ipv6=True)
    for line in ('link add tun0 type veth peer name far-tun0', 'addr add 10.8.0.6/24 dev tun0',
                 'link set tun0 up', 'link set far-tun0 up', 'route prepend default dev tun0',
                 'route add 11.0.0.0/8 via %s1' % home.router.block):
        home.ip(*line.split())
    return home


def count_packets(sender: netlab.Host, target: netlab.Host) -> None:
    meetlib.nft(sender, 'table ip6 leak { chain sent { type filter hook output priority 0\n'
                'ip6 daddr %s counter\n}\n}' % target.address6)


def packets(sender: netlab.Host) -> int:
    return int(re.findall(r'packets (\d+)', sender.run('nft', 'list table ip6 leak'))[0])


def passes_file(seeder: Client, downloader: Client) -> bool:
    name = '%s-%s' % (seeder.name, downloader.name)
    source = make_file(os.path.join(seeder.home, name), 100000, seed=name)
    seeder.do('upload_file %s lab' % source)
    downloader.do('download_file lab ' + name)
    return sha256(os.path.join(downloader.home, name)) == sha256(source)


def public_tracker(net: meetlib.Internet) -> None:
    home, far = home_with_vpn(net, 'ann'), net.home('bob', ipv6=True)
    count_packets(far, home)
    off = ['--set', 'net.dht=off']
    with Lab(net.host('tracker')) as lab:
        ann = lab.member('ann', 'lab', None, off, home)
        bob = lab.member('bob', 'lab', ann, off, far)
        check(passes_file(ann, bob), 'a member in another home gets a file')
        check(packets(far) == 0, "hole punching has not told him the home's IPv6 address")
        carol = lab.member('carol', 'lab', ann, off, net.host('carol', home.router))
        check(passes_file(ann, carol), 'a member in the same home gets a file')
        lab.host.enter()
        with contextlib.closing(Evil(lab)) as tracker:
            tracker.open()
            told = ' '.join(tracker.hear('ann', 'swarm.announce')['local'])
        check(home.address in told and home.address6 not in told,
              'an announce has the private address, but not the IPv6 address: ' + told)


def tracker_at_home(net: meetlib.Internet) -> None:
    dht = net.dht()
    home, far = home_with_vpn(net, 'dave'), net.home('erin', ipv6=True)
    count_packets(far, home)
    with HomeLab() as lab:
        dave, erin = lab.client('dave', dht.options, home), lab.client('erin', dht.options, far)
        erin.do('join %s erin' % meetlib.found(dave))
        check(passes_file(dave, erin), 'a member who finds the tracker through the DHT gets a file')
        check(packets(far) == 0, "the DHT has not told her the home's IPv6 address")


def main() -> None:
    with meetlib.Internet() as net:
        tracker_at_home(net)
        public_tracker(net)


clientlib.run(main)
