#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Each warning leads to its cure on the screen: a wrong friend, two histories,
a tracker that was set up anew, a password that a thief has changed. And a
script takes a new account."""
import os
import shutil
import subprocess

import steps
from screenlib import BUILD, Stage, clientlib, require_tmux
from clientlib import check


def open_screen(stage, client):
    return stage.screen(client.name, options=(
        '-l', '127.0.0.1:0', '--state-dir', client.state,
        *client.lab.tracker_options()))


def roles(client, group):
    return {m['user']: m['role'] for m in client.do('members ' + group)}


def restore(lab, backup):
    lab.tracker.stop()
    shutil.rmtree(lab.tracker.data)
    if backup:
        shutil.copytree(backup, lab.tracker.data)
    lab.tracker.start()


def replace_in_script(lab, alice):
    os.environ['P2PTUI_NEW_PASSWORD'] = 'a new password of dora'
    dora = lab.member('dora', 'lab', alice)
    dora.do('create_group den')
    dora.refused('replace_account alice', 'exists')
    note = dora.do('replace_account dora2')
    check(roles(dora, 'den') == {'dora2': 'owner'}, 'dora2 has the place of dora')
    dora.do('logout')
    dora.do('login dora2 "%s"' % note['spare'])
    dora.stop()


def wrong_friend(lab, screen, line):
    screen.wait(steps.owns('lab'))
    mallory = lab.client('mallory')
    mallory.do('join %s mallory' % line)
    mallory.stop()
    screen.wait(r'mallory joined\.')
    screen.keys('!')
    screen.wait(r'mallory joined with your invitation of (\w+ )?\d\d:\d\d\.',
                r'Wrong person\? x removes mallory')
    screen.keys('x')
    screen.wait('ends 1 open invitation', 'n +Make new ones')
    screen.keys('n')
    screen.wait('Invite a friend to lab', 'Copied')
    screen.keys('Enter')


def two_histories(screen):
    screen.wait(r'lab +!')
    screen.keys('K')
    screen.wait(r'Since (\w+ )?\d\d:\d\d', r'dora\s+is\s+not\s+a\s+member', 'Keep mine')
    screen.keys('k')
    steps.give_password(screen)
    screen.wait(steps.owns('lab'))


def set_up_anew(lab, screen, spare):
    restore(lab, None)
    line = subprocess.check_output([os.path.join(BUILD, 'p2p-tracker'), 'line',
                                    '--data-dir', lab.tracker.data], text=True)
    screen.wait('The tracker at .* ! What to do')
    screen.keys('!')
    screen.wait('What needs you', 'Enter Fix')
    screen.keys('Enter')
    screen.wait('and paste it here')
    steps.paste(screen, line.strip())
    screen.keys('Enter')
    screen.wait('Not the tracker', gone=True)
    screen.wait(steps.owns('lab'))
    screen.keys(':move_group', 'Enter')
    screen.wait('Move lab', r'Tracker +\[')
    screen.keys('127.0.0.1:1', 'Enter')
    screen.wait('does not answer')
    laptop = lab.client('laptop')
    laptop.do('login alice "%s"' % spare)
    check(roles(laptop, 'lab')['bob'] == 'admin', 'the group is at the new tracker')


def changed_by_thief(lab, stage):
    erin, thief = lab.client('erin'), lab.client('thief')
    spare = erin.do('create_user erin')['spare']
    erin.do('create_group attic')
    erin.stop()
    screen = open_screen(stage, erin)
    screen.wait(steps.owns('attic'))
    thief.do('login erin "password of erin"')
    thief.do('passwd "password of erin" "password of thief"')
    screen.wait(r'was changed on \w+day at \d\d:\d\d', 'press g')
    screen.keys('g', spare, 'Enter')
    screen.wait('the lost computer is locked out')
    screen.keys('Enter', 'y')
    screen.wait('lets erin2 in', steps.WORDS)
    screen.keys('Enter')
    screen.wait('You are erin2 now')
    screen.leave_dialog('You are erin2 now')
    screen.wait('erin2', steps.owns('attic'))


def main():
    with clientlib.Lab() as lab, Stage(lab) as stage:
        alice = lab.client('alice')
        spare = alice.do('create_user alice')['spare']
        alice.do('create_group lab')
        bob = lab.member('bob', 'lab', alice)
        replace_in_script(lab, alice)
        changed_by_thief(lab, stage)
        alice.do('set_role lab bob admin')
        line = alice.do('invite lab --uses 2')['line']
        alice.stop()
        bob.stop()
        lab.tracker.stop()
        shutil.copytree(lab.tracker.data, lab.path('backup'))
        lab.tracker.start()
        screen = open_screen(stage, alice)
        wrong_friend(lab, screen, line)
        steps.quit_all(screen)
        restore(lab, lab.path('backup'))
        bob.start()
        check('invitations_ended' in bob.ask('remove_member lab dora')['warnings'],
              'a script hears that invitations have ended')
        bob.stop()
        screen = open_screen(stage, alice)
        two_histories(screen)
        set_up_anew(lab, screen, spare)


if __name__ == '__main__':
    require_tmux()
    clientlib.run(main)
