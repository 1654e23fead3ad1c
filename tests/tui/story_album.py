#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An album from the first page on: it is counted by its photos, kept up to date
and followed, and Home says who has it."""
import os

import steps
from screenlib import Stage, clientlib, require_tmux
from clientlib import check, wait_for


def add_photos(folder: str, numbers: range) -> None:
    os.makedirs(folder, exist_ok=True)
    for n in numbers:
        clientlib.make_file('%s/%d.jpg' % (folder, n), 20000, n)


def main() -> None:
    require_tmux()
    with clientlib.Lab() as lab, Stage(lab) as stage:
        options = ('--config', lab.config, '-l', '127.0.0.1:0')
        ann = stage.screen('ann', options=(*options, *lab.tracker_options()))
        ben = stage.screen('ben', options=options)
        add_photos(ann.home + '/album', range(30))
        for litter in '.DS_Store', 'Thumbs.db':
            clientlib.make_file(ann.home + '/album/' + litter, 9)
        ann.wait('No invitation')
        ann.keys('s')
        ann.wait('Its name')
        ann.keys('family', 'Tab', '~/alb', 'Tab', 'Enter')
        ann.wait('Copied', 'album is shared')
        ben.wait('No invitation')
        steps.paste(ben, wait_for(lambda: stage.tmux('show-buffer', check=False), 'the message'))
        ben.wait('They share 30 files')
        ben.keys('F2')
        ben.wait('↓ auto-download.* 30 files', 'Has it +● ann +● you')
        ann.wait('ben joined')
        ann.keys('Enter')
        ann.wait(steps.row('album/', '↑ auto'))

        add_photos(ann.home + '/album', range(30, 31))
        wait_for(lambda: os.path.exists(ben.home + '/Downloads/album/30.jpg'), 'the new photo')
        for screen, change in (ann, 'ann: new version'), (ben, 'ann: 1 new'):
            screen.wait('Last changes', change, steps.row('album/', '2 +✓'))
        steps.quit_all(ben)
        ann.wait('Has it +● you +○ ben', 'Offline +○ ben')
        ann.keys('5')
        log = ann.wait('junk such as .DS_Store, 2 in all')
        check('--all' not in log, 'the log names no option')
        ann.type(':delete_group family\n')
        ann.wait(r'31 files are no longer')


clientlib.run(main)
