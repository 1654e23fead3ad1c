#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The confinement of the tracker that p2ptui starts: what it denies, and what still works.
The other tests of this folder run hosting, relay, router and backup under it."""
import ctypes
import glob
import os
import pathlib
import shutil
import socket
import subprocess

import clientlib
import trackerlib
from clientlib import BUILD, HomeLab, check, make_file, wait_for

LANDLOCK_ABI = ctypes.CDLL(None).syscall(444, None, ctypes.c_size_t(0), 1)


def denied(alice):
    def tries(mode):
        said = subprocess.check_output(
            [BUILD + '/tests/lib/confined_tool', mode, alice.state, str(alice.process.pid)],
            text=True)
        return {name: word == 'yes' for name, word in map(str.split, said.splitlines())}

    make_file(alice.state + '/victim', 10)
    os.symlink('../account', alice.state + '/tracker/users')
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as datagrams, \
            socket.socket(socket.AF_UNIX) as abstract:
        datagrams.bind(alice.state + '/datagrams')
        abstract.bind('\0' + alice.state)
        abstract.listen()
        confined, free = tries('confined'), tries('free')
    check({name for name in free if not free[name]} <= {'reconnect', 'io_uring'},
          'unconfined, the tries work: %s' % free)
    allowed = {'own', 'own_limits', 'system', 'tcp', 'pair'}
    allowed |= {'signal'} if LANDLOCK_ABI < 6 else set()
    check({name for name in confined if confined[name]} == allowed,
          'confined, it reaches neither the profile nor a socket: %s' % confined)


def reload(alice):
    config = pathlib.Path(alice.state, 'tracker/p2p-tracker.conf')
    check(int(alice.do('host relay 2M')['relay_rate']) == 2 << 20, 'it reloads')
    log = config.with_name('log')
    outside = shutil.move(config, alice.state)
    config.symlink_to(outside)
    with socket.socket(socket.AF_UNIX) as line:
        line.connect(alice.state + '/tracker/control')
        pid = line.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED)
    os.kill(pid, 1)
    wait_for(lambda: 'not reloaded' in log.read_text(), 'the tracker to be denied the profile')
    os.replace(outside, config)
    check(all('Seccomp:\t2' in path.read_text()
              for path in pathlib.Path('/proc/%d/task' % pid).glob('*/status')),
          'all its threads are filtered')


def repair(lab, alice):
    """It starts anew within its process, where it can make no Unix socket."""
    alice.do('share %s lab' % make_file(lab.path('film'), 1000))
    alice.do('host stop')
    port = int(alice.do('host start')['tracker'].split(':')[1])
    with open(alice.state + '/tracker/tracker.db', 'r+b') as f:
        f.seek(f.read().index(b'pieces root') + 20)
        f.write(b'damage')
    session = trackerlib.log_in(port, 'alice', 'password of alice')
    [item] = session.call('item.list', group='lab')['items']
    session.refused('item.get', hash=item['hash'])
    log = pathlib.Path(alice.state, 'tracker/log')
    wait_for(lambda: log.read_text().count('listening on') == 2, 'the repair')
    check(alice.do('host')['confined'] == 'yes' and 'users' in lab.operate(alice, 'status').stdout,
          'after a repair it answers on both sockets')
    alice.do('host stop')
    check(not os.path.exists(alice.state + '/tracker/bulletin'), 'and removes them at its end')


def unconfined(lab, alice):
    config = ['--config', alice.state + '/tracker/p2p-tracker.conf']
    lab.operate(alice, 'start', *config).check_returncode()
    said = alice.do('host')
    check(said['confined'] == 'no' and "'host stop'" in said['risk'], "an operator's is not")
    alice.do('host stop')
    check(alice.do('host start')['confined'] == 'yes', 'the advice confines it')
    alice.do('host stop')
    if not shutil.which('strace'):
        return clientlib.skip_part('strace is not installed')
    for call in 'landlock_create_ruleset', 'seccomp':
        tracker = subprocess.Popen(
            ['strace', '-o', os.devnull, '-e', 'inject=%s:error=ENOSYS' % call,
             BUILD + '/p2p-tracker', '--sandbox', '--data-dir', alice.state + '/tracker', *config],
            env=dict(os.environ, LSAN_OPTIONS='detect_leaks=0'))
        risk = wait_for(lambda: alice.do('host').get('risk'), 'the tracker')
        check('Landlock' in risk, 'without %s it runs, and host says so' % call)
        alice.do('host stop')
        tracker.wait()


def unit(lab, alice):
    """Scripts stand in for systemd. The user lingers, and may not turn that on herself."""
    asked = pathlib.Path(lab.path('asked'))
    os.makedirs(lab.path('run/systemd/private'))
    for name, script in (('systemctl', 'echo "$2 $4" >>%s' % asked),
                         ('loginctl', '[ "$1" = show-user ] && echo Linger=yes')):
        pathlib.Path(lab.path('run', name)).write_text('#!/bin/sh\n%s\n' % script)
        os.chmod(lab.path('run', name), 0o700)
    os.environ.update(XDG_RUNTIME_DIR=lab.path('run'),
                      PATH=lab.path('run') + ':' + os.environ['PATH'])

    def units(*words):
        lab.operate(alice, *words, '--listen', '127.0.0.1:0', '--http', 'off').check_returncode()
        return glob.glob(alice.state + '/**/*.service', recursive=True)

    [old] = units('start')
    pathlib.Path(old).write_text('planted')
    [new] = units('start', '--sandbox')
    text = pathlib.Path(new).read_text()
    check(os.path.dirname(new) == alice.state and '"--sandbox"' in text and 'planted' not in text,
          'its unit is written afresh, where it cannot write')
    check(not units('stop') and asked.read_text().split() == [
        'enable', old, 'disable', os.path.basename(old),
        'enable', new, 'disable', os.path.basename(new)], 'the old one is disabled first')


def main():
    if LANDLOCK_ABI < 1:
        return clientlib.skip_part('this kernel has no Landlock')
    with HomeLab() as lab:
        alice = lab.client('alice')
        said = alice.do('host start')
        check(said['confined'] == 'yes' and 'risk' not in said, 'host says that it is confined')
        alice.do('create_user alice')
        alice.do('create_group lab')
        denied(alice)
        reload(alice)
        repair(lab, alice)
        unconfined(lab, alice)
        unit(lab, alice)


clientlib.run(main)
