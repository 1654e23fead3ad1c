#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""`copies` and `wait` name the members without a copy, apart from their rows."""
import json

from clientlib import Client, Lab, check, make_file, run, wait_for
from statuslib import shell


def users(reply: dict) -> list[str]:
    return sorted(row['user'] for row in reply['result'])


def listing(anna: Client) -> None:
    wait_for(lambda: users(anna.ask('copies club a.bin')) == ['anna', 'bob'], "bob's copy")
    check(anna.ask('copies club')['without_copy'] == [
        {'name': 'a.bin', 'users': ['carl', 'dora']},
        {'name': 'b.bin', 'users': ['bob', 'carl', 'dora']}], 'copies has them for each item')
    done = shell(anna, 'p2ptui copies club a.bin')
    check('carl' not in done.stdout and 'without a copy: carl, dora' in done.stderr,
          'the table has only the copies')
    check('one item: bob, carl, dora' in shell(anna, 'p2ptui copies club').stderr,
          'the text for a whole group names each member once')


def waiting(anna: Client) -> None:
    absent = [{'name': 'a.bin', 'users': ['carl', 'dora']}]
    reply = anna.ask('wait club a.bin')
    check(users(reply) == ['anna', 'bob'] and reply['without_copy'] == absent, 'wait succeeds')

    def gives_up() -> dict:
        """An attempt that ends before bob has confirmed shows nothing."""
        done = shell(anna, 'p2ptui --json --timeout 1 wait club a.bin --copies 3')
        check(done.returncode == 7, 'wait gives up')
        answer: dict = json.loads(done.stdout)
        return answer if len(answer.get('result', [])) == 2 else {}
    reply = wait_for(gives_up, 'two confirmations')
    check(users(reply) == ['anna', 'bob'] and reply['without_copy'] == absent, 'and names both')
    check('not confirmed: carl, dora' in reply['error']['message'], reply['error']['message'])


def main() -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob, *_ = (lab.member(name, 'club', anna) for name in ('bob', 'carl', 'dora'))
        for name in 'a.bin', 'b.bin':
            anna.do('share %s club' % make_file(lab.path(name), 1000))
        bob.do('get club a.bin')
        listing(anna)
        waiting(anna)
        lab.tracker.stop()
        reply = wait_for(lambda: (r := anna.ask('copies club')) and not r['ok'] and r, 'an error')
        check('without_copy' not in reply, 'without the tracker nobody is said to lack a copy')
        lab.tracker.start()
        anna.do('whoami')


run(main)
