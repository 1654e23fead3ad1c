#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A folder's second day, with keys only: it is shared and kept up to date,
followed, changed, updated, restored from the trash and repaired."""
import os

import steps
from screenlib import Stage, clientlib, require_tmux
from clientlib import check, sha256, wait_for


def open_screen(stage, lab, member, size):
    member.stop()
    screen = stage.screen(member.name, size=size, options=(
        '--config', lab.config, '--state-dir', member.state, '--download-dir',
        member.home, '-l', '127.0.0.1:0', *lab.tracker_options()))
    screen.wait('trip')
    command(screen, 'list_files trip')
    screen.wait('Files trip')
    return screen


def command(screen, line):
    screen.type(':%s\n' % line)


def add_photos(folder, numbers):
    for n in numbers:
        clientlib.make_file('%s/beach %d.jpg' % (folder, n), 100000, n)


def change_film(folder):
    with open(folder + '/film.mkv', 'r+b') as film:
        film.seek(3 << 20)
        film.write(b'another cut' * 100000)


def share_folder(carol):
    carol.keys('s')
    carol.wait('Share files')
    carol.type('~/pho')
    carol.wait('Find: pho', '[▌>] *photos/')
    carol.keys('Escape')
    carol.wait('Find: ', gone=True)
    carol.keys('Space')
    carol.wait('Auto-share changes', r'\(o\) yes', '--watch')
    carol.keys('F7')
    carol.wait(steps.row('photos/', '1! +✓ +↑ auto'))


def leaving_names_the_only_copy(carol):
    def is_named():
        carol.keys('q')
        text = carol.wait('p2ptui keeps running', 'Esc Stay')
        carol.leave_dialog('p2ptui keeps running')
        return '4 files are available only from this computer' in text
    wait_for(is_named, 'the page of leaving to count it')


def follow(bob):
    bob.wait('photos/')
    bob.keys('F')
    bob.wait('Auto-download photos', 'More')
    bob.keys('Enter')
    bob.wait(steps.row('photos/', '2 +✓ +↓ auto'))


def unfollow(bob):
    bob.keys('F')
    bob.wait('Turn off')
    steps.press_until_shown(bob, 'Down', 'Enter Turn off')
    bob.keys('Enter')
    bob.wait('↓ auto', gone=True)


def share_changes(carol, folder):
    command(carol, 'unwatch photos')
    carol.wait('↑ auto', gone=True)
    add_photos(folder, range(6, 26))
    change_film(folder)
    carol.wait(steps.row('photos/', '20 new, 1 changed'))
    carol.keys('Enter')
    carol.wait('Changes of photos', 'new +beach 1')
    steps.press_until_gone(carol, 'S', 'Changes of photos')
    carol.wait('20 new, 1 changed', gone=True)
    command(carol, 'upload_file %s trip --watch' % folder)
    carol.wait('Auto-share is on for')


def take_update(bob):
    bob.wait(steps.row('photos/', r'update: [\d.]+ MiB'))
    command(bob, 'limit down 20K')  # so that the update can be seen
    bob.wait(' of 20 ?K')
    bob.keys('Enter')
    bob.wait('Changes of photos', 'new +beach 1')
    steps.press_until_gone(bob, 'd', 'Changes of photos')
    bob.wait('■ reused', 'MiB reused')
    command(bob, 'limit down none')
    bob.wait(steps.row('photos/', '2 +✓'), 'MiB reused')


def restore(bob, target):
    command(bob, 'trash')
    bob.wait('Trash', 'film.mkv')
    steps.press_until_gone(bob, 'r', '─ Trash')
    bob.wait('Restore as')
    bob.keys('C-u')
    bob.type(target + '\n')
    bob.wait('Restore as', gone=True)


def repair(bob, path):
    with open(path, 'r+b') as photo:
        photo.write(b'damage')
    bob.keys('v')
    bob.wait('✗ .*some pieces|Cannot verify')
    if bob.line('Cannot verify'):
        steps.press_until_gone(bob, 'Enter', 'Cannot verify')
    else:  # a slow answer opens no dialog; it stays in the status line
        bob.keys('v')
    bob.wait('Restore the shared version')
    steps.press_until_gone(bob, 'y', 'Restore the shared version')


def main():
    require_tmux()
    with clientlib.Lab() as lab, Stage(lab) as stage:
        first = lab.member('carol', 'trip')
        second = lab.member('bob', 'trip', first)
        carol = open_screen(stage, lab, first, (80, 24))
        bob = open_screen(stage, lab, second, (120, 36))
        folder, copy = carol.home + '/photos', second.home + '/photos'

        def arrives(name):
            wait_for(lambda: os.path.exists(copy + name) and
                     sha256(copy + name) == sha256(folder + name), name)

        os.mkdir(folder)
        add_photos(folder, (1, 2, 3))
        clientlib.make_file(folder + '/film.mkv', 12 << 20, 'film')
        old_film = sha256(folder + '/film.mkv')
        share_folder(carol)
        leaving_names_the_only_copy(carol)
        follow(bob)
        add_photos(folder, (4, 5))
        arrives('/beach 5.jpg')
        unfollow(bob)
        share_changes(carol, folder)
        take_update(bob)
        arrives('/film.mkv')
        restore(bob, lab.path('old.mkv'))
        check(sha256(lab.path('old.mkv')) == old_film, 'the old film is back')
        repair(bob, copy + '/beach 1.jpg')
        arrives('/beach 1.jpg')
        steps.quit_all(bob, carol)


clientlib.run(main)
