#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Files are deleted and moved behind the screen, and the tracker goes off. The screen says
what is true, and which step helps."""
import os

import steps
from screenlib import Screen, Stage, clientlib, require_tmux
from clientlib import Client, Lab, check, make_file, wait_for

SONGS = ['song%d' % n for n in range(10)]


def choose(screen: Screen, name: str) -> None:
    screen.keys(':')
    screen.type('list_files club')
    screen.keys('Enter')
    screen.wait('━ Files club')
    screen.keys('/', 'C-u')
    screen.type(name)
    screen.keys('Enter')
    screen.wait('Files club / ' + name, '▌[ ●]*' + name, 'm Menu  . Help')


def deleted_download(lab: Lab, bob: Client, screen: Screen) -> None:
    path = os.path.join(bob.home, 'alto')
    choose(screen, 'alto')
    screen.wait(steps.row('alto', steps.HERE))
    screen.keys('d')
    check('Downloading' not in screen.wait('alto is complete'), 'd looks, and finds it')
    os.unlink(path)
    screen.keys('d')
    wait_for(lambda: os.path.exists(path), 'the deleted file to come again')


def previewed_after_deletion(lab: Lab, bob: Client, screen: Screen) -> None:
    choose(screen, 'tenor')
    os.unlink(os.path.join(bob.home, 'tenor'))
    screen.keys('Enter')
    text = screen.wait('Preview tenor', steps.row('tenor', 'missing'), r'download\s+it\s+again')
    check('not complete' not in text, 'a deleted file is not called incomplete')
    screen.keys('BSpace', '2')
    text = screen.wait(r'tenor .*unavailable: ~/tenor')
    check(' Next ' not in text, 'it is not in the queue')
    check('✓ tenor' not in text, 'it neither waits nor is here')
    screen.keys('5')
    screen.wait('tenor is unavailable: ~/tenor')
    screen.keys('1')


def tracker_off(lab: Lab, anna: Client, bob: Client, screen: Screen) -> None:
    anna.stop()  # or she would stand in for it
    lab.tracker.stop()
    screen.wait('○ no tracker')
    choose(screen, 'bass')
    text = screen.wait('the one stored on', 'not known without the tracker')
    check('nobody' not in text, 'without a tracker nobody is said to be offline')
    screen.keys('d')
    text = screen.wait(steps.row('bass', 'waiting'), 'x Remove')
    check('Complete copies online: 0' not in text, 'nor in the facts of a download')
    choose(screen, 'song')
    os.unlink(os.path.join(bob.home, SONGS[0]))
    screen.keys('*', 'd')
    screen.wait('9 files are downloaded; others are waiting')
    lab.tracker.start()
    anna.start()
    wait_for(lambda: os.path.exists(os.path.join(bob.home, SONGS[0])), 'the kept download')
    choose(screen, 'bass')
    screen.wait(steps.row('bass', steps.HERE))


def main() -> None:
    with Lab() as lab, Stage(lab) as stage:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        for name in ('alto', 'tenor', 'bass', *SONGS):
            anna.do('upload_file %s club' % make_file(lab.path(name), 100, name))
        for name in ('alto', 'tenor', *SONGS):
            bob.do('download_file club ' + name)
        bob.stop()
        screen = stage.screen('bob', options=(
            '--config', lab.config, '--state-dir', bob.state, '--download-dir', bob.home,
            '-l', '127.0.0.1:0', *lab.tracker_options()))
        screen.wait(steps.ONLINE, '13 files')
        for part in deleted_download, previewed_after_deletion:
            part(lab, bob, screen)
        tracker_off(lab, anna, bob, screen)
        steps.quit_all(screen)


if __name__ == '__main__':
    require_tmux()
    clientlib.run(main)
