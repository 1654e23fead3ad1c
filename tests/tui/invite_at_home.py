#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The invitation page behind a closed router: its warning, the ways out, a VPN.
After founding it also tells of a tracker that starts with the computer."""
import os
from pathlib import Path

from screenlib import Stage, clientlib, require_tmux
from clientlib import HomeLab, check
from shelllib import mock_systemd
import netlab


def tells_of_boot(lab, stage, host):
    variables = mock_systemd(lab.dir, os.environ['PATH'])
    host.prefix = [*host.prefix, 'env', *map('='.join, variables.items())]
    bob = stage.screen('bob', host=host)
    bob.wait('No invitation')
    bob.keys('s')
    bob.wait('Its name')
    bob.keys('club', 'Enter')
    bob.wait('Copied', r"starts\s+with\s+the\s+computer,\s+until\s+'host\s+stop'")
    print(bob.text())


def chooses_always(lab, stage, host):
    """No computer of this closed network has the bootstrap node's address."""
    host.prefix = [*host.prefix, 'env', 'P2PTUI_NET_DHT=11.78.0.250:6881']
    cat = stage.screen('cat', options=('--state-dir', lab.path('cat-state')), host=host)
    cat.wait('No invitation')
    cat.keys('s')
    cat.wait('Its name', 'public DHT')
    print(cat.text())
    cat.keys('club', 'Enter')
    cat.wait('Copied')
    print(cat.text())
    check('dht = always,11.78' in Path(lab.path('cat-state/tracker/p2p-tracker.conf')).read_text(),
          'founding in the TUI chooses net.dht = always')


def main():
    require_tmux()
    with netlab.Net() as net, HomeLab() as lab, Stage(lab) as stage:
        host = net.host('ann', behind=net.router('home')).without_ipv6()
        for n in range(3):
            host.ip('link', 'add', 'wg%d' % n, 'type', 'veth', 'peer', 'name', 'far%d' % n)
            host.ip('addr', 'add', '10.%d.0.1/24' % (8 + n), 'dev', 'wg%d' % n)
            for device in 'wg%d', 'far%d':
                host.ip('link', 'set', device % n, 'up')
        founder = lab.client('ann', host=host)
        for line in 'host start', 'create_user ann', 'create_group lab':
            founder.do(line)
        founder.stop()
        ann = stage.screen('ann', options=('--state-dir', founder.state), host=host)
        ann.wait('lab')
        ann.keys(':invite lab', 'Enter')
        ann.wait('works only in your', 'o +What to do', '1 +Use VPN 10.8.0.1', 'Copied',
                 '3 +Use VPN 10.10.0.1', 'r +May', '(?m)^p2p:192.168')
        print(ann.text())
        check('✓' not in ann.text(), 'an invitation for the home alone has no tick')
        ann.keys('o')
        ann.wait('has not asked your router', 'move_group')
        print(ann.text())
        ann.leave_dialog('has not asked your router')
        ann.keys('1')
        ann.wait(r'VPN \(10.8.0.1\)', '✓ Copied', '(?m)^p2p:10.8.0.1,192.168', 'c +Code')
        print(ann.text())
        check('What to do' not in ann.text(), 'with the VPN the warning is gone')
        ann.keys('l')
        ann.wait('p2p:10.8.0.1,192.168')
        tells_of_boot(lab, stage, net.host('bob', behind=net.router('flat')))
        if 'without ngtcp2' not in netlab.run(clientlib.BUILD + '/p2ptui', '--version'):
            chooses_always(lab, stage, net.host('cat'))


clientlib.run(main)
