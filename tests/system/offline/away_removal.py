#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Dave is removed in the middle of a download, while he and the holder, Carol, are off.
Both start when the founder's cable is pulled. Only Bob can tell Carol."""
import clientlib
from awaylib import Member, homes, wait_offline
from clientlib import check, wait_for
from profilelib import journal_size

SIZE = 8 << 20


def have(dave: Member) -> int:
    return (dave.transfer('secret.bin') or {}).get('have', 0)


def knows(one: Member) -> bool:
    reply = one.ask('history lab')
    return any('removed dave' in row['text'] for row in reply.get('result') or [])


def main() -> None:
    with homes() as story:
        bob, carol = story.friend('bob', True), story.friend('carol', True)
        dave = story.friend('dave')
        # Or he might hear of it himself, and ask for nothing.
        dave.router.ip('route', 'add', 'blackhole', bob.router.address)
        carol.share('secret.bin', SIZE)
        dave.sees('secret.bin')
        dave.do('limit down 100K')
        dave.send('download_file lab secret.bin')
        wait_for(lambda: journal_size(dave) > 0, 'the first piece')
        carol.stop()
        dave.kill()
        story.alice.do('remove_member lab dave')
        wait_for(lambda: knows(bob), 'bob to hear of it')
        story.pull_cable()

        dave.start()
        dave.do('limit down none')
        before = wait_for(lambda: have(dave), 'what dave has')
        check(before < SIZE and not knows(dave),
              'dave lacks a part, and takes himself for a member')
        dave.stop()
        calls = dave.calls.read('packets')
        carol.start()
        dave.start()
        wait_for(lambda: knows(carol), 'carol to hear of it')
        wait_for(lambda: dave.calls.read('packets') > calls, 'dave to call')
        bob.load(carol, 'secret.bin')
        check(have(dave) <= before and not dave.has_copy(carol, 'secret.bin'),
              'while bob got all of the file, dave got nothing more')
        wait_offline(bob, carol)


clientlib.run(main)
