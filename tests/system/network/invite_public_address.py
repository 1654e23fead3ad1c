#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""`invite` advises how to switch from a tracker's private address to its public one. That advice
works in a shell, where each command starts a new engine and the private address answers first."""
import re

import netlab
from clientlib import Lab, check, run
from shelllib import Shell

PRIVATE = '192.168.7.1'


def follow_advice(lab, name, is_configured):
    ann, private = Shell(lab, name), '%s:%d' % (PRIVATE, lab.tracker.port)
    if is_configured:
        ann.program += ['-t', private]
    else:
        ann.do('tracker', 'add', private)
    ann.do('register', name)
    ann.do('create_group', name)
    advised = re.findall(r"'(tracker \w+)", ann.do('invite', name)['advice'])
    for command in advised:
        ann.do(*command.split(), '%s:%d' % (lab.tracker.ip, lab.tracker.port))
    made = ann.do('invite', name)
    check(made['reach'] == 'everywhere' and lab.tracker.ip in made['line'],
          'after %s the invitation has the public address' % advised)
    return made['line']


def main():
    with netlab.Net() as net:
        server, desk, elsewhere = net.host('srv'), net.host('desk'), net.host('far')
        server.ip('link', 'add', 'lan', 'type', 'veth', 'peer', 'name', 'lan', 'netns', desk.space)
        for host, address in (server, PRIVATE), (desk, '192.168.7.2'):
            host.ip('addr', 'add', address + '/24', 'dev', 'lan')
            host.ip('link', 'set', 'lan', 'up')
        desk.cable(delay=100)
        desk.enter()
        with Lab(server) as lab:
            for name, is_configured in ('added', False), ('configured', True):
                invitation = follow_advice(lab, name, is_configured)
                friend = lab.client(name + '-friend', host=elsewhere)
                check(friend.do('join %s %s' % (invitation, friend.name))['group'] == name,
                      'a friend joins with it')


run(main)
