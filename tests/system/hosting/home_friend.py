#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A founder and a friend behind routers that refuse: a third, who can be called, hosts."""
import os
import subprocess

import clientlib
import netlab
from clientlib import Client, HomeLab, check, make_file, sha256, wait_for


def home(net: netlab.Net, lab: HomeLab, name: str, rule: str, **facts: int) -> Client:
    """Closed routers are strict too, so their files need the host's relay."""
    router = net.router(name + '-home', 'port' if rule == 'allow' else 'symmetric', delay=20)
    host = net.host(name, behind=router).without_ipv6().pretend(lab.path(name + '-facts'), **facts)
    # Refusing by NAT-PMP, miniupnpd would try and log each of 65,535 ports.
    router.open_ports(lab.dir, pmp='yes' if rule == 'allow' else 'no', rule=rule)
    return lab.client(name, ['--set', 'net.router=on'], host)


def always_on(dave: Client, alice: Client, invitation: str) -> None:
    """The owner is offered the move, although the laptop is not hers."""
    dave.do('join %s dave' % invitation)
    wait_for(lambda: "dave's computer is always on" in alice.log(), 'the offer')
    wait_for(lambda: "With 'host start'" in dave.log(), 'the hint')
    dave.do('host start')
    wait_for(lambda: "'move_group lab dave'" in alice.log(), 'the offer to be ready')
    before = alice.do('history lab')
    alice.do('move_group lab alice')
    check(alice.do('history lab') == before, 'her own name declines')
    alice.do('move_group lab dave')
    check(dave.do('host')['addresses'].split()[0] in str(alice.do('history lab')), 'his moves')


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
        asked = subprocess.run(alice.prefix + [os.path.join(clientlib.BUILD, 'p2ptui'),
                                               '--state-dir', alice.state, '-c', 'host ask lab'],
                               env=dict(os.environ, HOME=alice.home),
                               capture_output=True, text=True)
        request = asked.stdout
        print(request + asked.stderr)
        check('move_group lab TRACKER' in asked.stderr, 'the next step is no part of the message')

        bob.refused(request[:60], 'invalid')
        check('from the internet either' in bob.refused(request, 'no_tracker')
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
        check([client.do('list_my_groups')[0]['role'] for client in (alice, carol)]
              == ['owner', 'member'], 'the group is still hers')
        carol.refused('remove_member lab bob', 'not_authorised')

        always_on(home(net, lab, 'dave', 'allow', uptime=24 * 3600), alice, invitation['line'])
        check('host start' not in bob.log() and "bob's computer" not in alice.log(),
              'one who is always on but cannot be called is no candidate')
        alice.do('remove_member lab bob')
        wait_for(lambda: 'removed' in str(carol.ask('history lab')), 'the removal')
        for client in bob, carol:
            client.kill()  # the exit status would tell of the refusals


clientlib.run(main)
