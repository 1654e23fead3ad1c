#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An account from its invitation to its theft: the line as an argument, put off
until the next start; the spare password on another computer; and a new account
in the place of one that a thief has. And the demo of the first page."""
import os
import subprocess

import steps
from screenlib import BUILD, Stage, clientlib, require_tmux
from clientlib import check


def join_later(stage, line):
    bob = stage.screen('bob', options=(line,))
    bob.wait('alice invites you to choir')
    with open('/proc/%d/cmdline' % bob.pid()) as f:
        check(line[-20:] not in f.read(), 'the list of processes lacks the line')
    bob.leave_dialog('invites you to')
    kept = os.path.join(bob.home, '.local/state/p2ptui/default/invitation')
    check(os.stat(kept).st_mode & 0o77 == 0, 'it is kept, for bob alone')
    bob.keys('q')
    bob.wait_end()
    bob = stage.screen('bob')
    bob.wait('alice invites you to choir')
    bob.keys('Up', 'Enter', 'password of bob', 'Enter')
    bob.wait('You are in. Press w for your')
    check(not os.path.exists(kept), 'until it is used')
    return bob


def log_in_with_spare(laptop, lab, spare):
    laptop.wait('No invitation')
    laptop.keys('l', '127.0.0.1:1', 'Tab', 'bob', 'Tab', 'x', 'Enter')
    laptop.wait('cannot be reached')
    steps.paste(laptop, 'tracker  127.0.0.1:%d\nname  bob\npassword  your own\n'
                'words  %s' % (lab.tracker.port, spare))
    laptop.keys('Enter')
    laptop.wait('press Enter and keep the old one')
    laptop.keys('Enter')
    laptop.wait('choir', 'attic', 'band', steps.ONLINE)


def start_at_home(laptop):
    """So that the account is at two trackers."""
    laptop.keys(':wizard', 'Enter', 's', 'den', 'Tab', 'Tab', 'Enter', 'Enter')
    laptop.wait('This tracker is new to you')
    laptop.keys('password of bob', 'Enter')
    laptop.wait('Invite a friend to den', 'Copied', 'o +What to do')
    laptop.keys('Enter')
    laptop.wait(steps.owns('den'))


def take_new_account(laptop):
    laptop.keys('M-a')
    laptop.wait('Log out')
    steps.press_until_shown(laptop, 'Down', '[▌>]A computer')
    laptop.keys('Enter', 'password of bob', 'Enter', 'y')
    laptop.wait('lets bob2 in and removes bob; in choir', steps.WORDS)
    laptop.keys('Enter')
    laptop.wait('You are bob2 now', 'In choir the thief can act as bob')
    laptop.keys('Enter')
    laptop.wait('name +bob2')
    steps.write_note(laptop)
    laptop.wait(r'(?m)^..den ')
    laptop.keys(':list_files den', 'Enter')
    laptop.wait(steps.owns('den'))


def wait_for_holder(stage, alice):
    alice.do('upload_file %s choir' %
             clientlib.make_file(os.path.join(alice.home, 'song.ogg'), 1000))
    line = alice.do('invite choir')['line']
    alice.stop()
    carol = stage.screen('carol', options=(line,))
    carol.wait('Download now')
    carol.keys('Tab', 'Tab', 'C-u', 'songs', 'Enter')
    carol.wait('The download starts when alice or another seeder is online')
    alice.start()
    carol.wait(steps.row('song.ogg', steps.HERE))
    folder = os.path.join(os.path.realpath(carol.home), 'songs')
    later = subprocess.check_output(
        [os.path.abspath(os.path.join(BUILD, 'p2ptui')), '--print-config'],
        env={'HOME': carol.home}, cwd='/', text=True)
    check(os.path.exists(os.path.join(folder, 'song.ogg')) and folder in later,
          'the folder of the first page is kept, wherever p2ptui starts')


def look_around(screen):
    screen.wait('Look around')
    screen.keys('d')
    # It is found where it is installed, or one directory above the program.
    if 'holiday' in screen.wait('holiday|The demo is not installed'):
        print('ok: the demo plays')
    screen.keys('q')
    check(screen.wait_end() == 0, 'and ends')


def main():
    with clientlib.Lab() as lab, Stage(lab) as stage:
        look_around(stage.screen('guest'))
        alice = lab.member('alice', 'choir')
        bob = join_later(stage, alice.do('invite choir')['line'])
        for group, role in ('attic', 'owner'), ('band', 'admin'):
            alice.do('create_group ' + group)
            steps.paste(bob, alice.do('invite ' + group)['line'])
            bob.wait('invites you to ' + group)
            bob.keys('Enter')
            bob.wait('▌' + group)
            alice.do('set_role %s bob %s' % (group, role))
        bob.keys('w')
        laptop = stage.screen('laptop', options=(
            '-l', '127.0.0.1:0', '--state-dir', lab.path('laptop')))
        log_in_with_spare(laptop, lab, steps.write_note(bob))
        try:
            start_at_home(laptop)
            take_new_account(laptop)
        finally:
            subprocess.run([os.path.join(BUILD, 'p2p-tracker'), 'stop',
                            '--data-dir', lab.path('laptop', 'tracker')])
        bob.wait('Your password was changed', 'press g')
        for group, role in ('attic', 'owner'), ('band', 'member'):
            check({m['user']: m['role'] for m in alice.do('members ' + group)}
                  == {'alice': 'owner', 'bob2': role}, 'bob2 for bob in ' + group)
        wait_for_holder(stage, alice)


if __name__ == '__main__':
    require_tmux()
    clientlib.run(main)
