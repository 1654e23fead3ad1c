#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A follow rule of release 0.2 updates no original until it is repeated. The sample is
case-rule.tar.xz."""
from clientlib import Client, check, run, wait_for
from placelib import enter_namespace, listed, tree
from samplelib import CaseLab


def is_behind(client: Client) -> bool:
    return 'behind' in client.ask('wait club docs --copies 1').get('warnings', [])


def main() -> None:
    with CaseLab('rule') as lab:
        docs = lab.path('desk', 'docs')
        before = tree(docs)
        laptop, alice = lab.online('laptop'), lab.online('alice')
        wait_for(lambda: listed(alice)['docs']['hash'] == lab.facts['hash'], "the laptop's version")
        check(is_behind(alice) and len(alice.do('follows')) == len(alice.do('show_downloads')) == 1
              and tree(docs) == before, 'a rule of 0.2 writes into no original')
        alice.do('follow club docs')
        check(not is_behind(alice) and tree(docs) == tree(laptop.home + '/docs') != before,
              'wait waits for the repeated rule')


enter_namespace()
run(main)
