#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Each command that changes the profile runs on a full disk. After kill -9 its effect
is there, or its answer has named the cause. Needs to mount a tmpfs; else it is skipped."""
import contextlib
import os
import subprocess
import sys

import profilelib
from clientlib import Lab, check, make_file, run, wait_for
from profilelib import stored_items

LARGE = 40 << 20  # smaller downloads do not queue


def read(path):
    with open(path) as f:
        return f.read()


def fill(client):
    """While the client is stopped: a WAL that has had a commit keeps its room for others."""
    client.do('list')  # its last command gives the exit status
    client.stop()
    with contextlib.suppress(OSError), open(client.state + '/fill', 'wb', 0) as f:
        while True:
            f.write(bytes(4096))
    client.start()
    client.do('show_downloads')


def make_room(client):
    os.unlink(client.state + '/fill')


def restart(client):
    client.kill()
    client.start()
    client.do('show_downloads')  # its items are open


def item(name, key):
    def probe(client):
        value = (client.transfer(name) or {}).get(key)
        return value if key != 'state' or value in (None, 'paused', 'stopped') else 'runs'
    return probe


def column(command, key):
    return lambda client: sorted(str(row[key]) for row in client.ask(command).get('result') or [])


def queue_order(client):
    rows = wait_for(lambda: [r for r in client.do('show_downloads') if r['name'] == 'two.bin'
                             and r['place']], 'two.bin to queue')
    return rows[0]['place']


def commands(lab, numbers):
    """(command, what shows its effect)"""
    return [
        ('stop_share lab mine.bin', item('mine.bin', 'state')),
        ('resume lab stopped.bin', item('stopped.bin', 'state')),
        ('upload_file %s lab' % lab.path('stopped.bin'), item('stopped.bin', 'state')),
        ('upload_file %s lab' % make_file(lab.path('new.bin'), 9, 9), item('new.bin', 'state')),
        ('download_file lab theirs.bin', item('theirs.bin', 'state')),
        ('download_file lab album --only b', item('album', 'size')),
        ('pause lab one.bin', item('one.bin', 'state')),
        ('pause', item('two.bin', 'state')),
        ('sequential lab one.bin', item('one.bin', 'sequential')),
        ('queue lab two.bin 1', queue_order),
        ('priority lab one.bin 5', item('one.bin', 'priority')),
        ('limit up 1M', column('limit', 'rate')),
        ('set limit.down 2M', lambda client: client.do('set limit.down')),
        ('seen', column('news', 'name')),
        ('serve %s lab' % lab.path('other'), item('more.txt', 'origin')),
        ('unserve %s' % lab.path('served'), item('file.txt', 'state')),
        ('forget lab mine.bin', item('mine.bin', 'name')),
        ('clear', item('stopped.bin', 'name')),
        ('remove lab album', item('album', 'name')),
        ('undo', item('album', 'name')),
        ('tracker add 127.0.0.2:%d' % lab.tracker.port, column('trackers', 'address')),
        ('tracker forget 127.0.0.3:%d' % lab.tracker.port, column('trackers', 'address')),
        ('compare lab bob ' + numbers, column('members lab', 'compared')),
        ('set_role lab bob admin', count_entries('role')),
        ('remove_member lab carol', count_entries('remove')),
        ('create_group second', lambda client: len(histories(client))),
        ('join_group club',
         lambda client: b'club' in b''.join(profilelib.rows(client, 'notes').values())),
        ('leave_group old', count_entries('remove')),
        ('passwd "password of alice" another-long-password',
         lambda client: read(client.state + '/account')),
        ('logout', lambda client: client.ask('whoami')['ok']),
    ]


def stored(client, name):
    return [read(os.path.join(folder, name))
            for folder, _, names in os.walk(client.state + '/groups') if name in names]


def histories(client):
    return [text for text in stored(client, 'history') if text]


def count_entries(act):
    return lambda client: sum(text.count('\t%s\t' % act) for text in histories(client))


def set_up(lab):
    alice = lab.member('alice', 'lab', options=['--set', 'limit.downloads=1',
                                                '--set', 'download.reserve=0'])
    bob = lab.member('bob', 'lab', alice)
    lab.member('carol', 'lab', alice).stop()
    for group in 'club', 'old':
        bob.do('create_group ' + group)
    alice.do('join_group old')
    bob.do('accept_request old alice')
    for name in 'served/file.txt', 'other/more.txt', 'album/a', 'album/b':
        os.makedirs(lab.path(os.path.dirname(name)), exist_ok=True)
        make_file(lab.path(name), 70000, name)
    for name in 'mine.bin', 'stopped.bin':
        alice.do('upload_file %s lab' % make_file(lab.path(name), 1000, name))
    bob.do('upload_file %s lab' % lab.path('album'))
    bob.do('upload_file %s lab' % make_file(lab.path('theirs.bin'), 1000))
    alice.do('download_file lab album --only a')
    alice.do('stop_share lab stopped.bin')
    alice.do('serve %s lab' % lab.path('served'))
    alice.do('tracker add 127.0.0.3:%d' % lab.tracker.port)
    bob.do('upload_file %s lab' % make_file(lab.path('spare.bin'), 400000))
    alice.do('download_file lab spare.bin %s/' % alice.state)
    bob.do('limit up 16K')
    for name in 'zero.bin', 'one.bin', 'two.bin':
        bob.do('upload_file %s lab' % make_file(lab.path(name), LARGE, name))
        alice.send('download_file lab ' + name)
        wait_for(lambda: name in stored_items(alice), name + ' to begin')
        restart(alice)
        wait_for(lambda: alice.transfer(name)['state'] in ('loading', 'queued'),
                 name + ' to take its place in the queue')
    return alice, bob


def try_command(alice, command, probe):
    if command == 'undo':
        alice.do('remove lab album')
    before = probe(alice)
    fill(alice)
    logged = len(alice.log())
    reply = alice.ask(command)
    said = alice.log()[logged:] if 'not_stored' in reply.get('warnings', []) else ''
    if command.split()[0] in ('forget', 'undo', 'unserve'):
        check(not (reply['ok'] and said), command + ': what is not stored is an error')
    said = said if reply['ok'] else reply['error']['message']
    alice.kill()
    make_room(alice)
    restart(alice)
    if said:
        check('space' in said, '%s: %s' % (command, said.strip().splitlines()[-1]))
    else:
        check(probe(alice) != before, command + ': succeeds, and is kept')


def stored_later(alice):
    fill(alice)
    reply = alice.ask('stop_share lab mine.bin')
    check(reply['ok'] and reply['warnings'] == ['not_stored'], 'stop_share warns')
    make_room(alice)
    wait_for(lambda: 'are stored now' in alice.log(), 'the next try')
    restart(alice)
    check(alice.transfer('mine.bin')['state'] == 'stopped', 'with room it is stored by itself')
    check('warnings' not in alice.ask('resume lab mine.bin'), 'and nothing is left to warn of')
    restart(alice)
    check(alice.transfer('mine.bin')['state'] != 'stopped', 'the answer has waited for the disk')


def removal_without_room(lab, alice):
    """A tmpfs gives room in pages, so the history's last one is filled first."""
    lab.member('dave', 'lab', alice).stop()
    fill(alice)
    for role in ['member', 'admin'] * 20:
        if 'warnings' in alice.ask('set_role lab bob ' + role):
            break
    check('not_stored' in alice.ask('remove_member lab dave')['warnings'], 'a removal warns')
    alice.kill()
    make_room(alice)
    lab.tracker.stop()
    alice.start()
    check(alice.do('why lab mine.bin')['cause'] == 'damaged_history', 'and is not forgotten')
    lab.tracker.start()
    alice.do('tracker retry')
    wait_for(lambda: alice.transfer('mine.bin')['state'] == 'sharing', 'the history')
    check('dave' not in column('members lab', 'user')(alice), 'the tracker has the entry')
    alice.do('set_role lab bob member')


def removal_makes_room(alice):
    """Of a download that lies on the profile's disk."""
    fill(alice)
    check('--delete' in alice.ask('remove lab spare.bin')['error']['message'], 'remove refuses')
    reply = alice.ask('remove lab spare.bin --delete')
    check(reply['ok'] and not os.path.exists(alice.state + '/spare.bin'), 'remove makes room')
    alice.kill()
    make_room(alice)
    restart(alice)
    check(alice.transfer('spare.bin') is None, 'and is stored in that room')


def main():
    with Lab() as lab:
        os.mkdir(lab.path('alice'))
        if subprocess.call(['mount', '-t', 'tmpfs', '-o', 'size=4m,mode=700', 'tmpfs',
                            lab.path('alice')], stderr=subprocess.DEVNULL) != 0:
            print('only root can mount a tmpfs')
            sys.exit(77)
        try:
            lab.config = make_file(lab.path('alice', 'p2ptui.conf'), 0)
            alice, bob = set_up(lab)
            stored_later(alice)
            removal_makes_room(alice)
            removal_without_room(lab, alice)
            for command, probe in commands(lab, bob.do('numbers lab')['numbers']):
                try_command(alice, command, probe)
            alice.kill()  # or it ends with the status of the last probe
        finally:
            subprocess.run(['umount', '-l', lab.path('alice')])


run(main)
