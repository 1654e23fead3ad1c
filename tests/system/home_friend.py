#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A founder and a friend behind routers that refuse: a third, who can be called, hosts."""
import os

import clientlib
import netlab
from clientlib import Client, HomeLab, check, make_file, sha256, wait_for


def home(net: netlab.Net, lab: HomeLab, name: str, rule: str, **facts: int) -> Client:
    """Closed routers are strict too, so their files need the host's relay."""
    router = net.router(name + '-home', 'port' if rule == 'allow' else 'symmetric', delay=20)
    host = net.host(name, behind=router).without_ipv6().pretend(lab.path(name + '-facts'), **facts)
    router.open_ports(lab.dir, rule=rule)
    return lab.client(name, ['--set', 'net.router=on'], host)


def main() -> None:
    if netlab.MINIUPNPD is None:
        netlab.skip('miniupnpd is not installed')
    with netlab.Net() as net, HomeLab() as lab:
        alice = home(net, lab, 'alice', 'deny')
        bob = home(net, lab, 'bob', 'deny', uptime=24 * 3600)
        carol = home(net, lab, 'carol', 'allow', battery=True)
        check("'host ask'" in alice.do('host start')['advice'], 'the founder is offered a way out')
        source = make_file(os.path.join(alice.home, 'a.bin'), 200000)
        for line in 'create_user alice', 'create_group lab', 'upload_file %s lab' % source:
            alice.do(line)
        request = alice.do('host ask lab')['message']

        bob.refused(request[:60], 'invalid')
        check('cannot be called either' in bob.refused(request, 'no_tracker')
              and bob.do('host')['state'] == 'stopped', 'a closed home says so, and hosts nothing')
        reply = carol.do(request)
        alice.do('move_group lab ' + reply['message'])
        carol.do('join %s carol' % reply['invitation'])
        alice.do('host stop')

        invitation = alice.do('invite lab --uses 2')
        check(invitation['reach'] == 'everywhere', 'her invitations work from anywhere')
        bob.do('join %s bob' % invitation['line'])
        bob.do('download_file lab a.bin')
        check(sha256(os.path.join(bob.home, 'a.bin')) == sha256(source),
              'a file goes from one closed home to the other')
        check({m['user']: m['role'] for m in bob.do('members lab')}
              == {'alice': 'owner', 'bob': 'member', 'carol': 'member'}, 'the group is still hers')
        carol.refused('remove_member lab bob', 'not_authorised')

        alice.do('remove_member lab bob')
        wait_for(lambda: len(carol.do('members lab')) == 2, 'the removal')
        for client in bob, carol:
            client.kill()  # the exit status would tell of the refusals


clientlib.run(main)
