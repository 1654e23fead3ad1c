#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A group that meets at a laptop moves, in one step, to a member who is always on."""
import os

import clientlib
import netlab
from clientlib import HomeLab, check, make_file, sha256, wait_for

DAY = 24 * 3600
HINT = "lab is on a laptop. With 'host start' you offer"
OFFER = "'move_group lab carol' moves it there"


def restart(client):
    """Its exit status tells of the commands that were refused."""
    client.process.terminate()
    client.process.wait()
    client.start()


def offer(client):
    return client.do('host').get('offer', '')


def unfit_hosts(net, lab, invitation):
    """Each runs a tracker, and lacks one thing. An offer of theirs would precede carol's."""
    for name, facts, router in (('booted', {'uptime': DAY - 1}, None),
                                ('sleeper', {'uptime': DAY, 'sleeps': 1}, None),
                                ('mobile', {'uptime': DAY, 'battery': True}, None),
                                ('hidden', {'uptime': DAY}, net.router('closed'))):
        host = net.host(name, behind=router).without_ipv6()
        member = lab.client(name, host=host.pretend(lab.path(name + '-facts'), **facts))
        member.do('join %s %s' % (invitation, name))
        member.do('host start')


def main():
    with netlab.Net() as net, HomeLab() as lab:
        def member(name, **facts):
            host = net.host(name).without_ipv6().pretend(lab.path(name + '-facts'), **facts)
            return lab.client(name, host=host)

        alice, bob = member('alice', battery=True), member('bob')
        carol = member('carol', uptime=DAY)
        for line in 'host start', 'create_user alice', 'create_group lab':
            alice.do(line)
        invitation = alice.do('invite lab --uses 9')['line']
        bob.do('join %s bob' % invitation)
        source = make_file(os.path.join(bob.home, 'a.bin'), 1000)
        bob.do('upload_file %s lab' % source)
        unfit_hosts(net, lab, invitation)
        namesake = net.host('namesake')  # its address is a name that needs no DNS
        lab.client('namesake', host=namesake).do('join %s %s' % (invitation, namesake.address))
        said = alice.refused('move_group lab ' + namesake.address, 'no_tracker')
        check('offers no tracker' in said, 'a member who offers nothing is refused')

        carol.do('join %s carol' % invitation)
        wait_for(lambda: HINT in carol.log(), 'the hint')
        restart(carol)
        wait_for(lambda: HINT in offer(carol), 'host to repeat the hint')
        check(carol.log().count(HINT) == 1 and HINT not in bob.log(), 'carol alone is told, once')
        check(carol.do('host')['state'] == 'stopped' and 'move_group' not in offer(alice),
              'without her consent nothing is hosted or offered')

        carol.do('host start')
        wait_for(lambda: OFFER in alice.log() and OFFER in offer(alice), 'the offer')
        carol.do('host stop')
        wait_for(lambda: not offer(alice), 'the offer to end')
        alice.do('move_group lab alice')
        restart(alice)
        carol.do('host start')
        wait_for(lambda: OFFER in offer(alice), 'host to show the offer')
        check(alice.log().count(OFFER) == 1, 'declining is remembered')

        alice.do('move_group lab carol')
        check(not offer(alice), 'the offer is taken')
        wait_for(lambda: 'your account follows' in bob.log(), 'bob to follow')
        alice.do('host stop')
        wait_for(lambda: carol.fresh('list_files lab').get('result'), 'the list')
        dave = member('dave')
        dave.do('join %s dave' % alice.do('invite lab')['line'])
        alice.stop()
        dave.do('download_file lab a.bin')
        check(sha256(os.path.join(dave.home, 'a.bin')) == sha256(source),
              "a newcomer gets bob's file while the laptop is off")


clientlib.run(main)
