# SPDX-License-Identifier: MIT
"""A laptop with a link behind a home router, in a time that only the test advances."""
import os
import signal
import subprocess
import sys
from typing import Optional
from urllib.parse import urlsplit

import netlab
from clientlib import Lab, make_file, wait_for
from statuslib import entries

LEASE = 3600
# Arguments of ip(8). wg-quick and OpenVPN leave the default route alone; NetworkManager does not.
VPNS = {
    'policy': ['route add default dev tun0 table 51820', 'rule add not fwmark 51820 table 51820',
               'rule add table main suppress_prefixlength 0'],
    'halves': ['route add 0.0.0.0/1 dev tun0', 'route add 128.0.0.0/1 dev tun0'],
    'metric': ['route prepend default dev tun0'],
}
DAEMONS = {'miniupnpd-upnp': {'pmp': 'no'}, 'miniupnpd-pmp': {'upnp': 'no'}}


def grow(path: str, seconds: int) -> None:
    os.truncate(path, os.path.getsize(path) + seconds)


class Laptop:
    """`kind` is a key of DAEMONS, or the quirks of quirkyrouter.py. `preloads` are the paths of
    clockshift and quickrenew. Not thread-safe while it is made."""

    def __init__(self, net: netlab.Net, lab: Lab, kind: str, preloads: list[str]) -> None:
        name = 'l%d' % len(net.hosts)
        self.kind, self.lab, self.preloads = kind, lab, preloads
        self.router = net.router(name + '-home')
        self.host = net.host(name, behind=self.router).without_ipv6()
        self.guest = net.host(name + '-guest')
        self.clock, self.awake, self.asleep = (
            make_file(lab.path(name + suffix), 0) for suffix in ('.clock', '.awake', '.asleep'))
        self.start_router()
        wait_for(lambda: 'state UP' in self.host.run('ip', 'link', 'show', 'eth0'), 'the carrier')
        plain = self.host.prefix
        self.host.prefix = plain + self.environment(
            'P2P_TRACE=router', 'CLOCKJUMP=' + self.awake, 'CLOCKSLEEP=' + self.asleep)
        self.client = lab.member(name, name, options=['--set', 'net.router=on'], host=self.host)
        self.host.prefix = plain
        self.client.do('upload_file %s %s' % (make_file(self.client.home + '/film', 1000), name))

    def environment(self, *variables: str) -> list[str]:
        return ['env', 'ASAN_OPTIONS=verify_asan_link_order=0', *variables,
                'LD_PRELOAD=' + ' '.join([*self.preloads, os.environ.get('LD_PRELOAD', '')])]

    def link(self) -> dict:
        return self.client.do('link %s film --for 90d' % self.client.name)

    def works(self, url: str) -> bool:
        return subprocess.run(
            [*self.guest.prefix, 'curl', '-q', '-fsk', '--noproxy', '*', '--connect-timeout', '1',
             '-o', os.devnull, url], check=False).returncode == 0

    def problem(self, link: dict) -> Optional[dict]:
        return next((row for row in entries(self.client, 'link_broken')
                     if row['problem'] and link['id'] in row['message']), None)

    def await_problem(self, link: dict, cause: str, words: str = '') -> str:
        """Returns the text, once `status` and `links` both have it."""
        def reason() -> str:
            text = next(row['reason'] for row in self.client.do('links') if row['id'] == link['id'])
            entry = self.problem(link)
            is_told = entry and entry['cause'] == cause and text and text in entry['message']
            return text if is_told and words in text else ''
        return wait_for(reason, '%s: the problem %s' % (self.kind, cause))

    def await_health(self, link: dict) -> None:
        wait_for(lambda: self.works(link['url']) and not self.problem(link),
                 '%s: %s to work, with a clean status' % (self.kind, urlsplit(link['url']).netloc))

    def start_router(self) -> None:
        if self.kind in DAEMONS:
            self.daemon = self.router.open_ports(
                self.lab.dir, prefix=self.environment('CLOCKJUMP=' + self.clock),
                **DAEMONS[self.kind])
            return
        self.router.run('nft', '-f', '-', input=netlab.MAPPER_RULES)
        self.daemon = subprocess.Popen(
            [*self.router.prefix, sys.executable, os.path.dirname(__file__) + '/quirkyrouter.py',
             self.router.block + '1', self.clock, *self.kind.split()], stdout=subprocess.PIPE)
        assert self.daemon.stdout and self.daemon.stdout.readline() == b'ready\n'

    def stop_router(self) -> None:
        self.daemon.kill()
        self.daemon.wait()
        self.router.run('nft', '-f', '-', input=netlab.MAPPER_RULES)

    def await_renewal(self, link: dict) -> None:
        """A whole request for the link's port, which has begun after now."""
        def count() -> int:
            return self.client.log().count(':%d: open' % urlsplit(link['home_url']).port)
        before = count()
        wait_for(lambda: count() >= before + 2, self.kind + ': a renewal')

    def tick(self, seconds: int) -> None:
        grow(self.awake, seconds)
        grow(self.asleep, seconds)
        grow(self.clock, seconds)

    def pass_lease(self, link: dict) -> None:
        for _ in range(2):
            self.await_renewal(link)
            self.tick(LEASE // 2 + 1)

    def signal(self, number: signal.Signals) -> None:
        for pid in self.host.pids():
            os.kill(pid, number)

    def sleep(self, seconds: int) -> None:
        self.signal(signal.SIGSTOP)
        grow(self.asleep, seconds)
        grow(self.clock, seconds)
        self.signal(signal.SIGCONT)

    def cut_power(self) -> None:
        """Nothing is given back to the router."""
        self.signal(signal.SIGSTOP)
        self.signal(signal.SIGKILL)
        self.client.process.wait()

    def start_vpn(self, kind: str) -> None:
        for line in ['link add tun0 type veth peer name far-tun0', 'addr add 10.8.0.6/24 dev tun0',
                     'link set tun0 up', 'link set far-tun0 up',
                     'route replace 11.78.0.1 via %s1' % self.router.block, *VPNS[kind]]:
            self.host.ip(*line.split())

    def end_vpn(self, kind: str) -> None:
        self.host.ip('link', 'del', 'tun0')
        for line in VPNS[kind]:
            if line.startswith('rule'):
                self.host.ip(*line.replace('add', 'del').split())

    def set_public_address(self, address: str) -> None:
        self.router.hang_up()
        self.router.address = address
        self.router.dial()
        self.guest.ip('neigh', 'flush', 'all')
