#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A tracker at home comes back under another address. Nobody types anything, and
a friend who loads nothing finds it again, though she is far away and misses the
first call."""
import clientlib
import netlab
import profilelib
from clientlib import HomeLab, check, make_file, wait_for

ON = ['--set', 'net.router=on']
SHUT = '''table inet shut { chain input { type filter hook input priority 0
  tcp flags == syn counter reject with tcp reset
}
}'''


def has_noted(client, address):
    return address.encode() in b''.join(profilelib.rows(client, 'notes').values())


def meets_at(client):
    reply = client.ask('list_my_groups')
    return reply['ok'] and reply['result'][0]['tracker']


def main():
    if netlab.MINIUPNPD is None:
        netlab.skip('miniupnpd is not installed')
    with netlab.Net() as net, HomeLab() as lab:
        before, after = net.router('before'), net.router('after')
        desk, office = net.host('desk', behind=before), net.host('office')
        for router in (before, after):
            router.open_ports(lab.dir)
        alice = lab.client('alice', ON, desk)
        for line in ('host start', 'create_user alice', 'create_group films',
                     'upload_file %s films' % make_file(lab.path('a.bin'), 9999)):
            alice.do(line)
        maria = lab.client('maria', host=office)
        maria.do('join %s maria' % alice.do('invite films')['line'])
        maria.do('download_file films a.bin')
        wait_for(lambda: has_noted(alice, office.address), 'alice to know her')
        alice.do('host stop')
        desk.carry(after)
        office.run('nft', '-f', '-', input=SHUT)
        alice.do('host start')
        wait_for(lambda: 'packets 0' not in office.run('nft', 'list', 'ruleset'), 'a call')
        office.cable(delay=400)
        office.run('nft', 'flush', 'ruleset')
        wait_for(lambda: [t['address'] for t in maria.do('trackers')] ==
                 [after.address + ':16666'], 'maria to have the new address only')
        check(meets_at(maria) == after.address + ':16666', 'the group is there')
        check('not the one you know' not in maria.log(), 'without an alarm')


clientlib.run(main)
