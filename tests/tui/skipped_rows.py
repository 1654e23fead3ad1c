#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An item that a follow rule skips says why in its row, and in full below the list."""
from screenlib import Stage, clientlib, require_tmux
from clientlib import Lab, make_file
from placelib import fill
from shelllib import Shell
from steps import row


def main() -> None:
    require_tmux()
    with Lab() as lab, Stage(lab) as stage:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        bob.do('follow club --max 1M --into ' + bob.home)
        bob.stop()
        screen = stage.screen('bob', (80, 24), (
            '--config', lab.config, '--state-dir', bob.state, '-l', '127.0.0.1:0',
            *lab.tracker_options()))
        screen.wait('club')
        screen.keys('Left', 'End', 'Right')
        screen.wait('Files club')

        anna.do('share %s club' % make_file(lab.path('big.iso'), 2 << 20))
        screen.wait(row('big.iso', 'too large'), r'│ Its 2\.0 MiB would pass --max')
        anna.do('share %s club' % fill(lab.path('code'), {'.profile': 9, 'main.c': 9}))
        screen.wait('code/ .*dotfiles')
        user = Shell(lab, 'bob')
        user.expect(0, 'follow', 'club', '--max', '9M')
        screen.wait('big.iso .*✓')
        screen.wait('too large', gone=True)
        user.expect(0, 'remove', 'club', 'big.iso')
        screen.wait('big.iso .*removed')


clientlib.run(main)
