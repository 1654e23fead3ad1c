# SPDX-License-Identifier: MIT
"""Groups whose tracker goes away, for the tests away_*.py and bench_away.py."""
import contextlib
import os
import re
import sys
import time
from collections.abc import Iterator

import netlab
from clientlib import Client, HomeLab, Lab, before_timeout, check, make_file, sha256, wait_for

PORT = 26666  # of every member
TIMEOUT = 30  # seconds of a call that nothing ends
AWAY = r"the tracker on alice's computer has not answered since \d\d:\d\d"


class Member(Client):
    """A client that knows its computer, and the router before it."""

    def __init__(self, lab: Lab, name: str, host: netlab.Host,
                 router: netlab.Router | None = None) -> None:
        self.host, self.router = host, router
        super().__init__(lab, name, ['-l', str(PORT), '--set',
                                     'net.router=' + ('on' if router else 'off')], host)
        lab.clients.append(self)

    def stop(self) -> None:
        """Status 0 is for those whose last command has succeeded."""
        if self.process.poll() is None:
            self.do('list')
        super().stop()

    def share(self, name: str, size: int = 100000, seed: str = '') -> None:
        self.do('upload_file %s lab'
                % make_file(os.path.join(self.home, name), size, name + seed))

    def files(self) -> dict[str, int]:
        """{name: size}; empty while nobody can tell."""
        return {row['name']: row['size']
                for row in self.ask('list_files lab').get('result') or []}

    def sees(self, name: str) -> None:
        wait_for(lambda: name in self.files(), '%s to list %s' % (self.name, name))

    def has_copy(self, giver: Client, name: str, below: str = '') -> bool:
        path = os.path.join(self.home, below, name)
        return os.path.exists(path) and sha256(path) == sha256(os.path.join(giver.home, name))

    def load(self, giver: Client, name: str) -> None:
        """A command that comes before the first talk is refused, but its wish is kept."""
        self.sees(name)
        reply = self.ask('download_file lab ' + name)
        assert reply['ok'] or 'is kept' in reply['error']['message'], reply
        wait_for(lambda: self.has_copy(giver, name), '%s to have %s' % (self.name, name))

    def trackers(self) -> list[str]:
        """Those that answer."""
        return [row['address'] for row in self.do('trackers') if row['connected']]

    def wait_callable(self) -> None:
        wait_for(lambda: self.do('whoami')['reach'] == 'open', self.name + ' to be callable')

    def outgoing(self) -> int:
        """Connections to other members."""
        return len(self.host.run('ss', '-Htn', 'state', 'established',
                                 'dport = :%d' % PORT).splitlines())


class Counter:
    """Of the packets that a computer sends, and that fit a match of nft."""

    def __init__(self, host: netlab.Host, match: str) -> None:
        self.host = host
        host.run('nft', '-f', '-', input='table inet sent { chain out {\n'
                 'type filter hook output priority 0\n%s counter\n}\n}\n' % match)

    def read(self, unit: str) -> int:
        """'packets' or 'bytes'."""
        return int(re.findall(unit + r' (\d+)',
                              self.host.run('nft', 'list', 'table', 'inet', 'sent'))[0])


def count_calls(member: Member) -> Counter:
    return Counter(member.host, 'tcp dport %d tcp flags == syn' % PORT)


class Homes:
    """Each member in a home of its own, with IPv4 only; alice hosts the group "lab"."""

    def __init__(self, net: netlab.Net, lab: HomeLab) -> None:
        self.net, self.lab = net, lab
        self.alice = self.home('alice', True)
        self.alice.start_tracker()
        self.words = self.alice.do('create_user alice')['spare']
        self.alice.do('create_group lab')

    def home(self, name: str, is_open: bool) -> Member:
        router = self.net.router(name + '-r', delay=10)
        if is_open:
            router.open_ports(self.lab.dir)
        return Member(self.lab, name, self.net.host(name, behind=router).without_ipv6(), router)

    def friend(self, name: str, is_open: bool = False) -> Member:
        """It shares NAME.bin. With `is_open`, its router runs miniupnpd."""
        one = self.home(name, is_open)
        one.calls = count_calls(one)
        one.do('join %s %s' % (self.alice.do('invite lab')['line'], name))
        one.share(name + '.bin')
        if is_open:
            one.wait_callable()
        return one

    def pull_cable(self) -> None:
        self.alice.router.cable(cable=0)

    def plug_cable(self) -> None:
        self.alice.router.cable(cable=1)


@contextlib.contextmanager
def homes() -> Iterator[Homes]:
    if netlab.MINIUPNPD is None:
        netlab.skip('miniupnpd is not installed')
    with netlab.Net() as net, HomeLab() as lab:
        yield Homes(net, lab)


@contextlib.contextmanager
def crowd(count: int) -> Iterator[tuple[Lab, list[Member]]]:
    """Members with public addresses and a tracker on a server. Every third shares nothing."""
    with netlab.Net() as net, Lab(net.host('t').without_ipv6()) as lab:
        members: list[Member] = []
        for n in range(count):
            name = 'm%d' % n
            one = Member(lab, name, net.host(name, delay=10).without_ipv6())
            one.do('create_user ' + name)
            if members:
                one.do('join ' + members[0].do('invite lab')['line'])
            else:
                one.do('create_group lab')
            if n % 3 != 2:
                one.share(name + '.bin', 1000)
                one.wait_callable()
            members.append(one)
        for one in members:
            one.sees('m0.bin')
        yield lab, members


@contextlib.contextmanager
def within(seconds: float, what: str) -> Iterator[None]:
    """Only "full" holds a step to its time."""
    began = time.monotonic()
    with before_timeout(TIMEOUT, what):
        yield
    took = time.monotonic() - began
    if 'full' in sys.argv:
        check(took < seconds, '%s: %.1f s' % (what, took))


def wait_offline(*members: Member) -> None:
    """All are asked in each round: a command makes a client doubt a silent tracker."""
    wait_for(lambda: not any([one.trackers() for one in members]), 'the tracker to be missed')


def restart(*members: Member) -> None:
    for one in members:
        one.stop()
    for one in members:
        one.start()
