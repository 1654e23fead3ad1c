#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Every command answers the same with -c and as a subcommand: one story, played in two labs."""
import json
import os
import shlex

from clientlib import Failure, HomeLab, Lab, check, make_file, run
from shelllib import Shell

# Who types it, the exit status, and the command.
STORY = """\
alice 0 create_user alice
alice 0 create_group lab
alice 0 create_group "old lab" --hidden
alice 0 delete_group "old lab"
bob 0 create_user bob
alice 0 create_group choir
bob 0 join_group choir let me in
alice 0 list_requests choir
alice 0 reject_request choir bob not yet
bob 0 join_group lab
alice 0 accept_request lab bob
alice 0 list_my_groups
bob 0 numbers lab
alice 6 compare lab bob 11111 22222 33333 44444 55555
alice 0 accept_all lab
alice 0 invite lab --uses 2 --for=3d --role reader
carol 0 join {line} carol
alice 0 invites lab
alice 0 uninvite lab
alice 0 set_role lab carol member
alice 0 remove_member lab carol
alice 0 upload_file data.bin lab 32K
alice 0 upload_file folder lab --as album
alice 0 serve served lab --all
alice 0 unserve served
alice 0 list
bob 0 list_files lab --fresh
bob 0 news
bob 0 seen lab
bob 0 search data
bob 0 contents lab album
bob 0 look lab data.bin
bob 0 download_file lab data.bin
bob 0 download_file lab album pictures/ --only a
bob 0 download_file lab album pictures/
bob 0 info lab data.bin
bob 4 open lab data.bin
bob 0 pieces lab data.bin
bob 0 peers lab data.bin
bob 0 why lab data.bin
bob 0 locate lab data.bin 0
bob 0 wait lab data.bin --copies 2
bob 0 copies lab data.bin
bob 0 pause lab data.bin
bob 0 resume lab data.bin
bob 0 priority lab data.bin 3
bob 0 verify lab data.bin --repair
bob 0 export lab data.bin data.torrent
bob 0 export_member lab keys
bob 0 follow lab album --max 1G
bob 0 follows
bob 0 unfollow lab album
bob 0 link lab data.bin --local
bob 0 links
bob 0 unlink lab
bob 0 limit up 100M lab --hours 8-18
bob 0 limit down 200M
bob 0 limit
bob 5 sequential lab nothing --off
bob 5 queue lab nothing 1
bob 5 announce lab nothing
bob 5 drop_peer lab nothing alice
bob 5 share_additions lab nothing
alice 5 take_additions lab nothing
alice 0 upload_file next lab --as album --replace --watch
alice 0 unwatch lab album
alice 0 versions lab album
alice 0 changes lab album --version {first}
alice 0 revert lab album {first}
alice 0 trash
alice 0 restore next/a back
bob 0 stop_share lab data.bin
bob 0 remove lab data.bin
bob 0 undo
bob 0 forget lab data.bin
bob 0 import data.torrent lab data.bin
bob 0 clear
bob 0 show_downloads
alice 0 unpublish lab data.bin
bob 0 traffic
bob 0 lately
bob 0 status
bob 5 dismiss 00000000
bob 0 history lab
bob 0 members lab
bob 0 ask_members lab
alice 0 list_groups
alice 1 settle lab
alice 0 move_group lab {tracker}
alice 0 transfer_group lab bob
alice 0 leave_group lab
bob 0 use lab
bob 0 sessions --all
bob 5 sessions revoke nothing
bob 0 whoami
bob 0 trackers
bob 0 tracker cert
bob 0 tracker retry
bob 0 tracker use {tracker}
bob 1 tracker add {tracker}
bob 1 tracker forget {tracker}
bob 0 host ask lab
bob 1 host for nothing
bob 0 set look.units decimal
bob 0 unset look.units
bob 0 theme dark
bob 0 autostart
bob 0 version
bob 0 help
bob 0 logout
bob 0 login bob
bob 5 note
bob 2 replace_account robert
bob 0 passwd "password of bob" "the new password of bob"
dora 0 host start
dora 0 host
dora 0 host relay off
dora 5 host rename
dora 0 host backup copy
dora 0 host stop
dora 0 exit
dora 0 quit"""
# What no clock, key or port decides.
STABLE = {'group', 'name', 'user', 'role', 'size', 'path', 'piece_length', 'partial', 'uses', 'max',
          'direction', 'rate', 'hours', 'priority', 'files', 'message', 'note', 'look.units'}
# Their rows depend on who is connected at that moment.
RACY = {'peers', 'locate', 'lately', 'traffic', 'copies', 'sessions', 'link', 'host ask', 'whoami',
        'status'}


def gist(value: object, top: str) -> object:
    if isinstance(value, list):
        return sorted((gist(row, top) for row in value), key=repr)
    if isinstance(value, dict):
        return {key: str(value[key]).replace(top, '') for key in STABLE & set(value)}
    return value


def play(lab: Lab, is_subcommand: bool) -> list:
    shells = {name: Shell(lab, name) for name in ('alice', 'bob', 'carol', 'dora')}
    for name in 'alice', 'bob', 'carol':
        lab.client(name).do('version')
    for seed, name in enumerate(('data.bin', 'folder/a', 'folder/b', 'served/c', 'next/a')):
        path = os.path.join(shells['alice'].home, name)
        os.makedirs(os.path.dirname(path), exist_ok=True)
        make_file(path, 100000, seed)
    for shell in shells.values():  # the clients above are their engines
        shell.program += ['--set', 'share.run-on=off']
    known = {'tracker': lab.tracker_options()[1]}
    steps = STORY.splitlines()
    screen = shells['dora'].expect(0, '-c', 'help').stdout.split('Only in the TUI: ')[1]
    steps += ['dora 2 ' + name for name in screen.strip().split(', ')]
    seen = []
    try:
        for step in steps:
            who, status, line = step.format(**known).split(' ', 2)
            words = shlex.split(line) if is_subcommand else ['-c', line]
            done = shells[who].run('--json', *words)
            if done.returncode != int(status):
                raise Failure('%s: status %d: %s'
                              % (step, done.returncode, done.stdout + done.stderr))
            answer = json.loads(done.stdout)
            result = answer.get('result')
            if line.startswith('invite '):
                known['line'] = result['line']
            elif line.endswith('--as album'):
                known['first'] = result[0]['hash']
            seen.append((step, done.returncode, answer['command'],
                         answer.get('error', {}).get('code'),
                         type(result) if answer['command'] in RACY else gist(result, lab.dir)))
    finally:
        HomeLab.operate(lab, shells['dora'], 'stop')
    for name in shells['dora'].do('help'):
        if not any((step + ' ').split(' ', 2)[2].startswith(name + ' ') for step in steps):
            raise Failure('the story lacks ' + name)
    return seen


def main() -> None:
    stories = []
    for is_subcommand in False, True:
        with Lab() as lab:
            stories.append(play(lab, is_subcommand))
    for line, subcommand in zip(*stories, strict=True):
        if line != subcommand:
            raise Failure('with -c: %s\nas a subcommand: %s' % (line, subcommand))
    check(len(stories[0]) > 100, 'all commands answer the same')


run(main)
