#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Volunteers keep a goal of copies: six members, goal 3, and holders leave one
by one."""
import os

from clientlib import Lab, check, make_file, run, sha256, wait_for

SIZE, GOAL = 40000, 3
NAMES = 'a', 'b', 'c', 'd'


def used(member):
    return sum(os.path.getsize(os.path.join(top, name))
               for top, _, names in os.walk(member.home) for name in names
               if not name.endswith('.part'))


def holders(members, name):
    return [m for m in members if os.path.exists(os.path.join(m.home, 'club', name))]


def reaches_goal(lab, volunteers, limits, originals):
    def is_reached():
        for member in volunteers:
            check(used(member) <= limits[member.name], member.name + ' stays within --max')
        return all(originals + len(holders(volunteers, name)) >= GOAL for name in NAMES)
    wait_for(is_reached, '%d copies among %d volunteers' % (GOAL, len(volunteers)), 120)
    for name in NAMES:
        for member in holders(volunteers, name):
            check(sha256(os.path.join(member.home, 'club', name)) == sha256(lab.path(name)), name)


def main():
    with Lab() as lab:
        owner = lab.member('owner', 'club')
        anna = lab.member('anna', 'club', owner)
        others = [lab.member(name, 'club', owner) for name in ('bob', 'carl', 'dora', 'emil')]
        volunteers = others + [owner]
        limits = dict.fromkeys(('owner', 'carl', 'dora', 'emil'), 4 * SIZE)
        limits['bob'] = SIZE + SIZE // 2
        for member in volunteers:
            member.do('follow club --copies %d --max %d' % (GOAL, limits[member.name]))
        for name in NAMES:
            anna.do('upload_file %s club' % make_file(lab.path(name), SIZE, name))
        reaches_goal(lab, volunteers, limits, 1)
        wait_for(lambda: all(m.do('follows')[0]['pending'] == 0 for m in volunteers), 'rest')
        check(sum(len(holders(volunteers, name)) for name in NAMES) < 4 * len(NAMES),
              'not all take the same files')
        anna.do('leave_group club')
        reaches_goal(lab, volunteers, limits, 0)
        for gone in others[1], others[0]:
            owner.do('remove_member club ' + gone.name)
            volunteers.remove(gone)
            reaches_goal(lab, volunteers, limits, 0)


run(main)
