#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The screen of the one member who can be called, while the founder's computer is off."""
import os
import subprocess

from screenlib import Stage, clientlib, require_tmux
from clientlib import HomeLab, check, make_file, wait_for
import netlab


def why(client: clientlib.Client) -> str:
    """Asked beside the command that waits."""
    return subprocess.run(
        client.prefix + [os.path.join(clientlib.BUILD, 'p2ptui'), '--config', client.lab.config,
                         '--state-dir', client.state, '-c', 'why lab film'],
        env=dict(os.environ, HOME=client.home, LC_ALL='C.UTF-8'), check=False,
        capture_output=True, text=True, timeout=clientlib.DEADLINE).stdout


def main():
    require_tmux()
    with netlab.Net() as net, HomeLab() as lab, Stage(lab) as stage:
        founder = lab.client('ann', host=net.host('desk').without_ipv6())
        for line in 'host start', 'create_user ann', 'create_group lab':
            founder.do(line)
        line = founder.do('invite lab --uses 3')['line']
        office = net.host('office').without_ipv6()
        member = lab.client('dave', ['-l', '26666'], office)
        bob, carol = (
            lab.client(name, host=net.host(
                name, behind=net.router(name + '-home', 'symmetric')).without_ipv6())
            for name in ('bob', 'carol'))
        for client in member, bob, carol:
            client.do('join %s %s' % (line, client.name))
        member.do('upload_file %s lab' % make_file(lab.path('notes'), 1000))
        bob.do('upload_file %s lab' % make_file(lab.path('film'), 100000, 2))
        for client in bob, carol:
            client.do('download_file lab notes')
        member.stop()
        dave = stage.screen('dave', options=('--state-dir', member.state, '-l', '26666'),
                            host=office)
        dave.wait('● ann')
        founder.do('host stop')
        founder.stop()
        dave.wait('○ ann', '● you', '● bob', '● carol')
        check({row['user'] for row in carol.do('members lab') if row['online']}
              >= {'carol', 'dave'}, 'who talks with us is online')

        carol.send('download_file lab film')
        dave.wait(r'Relay for two members\?')
        wait_for(lambda: 'dave was asked' in why(carol), 'her to be told why she waits')
        print(dave.text())
        dave.keys('!')
        dave.wait('y +Yes')
        dave.keys('y')
        wait_for(lambda: os.path.exists(os.path.join(carol.home, 'film')), 'the download')
        carol.answer()
        carol.do('list')
        bob.stop()
        dave.wait('○ bob', '● carol', "ann's computer is offline")
        print('ok: who has left is shown so')


clientlib.run(main)
