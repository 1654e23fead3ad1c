#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Files that are marked on the screen become orders. Only a window of them are
transfers, and those without a holder keep no other waiting. Needs tmux."""
import os
import shutil
import subprocess
import sys

from clientlib import BUILD, Lab, check, make_file, run, wait_for

ABSENT, PRESENT = 700, 300


def serve(lab, member, prefix, count):
    os.mkdir(lab.path(prefix))
    for i in range(count):
        make_file(lab.path(prefix, '%s%04d.jpg' % (prefix, i)), 500, (prefix, i))
    member.do('serve %s club' % lab.path(prefix))


def count_files(member, prefix, suffix='.jpg'):
    return sum(n.startswith(prefix) and n.endswith(suffix) for n in os.listdir(member.home))


def download_all(lab, member):
    tmux = ['tmux', '-S', lab.path('tmux'), '-f', '/dev/null']

    def shows(text):
        return text in subprocess.check_output(tmux + ['capture-pane', '-p'], text=True)
    subprocess.check_call(tmux + [
        'new', '-d', '-x', '120', '-y', '30', os.path.abspath(BUILD + '/p2ptui'), '--config',
        lab.config, '--state-dir', member.state, '--download-dir', member.home,
        *lab.tracker_options()])
    try:
        wait_for(lambda: shows('.jpg') and (shows('1000') or shows('1,000')), 'the list')
        subprocess.check_call(tmux + ['send-keys', '*', 'd'])
        wait_for(lambda: len(member.do('show_downloads')) == ABSENT + PRESENT, 'the orders')
    finally:
        subprocess.run(tmux + ['kill-server'])


def main():
    if shutil.which('tmux') is None:
        print('tmux is not installed')
        sys.exit(77)
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        carl = lab.member('carl', 'club', anna)
        bob = lab.member('bob', 'club', anna)
        serve(lab, anna, 'b', PRESENT)
        serve(lab, carl, 'a', ABSENT)
        carl.stop()
        bob.do('list_files club')
        bob.do('seen')
        download_all(lab, bob)
        wait_for(lambda: count_files(bob, 'b') == PRESENT, 'the files that have a holder')
        wait_for(lambda: sum(row['cause'] == 'no_holder' for row in bob.do('show_downloads'))
                 == ABSENT, 'the others to name their cause')
        begun = count_files(bob, 'a', '.part')
        check(begun < ABSENT, 'not all of them are transfers: %d' % begun)
        wait_for(lambda: 'files are downloaded' in bob.log(), 'the notice')
        check('Saved ' not in bob.log(), 'there is none for each file')
        bob.kill()
        bob.start()
        carl.start()
        wait_for(lambda: count_files(bob, 'a') == ABSENT, 'the rest, after a kill')
        for name in os.listdir(bob.home):
            with open(bob.home + '/' + name, 'rb') as got, open(lab.path(name[0], name), 'rb') as f:
                assert got.read() == f.read(), name


run(main)
