#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The screen of a laptop offers to move its group to a member who is always on."""
from screenlib import Stage, clientlib, require_tmux
from clientlib import HomeLab, check, wait_for
import netlab


def main():
    require_tmux()
    with netlab.Net() as net, HomeLab() as lab, Stage(lab) as stage:
        laptop = net.host('ann').pretend(lab.path('laptop'), battery=True)
        desk = net.host('carol').pretend(lab.path('desk'), uptime=24 * 3600)
        founder, carol = lab.client('ann', host=laptop), lab.client('carol', host=desk)
        for line in 'host start', 'create_user ann', 'create_group lab', 'create_group own':
            founder.do(line)
        lines = [founder.do('invite ' + group)['line'] for group in ('lab', 'own')]
        carol.do('join %s carol' % lines[0])
        wait_for(lambda: "carol's computer is always on" in founder.log(), 'the early offer')
        founder.stop()
        ann = stage.screen('ann', options=('--state-dir', founder.state), host=laptop)
        ann.wait('lab')
        carol.do('host start')
        print(ann.wait('carol can host lab.  ! Details'))
        ann.keys('!')
        print(ann.wait("Move lab to carol's computer", 'm Move'))
        ann.keys('m')
        print(ann.wait('Your password'))
        ann.type('password of ann')
        ann.keys('Enter')
        print(ann.wait('lab uses the tracker %s' % desk.address))
        wait_for(lambda: desk.address in str(carol.ask('history lab')), 'the new meeting place')

        carol.do('join %s carol' % lines[1])
        ann.wait('carol joined|carol is in')
        ann.keys('!')
        ann.leave_dialog('All is well')
        ann.wait('carol can host own')
        ann.keys('!')
        ann.wait('Move own')
        ann.keys('k')
        ann.wait('own stays on this computer')
        check(desk.address not in str(carol.do('history own')), 'declining moves nothing')


clientlib.run(main)
