#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A profile of release 0.1, with items in every state and two users, is upgraded in place: whole,
without hashing, and not on a full disk. The sample is case-states.tar.xz."""
import fcntl
import glob
import os
import shutil
import subprocess

from clientlib import BUILD, DEADLINE, check, make_file, run, sha256, wait_for
from placelib import enter_namespace
from samplelib import CaseLab, expect, stamps, touched, tree


def states(client):
    return {row['hash']: row['state'] for row in client.do('show_downloads')}


def news(client):
    return sorted(row['name'] for row in client.do('news'))


def command(state):
    return [os.path.join(BUILD, 'p2ptui'), '--no-config', '--state-dir', state, '-l', '127.0.0.1:0',
            '-c', 'show_downloads']


def start_once(state):
    return subprocess.run(command(state), stdin=subprocess.DEVNULL, capture_output=True,
                          text=True, timeout=DEADLINE)


def copy_of(lab, name):
    """It has no tracker to talk to."""
    shutil.copytree(lab.path('bob'), lab.path(name), dirs_exist_ok=True,
                    ignore=shutil.ignore_patterns('socket', 'trackers'))
    return lab.path(name)


def without_room(lab):
    def mount(*words):
        return subprocess.call(['mount', *words, lab.path('disk')], stderr=subprocess.DEVNULL)
    os.mkdir(lab.path('disk'))
    check(mount('-t', 'tmpfs', '-o', 'size=8m,mode=700', 'tmpfs') == 0, 'a small disk')
    try:
        state = copy_of(lab, 'disk')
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


def with_damage(lab):
    state = copy_of(lab, 'damaged')
    item, = [os.path.dirname(path) for path in glob.glob(state + '/items/*/item')
             if b'name = "mine"' in tree(os.path.dirname(path))['item'][1]]
    lost = [item + '/info', state + '/served', *glob.glob(state + '/groups/*/*/notes')]
    for path in lost:
        make_file(path, 50)
    done = start_once(state)
    check('mine in group club' in done.stderr and 'served' in done.stderr, 'what is lost is named')
    check(all(sha256(path.replace(state, state + '/not-upgraded')) ==
              sha256(make_file(lab.path('junk'), 50)) for path in lost), 'and kept')
    again = start_once(state)
    check('not-upgraded' in again.stderr and 'history of club is damaged' in again.stderr,
          'damaged notes hold the group back, also at the next start')


def second_front_end(lab):
    state = copy_of(lab, 'busy')
    with open(state + '/lock', 'w') as lock, open(state + '/upgrading', 'w'):
        fcntl.flock(lock, fcntl.LOCK_EX)
        fcntl.lockf(lock, fcntl.LOCK_EX)
        front = subprocess.Popen(command(state), stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                                 stderr=subprocess.PIPE, text=True)
        said = front.stderr.readline()
    check('upgrading' in said and 'large' in front.communicate(timeout=DEADLINE)[0],
          'another front end says why it waits')


def format_1(lab):
    state = copy_of(lab, 'unreleased')
    with open(state + '/format', 'w') as f:
        f.write('1\n')
    before = tree(state)
    done = start_once(state)
    check(done.returncode == 1 and 'never released' in done.stderr and tree(state) == before,
          'format 1 is refused, and untouched')


def is_whole(lab, alice, bob):
    bob.do('resume club half')
    had = bob.transfer('half')['have']
    bob.do('download_file club half')
    check(0 < had and bob.transfer('half')['total_down'] <= (1 << 20) - 16384
          and sha256(bob.home + '/half') == sha256(lab.path('half')), 'the journal holds')
    bob.do('undo')
    check(sha256(bob.home + '/removed') == sha256(lab.path('removed')), 'undo')
    check(any(b'again' in path.encode() for path in tree(bob.state + '/removed'))
          and bob.transfer('again')['path'] == lab.path('again-2'), 'removed, and here again')
    make_file(lab.path('public/q'), 9, 'q')
    os.utime(lab.path('public/q'), (1, 1))
    wait_for(lambda: 'q' in [row['name'] for row in alice.do('list_files club')], 'serve')
    for name in 'mine', 'p':
        alice.do('download_file club ' + name)
    bob.do('logout')
    bob.do('login berta "password of bob"')
    wait_for(lambda: bob.transfer('hers')['state'] == 'sharing', 'the other user')
    bob.do('logout')
    bob.do('login bob')


def later_records(lab, bob):
    """Release 0.1 ignores the format number, so it may write its files once more."""
    bob.stop()
    shutil.copytree(lab.path('unreleased', 'items'), bob.state + '/items')
    shutil.copy(lab.path('unreleased', 'limits'), bob.state)
    before = tree(bob.state + '/items')
    bob.start()
    check(bob.transfer('half')['state'] != 'paused', 'they overwrite nothing')
    wait_for(lambda: 'are not read' in bob.log(), 'a warning')
    check(tree(bob.state + '/items') == before and os.path.exists(bob.state + '/limits'),
          'and are not deleted')


def main():
    with CaseLab('states') as lab:
        for path in glob.glob(lab.path('bob/items/.gone-*')):
            os.utime(path)  # removed just now, so that `undo` works
        for part in without_room, with_damage, second_front_end, format_1:
            part(lab)
        before = stamps(lab.path('bob-home'))
        alice, bob = lab.online('alice'), lab.online('bob')
        expect(bob, lab.facts['bob'])
        wait_for(lambda: states(bob) == lab.facts['states'], 'the states of before')
        check(news(bob) == lab.facts['news'] and 'unseen' in news(bob) and 'plan' not in news(bob),
              'what is new')
        check(lab.path('bob-home/large') in set(before) - set(touched(before)), 'nothing is hashed')
        check(not [path for path in tree(bob.state) if os.path.basename(path) in (
            'items', 'items.upgraded', 'not-upgraded', 'notes', 'serials', 'visit', 'limits',
            'served', 'diary')], 'no old file is left')
        is_whole(lab, alice, bob)
        later_records(lab, bob)


enter_namespace()
run(main)
