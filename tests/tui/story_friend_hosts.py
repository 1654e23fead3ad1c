#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""From two first starts to a group at the friend's, by two pasted messages."""
from screenlib import Screen, Stage, clientlib, require_tmux
from clientlib import HomeLab, check, wait_for
import netlab
import steps


def copied(stage: Stage, words: str) -> str:
    wait_for(lambda: words in stage.tmux('show-buffer', check=False), 'the clipboard')
    return stage.tmux('show-buffer')


def main() -> None:
    require_tmux()
    if netlab.MINIUPNPD is None:
        netlab.skip('miniupnpd is not installed')
    with netlab.Net() as net, HomeLab() as lab, Stage(lab) as stage:
        def home(name: str, rule: str) -> Screen:
            router = net.router(name + '-home', delay=20)
            host = net.host(name, behind=router).without_ipv6()
            # Refusing by NAT-PMP, miniupnpd would try and log each of 65,535 ports.
            router.open_ports(lab.dir, pmp='yes' if rule == 'allow' else 'no', rule=rule)
            screen = stage.screen(name, options=('--set', 'net.router=on'), host=host)
            screen.wait('No invitation')
            return screen

        ann, carol = home('ann', 'deny'), home('carol', 'allow')
        ann.keys('s')
        ann.wait('Its name')
        ann.keys('lab', 'Enter')
        print(ann.wait('f +Let a friend host', 'Copied'))
        ann.keys('f')
        print(ann.wait('Let a friend host lab', 'Copied'))
        request = copied(stage, 'asks you to host')
        steps.paste(ann, request)
        ann.wait('Paste the reply')

        steps.paste(carol, 'Ann wrote:\n> ' + request[:72] + '\n> ' + request[72:])
        print(carol.wait('A friend asks you to host'))
        carol.keys('F2')
        print(carol.wait('Send this reply'))
        steps.paste(ann, copied(stage, 'I can host'))
        print(ann.wait(steps.owns('lab')))
        print(carol.wait('ann invites you to lab'))
        carol.keys('Enter')
        carol.wait('ann +owner')

        ann.wait('carol')
        ann.keys('i')
        check('only in' not in ann.wait('✓ Copied. If'), 'the next invitation has no limit')
        bob = lab.client('bob', host=net.host('bob', behind=net.router('bob-home')).without_ipv6())
        bob.do('join %s bob' % copied(stage, 'invites you').split()[0])
        check(bob.do('list_my_groups')[0]['owner'] == 'ann',
              'a friend behind a closed router joins')


clientlib.run(main)
