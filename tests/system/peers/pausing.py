#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""pause --all, paused limits, and limits with hours. Arguments name the parts to run."""
import copy
import os
import sys
import time

from backloglib import run_parts
from clientlib import Client, Lab, check, check_time, make_file, run, wait_for
from samplelib import preload
from statuslib import entries, jump, problems, restart, shell

BERLIN = 'CET-1CEST,M3.5.0,M10.5.0/3'
SPRING, AUTUMN = 1932598800, 1950742800  # when its clocks change in 2031


def limits(client: Client) -> set[tuple[object, object]]:
    return {('paused' if row['paused'] else row['rate'] >> 10, row['hours'])
            for row in client.do('limits')}


def say(client: Client, line: str) -> str:
    done = shell(client, 'p2ptui ' + line)
    check(done.returncode == 0, line)
    return done.stdout + done.stderr


def share(giver: Client, name: str, size: int = 1 << 20) -> None:
    giver.do('upload_file %s club' % make_file(os.path.join(giver.home, name), size))


def begin(taker: Client, name: str) -> Client:
    """A second shell, which waits for the download."""
    other = copy.copy(taker)
    other.start()
    other.send('download_file club ' + name)
    return other


def finish(other: Client) -> None:
    check(other.answer()['ok'], 'the download ends')
    other.stop()


def wait_cause(client: Client, name: str, cause: str) -> str:
    wait_for(lambda: (client.transfer(name) or {}).get('cause') == cause, cause)
    return client.do('why club ' + name)['reason']


def coexisting(lab: Lab, anna: Client, bob: Client) -> None:
    for line in '900K', '100K --hours 8-18', '200K --hours 18-23', 'paused --hours 23-6':
        check('replaces' not in say(anna, 'limit up ' + line), 'nothing is replaced')
    before = {(900, None), (100, '08:00-18:00'), (200, '18:00-23:00'), ('paused', '23:00-06:00')}
    for hours in '25-3', '8', '8-18-20', '8:5-9', 'noon-1':
        check(hours in anna.refused('limit up 1M --hours ' + hours, 'usage'), 'the time is named')
    check(limits(anna) == before, 'nothing has changed')
    restart(anna)
    check(limits(anna) == before, 'all four are stored')
    check(sum(row['holds'] for row in anna.do('limits')) == 1, 'one of them applies')
    text = say(anna, 'limit up 2M --hours 17-19')
    check('100 KiB/s, 08:00-18:00; 200 KiB/s' in text and 'stays: 900 KiB/s' in text, text)
    check("'paused'" in say(anna, 'limit up 0 --hours 5-7'), 'the rate 0 is no pause')
    anna.do('limit up 800K')
    check(limits(anna) == {(800, None), (2048, '17:00-19:00')}, 'each replaces its own kind')
    anna.do('limit up none')
    check(not limits(anna), 'none removes them all')
    anna.do('limit up paused --hours 8-18')
    anna.do('set limit.up 1M')
    check(limits(anna) == {(1024, None), ('paused', '08:00-18:00')}, 'a setting keeps a pause')


def details(lab: Lab, anna: Client, bob: Client) -> None:
    share(anna, 'a')
    anna.do('pause --all')
    text = say(anna, 'info club a')
    check('resume --all' in text and anna.home in text, 'info has the pause and its other lines')


def summer_time(lab: Lab, anna: Client, bob: Client) -> None:
    """The night is an hour shorter or longer, and the pause ends at 6 all the same."""
    path = make_file(lab.path('jump'), 0)
    anna.do('limit down paused --hours 22-6')
    for change, night in (SPRING, 7), (AUTUMN, 9):
        evening = change - 3600 * (4 if night == 7 else 5) - 1800  # 21:30
        make_file(path, 0)
        anna.prefix = ['env', 'TZ=' + BERLIN, 'ASAN_OPTIONS=verify_asan_link_order=0',
                       'LD_PRELOAD=%s %s' % (preload(lab, 'clockshift'),
                                             os.environ.get('LD_PRELOAD', '')),
                       'CLOCKSHIFT=%d' % (evening - time.time()),
                       'CLOCKJUMP=' + anna.state + '.jump', 'CLOCKSLEEP=' + path]
        make_file(anna.state + '.jump', 0)
        restart(anna)
        for hours, holds in (0, False), (1, True), (night, True), (night + 1, False):
            os.truncate(path, 3600 * hours)
            jump(anna, 1 / 60)
            wait_for(lambda holds=holds: anna.do('limits')[0]['holds'] == holds, str(hours))
            check(bool(entries(anna, 'paused', 'limit')) == holds, 'status after %d h' % hours)


def switch(lab: Lab, anna: Client, bob: Client) -> None:
    share(anna, 'a')
    share(anna, 'b')
    bob.do('pause --all')
    restart(bob)
    waiting = begin(bob, 'a')
    check('resume --all' in wait_cause(bob, 'a', 'own_pause'), 'why names the way out')
    wait_for(lambda: 'resume --all' in bob.log(), 'get to say that it waits')
    bob.do('follow club b')
    wait_cause(bob, 'b', 'own_pause')
    check(not problems(bob) and not entries(bob, 'behind'), 'one note explains it all')
    check('resume --all' in say(bob, 'resume'), 'a plain resume says that it is not enough')
    bob.do('pause club b')
    note, = entries(bob, 'paused')
    check(bob.transfer('a')['total_down'] == 0, 'nothing has come')
    say(bob, note['command'])
    finish(waiting)
    check(bob.transfer('b')['state'] == 'paused' and not entries(bob, 'paused'),
          'a download that was paused singly stays so')


def seen_by_others(lab: Lab, anna: Client, bob: Client) -> None:
    share(anna, 'a')
    for pause, resume in (('pause --all', 'resume --all'),
                          ('limit up paused --user bob', 'limit up none --user bob')):
        anna.do(pause)
        waiting = begin(bob, 'a')
        check('anna has paused' in wait_cause(bob, 'a', 'their_pause'), 'he is told who pauses')
        check(bob.transfer('a')['total_down'] == 0 and not problems(bob), 'nothing is wrong')
        anna.do(resume)
        finish(waiting)
        bob.do('remove club a --delete')
    anna.do('limit up paused club')
    check(anna.do('why club a')['cause'] == 'own_pause', 'her own why')
    check('paused' in anna.ask('wait club a --copies 1')['warnings'], 'wait warns')


def second_seeder(lab: Lab, anna: Client, bob: Client) -> None:
    carol = lab.member('carol', 'club', anna)
    share(anna, 'a', 8 << 20)
    carol.do('download_file club a')
    anna.do('limit up 64K')
    carol.do('limit up 64K')
    waiting = begin(bob, 'a')
    wait_for(lambda: bob.transfer('a') and 2 == sum(
        row['total_down'] > 0 for row in bob.do('peers club a')), 'both to send')
    start = time.monotonic()
    anna.do('pause --all')
    carol.do('limit up none')
    finish(waiting)  # with the blocks that he had asked of her
    check_time(time.monotonic() - start, 2, 'the rest from the second seeder')


PARTS = (coexisting, details, summer_time, switch, seen_by_others, second_seeder)
run(lambda: run_parts(*(part for part in PARTS if part.__name__ in sys.argv or not sys.argv[1:])))
