#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""--timeout ends any command, whatever it waits for. A command that sat out the
silent tracker would have the exit status of a missing tracker instead."""
import json
import os
import signal
import subprocess
import threading

from clientlib import BUILD, DEADLINE, Lab, check, freeze, make_file, run, wait_for
from evillib import Evil

TIMED_OUT = 7
WAITING = """\
list_groups
list_my_groups
list_requests lab
sessions
create_group second
join_group elsewhere
accept_request lab carol
remove_member lab dave
set_role lab bob reader
invite lab
upload_file {}/own.bin lab
download_file lab theirs.bin
contents lab theirs.bin
look lab theirs.bin
unpublish lab mine.bin
serve {}/served lab
passwd
login alice""".splitlines()
# These may do without the tracker.
EITHER = ['list_files lab', 'members lab', 'history lab', 'invites lab', 'info lab mine.bin',
          'search bin', 'news', 'whoami', 'peers lab mine.bin', 'trackers']


def attach(lab, member, line):
    return subprocess.Popen(
        [os.path.join(BUILD, 'p2ptui'), '--json', '--timeout', '1', '--config', lab.config,
         '--state-dir', member.state, '-c', line.format(lab.dir)],
        stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True,
        env=dict(os.environ, P2PTUI_PASSWORD='password of ' + member.name,
                 P2PTUI_NEW_PASSWORD='a password that is never set'))


def outcome(process):
    answer = json.loads(process.communicate(timeout=DEADLINE)[0])
    return process.returncode, answer.get('error', {}).get('message', '')


def silent_tracker(lab, alice):
    freeze(lab.tracker.process)
    try:
        running = {line: attach(lab, alice, line) for line in WAITING + EITHER}
        for line, process in running.items():
            status, said = outcome(process)
            check(status in ((0, TIMED_OUT) if line in EITHER else (TIMED_OUT,))
                  and 'does not answer' not in said, '%s: %d %s' % (line, status, said))
            if line.startswith('remove_member'):
                check('is removed as soon as' in said, 'a removal stays in force')
    finally:
        lab.tracker.process.send_signal(signal.SIGCONT)
    wait_for(lambda: 'dave' not in [row['user'] for row in alice.do('members lab')], 'the removal')
    roles = {row['user']: row['role'] for row in alice.do('members lab')}
    check(roles.get('bob') == 'member', 'canceled changes were not sent later: %s' % roles)
    check('mine.bin' in [row['name'] for row in alice.do('list_files lab')], 'nor a withdrawal')
    alice.do('logout')
    check(alice.ask('login alice')['ok'], 'the canceled passwd changed nothing')


def frozen_engine(lab, alice):
    """The engine stops after it has taken the command."""
    process = subprocess.Popen(
        [os.path.join(BUILD, 'p2ptui'), '--plain', '--json', '--timeout', '1', '--config',
         lab.config, '--state-dir', alice.state],
        stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

    def is_attached():
        print('version\nlist', file=process.stdin, flush=True)
        return [json.loads(process.stdout.readline())['ok'] for _ in range(2)][1]
    wait_for(is_attached, 'the front end')
    freeze(alice.process)
    try:
        print('list', file=process.stdin, flush=True)
        status, said = outcome(process)
        check(status == TIMED_OUT and 'does not answer' in said, 'a frozen engine: ' + said)
    finally:
        alice.process.send_signal(signal.SIGCONT)


def unanswered_write(lab, alice):
    alice.do('list')  # its last command gives the exit status
    alice.stop()
    evil, released = Evil(lab), threading.Event()
    evil.answers['group.write'] = lambda params: released.wait(DEADLINE) and None
    try:
        evil.open()
        alice.start()
        alice.do('members lab')
        said = wait_for(lambda: (m := outcome(attach(lab, alice, 'set_role lab bob reader')))[0]
                        == TIMED_OUT and 'may still be made' in m[1] and m[1], 'the write')
        print('ok: a change that was sent is not called undone: ' + said)
        released.set()
        wait_for(lambda: 'reader' in [row['role'] for row in alice.do('members lab')],
                 'the change')
    finally:
        released.set()
        evil.close()


def main():
    with Lab() as lab:
        alice = lab.member('alice', 'lab')
        bob = lab.member('bob', 'lab', alice)
        lab.member('dave', 'lab', alice)
        os.mkdir(lab.path('served'))
        for seed, name in enumerate(('own.bin', 'mine.bin', 'theirs.bin', 'served/a')):
            make_file(lab.path(name), 5000, seed)
        alice.do('upload_file %s lab' % lab.path('mine.bin'))
        bob.do('upload_file %s lab' % lab.path('theirs.bin'))
        silent_tracker(lab, alice)
        frozen_engine(lab, alice)
        unanswered_write(lab, alice)


run(main)
