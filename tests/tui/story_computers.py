#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The screen logs another computer out, and obeys such an order once its note is safe."""
import re

from screenlib import Stage, clientlib, require_tmux
from clientlib import Lab, check
import steps


def main() -> None:
    require_tmux()
    with Lab() as lab, Stage(lab) as stage:
        ann = stage.screen('ann', options=('--set', 'computer.name=kitchen', '-l', '127.0.0.1:0',
                                           *lab.tracker_options()))
        ann.wait('Ask to join')  # the tracker is known
        ann.keys('s')
        ann.wait('Its name')
        ann.type('lab')
        ann.keys('Tab', 'Tab', 'C-u')
        ann.type('ann')
        ann.keys('Tab', 'Enter')
        words = re.search(steps.WORDS, ann.wait(steps.WORDS))[0]
        ann.keys('Enter')
        ann.wait('Invite a friend', 'Copied|cannot copy')
        ann.keys('Enter')
        office = lab.client('office', ['--set', 'computer.name=office'])
        office.do('login ann "%s"' % words)

        ann.type(':sessions')
        ann.keys('Enter')
        print(ann.wait('Your computers', r'office +yes.*\n.*kitchen +yes'))
        steps.press_until_gone(ann, 'x', 'Log it out')
        print(ann.wait(r'office \(\w+\) is logged out', '--stolen'))
        office.refused('whoami', 'not_logged_in')
        ann.leave_dialog('is logged out')

        office.do('login ann "%s"' % words)
        check('recovery note' in office.refused('sessions revoke kitchen', 'not_authorised'),
              'the only copy of a password is not given up')
        print(ann.wait('Another computer of yours has asked'))
        ann.type(':note ' + words.split()[3])
        ann.keys('Enter')
        print(ann.wait('has logged this one out', 'Log in'))
        office.kill()  # the exit status would tell of the refusals


clientlib.run(main)
