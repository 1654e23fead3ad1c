#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A new group is made at a tracker that a group has left only if the user names it."""
from clientlib import Client, Lab, Tracker, check, run, wait_for
from statuslib import restart


class SecondTracker(Tracker):
    def __init__(self, lab: Lab) -> None:
        self.lab, self.port = lab, 0
        self.data = lab.path('second-tracker')
        self.log_path = self.data + '.log'
        self.start()


def tracker_of(client: Client, group: str) -> str:
    rows = client.ask('list_my_groups').get('result', [])
    return ''.join(row['tracker'] for row in rows if row['group'] == group and not row['away'])


def creates(client: Client, label: str, tracker: str, what: str) -> None:
    client.do('create_group ' + label)
    check(tracker_of(client, label.split('@')[0]) == tracker, what)


def story(lab: Lab, old: str, new: str) -> None:
    anna = lab.member('anna', 'club')
    lab.tracker_options = lambda: []
    bob = lab.client('bob')
    bob.do('join %s bob' % anna.do('invite club')['line'])
    anna.do('move_group club ' + new)
    wait_for(lambda: tracker_of(bob, 'club') == new, 'bob to follow')
    creates(bob, 'work', new, 'a new group avoids the former tracker')
    restart(bob)
    creates(bob, 'choir', new, 'also after a restart')
    creates(bob, 'chess@' + old, old, 'its name can say otherwise')
    creates(anna, 'films', old, 'so can an option')
    bob.do('tracker use ' + old)
    creates(bob, 'garden', old, 'and tracker use')


def main() -> None:
    with Lab() as lab:
        second = SecondTracker(lab)
        try:
            story(lab, *('127.0.0.1:%d' % one.port for one in (lab.tracker, second)))
        finally:
            second.stop()


run(main)
