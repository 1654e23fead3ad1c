#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The TUI asks before it publishes a secret, and its sign-up turns on share.nested-ignore."""
import shutil
from pathlib import Path

from screenlib import Stage, clientlib, require_tmux
from clientlib import Lab, check, wait_for
from placelib import fill
from shelllib import Shell
import steps


def main() -> None:
    require_tmux()
    with Lab() as lab, Stage(lab) as stage:
        shell = Shell(lab, 'ann')
        ann = stage.screen('ann', options=('--state-dir', shell.state))

        def share() -> None:
            ann.type(':share ~/code club')
            ann.keys('Enter')

        def counts() -> list[int]:
            return [row['files'] for row in shell.do('ls', 'club')]

        top = fill(ann.home + '/code', {'a': 1, 'app/.env': 2, 'app/.netrc': 3})
        Path(top, 'app/.p2pignore').write_text('.netrc\n')
        steps.first_steps(ann, lab.tracker)
        steps.create_account(ann)
        steps.create_group(ann, 'club')
        share()
        print(ann.wait('Share secrets too', r'code contains \.env, which'))
        ann.keys('Enter')
        ann.wait('Share secrets too', gone=True)
        check(counts() == [], 'Enter publishes nothing')
        share()
        ann.wait('Share secrets too')
        ann.keys('Tab', 'Enter')
        print(ann.wait(steps.row('code/', steps.HERE)))
        check(counts() == [3], 'Share anyway')
        ann.wait('Skip', gone=True)
        fill(top, {'b': 1})
        share()
        wait_for(lambda: counts() == [4], 'the next version, without a question')
        ann.type(':share ~/code/app/.env club')
        ann.keys('Enter')
        print(ann.wait('Share secrets too', r'\.env may hold keys'))
        check(counts() == [4], 'a lone secret waits for the answer too')
        ann.keys('Enter')
        ann.wait('Share secrets too', gone=True)
        shutil.copytree(top, ann.home + '/new/code')
        fill(ann.home + '/new/code', {'.env': 4})
        ann.type(':share ~/new/code club --replace')
        ann.keys('Enter')
        ann.wait('y  Replace')
        steps.press_until_gone(ann, 'y', 'y  Replace')
        ann.wait('Share secrets too')
        shutil.rmtree(top)
        ann.keys('Tab', 'Enter')
        wait_for(lambda: counts() == [5], 'the answer to hold for a folder that has moved')


clientlib.run(main)
