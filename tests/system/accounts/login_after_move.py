#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""After move_group, a password works on a new computer only once `passwd` has run. Until then an
admin can use the five words, which open his escrow."""
import re

from clientlib import Lab, check, run, wait_for
from shelllib import Shell


def main() -> None:
    with Lab() as old, Lab() as new:
        def login(name: str, secret: str, status: int) -> str:
            return Shell(new, name + secret.replace(' ', '-')).expect(
                status, *new.tracker_options(), '-c', 'login %s "%s"' % (name, secret)).stderr

        members = {name: old.client(name) for name in ('owner', 'admin', 'member')}
        words = {name: one.do('register %s "password of %s"' % (name, name))['spare']
                 for name, one in members.items()}
        owner = members['owner']
        owner.do('create_group trio')
        for name in 'admin', 'member':
            members[name].do('join ' + owner.do('invite trio')['line'])
        owner.do('set_role trio admin admin')
        owner.do('move_group trio ' + re.findall(r'p2p:\S+', new.tracker.log())[0])
        for name in 'admin', 'member':
            wait_for(lambda: 'new account ' + name in new.tracker.log(), name + ' to follow')
        old.tracker.stop()
        login('owner', 'password of owner', 0)
        check('Try the five words' in login('member', 'password of member', 4),
              'the refusal of a password suggests the words, and promises nothing')
        said = login('member', words['member'], 4)
        check("run 'passwd'" in said and 'five words' not in said,
              'the refusal of the words names the remedy')
        members['member'].do('passwd "%s" "a second password"' % words['member'])
        login('member', 'a second password', 0)
        answer = members['member'].do('passwd "a second password" "a third password" --stolen')
        login('member', answer['spare'], 0)
        login('admin', words['admin'], 0)


run(main)
