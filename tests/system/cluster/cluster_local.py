#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A cluster from a hand-written file: what it says while members are missing, its line, and the
commands that its messages advise."""
import os
import re
import signal

from clientlib import check, run
from releaselib import release_build
from userlib import new_user

STATE = '.local/state/p2p-tracker/'


def status(number):
    return 'p2p-tracker status --data-dir %scluster/%d' % (STATE, number)


def start(user, *numbers):
    return [user.start('p2p-tracker trackers %d' % n) for n in numbers]


def ready(user, *numbers):
    for n in numbers:
        user.until(status(n), 'writable: 1')


def founding(user):
    user.write('trackers', '\ufeff127.0.0.1:5001\r\n\r\n localhost:5002 # b\r\n127.0.0.1:16667')
    os.makedirs(user.path(STATE))
    user.write(STATE + 'cluster.key', 'ab' * 32)  # as a tracker from before 0.1 left it
    second, = start(user, 2)
    missing = '127.0.0.1:5001, 127.0.0.1:16667'
    second.says(missing + ' have not answered yet')
    check('waits for ' + missing in user.run('p2ptui --trackers trackers -c "create_user ann"', 3),
          'the client names them')
    shown = user.run('p2p-tracker status')
    check(missing in shown and 'promote' not in shown, 'so does a bare status')
    jobs = [second] + start(user, 1, 3)
    ready(user, 1, 2, 3)
    check(len({re.search(r'http \S+:(\d+)', j.text())[1] for j in jobs}) == 3, 'three HTTP ports')
    user.run('p2ptui --trackers trackers -c "create_user ann" -c "create_group lab"')
    for name in 'cluster.key', 'cluster.lock':
        user.write('.local/state/' + name, 'of another program')
    shared = user.run('p2ptui -q -c "upload_file .local/state lab" -c "contents lab state"')
    check('cluster.lock' in shared and 'tracker.key' not in shared, 'only the keys are not shared')
    bare_commands(user, jobs)


def bare_commands(user, jobs):
    check(user.run('p2p-tracker --fingerprint').strip() in jobs[0].text(), "the cluster's pin")
    check('ann' in user.run('p2p-tracker list-accounts'), 'its accounts')
    user.run('p2p-tracker backup saved && test -s saved/tracker.db')
    user.run('p2p-tracker restart', 2)
    for _ in jobs:
        check(':5001' in user.run('p2p-tracker line'), 'its line, while any member runs')
        user.run(user.run('p2p-tracker stop', 2).splitlines()[-1])
    user.run('p2p-tracker status', 1)


def changed_file(user):
    user.write('trackers', ''.join('127.0.0.1:500%d\n' % n for n in range(1, 6)))
    user.run(user.run('p2p-tracker trackers 1', 2).splitlines()[-1])
    jobs = start(user, 1, 2, 3, 4, 5)
    ready(user, 1, 2, 3, 4, 5)
    user.run('p2ptui --trackers trackers --background')
    user.until(status(5), 'groups: 1')
    user.run('p2ptui quit')
    return jobs


def losses(user, jobs, old):
    line = user.run(status(1).replace('status', 'line')).strip()
    check(line.count('127.0.0.1:') == 4, 'the line has four of five addresses')
    jobs[0].kill()
    for job in jobs[1:]:
        job.says('members that are down: 127.0.0.1:5001')
    ready(user, 2, 3, 4, 5)
    check('promote' not in user.run(status(5)), 'no advice while there is a majority')
    for name, program in ('new', 'p2ptui'), ('old', old + '/p2ptui'):
        user.run('%s -p %s -t %s -c "create_user %s"' % (program, name, line, name))
    for job in jobs[1:4]:
        job.kill()
    user.until('p2p-tracker status', '(127.0.0.1:5001, 127.0.0.1:5002, 127.0.0.1:5003, '
               '127.0.0.1:5004). Only if they are off and lost for good')
    command = re.search('p2p-tracker promote.*', user.run('p2p-tracker status'))[0]
    jobs[4].says(command)
    user.run('cd / && %s --yes' % command)
    user.run('p2ptui -c "create_group second"')
    check('p2p:127.0.0.1:5005/' in user.run(status(5).replace('status', 'restart')),
          'the survivor restarts at its address')


def other_files(user):
    user.write('two', '127.0.0.1:7001\n127.0.0.1:7002\n')
    user.write('conf', '')
    jobs = [user.start('p2p-tracker --config conf --data-dir own%d two %d' % (n, n))
            for n in (1, 2)]
    for job in jobs:
        job.says('ready')
    said = user.run('p2ptui -p cy --trackers two -c "create_user cy" -c "create_group club" '
                    '-c "invite club"')
    user.write('conf', 'sign-up = closed')
    for job in jobs:
        job.process.send_signal(signal.SIGHUP)
        job.says('reloaded')
    user.run('p2ptui -p di join %s di' % re.search(r'p2p:\S+', said)[0])
    check(os.stat(user.path(STATE + 'cluster-key/tracker.key')).st_mode & 0o77 == 0,
          'the key is private')
    # The kernel refuses TCP to a multicast address, so no packet leaves.
    user.write('far away', '127.0.0.1:8001\n[ff0e::1]:8002\n')
    user.run(user.run('p2p-tracker "far away" 1', 2).splitlines()[-1])
    user.start('p2p-tracker "far away" 1').says('[ff0e::1]:8002 has not answered')
    user.run('p2p-tracker new-cluster 127.0.0.1:1 127.0.0.1:2 | grep -v ^secret >public')
    check("users' copy" in user.run('p2p-tracker public 1', 2), 'pins get no other key')


def second_port(user):
    first = user.start('p2p-tracker --data-dir alone --http off 9001')
    first.says('listening')
    check('tracker_info' not in user.run('p2p-tracker --data-dir other --http off 9001', 1),
          'a port that is taken has another cause')
    advice = user.run('p2p-tracker --data-dir alone --http off 9002', 1).splitlines()[-1].strip()
    user.run('p2p-tracker STOP --data-dir alone')
    user.write('tracker_info.txt', '127.0.0.1:9001\n127.0.0.1:9002\n')
    for job in [user.start('env XDG_STATE_HOME=$HOME/classic ' + line)
                for line in (advice, advice[:-1] + '2')]:
        job.says('ready')


def main():
    old = release_build()
    with new_user() as user:
        founding(user)
        losses(user, changed_file(user), old)
        other_files(user)
        second_port(user)


run(main)
