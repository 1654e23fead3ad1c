#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A profile that release 0.1 wrote, with items in every state and two users, is upgraded in place:
whole, without hashing, not on a full disk, and once more after 0.1 has run again."""
import fcntl
import glob
import os
import shutil
import signal
import subprocess

from clientlib import (BUILD, DEADLINE, Lab, allow_inspection, check, freeze, make_file, run,
                       sha256, skip_part, wait_for)
from placelib import bytes_read
from releaselib import release_build
from samplelib import expect, stored, tree

LARGE = 48 << 20
QUESTIONS = ('show_downloads', 'limit', 'members lab', 'history lab')


def files(lab, sizes):
    for name, size in sizes.items():
        os.makedirs(os.path.dirname(lab.path(name)), exist_ok=True)
        make_file(lab.path(name), size, ascii(name))


def switch(client, build):
    client.do('version')  # the exit status is that of the last command
    client.stop()
    client.build = build
    client.start()


def begin_download(giver, anna, name):
    giver.do('limit up 200K')
    anna.send('download_file lab ' + name)
    wait_for(lambda: giver.transfer(name)['total_up'] > 100000, 'some pieces')
    freeze(giver.process)
    anna.process.terminate()
    anna.process.wait()
    anna.start()
    anna.do('pause lab ' + name)
    giver.process.send_signal(signal.SIGCONT)
    giver.do('limit up none')


def fill(lab, giver, anna):
    files(lab, {'large': LARGE, 'half': 1 << 20, 'stopped': 70000, 'withdrawn': 9, 'removed': 70000,
                'again': 70000, 'album/a': 70000, 'album/b': 9, 'plan': 9, 'public/p': 9,
                'mine': 70000, 'unseen': 9, 'hers': 9, 'fresh': 9})
    for name in 'large', 'half', 'stopped', 'withdrawn', 'removed', 'again', 'album', 'plan':
        giver.do('upload_file %s lab 16K' % lab.path(name))
    begin_download(giver, anna, 'half')
    for line in ('large', 'stopped', 'withdrawn', 'removed', 'again', 'album --only=a',
                 'plan %s' % lab.path('old-plan')):
        anna.do('download_file lab ' + line)
    giver.do('unpublish lab withdrawn')
    giver.do('unpublish lab plan')
    giver.do('upload_file %s lab' % make_file(lab.path('plan'), 10))
    wait_for(lambda: 10 in [row['size'] for row in anna.do('list_files lab')], 'the new plan')
    for line in ('download_file lab plan', 'stop_share lab stopped', 'remove lab again',
                 'download_file lab again ' + lab.path('again-2'), 'remove lab removed',
                 'upload_file %s lab 16K' % lab.path('mine'), 'serve %s lab' % lab.path('public'),
                 'limit up 900K lab large', 'seen',
                 'compare lab giver ' + giver.do('numbers lab')['numbers']):
        anna.do(line)
    giver.do('upload_file %s lab' % lab.path('unseen'))
    for line in ('logout', 'create_user berta', 'create_group den',
                 'upload_file %s den' % lab.path('hers'), 'logout', 'login anna'):
        anna.do(line)


def answers(client):
    wait_for(lambda: all(r['state'] != 'checking' for r in client.do('show_downloads')), 'items')
    return {line: stored(client, line) for line in QUESTIONS}


def states(client):
    return sorted((row['hash'], row['state']) for row in client.do('show_downloads'))


def news(client):
    return sorted(row['name'] for row in client.do('news'))


def command(state, build=BUILD):
    return [os.path.join(build, 'p2ptui'), '--no-config', '--state-dir', state, '-l', '127.0.0.1:0',
            '-c', 'show_downloads']


def start_once(state, build=BUILD):
    return subprocess.run(command(state, build), stdin=subprocess.DEVNULL, capture_output=True,
                          text=True, timeout=DEADLINE)


def copy_of(lab, anna, name):
    """It has no tracker to talk to."""
    shutil.copytree(anna.state, lab.path(name), dirs_exist_ok=True,
                    ignore=shutil.ignore_patterns('socket', 'trackers'))
    return lab.path(name)


def without_room(lab, anna):
    def mount(*words):
        return subprocess.call(['mount', *words, lab.path('disk')], stderr=subprocess.DEVNULL)
    os.mkdir(lab.path('disk'))
    if mount('-t', 'tmpfs', '-o', 'size=8m,mode=700', 'tmpfs'):
        return skip_part('only root can mount a tmpfs')
    try:
        state = copy_of(lab, anna, 'disk')
        before = tree(state)
        used = shutil.disk_usage(state).used
        for option, cause in (('ro', 'ead-only'), ('rw,size=%d' % used, 'space'),
                              ('size=%d' % (used + 150000), 'space')):
            mount('-o', 'remount,' + option)
            done = start_once(state)
            after = tree(state)
            check(done.returncode > 0 and cause in done.stderr, done.stderr.strip())
            check(after == before, 'untouched: %s' % sorted({*after} ^ {*before}))
        mount('-o', 'remount,size=8m')
        done = start_once(state)
        check('large' in done.stdout, 'with room it is upgraded ' + done.stderr)
    finally:
        subprocess.run(['umount', '-l', lab.path('disk')])


def with_damage(lab, anna):
    state = copy_of(lab, anna, 'damaged')
    item, = [os.path.dirname(path) for path in glob.glob(state + '/items/*/item')
             if b'name = "mine"' in tree(os.path.dirname(path))['item'][1]]
    lost = [item + '/info', state + '/served', *glob.glob(state + '/groups/*/*/notes')]
    for path in lost:
        make_file(path, 50)
    done = start_once(state)
    check('mine in group lab' in done.stderr and 'served' in done.stderr, 'what is lost is named')
    check(all(sha256(path.replace(state, state + '/not-upgraded')) ==
              sha256(make_file(lab.path('junk'), 50)) for path in lost), 'and kept')
    again = start_once(state)
    check('not-upgraded' in again.stderr and 'history of lab is damaged' in again.stderr,
          'damaged notes hold the group back, also at the next start')


def second_front_end(lab, anna):
    state = copy_of(lab, anna, 'busy')
    with open(state + '/lock', 'w') as lock, open(state + '/upgrading', 'w'):
        fcntl.flock(lock, fcntl.LOCK_EX)
        fcntl.lockf(lock, fcntl.LOCK_EX)
        front = subprocess.Popen(command(state), stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                                 stderr=subprocess.PIPE, text=True)
        said = front.stderr.readline()
    check('upgrading' in said and 'large' in front.communicate(timeout=DEADLINE)[0],
          'another front end says why it waits')


def format_1(lab, anna):
    state = copy_of(lab, anna, 'unreleased')
    with open(state + '/format', 'w') as f:
        f.write('1\n')
    before = tree(state)
    done = start_once(state)
    check(done.returncode == 1 and 'never released' in done.stderr and tree(state) == before,
          'format 1 is refused, and untouched')


def is_whole(lab, giver, anna):
    anna.do('resume lab half')
    had = anna.transfer('half')['have']
    anna.do('download_file lab half')
    check(0 < had and anna.transfer('half')['total_down'] <= (1 << 20) - 16384
          and sha256(anna.home + '/half') == sha256(lab.path('half')), 'the journal holds')
    anna.do('undo')
    check(sha256(anna.home + '/removed') == sha256(lab.path('removed')), 'undo')
    check(any(b'again' in path.encode() for path in tree(anna.state + '/removed'))
          and anna.transfer('again')['path'] == lab.path('again-2'), 'removed, and here again')
    make_file(lab.path('public/q'), 9, 'q')
    os.utime(lab.path('public/q'), (1, 1))
    wait_for(lambda: 'q' in [row['name'] for row in giver.do('list_files lab')], 'serve')
    for name in 'mine', 'p':
        giver.do('download_file lab ' + name)
    anna.do('logout')
    anna.do('login berta "password of anna"')
    wait_for(lambda: anna.transfer('hers')['state'] == 'sharing', 'the other user')
    anna.do('logout')
    anna.do('login anna')


def old_once_more(lab, anna, old):
    """It sees no item, and writes its files anew."""
    before = answers(anna)
    switch(anna, old)
    anna.do('upload_file %s lab' % lab.path('fresh'))
    anna.do('download_file lab stopped ' + lab.path('stopped-2'))
    anna.do('limit down 7M')
    added = answers(anna)
    switch(anna, BUILD)
    after = answers(anna)
    for row in before['show_downloads']:
        row['limit_down'] = 7 << 20
    lost = [row for line in QUESTIONS for row in before[line] if row not in after[line]]
    check(not lost, 'nothing is lost %s' % lost)
    lost = [row for line in ('show_downloads', 'limit') for row in added[line]
            if row not in after[line] and row['name'] != 'stopped']
    check(not lost, 'and the rest is added %s' % lost)
    check('has it at %s/stopped' % anna.home in anna.log(), 'a second copy is named')


def main():
    allow_inspection()
    old = release_build()
    with Lab() as lab:
        giver = lab.member('giver', 'lab')
        anna = lab.member('anna', 'lab', giver, build=old)
        fill(lab, giver, anna)
        switch(anna, old)
        facts, unseen = answers(anna), news(anna)
        had = states(anna)
        anna.do('version')
        anna.stop()
        for part in without_room, with_damage, second_front_end, format_1:
            part(lab, anna)
        anna.build = BUILD
        anna.start()
        expect(anna, facts)
        wait_for(lambda: states(anna) == had, 'the states %s' % had)
        check(news(anna) == unseen and 'unseen' in unseen and 'plan' not in unseen, 'what is new')
        check(bytes_read(anna) < LARGE / 2, 'nothing is hashed')
        check(not [path for path in tree(anna.state) if os.path.basename(path) in (
            'items', 'items.upgraded', 'not-upgraded', 'notes', 'serials', 'visit', 'limits',
            'served', 'diary')], 'no old file is left')
        is_whole(lab, giver, anna)
        old_once_more(lab, anna, old)


run(main)
