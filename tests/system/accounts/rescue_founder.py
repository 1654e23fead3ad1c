#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The founder's computer is destroyed, and her recovery note brings the group back: through a
member, and through a removed one who shows an old history."""
import clientlib
from awaylib import homes, wait_offline
from clientlib import check, wait_for
from rescuelib import come_back, destroy, invites_and_removes, names, wait_holders


def through_removed(town, mallory) -> None:
    line = mallory.start_tracker()['line']
    check('mallory' in names(mallory), 'the helper has missed the removal')
    spare = town.home('spare', False)
    check('tracker_gone' in come_back(spare, line, town.words)['warnings'], 'the login reports')
    facts = wait_for(lambda: (f := spare.do('ask_members lab')).get('confirmed_by') and f, 'carol')
    check(facts['members'] == 'alice, carol, bob, dave' and facts['confirmed_by'] == 'carol'
          and facts['last_change'] == 'alice removed mallory'
          and facts['former_member'] == 'mallory', 'another member completes the old history')
    check('mallory, who helped' in spare.refused('move_group lab ' + line, 'not_authorised'),
          "the group does not move to a former member's tracker")
    spare.refused('passwd "%s" "a chosen password"' % town.words, 'invalid')
    spare.stop()


def main() -> None:
    with homes() as town:
        carol, bob = town.friend('carol', True), town.friend('bob')
        town.friend('dave')
        mallory = town.friend('mallory', True)
        wait_holders(town.alice, 'carol', 'mallory')
        mallory.stop()
        town.alice.do('remove_member lab mallory')
        wait_for(lambda: 'mallory' not in names(carol) | names(bob), 'the removal')
        destroy(town.alice)
        mallory.start()
        through_removed(town, mallory)

        wait_offline(carol)  # a member who has the tracker does not help
        host = carol.do('host start')
        check(host['can_help'] == 'alice', 'the member is told whom she can help')
        new = town.home('new', False)
        check(come_back(new, host['line'], town.words)['ok'], 'the note opens the account')
        check('Members of lab: alice, carol, bob, dave. Last change, on 20' in new.log(),
              'she sees members and date before she signs')
        check('shown by carol' in new.log() and 'not confirmed by bob, dave' in new.log(),
              'and who has shown them, and who has not answered')
        check('members_asked' in new.ask('move_group lab ' + host['line'])['warnings'], 'the move')
        invites_and_removes(town, new, 'dave', bob)
        new.load(bob, 'bob.bin')

        new.do('passwd "%s" "another long password" --stolen' % town.words)
        thief = town.home('thief', False)
        check(not come_back(thief, host['line'], town.words)['ok'], 'the old words are refused')
        thief.do('login alice "another long password"')


clientlib.run(main)
