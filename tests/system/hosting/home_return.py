#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The founder's laptop comes back under a new address, after an admin has moved the group and
an invitation has expired. With "full" also after a restart, when it reaches nobody at first,
when she herself has moved it with her recovery note, and when the group has stayed."""
import contextlib
import os
import signal
import sys
import time
from collections.abc import Iterator

import clientlib
from awaylib import PORT, Homes, Member, homes, restart, wait_offline
from clientlib import check, wait_for
from rescuelib import come_back, invites_and_removes, wait_holders

SLEEP = 16  # seconds: a timer of 10 s must come 5 s late
NO_MEMBERS = '''table inet cut { chain forward { type filter hook forward priority -1
  tcp dport %d reject with tcp reset
}
}''' % PORT


@contextlib.contextmanager
def asleep(story: Homes) -> Iterator[None]:
    """It hears nothing, also not the router's announcement, and keeps its own address."""
    laptop, end = story.alice.host, time.monotonic() + SLEEP
    story.alice.do('invite lab --for 10s')
    for one in story.lab.clients:
        if one.process.poll() is None:
            one.do('history lab')  # a move without that entry would be a fork
    pids = laptop.pids()
    laptop.run('nft', 'add table inet lid; add chain inet lid in '
               '{ type filter hook input priority 0; }; add rule inet lid in iif eth0 drop')
    for pid in pids:
        os.kill(pid, signal.SIGSTOP)
    try:
        story.alice.router.redial(111)
        yield
        time.sleep(max(0, end - time.monotonic()))  # the length of the sleep is the test
    finally:
        laptop.run('nft', 'delete table inet lid')
        for pid in pids:
            os.kill(pid, signal.SIGCONT)


def finds_address(alice: Member) -> None:
    began = time.monotonic()
    wait_for(lambda: alice.router.address in alice.do('host')['addresses'], 'the new address',
             25 if 'full' in sys.argv else clientlib.DEADLINE)
    print('ok: the new address is found %.1f s after waking' % (time.monotonic() - began))


def acts(one: Member) -> list[str]:
    return ['%s %s' % (row['by'], row['act']) for row in one.do('history lab')]


def found(story: Homes) -> tuple[Member, Member]:
    carol, bob = story.friend('carol', True), story.friend('bob')
    story.alice.do('set_role lab carol admin')
    return carol, bob


def move(carol: Member) -> None:
    carol.do('move_group lab ' + carol.start_tracker()['line'])


def all_follow(carol: Member, *others: Member, mover: str = 'carol') -> None:
    for one in others:
        wait_for(lambda: one.do('history lab') == carol.do('history lab') and
                 one.ask('list_files lab --fresh')['ok'], one.name + ' to follow')
    wait_for(lambda: [row['online'] for row in carol.do('members lab')] == [True] * 3,
             'everybody at the new tracker')
    check([act for act in acts(carol) if act.endswith('meet')][-1] == mover + ' meet',
          'the group stays where it has moved, and no member is lost')
    check(not any('another history' in one.log() for one in (carol, *others)), 'without an alarm')


def wakes(story: Homes) -> None:
    carol, bob = found(story)
    with asleep(story):
        move(carol)
    finds_address(story.alice)
    all_follow(carol, story.alice, bob)
    check('nothing to settle' in story.alice.refused('settle lab', 'invalid'), 'it has not forked')


def starts(story: Homes) -> None:
    alice, (carol, bob) = story.alice, found(story)
    alice.do('invite lab --for 5s')
    alice.stop()
    story.lab.operate(alice, 'stop')
    alice.router.redial(111)
    move(carol)
    wait_for(lambda: 'carol uninvite' in acts(carol), 'the invitation to expire')
    alice.start()
    alice.do('host start')
    all_follow(carol, alice, bob)
    check('nothing to settle' in alice.refused('settle lab', 'invalid'), 'it has not forked')


def forks(story: Homes) -> None:
    """bob has missed the move, and goes to the old tracker."""
    alice, (carol, bob) = story.alice, found(story)
    bob.stop()
    for one in alice, bob:
        one.router.run('nft', '-f', '-', input=NO_MEMBERS)
    with asleep(story):
        move(carol)
    finds_address(alice)
    bob.start()
    bob.do('tracker add ' + alice.do('host')['line'])
    wait_for(lambda: sorted(acts(bob)[-2:]) == ['alice meet', 'alice uninvite'], 'the fork')
    alice.router.run('nft', 'delete table inet cut')
    restart(alice)
    all_follow(carol, alice, bob)
    check('nothing to settle' in alice.refused('settle lab', 'invalid'),
          'the fork needs no settle')


def recover(story: Homes, helper: Member) -> Member:
    wait_offline(helper)  # a member who has the tracker does not help
    new, line = story.home('new', False), helper.start_tracker()['line']
    error = come_back(new, line, story.words).get('error', '')
    check(not error, 'she is back on a new computer %s' % error)
    new.do('move_group lab ' + line)
    return new


def recovered(story: Homes) -> None:
    """Both computers sign with one key."""
    carol, bob = story.friend('carol', True), story.friend('bob')
    wait_holders(story.alice, 'carol')
    with asleep(story):
        new = recover(story, carol)
    finds_address(story.alice)
    all_follow(new, story.alice, carol, bob, mover='alice')
    check('nothing to settle' in story.alice.refused('settle lab', 'invalid'), 'it has not forked')
    story.alice.stop()
    story.pull_cable()
    invites_and_removes(story, new, 'bob', carol)


def locked_out(story: Homes) -> None:
    """No member talks to the old key, so the laptop forks. bob has missed everything, cannot be
    called, and uses its tracker until that is silent."""
    carol, bob = story.friend('carol', True), story.friend('bob')
    wait_holders(story.alice, 'carol')
    bob.stop()
    bob.router.run('nft', '-f', '-', input=NO_MEMBERS)
    with asleep(story):
        new = recover(story, carol)
        new.do('passwd "%s" "another long password" --stolen' % story.words)
        wait_for(lambda: acts(carol)[-1] != 'alice meet', 'the new key')
    finds_address(story.alice)
    bob.start()
    bob.do('tracker add ' + story.alice.do('host')['line'])
    wait_for(lambda: sorted(acts(bob)[-2:]) == ['alice meet', 'alice uninvite'], 'the fork')
    bob.router.run('nft', 'delete table inet cut')
    story.pull_cable()
    all_follow(new, carol, bob, mover='alice')
    invites_and_removes(story, new, 'bob', carol)


def stays(story: Homes) -> None:
    friends = story.friend('carol', True), story.friend('bob')
    with asleep(story):
        pass
    finds_address(story.alice)
    for one in friends:
        wait_for(lambda: one.trackers() == [story.alice.router.address + ':16666'],
                 one.name + ' to have the tracker again')
    story.friend('dave')
    print('ok: members find the new address, and invitations carry it')


def main() -> None:
    parts = wakes, starts, forks, recovered, locked_out, stays
    for part in parts if 'full' in sys.argv else (wakes,):
        with homes() as story:
            part(story)


clientlib.run(main)
