#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The trash says why a file stays, and only --all deletes one that it holds."""
import os
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, make_file, run, wait_for
from folderlib import works
from keeplib import Album, get
from placelib import mounts, try_namespace
from revertlib import write
from shelllib import Shell, converse
from statuslib import pass_days, restart, shell

KIB = 1024


def retentions(bob: Client) -> dict[str, str]:
    return {os.path.basename(row['path']): row['retention'] for row in bob.do('trash')}


def fill_trash(lab: Lab, anna: Client, bob: Client) -> Album:
    album = Album(lab, anna)
    for name in 'cut.mp4', 'trimmed.mp4':
        write(album.path, name, len(name), 128 * KIB)
    album.change()
    get(bob, '--keep')
    os.truncate(album.path + '/cut.mp4', 64 * KIB - 1)
    os.truncate(album.path + '/trimmed.mp4', 64 * KIB)
    album.change(add=['0.jpg', '1.jpg'])
    get(bob)
    place, = (row['place'] for row in bob.do('trash') if row['path'].endswith('/1.jpg'))
    make_file(place, 10)
    os.utime(place, (4e9, 4e9))
    check(retentions(bob) == {'0.jpg': 'archived', 'cut.mp4': 'archived', '1.jpg': 'own_work',
                              'trimmed.mp4': 'expires'}, 'each row says why it stays')
    return album


def on_terminal(lab: Lab, *words: str, answer: str = '') -> tuple[int, str]:
    sh = Shell(lab, 'bob')
    return converse(sh.program + list(words), sh.home, sh.environment, {'Continue': answer})


def question(lab: Lab, anna: Client, bob: Client) -> None:
    fill_trash(lab, anna, bob)
    said = on_terminal(lab, 'trash')[1]
    check(said.count('archived') == 2 and said.count('own work') == 1, said)
    status, said = on_terminal(lab, 'set', 'download.trash-days', '0')
    check(status != 0 and 'deletes 1 file' in said, said)


def settings_and_emptying(lab: Lab, anna: Client, bob: Client) -> None:
    fill_trash(lab, anna, bob)
    held = {'0.jpg': 'archived', 'cut.mp4': 'archived', '1.jpg': 'own_work'}
    for setting in 'download.trash-yields on', 'download.trash-days 0':
        check('warnings' not in bob.ask('set ' + setting), 'a setting needs no warning')
    wait_for(lambda: retentions(bob) == held, 'the setting to apply')
    bob.do('remove club album')
    pass_days(lab, bob, 100)
    bob.do('trash')
    restart(bob)
    check(len(bob.do('trash --empty')) == 3 and retentions(bob) == held,
          'the rest outlasts the settings, remove, its period and --empty')
    check(bob.do('trash --empty --all') == [] == bob.do('trash'), '--all deletes it')


def wrong_line(lab: Lab, anna: Client, bob: Client) -> None:
    """With a wrong line in its configuration, `set` starts no engine that could list the trash."""
    bob.stop()
    config = Path(lab.config)
    before = config.read_text()
    for setting in 'download.trash-yields on', 'download.trash-days 20':
        config.write_text('download.trash-days = soon\n' + before)
        done = shell(bob, 'p2ptui set ' + setting)
        check(done.returncode == 0 and setting.replace(' ', ' = ') in config.read_text(),
              done.stderr)


@mounts
def full_disk(lab: Lab, anna: Client, bob: Client) -> None:
    def publish(name: str, size: int, seed: str) -> None:
        anna.do('upload_file %s club' % make_file(lab.path(name), size * KIB, seed))

    def reason(name: str) -> str:
        bob.do('follow club %s --into %s' % (name, small))
        wait_for(lambda: (bob.transfer(name) or {}).get('cause') == 'disk_full', 'a full disk')
        return bob.transfer(name)['reason']

    small = lab.path('small')
    os.mkdir(small)
    check(works('mount', '-t', 'tmpfs', '-o', 'size=8m', 'tmpfs', small), 'a small disk')
    try:
        for name, option in ('photo', '--keep'), ('log', ''):  # so the archived file is older
            for seed in name + '1', name + '2':
                publish(name, 1536, seed)
                bob.do('download_file club %s %s/ %s' % (name, small, option))
        publish('log', 2048, 'log3')
        said = reason('log')
        check('beside the 1.5 MiB that it replaces' in said and 'of log' in said, said)
        bob.do('set download.trash-yields on')
        wait_for(lambda: bob.transfer('log')['state'] == 'sharing', 'the update')
        check(retentions(bob).get('photo') == 'archived', 'only other trash makes room')
        publish('film', 3584, 'film')
        check('of photo' in reason('film') and retentions(bob) == {'photo': 'archived'},
              'an archived file stays, even if its room would be enough')
        check('an update needs' not in reason('film'), 'a new item replaces nothing')
    finally:
        works('umount', '-l', small)


def main() -> None:
    try_namespace()
    run_parts(question, settings_and_emptying, wrong_line, full_disk)


run(main)
