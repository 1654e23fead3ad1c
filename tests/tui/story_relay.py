#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Relaying on the screen: the tracker's at home, and the question to a member."""
import os

from screenlib import Stage, clientlib, require_tmux
from clientlib import HomeLab, Staging, check, make_file, wait_for
import netlab


def main():
    require_tmux()
    with netlab.Net() as net, HomeLab() as lab, Stage(lab) as stage:
        desk = net.host('desk').without_ipv6()
        founder = lab.client('ann', host=desk)
        for line in 'host start', 'create_user ann', 'create_group lab':
            founder.do(line)
        line = founder.do('invite lab --uses 3')['line']
        bob, carol = (
            lab.client(name, host=net.host(
                name, behind=net.router(name + '-home', 'symmetric')).without_ipv6())
            for name in ('bob', 'carol'))
        office = net.host('office').without_ipv6()
        member = lab.client('dave', host=office)
        for client in bob, carol, member:
            client.do('join %s %s' % (line, client.name))
        for name in 'one', 'two':
            bob.do('upload_file %s lab' % make_file(lab.path(name), 3 << 20, name))
        member.do('upload_file %s lab' % make_file(lab.path('notes'), 1000))
        founder.stop()
        member.stop()

        def screen(client, host):
            shown = stage.screen(client.name, options=('--state-dir', client.state), host=host)
            shown.wait('bob', 'carol')
            return shown

        ann = screen(founder, desk)
        ann.keys('5')
        carol.send('download_file lab one')
        ann.wait('Members are connected through this computer')
        print(ann.text())
        check(carol.answer()['ok'], 'the screen says when the tracker relays')
        ann.keys('1')
        ann.keys(':host', 'Enter')
        ann.wait('Your tracker relays up to 1.0 MiB/s', 'My tracker')
        print(ann.text())
        ann.leave_dialog('My tracker')
        ann.keys(':host relay off', 'Enter')
        ann.wait('Your tracker does not relay')
        ann.leave_dialog('does not relay')

        dave = screen(member, office)
        dave.keys(':half typ')
        carol.send('download_file lab two')
        wait_for(lambda: os.path.exists(Staging(carol.home + '/two')), 'its start')
        carol.kill()
        carol.start()
        wait_for(lambda: 'dave was asked' in str(carol.do('why lab two')), 'the question')
        dave.keys('ed yn')
        dave.wait(':half typed yn')
        dave.leave_dialog(':half typed')
        dave.wait(r'Relay for two members\?')
        print(dave.text())
        dave.keys('!')
        dave.wait('carol and bob cannot reach each other', 'y +Yes', 'n +No')
        print(dave.text())
        dave.keys('Enter')
        dave.wait(r'Relay for two members\?')
        dave.keys(':quit', 'Enter')
        dave.wait_end()
        dave = screen(member, office)
        dave.wait(r'Relay for two members\?')
        check(not os.path.exists(os.path.join(carol.home, 'two')), 'later is no answer')
        dave.keys('!')
        dave.wait('y +Yes')
        dave.keys('y')
        dave.wait('Saved in')
        wait_for(lambda: os.path.exists(os.path.join(carol.home, 'two')), 'the download')
        dave.keys('!')
        dave.wait('Worth knowing')  # the notes of status, since no question is left
        check('Relay for two' not in dave.text(), 'after yes the question is gone')
        dave.leave_dialog('Worth knowing')


clientlib.run(main)
