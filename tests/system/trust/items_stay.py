#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Files stay in a group when their signer goes or has a new password, and when
the tracker loses them; what was withdrawn does not come back."""
import os
import shutil
import subprocess

from clientlib import (BUILD, DEADLINE, Lab, check, make_file, run, sha256,
                       wait_for)
from placelib import wait_away
from profilelib import WITHDRAWN, has_flag


def signers(client):
    reply = wait_for(lambda: (r := client.fresh('list_files club'))['ok'] and r, 'the tracker')
    return {r['name']: r['publisher'] for r in reply['result']}


def share(lab, client, name, seed=1):
    client.do('upload_file %s club' % make_file(lab.path(name), 70000, seed))


def signer_goes(lab, anna, carl):
    bob = lab.member('bob', 'club', anna)
    for name in 'kept', 'lone':
        share(lab, bob, name)
    anna.do('download_file club kept')
    anna.stop()
    bob.do('stop_share club kept')
    carl.send('download_file club kept')
    wait_for(lambda: os.listdir(carl.home), 'carl to begin')
    bob.do('leave_group club')
    bob.stop()
    anna.start()
    check(carl.answer()['ok'], 'what is loading goes on')
    wait_for(lambda: 'kept' in signers(carl), 'a new signature')
    check(signers(carl) in ({'kept': 'anna'}, {'kept': 'carl'}),
          'a holder signs anew; what nobody holds is not shown')
    anna.do('unpublish club lone')
    wait_for(lambda: signers(carl) and 'The list of club is in order' in carl.log(),
             'the end of the warning')
    anna.do('unpublish club kept')


def new_password(lab, anna, carl):
    for name in 'one', 'two', 'three':
        share(lab, anna, name)
    anna.stop()
    subprocess.run(
        [os.path.join(BUILD, 'p2ptui'), '--config', lab.config, '--state-dir',
         anna.state, '-l', '127.0.0.1:0', '-c', 'passwd'],
        env=dict(os.environ, HOME=anna.home, P2PTUI_PASSWORD='password of anna',
                 P2PTUI_NEW_PASSWORD='another password of anna'),
        stdin=subprocess.DEVNULL, timeout=DEADLINE, check=True)
    check(carl.do('history club')[-1]['act'] == 'card', 'anna has a new key')
    check(signers(carl) == dict.fromkeys(('one', 'two', 'three'), 'anna'),
          'her files are signed with it when the command ends')
    anna.start()


def away_meanwhile(lab, anna, carl):
    share(lab, anna, 'late')
    os.rename(lab.path('late'), lab.path('elsewhere'))
    anna.ask('verify club late')
    wait_away(anna, 'late')
    answer = anna.ask('passwd "another password of anna" a-third-long-password')
    check(answer['ok'] and 'not_signed' in answer.get('warnings', ()) and
          '1 item of club is unavailable' in anna.log(), 'passwd says what it could not sign')
    wait_for(lambda: sorted(signers(carl)) == ['one', 'three', 'two'],
             'only the files that are here to be signed')
    os.rename(lab.path('elsewhere'), lab.path('late'))
    anna.do('verify club late')
    wait_for(lambda: signers(carl).get('late') == 'anna',
             'the file to be signed when it is back')
    anna.do('unpublish club late')


def backup_restored(lab, anna, carl):
    lab.tracker.stop()
    shutil.copytree(lab.tracker.data, lab.path('backup'),
                    ignore=shutil.ignore_patterns('bulletin'))  # a socket
    lab.tracker.start()
    wait_for(lambda: signers(anna), 'the tracker')
    anna.do('unpublish club one')
    anna.do('unpublish club two')
    share(lab, anna, 'two', 2)
    share(lab, anna, 'four')
    lab.tracker.stop()
    shutil.rmtree(lab.tracker.data)
    os.rename(lab.path('backup'), lab.tracker.data)
    lab.tracker.start()
    digest = anna.transfer('two')['hash']
    wait_for(lambda: set(signers(carl)) == {'two', 'three', 'four'} and
             digest.encode() in carl.last_line, 'the list as it was')
    carl.do('download_file club two')
    check(sha256(carl.home + '/two') == sha256(lab.path('two')),
          'a backup gets what was shared, replaced and withdrawn since')


def tracker_emptied(lab, anna, carl):
    carl.do('download_file club three')
    carl.stop()
    anna.do('unpublish club three')
    anna.stop()
    carl.start()
    wait_for(lambda: has_flag(carl, 'three', WITHDRAWN), 'carl to learn of it')
    check('three' not in signers(carl), 'who was away does not bring it back')
    lab.tracker.stop()
    for name in os.listdir(lab.tracker.data):
        if name.startswith('tracker.db'):
            os.unlink(os.path.join(lab.tracker.data, name))
    lab.tracker.start()
    wait_for(lambda: signers(carl), 'carl to bring what he has')
    check(signers(carl) == {'two': 'anna'}, "a holder brings anna's file")
    anna.start()
    wait_for(lambda: 'four' in signers(carl), 'anna to bring the rest')
    carl.do('download_file club four')
    check(set(signers(carl)) == {'two', 'four'}, 'an empty tracker is whole')


def same_name_again(lab, anna, carl):
    os.mkdir(lab.path('top'))
    make_file(lab.path('top', 'served'), 100)
    carl.do('create_group lab')
    carl.do('upload_file %s lab' % make_file(lab.path('old'), 100))
    carl.do('serve %s lab' % lab.path('top'))
    carl.do('delete_group lab')
    carl.do('create_group lab')
    carl.refused('download_file lab old', 'not_found')
    carl.do('serve %s lab' % lab.path('top'))
    check([row['name'] for row in carl.do('list_files lab')] == ['served'],
          'a new group of an old name gets only what it is given')
    carl.do('upload_file %s lab' % lab.path('old'))
    anna.do('join_group lab')
    carl.do('accept_request lab anna')
    wait_for(lambda: anna.ask('list_files lab')['ok'], 'the membership')
    for name in 'old', 'served':
        anna.do('download_file lab ' + name)
    anna.do('leave_group lab')


def main():
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        carl = lab.member('carl', 'club', anna)
        same_name_again(lab, anna, carl)
        for step in (signer_goes, new_password, away_meanwhile, backup_restored,
                     tracker_emptied):
            step(lab, anna, carl)


run(main)
