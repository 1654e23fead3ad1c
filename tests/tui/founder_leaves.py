#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The screen tells a founder who hands over and leaves that the group still uses hers."""
from screenlib import Stage, clientlib, require_tmux
from clientlib import HomeLab
from steps import give_password, press_until_gone

ADVICE = r'still\s+uses', r"'host[\s│]+start'", 'lab@ann'


def main() -> None:
    require_tmux()
    with HomeLab() as lab, Stage(lab) as stage:
        founder = lab.client('ann')
        for line in 'host start', 'create_user ann', 'create_group lab':
            founder.do(line)
        lab.client('bob').do('join %s bob' % founder.do('invite lab')['line'])
        founder.stop()
        ann = stage.screen('ann', options=('--state-dir', founder.state))
        ann.wait('lab', '● bob')
        ann.keys(':transfer_group lab bob', 'Enter')
        ann.wait('Hand lab over to bob')
        press_until_gone(ann, 'y', 'Hand lab over')
        give_password(ann)
        ann.wait(*ADVICE)
        print(ann.text())
        ann.leave_dialog(ADVICE[0])
        ann.keys(':leave lab', 'Enter')
        ann.wait(*ADVICE)
        print(ann.text())


clientlib.run(main)
