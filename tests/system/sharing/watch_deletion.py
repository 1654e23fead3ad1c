#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A deletion in a large watched folder costs no whole scan, and no move is taken for one."""
import glob
import itertools
import os
import re
import shutil

from backloglib import run_parts
from clientlib import Client, Lab, allow_inspection, check, run, skip_part, wait_for
from costlib import traced, write_photos
from folderlib import works
from placelib import fill, listed
from publishlib import contents, wait_listed
from statuslib import restart

FILES, IN_EACH = 1100, 100  # events are trusted from 1,000 files on
MARKS = ('mark-%d' % n for n in itertools.count())


def publish(bob: Client, top: str) -> dict:
    name = next(MARKS)
    fill(top, {name: 1})
    return wait_listed(bob, 'top', name)


def watch(lab: Lab, anna: Client, bob: Client) -> str:
    """Returns when the whole scans of the start are over."""
    top = write_photos(lab.path('top'), FILES, IN_EACH)
    anna.do('upload_file %s club --watch' % top)
    for _ in range(2):
        publish(bob, top)
    return top


def wait_gone(bob: Client, path: str) -> dict:
    """The first version seen that lacks it."""
    def without() -> dict:
        files = contents(bob, 'top')
        return {} if path in files else files
    return wait_for(without, path + ' to leave the item')


def deletions(lab: Lab, anna: Client, bob: Client) -> None:
    top = watch(lab, anna, bob)
    with traced(anna, '%%stat') as calls:
        os.remove(top + '/3/IMG_000300.JPG')
        files = wait_gone(bob, '3/IMG_000300.JPG')
    seen = {name for call in calls for name in re.findall(r'IMG_\d+', call)}
    # One file tells whether the folder is still the same one (renamed_item.c).
    check(calls and len(seen - {'IMG_000300'}) <= 1, 'no whole scan: %s' % sorted(seen))
    check(not any(re.search(r'"\d+/\.p2pignore', call) for call in calls),
          'a subfolder without a .p2pignore costs no lookup of it')
    check(sum('IMG_' in path for path in files) == FILES - 1, 'the others stay')

    for number in range(7):
        shutil.rmtree('%s/%d' % (top, number))
    wait_for(lambda: listed(anna)['top']['cause'] == 'vanished',
             'a mass deletion to stop the watch')
    check('6/IMG_000600.JPG' in contents(bob, 'top'), 'it is not published')


def moves(lab: Lab, anna: Client, bob: Client) -> None:
    top = watch(lab, anna, bob)
    os.rename(top + '/1/IMG_000100.JPG', top + '/2/moved')
    check('2/moved' in wait_gone(bob, '1/IMG_000100.JPG'), 'a move is published as a whole')

    os.makedirs(top + '/5/.hidden/deep')
    publish(bob, top)
    os.rename(top + '/4/IMG_000400.JPG', top + '/5/.hidden/deep/photo')
    for scan in 'that of the move', 'the next', 'the third':
        check('4/IMG_000400.JPG' in publish(bob, top), 'a hidden file stays in ' + scan)
    os.remove(top + '/5/.hidden/deep/photo')
    wait_gone(bob, '4/IMG_000400.JPG')


def hard_links(lab: Lab, anna: Client, bob: Client) -> None:
    top = watch(lab, anna, bob)
    for name in '1/beside', '2/elsewhere':
        os.link(top + '/1/IMG_000100.JPG', top + '/' + name)
    for _ in range(2):
        publish(bob, top)
    with open(top + '/1/IMG_000100.JPG', 'ab') as f:
        f.write(b'edit')
    wait_for(lambda: contents(bob, 'top')['1/IMG_000100.JPG'] == 104, 'the edit')
    files = contents(bob, 'top')
    check(files['1/beside'] == files['2/elsewhere'] == 104, 'all names of a file show its edit')


def watched_inodes(client: Client) -> set[int]:
    inodes: set[int] = set()
    for path in glob.glob('/proc/%d/fdinfo/*' % client.process.pid):
        try:
            with open(path) as f:
                inodes |= {int(x, 16) for x in re.findall(r'inotify wd:\w+ ino:(\w+)', f.read())}
        except FileNotFoundError:
            continue
    return inodes


def too_few_watches(lab: Lab, anna: Client, bob: Client) -> None:
    prefix = ['unshare', '--map-root-user', 'sh', '-c',
              'echo 6 >/proc/sys/user/max_inotify_watches && exec "$@"', 'sh']
    if not works(*prefix, 'true'):
        skip_part('this user may not limit inotify in a user namespace')
        return
    anna.prefix = prefix
    restart(anna)
    top = watch(lab, anna, bob)
    inodes = watched_inodes(anna)
    by_watch = {os.stat('%s/%d' % (top, n)).st_ino in inodes: n for n in range(FILES // IN_EACH)}
    check(len(by_watch) == 2, 'only some directories are watched')
    source = '%d/IMG_%06d.JPG' % (by_watch[True], by_watch[True] * IN_EACH)
    target = '%d/moved' % by_watch[False]
    os.rename(top + '/' + source, top + '/' + target)
    check(target in wait_gone(bob, source), 'a move into an unwatched directory is no deletion')


allow_inspection()
run(lambda: run_parts(deletions, moves, hard_links, too_few_watches))
