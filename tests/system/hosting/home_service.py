#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The tracker that p2ptui starts: its life, its line, and its backup."""
import glob
import os
import shutil
import socket
import sqlite3
import subprocess
from concurrent.futures import ThreadPoolExecutor

import clientlib
from clientlib import HomeLab, check, wait_for


def trackers(client):
    """The processes that run on its data."""
    found = []
    for path in glob.glob('/proc/[0-9]*/cmdline'):
        try:
            with open(path, 'rb') as f:
                if (client.state + '/tracker').encode() in f.read().split(b'\0'):
                    found.append(int(path.split('/')[2]))
        except OSError:
            pass
    return found


def groups(client):
    return sorted(row['group'] for row in client.do('list_groups'))


def life(lab, alice):
    check(alice.do('host')['state'] == 'stopped', 'at first there is none')
    said = alice.do('host start')
    check((said['state'], said['reach']) == ('running', 'computer'), 'it starts')
    alice.do('create_user alice')
    alice.do('create_group lab')
    [pid] = trackers(alice)
    alice.kill()
    alice.start()
    check(alice.do('host start') == said and trackers(alice) == [pid]
          and os.getsid(pid) == pid, 'it outlives p2ptui, and is not started twice')

    alice.stop()
    os.kill(pid, 9)
    wait_for(lambda: not clientlib.is_running(pid), 'its end')
    alice.start()
    check(groups(alice) == ['lab'] and alice.do('host') == said,
          'after a power cut it is back before the first command')

    alice.stop()
    text = subprocess.check_output(
        [os.path.join(clientlib.BUILD, 'p2ptui'), '--no-config', '--state-dir', alice.state,
         '-l', '127.0.0.1:0', '-c', 'host', '-c', 'host stop'], text=True,
        env=dict(os.environ, LC_ALL='C.UTF-8'))
    check(said['advice'] in text and said['line'] in text, 'without JSON all is said, too')
    alice.start()
    check(alice.do('host')['state'] == 'stopped', 'when stopped it stays off')
    with socket.create_server(('127.0.0.1', int(said['tracker'].split(':')[1]))):
        check('in use' in alice.refused('host start', 'io'), 'it says why it cannot start')
    alice.refused('host start "no address"', 'invalid')
    with ThreadPoolExecutor(4) as pool:
        ends = list(pool.map(lambda _: lab.operate(
            alice, 'start', '--listen', said['tracker'], '--http', 'off').returncode, range(4)))
    check(ends == [0] * 4 and len(trackers(alice)) == 1, 'four starts at once make one')
    alice.do('host stop')  # that one has not read her configuration
    alice.do('host start')


def lines(lab, alice):
    line = alice.do('host')['line']
    check(lab.operate(alice, 'line').stdout == line + '\n', 'p2p-tracker prints its line')
    check(lab.operate(alice, 'start').stdout == line + '\n', 'also when it is started')
    bob = lab.client('bob', ['-t', line])
    bob.do('create_user bob')
    check(bob.ask('join_group lab')['ok'], '--tracker takes it')
    carol = lab.client('carol')
    carol.refused('tracker add ' + line[:-3], 'invalid')
    carol.do('tracker add ' + line)
    carol.stop()
    carol.start()
    carol.do('create_user carol')
    check(carol.ask('join_group lab')['ok'], "so does 'tracker add', for good")
    false = line.split('/')[0] + '/' + carol.do('host start')['line'].split('/')[1]
    dora = lab.client('dora', ['-t', false])
    dora.refused('create_user dora', 'wrong_pin')
    dora.kill()
    check(lab.client('erin', ['-t', line[:-3]]).process.wait() == 2,
          'the line of another tracker, and half a line, are refused')
    return bob


def backup(lab, alice, bob):
    copy, data = lab.path('copy'), alice.do('host')['data']
    for n in range(20):
        bob.send('create_group g%02d' % n)
    bob.answer()
    alice.do('host backup ' + copy)
    check(all(bob.answer()['ok'] for _ in range(19)), 'it writes on during a backup')
    bob.stop()  # he would bring his groups back himself
    check(all(os.stat(p).st_mode & 0o77 == 0 for p in [copy] + glob.glob(copy + '/*')),
          'which nobody else can read')
    check(sqlite3.connect(copy + '/tracker.db').execute('PRAGMA integrity_check')
          .fetchall() == [('ok',)], 'and which is whole')
    check('exists already' in alice.refused('host backup ' + copy, 'io'),
          'nothing is written over')
    check(lab.operate(bob, 'backup', lab.path('none')).returncode == 1
          and not glob.glob(lab.path('none*')), 'one that fails leaves nothing')
    before = alice.do('host')
    alice.do('host stop')
    shutil.rmtree(data)
    shutil.copytree(copy, data)
    check(alice.do('host start') == before and 'g00' in lab.operate(alice, 'list-groups').stdout,
          'put in place of the data, it is the same tracker')


def with_systemd(lab):
    """No test may touch the real one, so scripts note what they are asked."""
    def tool(name, status):
        with open(lab.path('run', name), 'w') as f:
            f.write('#!/bin/sh\necho "$*" >>%s\nexit %d\n' % (lab.path('asked'), status))
        os.chmod(f.name, 0o700)

    def start():
        lab.operate(user, 'start', '--listen', '127.0.0.1:0', '--http', 'off').check_returncode()
        return glob.glob(user.state + '/tracker/*.service')

    os.makedirs(lab.path('run/systemd/private'))
    os.environ.update(XDG_RUNTIME_DIR=lab.path('run'),
                      PATH=lab.path('run') + ':' + os.environ['PATH'])
    tool('loginctl', 0)
    tool('systemctl', 0)
    user = lab.client('100% "$odd" ' + 'long' * 30)
    [unit] = start()
    check(not trackers(user), 'where there is a systemd, the start is left to it')
    if shutil.which('systemd-analyze'):
        said = subprocess.run(['systemd-analyze', 'verify', unit], capture_output=True, text=True)
        check('p2p-tracker' not in said.stderr, 'which has no complaint of the unit' + said.stderr)
    else:
        clientlib.skip_part('systemd-analyze is not installed')
    lab.operate(user, 'stop')
    with open(lab.path('asked')) as f:
        check(f.read().splitlines() == [
            '--no-ask-password enable-linger', '--user enable --now ' + unit,
            '--user disable --now ' + os.path.basename(unit)], 'and so is the end')
    for failing, other in ('systemctl', 'loginctl'), ('loginctl', 'systemctl'):
        tool(failing, 1)
        tool(other, 0)
        check(not start() and trackers(user), 'it runs detached when %s fails' % failing)
        lab.operate(user, 'stop')
        wait_for(lambda: not trackers(user), 'its end')


def main():
    with HomeLab() as lab:
        alice = lab.client('alice')
        life(lab, alice)
        backup(lab, alice, lines(lab, alice))
        with_systemd(lab)


clientlib.run(main)
