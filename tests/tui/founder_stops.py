#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""After the founder's own `host stop`, the shell and the TUI name `host start`, which helps."""
import os
from unittest import mock

import steps
from screenlib import Stage, clientlib, require_tmux
from clientlib import Client, HomeLab, check, wait_for
from samplelib import preload
from shelllib import Shell, converse


def check_advice(ann: Client) -> None:
    wait_for(lambda: [entry for entry in ann.do('status') if entry['kind'] == 'no_tracker' and
                      entry['command'] == 'host start'], 'status to name it')
    for line in 'invite lab', 'create_group club', 'remove_member lab bob':
        check("'host start'" in ann.ask(line)['error']['message'], line + ' names it')
    ann.do('whoami')  # a client exits with the status of its last command


def check_days_later(lab: HomeLab, ann: Client) -> None:
    """A tracker that she stopped herself is not gone, so nothing offers to move the group."""
    with mock.patch.dict(os.environ, LD_PRELOAD=preload(lab, 'clockshift'),
                         CLOCKSHIFT=str(4 * 86400)):
        ann.start()
    check_advice(ann)
    causes = [entry['cause'] for entry in ann.do('status') if entry['kind'] == 'no_tracker']
    check(causes == ['silent'], 'the tracker is not called gone: %s' % causes)
    ann.stop()


def check_terminal(shell: Shell) -> None:
    _, text = converse(shell.program + ['host'], shell.home, shell.environment, {})
    print(text)
    piped = shell.expect(0, 'host').stdout
    check('running' in text and '\nAddress ' in text, 'a terminal has state and address')
    for label in 'Confined', 'Reach', 'Relayed now':
        check(label in piped and label not in text, 'only a pipe has ' + label)


def main() -> None:
    require_tmux()
    with HomeLab() as lab, Stage(lab) as stage:
        ann = lab.client('ann')
        for line in 'host start', 'create_user ann', 'create_group lab':
            ann.do(line)
        lab.client('bob').do('join %s bob' % ann.do('invite lab')['line'])
        check_terminal(Shell(lab, 'ann'))
        ann.do('host stop')
        check_advice(ann)
        ann.stop()
        ann.start()
        check_advice(ann)
        ann.stop()
        check_days_later(lab, ann)

        screen = stage.screen('ann', options=('--state-dir', ann.state))
        print(screen.wait("Your tracker is off; 'host start' starts it"))
        screen.keys('!')
        print(screen.wait('Fix runs: host start'))
        steps.press_until_gone(screen, 'Enter', 'Fix runs: host start')
        screen.wait(steps.ONLINE)
        screen.wait('tracker is off', gone=True)


clientlib.run(main)
