#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""sign-up = closed, the log of new accounts and groups, and the counted copies in a backup."""
import re
import signal

from clientlib import check, run, wait_for
from userlib import new_user

TRACKER = 'p2p-tracker --config conf --listen 127.0.0.1:7000 --data-dir '


def client(name, *commands):
    return 'p2ptui -p %s -t 127.0.0.1:7000 ' % name + ' '.join('-c "%s"' % c for c in commands)


def start(user, directory):
    tracker = user.start(TRACKER + directory)
    tracker.says('listening on')
    return tracker


def set_sign_up(user, tracker, value):
    before = tracker.text().count('reloaded')
    user.write('conf', 'sign-up = %s\r\n' % value)
    tracker.process.send_signal(signal.SIGHUP)
    wait_for(lambda: tracker.text().count('reloaded') > before, 'the reload')


def invite(user):
    return re.search(r'p2p:\S+', user.run(client('ann', 'invite lab')))[0]


def is_refused(user, name):
    return 'sign-up = open' in user.run(client(name, 'create_user ' + name), 4)


def closing(user, tracker):
    user.run(client('ann', 'create_user ann', 'create_group lab'))
    tracker.says('new account ann')
    tracker.says('new group lab, by ann')
    check('sign-up: open' in user.run(TRACKER + 'data status'), 'status shows that it is open')
    set_sign_up(user, tracker, 'Closed')
    check('sign-up: closed' in user.run(TRACKER + 'data status'), 'and that it is closed')
    check(is_refused(user, 'eve'), 'a stranger is refused')
    set_sign_up(user, tracker, 'shut')
    tracker.says("'shut' is not open or closed")
    user.run(client('laptop', 'login ann', 'create_group second'))
    line = invite(user)
    user.run(client('ann', 'uninvite lab'))
    user.run(client('eve', 'join %s eve' % line), 4)
    check(is_refused(user, 'eve'), 'also with an invitation that was taken back')
    user.run(client('bob', 'join %s bob' % invite(user)))
    check(tracker.text().count('new group lab') == 1, 'a change is no new group')
    user.start('p2p-tracker --listen 127.0.0.1:7001 --http off').says('listening on')
    user.run('p2ptui -p cy -t 127.0.0.1:7001 -c "create_user cy" -c "join %s"' % invite(user))
    tracker.says('new account cy')
    set_sign_up(user, tracker, 'closed')


def misspelt_keys(user):
    meant = {'signup': 'sign-up', 'Sign_Up': 'sign-up', 'lisen': 'listen', 'datadir': 'data-dir',
             'max_unread_per_account': 'max-unread-per-account', 'colour': ''}
    user.write('typos', ''.join(key + ' = closed\n' for key in meant))
    said = user.run('p2p-tracker --config typos --data-dir data --fingerprint')
    check(dict(re.findall(r"unknown key '(.*?)'(?:; did you mean '(.*)')?", said)) == meant,
          'a misspelt key is answered with the right one')
    tracker = 'p2p-tracker --config typos --data-dir strict --listen 127.0.0.1:7002 --http off '
    check("did you mean 'sign-up'" in user.run(tracker + 'start', 2), 'no tracker starts with one')
    user.write('typos', 'sign-up = closed\n')
    user.run(tracker + 'start')
    user.write('typos', 'sign_up = closed\n')
    check("did you mean 'sign-up'" in user.run(tracker + 'restart', 2), 'restart refuses too')
    check('sign-up: closed' in user.run(tracker + 'status'), 'and leaves it running')
    user.run(tracker + 'stop')


def backup(user, tracker):
    user.write('notes', 'some text')
    user.run(client('ann') + '--background')
    user.run(client('ann', 'upload_file notes lab'))
    user.run(client('bob') + '--background')
    user.run(client('bob', 'download_file lab notes copy'))
    user.until(client('ann', 'copies lab notes'), 'bob')
    user.run(TRACKER + 'data backup saved')
    tracker.kill()
    user.run('p2ptui -p ann quit; p2ptui -p bob quit')
    user.run(TRACKER + 'restored restore saved')
    tracker = start(user, 'restored')
    check('bob' in user.run(client('laptop', 'copies lab notes')), 'a copy that is off counts')
    tracker.kill()


def lost_data(user):
    user.run('rm restored/tracker.db*')
    tracker = start(user, 'restored')
    user.run(client('ann') + '--background')
    user.until(client('ann', 'status'), 'sign-up = open')
    set_sign_up(user, tracker, 'open')
    tracker.says('new group lab')
    user.run(client('eve', 'create_user eve'))


def main():
    with new_user() as user:
        user.write('conf', '')
        tracker = start(user, 'data')
        closing(user, tracker)
        misspelt_keys(user)
        backup(user, tracker)
        lost_data(user)


run(main)
