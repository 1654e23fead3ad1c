#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The screen asks before it takes the version of another computer, before it undoes one, and
whether to keep a downloaded folder the same on both."""
from pathlib import Path

from screenlib import Screen, Stage, clientlib, require_tmux
from clientlib import Client, Lab, check, wait_for
import steps


def deleted_photo(ann: Screen, desk: Path, lap: Path, to_list: tuple[str, ...], key: str) -> None:
    (desk / 'one.jpg').unlink()
    wait_for(lambda: not (lap / 'one.jpg').exists(), 'the deletion')
    ann.wait(steps.row('album/', '8 B.*↑ auto'))
    ann.keys('V')
    ann.wait('Versions of album', 'Enter Look inside')
    ann.keys('BTab')
    ann.wait('Enter Close')
    ann.keys('Tab')
    ann.keys(*to_list)
    print(ann.wait('one.jpg', 'Enter Restore'))
    ann.keys(key)
    print(ann.wait('Restore one.jpg for the group', r'album as of 20.*\(version [0-9a-f]+\)'))
    steps.press_until_gone(ann, 'y', 'Restore one.jpg for the group')
    wait_for(lambda: (desk / 'one.jpg').exists() and (lap / 'one.jpg').exists(), 'the photo')
    check('Versions of' not in ann.wait(steps.row('album/', '11 B.*↑ auto')), 'no stale list stays')


def downloaded_album(ann: Screen, laptop: Client, lab: Lab) -> None:
    there, here = Path(lab.path('lap', 'trip')), Path(lab.path('desk', 'trip'))
    there.mkdir()
    (there / 'sea.jpg').write_text('sea')
    laptop.do('upload_file %s family' % there)
    laptop.do('follow family trip')
    ann.wait('trip/')
    ann.type(':download_file family trip %s/\n' % here.parent)
    wait_for(here.exists, 'the download')
    (here / 'hill.jpg').write_text('hill')
    ann.type('/trip\n')
    print(ann.wait(steps.row('trip/', '1 new'), 'S Share changes'))
    ann.keys('S')
    wait_for((there / 'hill.jpg').exists, 'the photo of the second computer')


def same_on_both(ann: Screen, laptop: Client, lab: Lab, name: str, *keys: str) -> None:
    there, here = Path(lab.path('lap', name)), Path(lab.path('desk', name))
    there.mkdir()
    (there / 'sea.jpg').write_text('sea')
    laptop.do('upload_file %s family --watch' % there)
    laptop.do('follow family ' + name)
    ann.type(':filter %s\n' % name)
    ann.wait(name + '/', 'Your copies elsewhere: laptop', 'd Download')
    ann.keys(*keys)
    print(ann.wait('Keep this the same on both'))
    steps.press_until_gone(ann, 'y', 'same on both')
    ann.wait(name + ' now go both ways')
    (here / 'hill.jpg').write_text('hill')
    wait_for((there / 'hill.jpg').exists, 'a photo from here')
    (there / 'sea.jpg').unlink()
    wait_for(lambda: not (here / 'sea.jpg').exists(), 'a deletion from there')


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
        ann = stage.screen('screen', size=(80, 24), options=(
            '--state-dir', first.state, '-l', '127.0.0.1:0', *lab.tracker_options(),
            '--download-dir', str(desk.parent)))
        print(ann.wait('album', r'Your copies elsewhere: laptop(?!,)'))

        (lap / 'two.jpg').write_text('two')
        laptop.do('upload_file %s family' % lap)
        print(ann.wait('Update album here'))
        steps.press_until_gone(ann, 'Enter', 'Update album here')
        print(ann.wait('behind', 'd gets it'))
        ann.type(':upload_file %s family --replace' % desk)
        ann.keys('Enter')
        print(ann.wait('Replace the newest', 'laptop'))
        steps.press_until_gone(ann, 'n', 'Replace the newest')
        check(not (desk / 'two.jpg').exists(), 'nothing is taken without a yes')

        (desk / 'three.jpg').write_text('three')
        ann.type(':upload_file %s family' % desk)
        ann.keys('Enter')
        print(ann.wait('Cannot share album', 'has a newer version', 'Update'))
        steps.press_until_gone(ann, 'Enter', 'Cannot share album')
        ann.wait('Update album here')
        steps.press_until_gone(ann, 'y', 'Update album here')
        laptop.do('follow family album')
        wait_for(lambda: (desk / 'two.jpg').exists() and (lap / 'three.jpg').exists(), 'both')
        deleted_photo(ann, desk, lap, ('Right', 'Enter'), 'Enter')
        deleted_photo(ann, desk, lap, ('Down', 'Enter'), 'p')
        downloaded_album(ann, laptop, lab)
        same_on_both(ann, laptop, lab, 'hike', 'd')
        same_on_both(ann, laptop, lab, 'walk', 'F', 'Enter')


clientlib.run(main)
