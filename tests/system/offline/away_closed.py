#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Four homes, the founder's cable is pulled, and none of the others can be called: they
are told so, and a download waits for the founder."""
import re

import clientlib
from awaylib import AWAY, Member, homes, wait_offline
from clientlib import check, connect, wait_for

NEXT = ('; the download is kept, and begins when the tracker or a member who has the file '
        'can be reached')


def interrupted(bob: Member) -> None:
    with connect(bob.state) as line:
        line.sendall(b'1 ATTACH path="%s"\0' % bob.home.encode() +
                     b'2 DOWNLOAD_FILE group="lab" name="dave.bin"\0' b'3 QUIT number=1\0')
    wait_for(lambda: NEXT in bob.log(), 'a notice, since who asked has left')
    check('has failed' not in bob.log(), 'a kept download has not failed')


def main() -> None:
    with homes() as story:
        friends = [story.friend(name) for name in ('bob', 'carol', 'dave')]
        wishes = list(zip(friends, friends[1:] + friends[:1]))
        for taker, giver in wishes:
            taker.sees(giver.name + '.bin')
        story.pull_cable()
        wait_offline(*friends)
        for taker, giver in wishes:
            taker.send('download_file lab %s.bin' % giver.name)
        for taker, giver in wishes:
            name, error = giver.name + '.bin', taker.answer()['error']
            said = error['message']
            check(error['code'] == 'no_tracker', 'the command fails')
            check(re.search(AWAY + NEXT + '$', said) and 'network' not in said, said)
            wait_for(lambda: re.search(AWAY + NEXT, str(taker.do('why lab ' + name))),
                     "'why' to say the same")
        interrupted(friends[0])
        story.plug_cable()
        for taker, giver in wishes:
            wait_for(lambda: taker.has_copy(giver, giver.name + '.bin'), 'the kept download')
        print("ok: the downloads begin after the founder's return")


clientlib.run(main)
