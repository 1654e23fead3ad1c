#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The screen asks before it takes the version of another computer, and before it undoes one."""
from pathlib import Path

from screenlib import Stage, clientlib, require_tmux
from clientlib import Lab, check, wait_for
import steps


def main() -> None:
    require_tmux()
    with Lab() as lab, Stage(lab) as stage:
        desk, lap = Path(lab.path('desk', 'album')), Path(lab.path('lap', 'album'))
        desk.mkdir(parents=True)
        (desk / 'one.jpg').write_text('one')
        first = lab.member('ann', 'family')
        first.do('upload_file %s family --watch' % desk)
        laptop = lab.client('laptop', ['--set', 'computer.name=laptop'])
        laptop.do('login ann "password of ann"')
        laptop.do('download_file family album %s/' % lap.parent)
        first.stop()
        ann = stage.screen('screen', options=('--state-dir', first.state, '-l', '127.0.0.1:0',
                                              *lab.tracker_options()))
        ann.wait('album')

        (lap / 'two.jpg').write_text('two')
        laptop.do('upload_file %s family' % lap)
        print(ann.wait('Update album here'))
        steps.press_until_gone(ann, 'Enter', 'Update album here')
        print(ann.wait('behind', 'laptop'))
        ann.type(':upload_file %s family --replace' % desk)
        ann.keys('Enter')
        print(ann.wait('Replace the newest', 'laptop'))
        steps.press_until_gone(ann, 'n', 'Replace the newest')
        check(not (desk / 'two.jpg').exists(), 'nothing is taken without a yes')

        (desk / 'three.jpg').write_text('three')
        ann.type(':upload_file %s family' % desk)
        ann.keys('Enter')
        print(ann.wait('has a newer version', 'Update'))
        steps.press_until_gone(ann, 'Enter', 'has a newer version')
        ann.wait('Update album here')
        steps.press_until_gone(ann, 'y', 'Update album here')
        laptop.do('follow family album')
        wait_for(lambda: (desk / 'two.jpg').exists() and (lap / 'three.jpg').exists(), 'both')
        print(ann.wait('album'))


clientlib.run(main)
