#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Four homes, and the founder's cable is pulled. Bob can be called; Carol and Dave are
behind closed routers. The three go on, until the founder returns at another address."""
import time

import clientlib
from awaylib import Homes, Member, homes, restart, wait_offline
from clientlib import check, wait_for


def first_list(story: Homes, carol: Member) -> None:
    """The tracker has 2.5 s. A slow machine may run out of the second that members get then."""
    began = time.monotonic()
    story.pull_cable()
    seeders = {row['name']: row['seeders'] for row in carol.do('list_files lab')}
    check(seeders['bob.bin'] == 1 or time.monotonic() - began > 3,
          'the first list waits for the members: %s' % seeders)


def lists(carol: Member) -> None:
    wait_for(lambda: {row['user'] for row in carol.do('members lab') if row['online']}
             == {'bob', 'carol', 'dave'}, 'the holder behind the hub to count as online')
    reply = carol.ask('list_my_groups')
    check(reply['ok'] and 'old_list' in reply['warnings'] and
          [(row['group'], row['away']) for row in reply['result']] == [('lab', True)],
          'her own groups are known without the tracker')


def go_on(bob: Member, carol: Member, dave: Member) -> None:
    carol.load(bob, 'bob.bin')
    bob.load(dave, 'dave.bin')
    dave.load(carol, 'carol.bin')
    print('ok: listed files are downloaded, also between the two closed routers')
    check(carol.calls.read('packets') > 0, 'now members are called')

    carol.share('new.bin')
    dave.load(carol, 'new.bin')
    bob.sees('new.bin')
    print('ok: a new file is listed and downloaded')

    carol.share('new.bin', 150000, 'second')
    wait_for(lambda: dave.files().get('new.bin') == 150000, 'the new version')
    dave.load(carol, 'new.bin')
    print('ok: a new version updates the copy')


def after_restarts(bob: Member, carol: Member, dave: Member) -> None:
    restart(carol, dave, bob)
    carol.do('follow lab')
    dave.share('later.bin')
    wait_for(lambda: carol.has_copy(dave, 'later.bin', 'lab'), 'carol to follow')
    bob.load(carol, 'new.bin')
    print('ok: after a restart of all three they share, follow and download')


def new_address(story: Homes, friends: list[Member]) -> None:
    router = story.alice.router
    router.redial(200)
    story.plug_cable()
    for one in friends:
        wait_for(lambda: router.address + ':16666' in one.trackers(),
                 one.name + ' to find the new address')
    print("ok: the founder's new address reaches the closed routers, too")


def caught_up(story: Homes, friends: list[Member]) -> None:
    """A newcomer has its list from the tracker alone."""
    erin = story.friend('erin')
    wait_for(lambda: erin.files().get('new.bin') == 150000 and 'later.bin' in erin.files(),
             'the tracker to catch up')
    erin.load(friends[2], 'later.bin')
    print('ok: the tracker has what was shared without it')


def main() -> None:
    with homes() as story:
        friends = [story.friend('bob', True), story.friend('carol'), story.friend('dave')]
        for one in friends:
            for other in friends:
                one.sees(other.name + '.bin')
        check([one.calls.read('packets') for one in friends] == [0, 0, 0],
              'nobody calls a member while the tracker answers')
        first_list(story, friends[1])
        wait_offline(*friends)
        lists(friends[1])
        go_on(*friends)
        after_restarts(*friends)
        check(not any(one.trackers() for one in friends), 'all that without the tracker')
        new_address(story, friends)
        caught_up(story, friends)


clientlib.run(main)
