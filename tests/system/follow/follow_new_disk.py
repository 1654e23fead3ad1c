#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A rule knows its disk under another device number, and goes on after a restore to a new one."""
import os
import subprocess

from clientlib import Client, Lab, check, make_file, run, sha256, skip_part, wait_for
from folderlib import works
from placelib import enter_namespace, fill, plugged, tree


def reason(bob: Client) -> str:
    return bob.do('follows')[0]['reason'] or ''


def arrives(bob: Client, source: str, copy: str) -> None:
    wait_for(lambda: tree(copy) == tree(source)
             and {row['pending'] for row in bob.do('follows')} == {0}, copy)


def xfs_devices(lab: Lab, name: str, count: int) -> list:
    image = make_file(lab.path(name), 0)
    os.truncate(image, 512 << 20)
    if not works('mkfs.xfs', '-q', '-K', image) or not works('losetup', '-f'):
        return []
    return [subprocess.check_output(['losetup', '-f', '--show', image], text=True).strip()
            for _ in range(count)]


def device_number(lab: Lab, anna: Client, bob: Client) -> None:
    point, top = lab.path('point'), lab.path('top')
    devices = xfs_devices(lab, 'ours', 2) + xfs_devices(lab, 'other', 1)
    os.mkdir(point)
    try:
        if not devices or not works('mount', devices[0], point):
            skip_part('no XFS can be mounted here')
            return
        bob.do('follow club --into %s/into' % point)
        for device in devices[1:]:
            bob.stop()
            check(works('umount', point) and works('mount', device, point), 'it is mounted anew')
            bob.start()
            anna.do('upload_file %s club' % fill(top if device == devices[1] else top + '2',
                                                 {'a': 10}))
            if device == devices[1]:
                arrives(bob, top, point + '/into/top')
        wait_for(lambda: 'another disk' in reason(bob), 'another XFS disk to be noticed')
    finally:
        works('umount', '-l', point)
        works('losetup', '-d', *devices)


def restored(lab: Lab, anna: Client, bob: Client, command: str) -> None:
    point, old = lab.path('point'), lab.path('old')
    into, top, served = point + '/into', lab.path('all', 'top'), lab.path('served')
    anna.do('upload_file %s club' % fill(top, {'a': 300000, 'sub/b': 300000, 'c': 10}))
    anna.do('upload_file %s club' % make_file(lab.path('all', 'song'), 300000))
    anna.do('serve %s club' % fill(served, {'trip/a': 300000, 'trip/b': 10}))

    def is_current() -> bool:
        return all(os.path.exists(into + '/' + path) and sha256(into + '/' + path) == digest
                   for path, digest in {**tree(lab.path('all')), **tree(served)}.items()
                   ) and bob.do('follows')[0]['pending'] == 0
    with plugged(lab, 'ext4', point) as first:
        bob.do('follow club --into ' + into)
        wait_for(is_current, 'the downloads')
        first.unplug()
        wait_for(lambda: 'no disk is mounted' in reason(bob), 'the row to miss the disk')
        first.plug(old)
        with plugged(lab, 'ext4', point, 'second'):
            check('another disk' in bob.refused('follow club --once', 'io'),
                  'on an empty disk the files do not count as removed')
            subprocess.run(command.format(old, point), shell=True, check=True)
            wait_for(lambda: reason(bob).endswith("'follow' without --once accepts that"),
                     'the row to name the way out, while nothing is behind')
            check('another disk' not in str(bob.do('follow club')), 'one command accepts the disk')
            anna.do('upload_file %s club' % fill(top, {'c': 11}))
            fill(served, {'trip/b': 11, 'trip/c': 10})
            wait_for(is_current, 'the next versions')
            wait_for(lambda: {row['state'] for row in bob.do('show_downloads')} == {'sharing'},
                     'all copies to be shared')
            came, = [row['total_down'] for row in bob.do('traffic')
                     if row['span'] == 'day' and not row['user']]
            check(came < 1300000, 'nothing came twice after %s: %d bytes' % (command, came))
            bob.stop()


def restored_by_cp(lab: Lab, anna: Client, bob: Client) -> None:
    restored(lab, anna, bob, 'cp -a {0}/into {1}')


def restored_by_tar(lab: Lab, anna: Client, bob: Client) -> None:
    restored(lab, anna, bob, 'tar -C {0} -c into | tar -C {1} -x')


def restored_from_an_old_backup(lab: Lab, anna: Client, bob: Client) -> None:
    point, top = lab.path('point'), lab.path('all', 'top')
    anna.do('upload_file %s club' % fill(top, {'a': 10}))
    with plugged(lab, 'ext4', point) as first:
        bob.do('follow club --into %s/into' % point)
        arrives(bob, top, point + '/into/top')
        subprocess.run(['cp', '-a', point + '/into', lab.path('backup')], check=True)
        anna.do('upload_file %s club' % fill(top, {'sub/late': 10}))
        anna.do('upload_file %s club' % make_file(lab.path('all', 'song'), 10))
        arrives(bob, lab.path('all'), point + '/into')
        bob.stop()
        first.unplug()
    with plugged(lab, 'ext4', point, 'second'):
        subprocess.run(['cp', '-a', lab.path('backup'), point + '/into'], check=True)
        bob.start()
        bob.do('follow club')
        bob.stop()
        bob.start()
        check('answered' not in reason(bob), 'a tracker that is being called stops no rule')
        bob.do('follow club --once --into %s/into' % point)
        check(tree(point + '/into') == tree(lab.path('all')), 'what the backup lacks comes again')
        bob.stop()


def rules_of_one_directory(lab: Lab, anna: Client, bob: Client) -> None:
    point, source = lab.path('point'), fill(lab.path('all'), {'one': 10, 'two': 10})
    with plugged(lab, 'ext4', point) as first:
        for name in 'one', 'two':
            anna.do('upload_file %s/%s club' % (source, name))
            bob.do('follow club %s --into %s/into' % (name, point))
        arrives(bob, source, point + '/into')
        bob.stop()
        first.unplug()
    with plugged(lab, 'ext4', point, 'second'):
        bob.start()
        check('removed' not in str(bob.do('follow club one')), 'nothing is called removed')
        bob.do('follow club two --once --into %s/into' % point)
        check(os.path.exists(point + '/into/two'), 'the other rule is refilled as well')
        arrives(bob, source, point + '/into')
        bob.stop()


def main() -> None:
    enter_namespace()
    for part in (device_number, restored_by_cp, restored_by_tar, restored_from_an_old_backup,
                 rules_of_one_directory):
        with Lab() as lab:
            anna = lab.member('anna', 'club')
            part(lab, anna, lab.member('bob', 'club', anna))


run(main)
