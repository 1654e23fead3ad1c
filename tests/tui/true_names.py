#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An invitation in capitals is pasted on the first page. The screen shows true
names for stand-ins, and finds them in any case and composition.

Real programs and a terminal (tmux); see screenlib.
"""
import steps
from hostile_names import screen_of
from screenlib import Stage, clientlib, require_tmux
from clientlib import check


def main():
    with clientlib.Lab() as lab, Stage(lab) as stage:
        giver = lab.member('giver', 'club')
        for n, name in enumerate(('Zu\u0308rich\\See', 'other')):
            giver.do("upload_file '%s' club" % clientlib.make_file(lab.path(name), 100, n))
        line = giver.do('invite club')['line']
        guest = stage.screen('guest', options=('--config', lab.config, '-l', '127.0.0.1:0'))
        guest.wait('No invitation')
        steps.paste(guest, 'P2P:HTTP://' + line[4:].upper())
        guest.wait('giver invites you to club')

        taker = lab.member('taker', 'club', giver)
        taker.stop()
        screen = screen_of(stage, taker, (80, 24))
        screen.wait(r'rich\\See', 'other')
        screen.keys('f')
        screen.type('ZÜRICH\\')
        screen.wait(r'other +\d', gone=True)
        screen.wait(r'rich\\See')
        check('%5C' not in screen.text(), 'the true name is shown and found')


if __name__ == '__main__':
    require_tmux()
    clientlib.run(main)
