#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A hosted tracker lists its groups to their members, and not to whoever finds its port."""
import netlab
from clientlib import Client, HomeLab, check, run


def listed(client: Client) -> set[str]:
    return {row['group'] for row in client.do('list_groups')}


def main() -> None:
    with netlab.Net() as net, HomeLab() as lab:
        desk = net.host('desk')
        maria = lab.client('maria', host=desk)
        for line in ('host start', 'create_user maria "password of maria"', 'create_group clinic',
                     'create_group choir'):
            maria.do(line)
        erik, finn = (lab.client(name, ['-t', '127.0.0.1:16666'], desk)
                      for name in ('erik', 'finn'))
        for client in erik, finn:
            client.do('create_user %s "password of %s"' % (client.name, client.name))
        check(not listed(erik), 'a stranger sees no group')
        erik.do('create_group bait')
        check(listed(erik) == {'bait'} and not listed(finn), 'his own group shows him no other')
        check(listed(maria) == {'choir', 'clinic'}, 'the host sees only her own too')
        finn.do('join_group choir')
        check(listed(finn) == {'choir'}, 'he can ask by name, and sees only that group')
        maria.do('accept_request choir finn')
        check(listed(finn) == {'choir'}, 'a member learns of no other group')
        maria.do('remove_member choir finn')
        check('clinic' not in listed(finn), 'nor does a former member')
        maria.do('host stop')


run(main)
