#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A month of a laptop's life, behind miniupnpd and behind routers with quirks. Within a lease of
each event, the first URL works again. While a VPN, a line that is down or a new public address
prevents that, status says so.

Each event happens once, in the order that P2P_TEST_SEED gives; with "full", six times."""
import os
import random
import sys
from concurrent.futures import ThreadPoolExecutor
from urllib.parse import urlsplit

import clientlib
import laptoplib
import netlab
from clientlib import Lab, check
from laptoplib import Laptop
from samplelib import preload

MONTH = 30 * 86400
DROPS = 4  # of the line, in a row
FEW = 4  # mappings: those of links and of peers, and one of each for the last address
ROUTERS = ['miniupnpd-upnp', 'miniupnpd-pmp', 'pmp', 'again-718 nameless', 'some-501',
           'lease-402 again-718 trusting']


class Month:
    def __init__(self, laptop: Laptop, seed: int, rounds: int) -> None:
        self.laptop, self.rounds = laptop, rounds
        self.random = random.Random('%d %s' % (seed, laptop.kind))
        self.link = laptop.link()

    def change_address(self) -> None:
        self.laptop.host.move(self.random.choice(
            [n for n in range(2, 6) if not self.laptop.host.address.endswith('.%d' % n)]))

    def sleep(self) -> None:
        self.laptop.sleep(MONTH // self.rounds)

    def nap_and_move(self) -> None:
        self.laptop.sleep(self.random.randrange(laptoplib.LEASE))
        self.change_address()

    def restart_router(self) -> None:
        self.laptop.stop_router()
        self.laptop.start_router()

    def restart(self) -> None:
        self.laptop.client.stop()
        self.laptop.client.start()

    def crash_and_move(self) -> None:
        self.laptop.cut_power()
        self.change_address()
        self.laptop.client.start()

    def use_vpn(self) -> None:
        kind = self.random.choice(sorted(laptoplib.VPNS))
        self.laptop.start_vpn(kind)
        self.laptop.await_problem(self.link, 'vpn')
        self.laptop.tick(self.random.randrange(2 * laptoplib.LEASE))
        self.laptop.end_vpn(kind)

    def change_public_address(self) -> None:
        old = self.laptop.router.address
        new = '11.78.0.%d' % (100 + self.laptop.router.number)
        self.laptop.set_public_address(new)
        url = self.link['url'].replace(old, new)
        self.laptop.await_problem(self.link, 'moved', 'https://' + urlsplit(url).netloc)
        clientlib.wait_for(lambda: self.laptop.works(url), "the URL's new form")
        self.laptop.set_public_address(old)

    def drop_line(self) -> None:
        for _ in range(DROPS):
            self.laptop.router.hang_up()
            self.laptop.await_problem(self.link, 'not_mapped')
            self.laptop.router.dial()
            self.laptop.await_health(self.link)
        fresh = self.laptop.link()
        assert urlsplit(fresh['url']).hostname == self.laptop.router.address, fresh
        self.laptop.await_health(fresh)
        self.laptop.client.do('unlink ' + fresh['id'])

    def play(self) -> None:
        events = self.rounds * [
            self.change_address, self.sleep, self.nap_and_move, self.restart_router, self.restart,
            self.crash_and_move, self.use_vpn, self.change_public_address, self.drop_line]
        self.random.shuffle(events)
        self.laptop.await_health(self.link)
        most = 0
        for event in events:
            print('%s: %s' % (self.laptop.kind, event.__name__), flush=True)
            event()
            self.laptop.await_renewal(self.link)
            most = max(most, len(self.laptop.router.passed_on()))
            self.laptop.pass_lease(self.link)
            self.laptop.await_health(self.link)
        check(most <= FEW, '%s: %d events, at most %d mappings' % (
            self.laptop.kind, len(events), most))
        self.laptop.client.stop()
        check(urlsplit(self.link['url']).port not in self.laptop.router.passed_on(),
              self.laptop.kind + ': the port is given back')


def main() -> None:
    if netlab.MINIUPNPD is None:
        netlab.skip('miniupnpd is not installed')
    seed = int(os.environ.get('P2P_TEST_SEED', 1))
    rounds = 6 if sys.argv[1:] == ['full'] else 1
    with netlab.Net() as net, Lab(host=net.host('tracker').without_ipv6()) as lab:
        preloads = [preload(lab, name) for name in ('clockshift', 'quickrenew')]
        months = [Month(Laptop(net, lab, kind, preloads), seed, rounds) for kind in ROUTERS]
        with ThreadPoolExecutor(len(months)) as pool:
            list(pool.map(Month.play, months))


clientlib.run(main)
