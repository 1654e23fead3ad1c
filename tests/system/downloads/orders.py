#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A download that cannot begin is kept: it is listed with its cause, outlasts a
kill, obeys the commands for downloads, and begins by itself."""
import os
import shutil
import signal
import subprocess

from clientlib import BUILD, Lab, check, freeze, make_file, run, sha256, skip_part, wait_for

NAMES = 'song', 'paused', 'removed', 'withdrawn', 'replaced', 'anywhere', 'late'


def cause_of(member, name):
    return (member.transfer(name) or {}).get('cause')


def arrives(lab, name, path, what):
    wait_for(lambda: os.path.exists(path), what)
    check(sha256(path) == sha256(lab.path(name)), what)


def refuses_and_keeps(member, words):
    message = member.refused('download_file ' + words, 'no_tracker')
    check('is kept' in message, words + ': ' + message)


def order_without_tracker(lab, bob):
    for words in ('club song %s/got/' % lab.dir, 'club song', 'club paused', 'club removed',
                  'club withdrawn', 'club replaced', 'anywhere', 'club new', 'club nonsense',
                  'club album --only a'):
        refuses_and_keeps(bob, words)
    check('kept' not in bob.refused('download_file other song', 'no_tracker'),
          'nothing is kept for a group that is not known')
    check(bob.do('pause paused')[0]['state'] == 'paused', 'an order can be paused')
    bob.do('remove club removed')
    bob.do('queue replaced 1')
    bob.kill()
    bob.start()
    wait_for(lambda: cause_of(bob, 'song') == 'no_tracker', 'the cause')
    rows = {row['name']: row for row in bob.do('show_downloads')}
    check(sorted(rows) == ['album', 'anywhere', 'new', 'nonsense', 'paused', 'replaced', 'song',
                           'withdrawn'], 'orders outlast a kill, each once: %s' % sorted(rows))
    check(rows['song']['size'] == 50000 and rows['song']['path'] == lab.path('got', 'song'),
          'the stored list resolves a name, and a place stays until another is named')
    check(rows['paused']['state'] == 'paused', 'a pause outlasts it too')
    check(bob.do('why song')['cause'] == bob.do('info song')['cause'] == 'no_tracker',
          'why and info name the cause')
    check(bob.do('list') == [], 'an order is not offered')


def without_tracker(lab, anna, bob):
    anna.stop()  # or she would stand in for it
    lab.tracker.stop()
    order_without_tracker(lab, bob)
    bob.stop()
    lab.tracker.start()
    anna.start()
    wait_for(lambda: anna.ask('list_files club --fresh')['ok'], 'the tracker')
    anna.do('unpublish club withdrawn')
    anna.do('unpublish club replaced')
    anna.do('upload_file %s club' % make_file(lab.path('replaced'), 7000, seed=99))
    anna.do('upload_file %s club' % make_file(lab.path('new'), 100, seed=98))
    bob.start()
    arrives(lab, 'song', lab.path('got', 'song'), 'it begins by itself')
    arrives(lab, 'anywhere', bob.home + '/anywhere', 'also without a group')
    arrives(lab, 'new', bob.home + '/new', 'also with a name that no stored list had')
    arrives(lab, 'replaced', bob.home + '/replaced', 'it takes the newest version')
    arrives(lab, 'album/a', bob.home + '/album/a', 'it keeps its choice')
    wait_for(lambda: cause_of(bob, 'nonsense') == 'failed' and not bob.transfer('withdrawn'),
             'orders that cannot be filled')
    wait_for(lambda: 'not downloaded' in bob.log(), 'the notice')
    check(not {'paused', 'removed', 'song'} & set(os.listdir(bob.home))
          and os.listdir(bob.home + '/album') == ['a'], 'nothing else came')
    bob.do('clear')
    check(bob.transfer('nonsense') is None, 'clear forgets a failed order')
    bob.do('resume paused')
    arrives(lab, 'paused', bob.home + '/paused', 'a resumed order begins')


def refusals(lab, anna, bob):
    os.mkdir(lab.path('dots'))
    make_file(lab.path('dots', '.profile'), 10)
    anna.do('upload_file %s club' % lab.path('dots'))
    bob.do('create_group den')
    bob.do('upload_file %s den' % lab.path('late'))
    bob.do('forget den late')
    bob.stop()  # it would stay with the group that it named last
    bob.start()
    for words, code, text in (('club dots', 'invalid', 'begin with a dot'),
                              ('late', 'invalid', 'say which'),
                              ('nothing', 'not_found', 'none of your groups')):
        check(text in bob.refused('download_file ' + words, code)
              and bob.transfer(words.split()[-1]) is None, 'refused and not kept: ' + words)


def silent_tracker(lab, bob):
    freeze(lab.tracker.process)
    try:
        done = subprocess.run(
            [BUILD + '/p2ptui', '--config', lab.config, '--state-dir', bob.state, '--timeout',
             '1', '-c', 'download_file club late %s/' % bob.home], capture_output=True, text=True)
        check(done.returncode == 7 and 'kept' in done.stderr, 'a timeout: ' + done.stderr)
        wait_for(lambda: cause_of(bob, 'late') == 'no_tracker', 'its row')
    finally:
        lab.tracker.process.send_signal(signal.SIGCONT)
    arrives(lab, 'late', bob.home + '/late', 'the order goes on without its command')


def gone_from_disk(lab, bob):
    shutil.rmtree(lab.path('got'))
    bob.do('download_file club song %s/elsewhere/' % lab.dir)
    arrives(lab, 'song', lab.path('elsewhere', 'song'), 'a deleted download can be sent elsewhere')
    os.rename(lab.path('elsewhere', 'song'), lab.path('moved'))
    bob.do('download_file club song %s/elsewhere/' % lab.dir)
    check(os.path.exists(lab.path('elsewhere', 'song')), 'a moved one comes again')


def without_room(lab, anna, bob):
    disk = lab.path('disk')
    os.mkdir(disk)
    if subprocess.run(['mount', '-t', 'tmpfs', '-o', 'nr_inodes=1', 'tmpfs', disk]).returncode:
        skip_part('only root can mount a tmpfs')
        return
    try:
        anna.do('upload_file %s club' % make_file(lab.path('large'), 9000, seed=97))
        message = bob.refused('download_file club large %s/' % disk, 'disk_full')
        check('is kept' in message and cause_of(bob, 'large') == 'disk_full', message)
        subprocess.check_call(['mount', '-o', 'remount,nr_inodes=99', disk])
        arrives(lab, 'large', disk + '/large', 'it begins when there is room')
    finally:
        subprocess.run(['umount', '-l', disk])


def logout_and_leave(lab, anna, bob):
    anna.stop()
    lab.tracker.stop()
    refuses_and_keeps(bob, 'club removed')
    bob.ask('logout')
    wait_for(lambda: cause_of(bob, 'removed') == 'stopped', 'a logout to hold the order')
    bob.do('pause')
    lab.tracker.start()
    wait_for(lambda: bob.ask('login bob')['ok'], 'the login')
    bob.do('leave_group club')
    wait_for(lambda: bob.transfer('removed') is None and 'removed is not downloaded' in bob.log(),
             'leaving to end the order, with a notice')
    bob.do('list')


def main():
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        for seed, name in enumerate(NAMES):
            anna.do('upload_file %s club' % make_file(lab.path(name), 50000, seed))
        os.mkdir(lab.path('album'))
        for name in 'ab':
            make_file(lab.path('album', name), 20000, name)
        anna.do('upload_file %s club' % lab.path('album'))
        bob.do('list_files club')
        without_tracker(lab, anna, bob)
        refusals(lab, anna, bob)
        silent_tracker(lab, bob)
        gone_from_disk(lab, bob)
        without_room(lab, anna, bob)
        logout_and_leave(lab, anna, bob)


run(main)
