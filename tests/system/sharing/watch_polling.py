#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A watch and a served directory find the changes that inotify does not report, and leave other
disks alone."""
import os
import shutil
import subprocess

from backloglib import run_parts
from abilities import can_switch_user
from clientlib import Client, Lab, allow_inspection, check, make_file, run, skip_part, wait_for
from costlib import pass_time, traced
from folderlib import works
from placelib import drop_other_tests_mounts, fill, listed, mounts, try_namespace
from statuslib import LONG_AGO, restart, use_jumping_clock

MINUTE, POLL = 62, 610  # seconds; docs/reference.md


def publish(lab: Lab, anna: Client, parent: str) -> None:
    fill(parent, {'album/IMG_a': 1, 'archive/IMG_b': 2})
    use_jumping_clock(lab, anna)
    anna.do('share %s/album club --watch' % parent)
    anna.do('serve %s/archive club' % parent)
    for name in 'album', 'IMG_b':
        anna.do('wait club %s --copies 1' % name)


def add_and_wait(anna: Client, parent: str, seconds: int) -> None:
    def is_published() -> bool:
        rows = listed(anna)
        return 'new' in rows and rows.get('album', {}).get('files') == 2

    fill(parent, {'album/new': 3, 'archive/new': 4})
    pass_time(anna, seconds)
    wait_for(is_published, 'the new files below ' + parent)


@mounts
def fuse(lab: Lab, anna: Client, bob: Client) -> None:
    below, point = lab.path('nas'), lab.path('mount')
    for path in below, point:
        os.mkdir(path)
    if not works('bindfs', below, point):
        skip_part('bindfs is missing, or may not mount')
        return
    try:
        publish(lab, anna, point)
        add_and_wait(anna, below, POLL)
        anna.stop()
    finally:
        subprocess.run(['umount', '-l', point], check=False)


def replaced_parent(lab: Lab, anna: Client, bob: Client) -> None:
    parent = lab.path('parent')
    publish(lab, anna, parent)
    os.rename(parent, lab.path('.before'))
    shutil.copytree(lab.path('.before'), parent)
    add_and_wait(anna, parent, MINUTE)


def other_owner(lab: Lab, anna: Client, bob: Client) -> None:
    """Without CAP_LEASE, root cannot tell whether another user's file is open."""
    if not can_switch_user():
        skip_part('this user may not give a file to another one')
        return
    anna.prefix = ['setpriv', '--inh-caps=-all', '--bounding-set=-lease']
    if not works(*anna.prefix, 'true'):
        skip_part('this root cannot give up its privileges')
        return
    restart(anna)
    top = fill(lab.path('archive'), {'first': 1})
    anna.do('serve %s club' % top)
    for name in 'open', 'dated':
        os.chown(make_file(lab.path(name), 10, name), 65534, 65534)
    with open(lab.path('open'), 'ab', buffering=0) as writer:
        for name in 'open', 'dated':
            os.rename(lab.path(name), top + '/' + name)
        writer.write(b'more')
        subprocess.run(['touch', '-c', '-m', '-d', '@%d' % LONG_AGO[1], top + '/dated'], check=True)
        anna.refused('wait club first --copies 1', 'busy')
        check('dated' in listed(anna), 'a file whose date was set is served')
        check(listed(anna).get('open', {}).get('size') != 14, 'one that is being written is not')


def local_disk_sleeps() -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club', options=['--set', 'download.check-days=3650'])
        publish(lab, anna, lab.path('parent'))
        lab.tracker.stop()  # or each jump of the clock would end a session
        for _ in range(3):  # the first round of the copies
            pass_time(anna, POLL)
        with traced(anna, '%%stat,getdents64') as calls:
            for _ in range(6):
                pass_time(anna, POLL)
        looks = [call for call in calls if 'IMG_' in call or call.startswith('getdents')]
        check(calls and not looks, 'an idle hour examines no file: %s' % looks)
        lab.tracker.start()


def main() -> None:
    if try_namespace():
        drop_other_tests_mounts()
    allow_inspection()
    run_parts(fuse, replaced_parent, other_owner)
    local_disk_sleeps()


run(main)
