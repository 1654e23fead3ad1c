#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The founder's home gets a new address while everybody is connected, so that the tracker
still counts them as online. Bob can be called, and passes the address on to Carol."""
import clientlib
from awaylib import homes
from clientlib import wait_for


def main() -> None:
    with homes() as story:
        friends = [story.friend('bob', True), story.friend('carol')]
        router = story.alice.router
        router.redial(200)
        for one in friends:
            wait_for(lambda: router.address + ':16666' in one.trackers(),
                     one.name + ' to find the new address')
            print('ok: %s follows' % one.name)


clientlib.run(main)
