#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An author replaces her account: members learn of it, and get her new album beside the old."""
import os

from screenlib import Stage, clientlib, require_tmux
from clientlib import Lab, check, wait_for
from placelib import fill, tree
import steps


def main() -> None:
    require_tmux()
    os.environ['P2PTUI_NEW_PASSWORD'] = 'a new password of ann'
    with Lab() as lab, Stage(lab) as stage:
        album = fill(lab.path('album'), {'one.jpg': 10})
        old = tree(album)
        ann = lab.member('ann', 'family')
        ann.do('upload_file %s family' % album)
        ben, cat = (lab.member(name, 'family', ann) for name in ('ben', 'cat'))
        for member, what in (ben, 'family'), (cat, 'family album'):
            member.do('download_file family album %s/' % member.home)
            member.do('follow %s --into %s' % (what, member.home))
        cat.stop()
        screen = stage.screen('screen', size=(80, 24), options=(
            '--state-dir', cat.state, '--download-dir', cat.home, '-l', '127.0.0.1:0',
            *lab.tracker_options()))
        screen.wait('album')
        screen.type(':list_files family\n')

        ann.do('replace_account ann2')
        wait_for(lambda: 'ann2 removed ann' in ben.log(), 'the news')
        print(screen.wait('Its author has left'))
        ann.do('upload_file %s family' % fill(album, {'two.jpg': 20}))
        wait_for(lambda: tree(ben.home + '/album (ann2)') == tree(album), 'the new album')
        check(tree(ben.home + '/album') == old, 'the old one stays')

        screen.wait('ann2/album', '(ben|cat)/album')
        screen.keys('End', 'F')
        print(screen.wait('Follow (ben|cat)/album', 'Unfollow'))
        screen.keys('Down', 'Down', 'Enter')
        screen.wait('↻', gone=True)
        screen.keys('Home', 'F')
        screen.wait('Follow ann2/album')
        steps.press_until_gone(screen, 'Enter', 'Follow ann2/album')
        wait_for(lambda: tree(cat.home + '/album (ann2)') == tree(album), 'the album by its rule')


clientlib.run(main)
