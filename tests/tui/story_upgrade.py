#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Accounts of 81ff322, the release before 0.1, return on the full screen: from
the old profile. Without one, the TUI does not offer to send the password."""
import subprocess

import steps
from screenlib import BUILD, Stage, clientlib, require_tmux
from clientlib import check
from firstlib import PATIENCE, FirstLab
from samplelib import address


def old_profile(stage, lab):
    alice = stage.screen('alice', options=(
        '-l', '127.0.0.1:0', '--state-dir', lab.path('alice')))
    alice.wait('Your old password brings', 'Name +.alice')
    alice.keys('password of alice', 'Enter')
    alice.wait('Your account is upgraded', 'lab is back', r'bob\s+\(admin\)')
    alice.keys('Enter')
    alice.wait('Change your password', steps.WORDS)
    alice.keys('Enter')
    alice.wait('Recovery note')


def new_computer(stage, lab):
    frank = stage.screen('newcomer', options=('-l', '127.0.0.1:0'))
    frank.wait('No invitation')
    frank.keys('l', address('tracker'), 'Tab', 'frank', 'Tab',
               'password of frank', 'Enter')
    check('F4' not in frank.wait('no profile of that'), 'the upgrade is not offered')
    frank.keys('F4', 'Escape')
    frank.wait('No invitation')
    login = [BUILD + '/p2ptui', '-l', '127.0.0.1:0', '--state-dir', lab.path('frank2'),
             '-t', address('tracker'), 'login', 'frank', 'password of frank']
    done = subprocess.run(login, capture_output=True, text=True, timeout=PATIENCE)
    check(done.returncode == 4 and '--upgrade' in done.stderr,
          'neither F4 nor a plain login has claimed the account: ' + done.stderr)
    subprocess.run(login + ['--upgrade'], check=True, timeout=PATIENCE)


def by_command(lab, name, words):
    """It prints only warnings."""
    done = subprocess.run(
        [BUILD + '/p2ptui', '-l', '127.0.0.1:0', '--state-dir', lab.path(name),
         '-c', 'login %s "password of %s"' % (name, name)],
        capture_output=True, text=True, check=True, timeout=PATIENCE)
    check(words in done.stderr, name + ' hears where the groups are')


def main():
    with FirstLab() as lab, Stage(lab) as stage:
        lab.renew()
        lab.server('tracker').start()
        by_command(lab, 'bob', 'after its owner alice has logged in')
        old_profile(stage, lab)
        by_command(lab, 'gina', 'as soon as its owner alice')
        new_computer(stage, lab)


if __name__ == '__main__':
    require_tmux()
    clientlib.run(main)
