#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A watch or served directory that has stopped shows its cause until it goes on. After a restore to
a new disk, its advice loses no file."""
import os
import shutil
from typing import Optional

from backloglib import command, run_parts
from clientlib import Client, Lab, check, run, wait_for
from placelib import fill, listed, mounts, plugged, try_namespace
from publishlib import wait_listed


def wait_cause(client: Client, name: str, cause: Optional[str]) -> str:
    wait_for(lambda: listed(client)[name]['cause'] == cause, 'the cause %s' % cause)
    return listed(client)[name]['reason']


def restore(lab: Lab, anna: Client, bob: Client, line: str, name: str) -> None:
    """The new disk has the same files with other times, but not the newest."""
    point, sizes = lab.path('disk'), {'top/a': 1, 'top/sub/b': 70000}
    with plugged(lab, 'ext4', point, 'old') as old:
        fill(point, dict(sizes, **{'top/newest': 5}))
        anna.do(line % (point + '/top'))
        bob.do('follow club --once')
        anna.do('wait club %s --copies 1' % name)  # the first scan notes the disk
        old.unplug()
    wait_cause(anna, name, 'away')
    with plugged(lab, 'ext4', lab.path('spare'), 'new') as new:
        for path in sizes:
            os.makedirs(os.path.dirname(lab.path('spare', path)), exist_ok=True)
        new.unplug()
        new.plug(point)
        fill(point, sizes)
        reason = wait_cause(anna, name, 'other_disk')
        if line.startswith('serve'):
            check(reason.split("'")[1:4:2] == ['get', 'serve'], 'the commands: ' + reason)
            anna.do('get club newest %s/top/' % point)
            anna.do(line % (point + '/top'))
        else:
            check(reason.split("'")[1::2] == ['revert', 'versions'], 'the commands: ' + reason)
            anna.do('revert club top ' + anna.do('versions club top')[0]['hash'])
        wait_cause(anna, name, None)
        fill(point, {'top/c': 3})
        anna.do('wait club %s --copies 1' % name)
        anna.stop()


@mounts
def watch_restored(lab: Lab, anna: Client, bob: Client) -> None:
    restore(lab, anna, bob, 'share %s club --watch', 'top')
    check(listed(bob)['top']['files'] == 4, 'the watch goes on')


@mounts
def served_restored(lab: Lab, anna: Client, bob: Client) -> None:
    restore(lab, anna, bob, 'serve %s club', 'a')
    check(set(listed(bob)) == {'a', 'sub--b', 'newest', 'c'}, 'serving goes on')


def vanished(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(lab.path('top'), dict({'d/%d' % i: 1 for i in range(21)}, a=1))
    anna.do('upload_file %s club --watch' % top)
    shutil.rmtree(top + '/d')
    wait_cause(anna, 'top', 'vanished')
    os.rename(top, lab.path('.gone'))
    wait_cause(anna, 'top', 'away')
    os.rename(lab.path('.gone'), top)
    wait_cause(anna, 'top', 'vanished')
    anna.stop()
    check('top: changes are not published: it stopped when most of its files had' in
          command(lab, anna, 'list_files club').stdout, 'after a restart, and as text')
    anna.start()
    anna.do('upload_file %s club' % top)
    check(listed(anna)['top']['cause'] is None, 'until it is shared again')


def newer_version(lab: Lab, anna: Client, bob: Client, is_running: bool = True) -> None:
    top = fill(lab.path('top'), {'a': 1})
    anna.stop()
    shutil.copytree(anna.state, lab.path('twin'))
    anna.start()
    anna.do('upload_file %s club --watch' % top)
    if not is_running:
        anna.stop()
    lab.client('twin').do(
        'upload_file %s club --replace' % fill(lab.path('other', 'top'), {'b': 1}))
    fill(top, {'c': 1})
    if not is_running:
        anna.start()
    check('--replace' in wait_cause(anna, 'top', 'newer_version'), 'a newer version')
    bob.do('download_file club top')
    check(top in anna.ask('wait club top --copies 1')['left_out'][0]['path'], 'wait names it')
    anna.do('upload_file %s club --replace' % top)
    fill(top, {'d': 1})
    wait_listed(bob, 'top', 'd')


try_namespace()
run(lambda: run_parts(watch_restored, served_restored, vanished, newer_version,
                      lambda *args: newer_version(*args, is_running=False)))
