#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What members are told when people join their group, and when it is deleted."""
from clientlib import Client, Lab, check, run, wait_for

GROUPNEWS_RECENT = 16


def join(lab: Lab, name: str, invitation: str) -> Client:
    client = lab.client(name)
    client.do('create_user ' + name)
    client.do('join ' + invitation)
    return client


def wait_for_news(owner: Client, name: str) -> None:
    wait_for(lambda: name + ' joined with your invitation' in owner.log(), 'the news of ' + name)


def second_owner(lab: Lab, ada: Client) -> Client:
    join(lab, 'rita', ada.do('invite club --role reader')['line'])
    wait_for_news(ada, 'rita')
    check('only owner' not in ada.log(), 'a reader brings no advice about a second owner')
    ben = join(lab, 'ben', ada.do('invite club')['line'])
    wait_for(lambda: 'only owner' in ada.log(), 'that advice when the first member has joined')
    return ben


def joined_long_ago(lab: Lab, ada: Client, ben: Client) -> None:
    ada.do('set_role club ben admin')
    invitation = ada.do('invite club')['line']
    ada.stop()
    join(lab, 'eve', invitation)
    for _ in range(GROUPNEWS_RECENT // 2 + 1):
        ben.do('set_role club rita member')
        ben.do('set_role club rita reader')
    ada.start()
    wait_for_news(ada, 'eve')
    print('ok: later changes do not hide who has used an invitation')


def deleted_group(ada: Client, ben: Client) -> None:
    def messages() -> list[str]:
        return [entry['message'] for entry in ben.do('status') if entry['cause'] == 'removed']

    ben.do('follow club')
    ada.do('delete_group club')
    check('invitation' not in wait_for(messages, 'an entry for the rule')[0],
          'nobody is told to ask for an invitation to a deleted group')


def main() -> None:
    with Lab() as lab:
        ada = lab.member('ada', 'club')
        ben = second_owner(lab, ada)
        joined_long_ago(lab, ada, ben)
        deleted_group(ada, ben)


run(main)
