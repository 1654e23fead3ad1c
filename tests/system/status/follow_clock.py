#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A followed item that gets no piece for three days is a problem, whatever happens meanwhile."""
import json
import os
import re
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, make_file, run, wait_for
from clocklib import pass_hours, paused_hours, wait_behind, wait_piece
from placelib import tree
from statuslib import (entries, problems, record_alerts, restart, use_jumping_clock, wait_problem,
                       write)


def fall_behind(lab: Lab, anna: Client, bob: Client) -> str:
    """The author pauses, and publishes a photo that the follower cannot get."""
    use_jumping_clock(lab, bob)
    album = write(lab.path('album'), range(2), 1)
    anna.do('upload_file %s club' % album)
    bob.do('follow club --into ' + bob.home)
    wait_for(lambda: tree(bob.home + '/album') == tree(album), 'the album')
    anna.do('pause --all')
    anna.do('upload_file %s club' % write(album, range(2, 3), 1))
    wait_behind(bob)
    return album


def wait_cause(member: Client, kind: str, cause: str) -> dict:
    return wait_for(lambda: entries(member, kind, cause), cause)[0]


def author_paused(lab: Lab, anna: Client, bob: Client) -> None:
    album = fall_behind(lab, anna, bob)
    pass_hours(bob, 71)
    wait_for(lambda: 'anna has paused' in wait_cause(bob, 'behind', 'waiting')['message'], 'why')
    check(not problems(bob), 'it is a note for three days')
    pass_hours(bob, 2)
    wait_problem(bob, 'behind')
    anna.do('resume --all')
    wait_for(lambda: tree(bob.home + '/album') == tree(album), 'the photo')
    wait_for(lambda: not entries(bob, 'behind'), 'the problem to end')
    anna.do('pause --all')
    anna.do('upload_file %s club' % write(album, range(3, 4), 1))
    wait_behind(bob)
    pass_hours(bob, 48)
    check(not problems(bob), 'the next delay has three days of its own')


def nothing_resets_it(lab: Lab, anna: Client, bob: Client) -> None:
    record_alerts(bob)
    album = fall_behind(lab, anna, bob)
    pass_hours(bob, 15)
    with paused_hours(bob, 'down'):
        pass_hours(bob, 15)
    anna.do('upload_file %s club' % write(album, range(3, 4), 1))
    pass_hours(bob, 15)
    anna.stop()
    restart(bob)
    bob.do('follow club --into ' + bob.home)
    wait_behind(bob)
    wait_cause(bob, 'stalled', 'no_holder')
    pass_hours(bob, 15)
    bob.do('priority club album 2')  # its answer waits for the profile's earlier changes
    bob.kill()
    bob.start()
    wait_behind(bob)
    wait_cause(bob, 'stalled', 'no_holder')
    check(not problems(bob), 'no problem after 60 hours')
    pass_hours(bob, 15)
    first = wait_problem(bob, 'stalled')

    def check_same(when: str) -> None:
        check([(row['id'], row['since']) for row in problems(bob)]
              == [(first['id'], first['since'])], 'the same problem ' + when)

    with paused_hours(bob, 'down'):
        check_same('in paused hours')
    anna.start()
    wait_cause(bob, 'behind', 'waiting')
    check_same('with another cause')
    for n in range(4, 9):
        version = anna.do('upload_file %s club' % write(album, range(n, n + 1), 1))[0]['hash']
        wait_for(lambda: check_same('during a new version')
                 or (bob.transfer('album') or {}).get('hash') == version, 'the version')
    restart(bob)
    check_same('after a restart')
    anna.do('resume --all')
    log = Path(bob.state + '.alert.log')
    wait_for(lambda: not problems(bob) and log.read_text().count('\n') > 1, 'the end')
    check([(row['id'], row['problem']) for row in map(json.loads, log.read_text().splitlines())]
          == [(first['id'], True), (first['id'], False)], 'one alert, and one for its end')


def own_pause_stops_it(lab: Lab, anna: Client, bob: Client) -> None:
    fall_behind(lab, anna, bob)
    pass_hours(bob, 48)
    for pause, resume in (('pause --all', 'resume --all'),
                          ('limit down paused club', 'limit down none club'),
                          ('limit down paused --user anna', 'limit down none --user anna'),
                          ('pause club album', 'resume club album')):
        with paused_hours(bob, 'down'):
            wait_for(lambda: bob.ask(pause)['ok'], pause)
            pass_hours(bob, 100)
            check(not problems(bob), '%s stops the clock: %s' % (pause, problems(bob)))
            bob.do(resume)
    wait_cause(bob, 'behind', 'waiting')
    pass_hours(bob, 25)
    wait_for(lambda: problems(bob), 'the first two days to count')


def unfollow_ends_it(lab: Lab, anna: Client, bob: Client) -> None:
    fall_behind(lab, anna, bob)
    pass_hours(bob, 73)
    wait_problem(bob, 'behind')
    bob.do('unfollow club')
    restart(bob)
    bob.do('follow club --into ' + bob.home)
    wait_behind(bob)
    pass_hours(bob, 1)
    wait_for(lambda: entries(bob, 'behind') + entries(bob, 'stalled'), 'the note')
    check(not problems(bob), 'a rule that is made later has three days of its own')


def count_overdue(member: Client) -> int:
    """Items share an entry by their cause when they fell due, so one may be alone in it."""
    found = [re.search(r'does not update \w+(?: and (\d+) more)?:', row['message'])
             for row in problems(member)]
    return sum(1 + int(match[1] or 0) for match in found if match)


def queue_is_not_stuck(lab: Lab, anna: Client, bob: Client) -> None:
    use_jumping_clock(lab, bob)
    bob.do('set limit.downloads 1')
    bob.do('limit down 64K club')
    os.mkdir(lab.path('films'))
    anna.do('upload_file %s club' % make_file(lab.path('long'), 16 << 20))
    bob.do('follow club --into ' + bob.home)
    wait_piece(bob, 'long')
    for n in range(20):  # more than have a transfer
        anna.do('upload_file %s club' % make_file(lab.path('films', str(n)), 2 << 20, n + 2))
    wait_behind(bob, 21)
    for day in range(5):
        with paused_hours(bob, 'down'):
            pass_hours(bob, 23)
        wait_piece(bob, 'long')
        check(not problems(bob), 'day %d' % day)
    anna.do('pause --all')
    wait_for(lambda: bob.transfer('long')['cause'] == 'their_pause', 'the queue to stop')
    pass_hours(bob, 73)
    wait_for(lambda: count_overdue(bob) == 21, 'a queue that stands to be a problem')


run(lambda: run_parts(author_paused, nothing_resets_it, own_pause_stops_it, unfollow_ends_it,
                      queue_is_not_stuck))
