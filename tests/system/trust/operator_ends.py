#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Members bring back what a tracker has lost, but not what its operator has
deleted or locked. They are told, keep their files, and can leave."""
import os
import subprocess

from clientlib import BUILD, Lab, check, make_file, run, wait_for


def order(lab, *words):
    return subprocess.run(
        [BUILD + '/p2p-tracker', *words, '--data-dir', lab.tracker.data],
        check=True, capture_output=True, text=True).stdout


def come_back(lab, client, told):
    """Both start anew; the client has tried when it says `told`."""
    client.do('version')  # the exit status is that of the last command
    client.stop()
    lab.tracker.stop()
    lab.tracker.start()
    mark = len(client.log())
    client.start()
    client.ask('list_groups')
    wait_for(lambda: told in client.log()[mark:], '"%s"' % told)


def deleted_group(lab, alice, bob):
    alice.do('share %s club' % make_file(lab.path('a.bin'), 70000))
    bob.do('download_file club a.bin')
    check('club' in order(lab, 'list-groups'), 'the group is there')
    order(lab, 'delete-group', 'club')
    for client in alice, bob:
        wait_for(lambda: 'has deleted the group' in client.log(), 'the news')
    for client in alice, bob:
        come_back(lab, client, 'has deleted the group')
    check('club' not in order(lab, 'list-groups'), 'nobody brings it back')
    check(len(bob.do('members club')) == 2, 'members still know each other')
    for client in alice, bob:
        client.do('leave_group club')
        client.stop()
        client.start()
        check(client.do('list_my_groups') == [], client.name + ' has left for good')
    check(os.path.exists(lab.path('a.bin')) and os.path.exists(bob.home + '/a.bin'),
          'their files stay')
    alice.do('create_group club')
    bob.do('join ' + alice.do('invite club')['line'])
    check(bob.do('list_files club') == [], 'the name serves for a new group')


def locked_account(lab, bob):
    order(lab, 'lock-account', 'bob')
    come_back(lab, bob, 'the account is locked')
    bob.refused('passwd "password of bob" another-long-password', 'not_authorised')
    come_back(lab, bob, 'the account is locked')
    check('is locked' in bob.refused('create_group den', 'not_logged_in'),
          'a locked account stays so, and commands say why')


def deleted_account(lab, carl):
    check('carl' in order(lab, 'list-accounts'), 'the account is there')
    order(lab, 'delete-account', 'carl')
    come_back(lab, carl, 'has deleted the account')
    check('carl' not in order(lab, 'list-accounts'), 'it is not brought back')


def shut_out_leaves(client):
    client.do('leave_group club')
    check(not client.ask('history club')['ok'], client.name + ' can still leave')
    client.do('version')


def main():
    with Lab() as lab:
        alice = lab.member('alice', 'club')
        bob = lab.member('bob', 'club', alice)
        deleted_group(lab, alice, bob)
        carl = lab.member('carl', 'club', alice)
        carl.do('history club')
        locked_account(lab, bob)
        shut_out_leaves(bob)
        deleted_account(lab, carl)
        shut_out_leaves(carl)


run(main)
