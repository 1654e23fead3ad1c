#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The founder's computer is off: at 80x24 the screen says whose tracker is silent and
what a waiting download waits for."""
import os

import steps
from screenlib import Stage, clientlib, require_tmux
from clientlib import HomeLab, check, make_file, wait_for
import netlab

AWAY = r"(?i)the tracker on alice's computer has not answered since \d\d:\d\d"
NEXT = ('the download is kept, and begins when the tracker or a member who has the file '
        'can be reached')


def wrapped(sentence: str) -> str:
    return sentence.replace(' ', r'\s+')


def main() -> None:
    require_tmux()
    with netlab.Net() as net, HomeLab() as lab, Stage(lab) as stage:
        desk, laptop = net.host('desk').without_ipv6(), net.host('laptop').without_ipv6()
        alice, bob = lab.client('alice', host=desk), lab.client('bob', host=laptop)
        for line in 'host start', 'create_user alice', 'create_group lab':
            alice.do(line)
        alice.do('upload_file %s lab' % make_file(os.path.join(alice.home, 'a.bin'), 1000))
        bob.do('join %s bob' % alice.do('invite lab')['line'])
        wait_for(lambda: bob.do('list_files lab'), 'the list')
        bob.stop()
        screen = stage.screen('bob', host=laptop, options=(
            '--state-dir', bob.state, '--download-dir', bob.home))
        screen.wait(steps.row('a.bin', steps.NOT_HERE), steps.ONLINE)
        screen.type(':list_files lab\n')  # "What is new" has no pane for the file
        screen.wait('Files lab', steps.row('a.bin', steps.NOT_HERE))
        alice.do('host stop')
        alice.stop()
        screen.wait("alice's computer is offline")
        check(screen.text().count('offline') == 1 and 'no tracker' not in screen.text(),
              'that is said once')
        screen.keys('d')
        screen.wait(r'a\.bin .* waiting', wrapped(AWAY + '; ' + NEXT))
        screen.wait(r'(?m)^│ [^│\n]*reached +│')  # the pane has all of it, too
        print(screen.text())
        check('network' not in screen.text(), "bob's network is not blamed")
        alice.start()
        alice.do('host start')
        screen.wait(steps.row('a.bin', steps.HERE))
        screen.wait('has not answered|offline', gone=True)
        print('ok: the download begins with her return, and the sentence goes')


clientlib.run(main)
