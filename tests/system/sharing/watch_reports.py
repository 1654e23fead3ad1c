#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Watches that must go on, or say how to go on: after a move, a removal, and for hard links."""
import os
import re
import shutil
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from linklib import write
from placelib import listed, mounts, plugged, try_namespace
from statuslib import entries, restart, shell


def files(client: Client, name: str) -> int:
    return listed(client).get(name, {}).get('files', 0)


def is_counted(client: Client) -> bool:
    return '1 auto-shared' in shell(client, 'p2ptui status').stdout


@mounts
def moved_with_link(lab: Lab, anna: Client, bob: Client) -> None:
    top = write(Path(lab.path('films/1')), 'one').parent
    anna.do('upload_file %s club --watch' % top)
    with plugged(lab, 'ext4', lab.path('big')):
        top.symlink_to(shutil.move(top, lab.path('big/old films')))
        write(top / '2', 'two')
        stop, = wait_for(lambda: entries(anna, 'stalled', 'other_disk'), 'the watch to stop')
        advice = re.search(r'share \S+ club', stop['message'])
        check(advice and 'revert' not in stop['message']
              and shell(anna, 'p2ptui ' + advice[0]).returncode == 0, 'the advice is to share it')
        write(top / '3', 'three')
        wait_for(lambda: files(bob, 'films') == 3, 'the watch to go on')
        check(list(listed(bob)) == ['films'] and not entries(anna, 'stalled'), 'under its name')
        anna.stop()


def rejoined(lab: Lab, anna: Client, bob: Client) -> None:
    def join() -> None:
        bob.do('join ' + anna.do('invite club')['line'])
    top = write(Path(lab.path('notes/1')), 'one').parent
    bob.do('upload_file %s club --watch' % top)
    anna.do('remove_member club bob')
    wait_for(lambda: not bob.do('list_my_groups'), 'Bob to hear of it')
    write(top / '2', 'two')
    restart(bob)
    join()
    wait_for(lambda: files(anna, 'notes') == 2, 'the watch to resume')
    check(is_counted(bob) and not entries(bob, 'unpublished', 'ended'), 'status counts it')
    bob.do('leave_group club')
    join()
    check(not is_counted(bob), 'but not one that ended when he left by himself')


def rejoined_after_serving(lab: Lab, anna: Client, bob: Client) -> None:
    served = write(Path(lab.path('served/1')), 'one').parent
    bob.do('serve %s club' % served)
    wait_for(lambda: is_counted(bob), 'status to count a served file')
    bob.do('leave_group club')
    bob.do('join ' + anna.do('invite club')['line'])
    wait_for(lambda: '1 item, 0 auto-shared' in shell(bob, 'p2ptui status').stdout,
             'the file to be shared again, but not automatically')


def empty_hard_link(lab: Lab, anna: Client, bob: Client) -> None:
    served = write(Path(lab.path('served/first')), 'first').parent
    anna.do('serve %s club' % served)
    with open(served / 'open', 'w'):
        done = write(Path(lab.path('build/DONE')), '')
        os.link(done, served / 'DONE')
        done.unlink()
        wait_for(lambda: 'DONE' in listed(bob), 'an empty file that nobody has opened')
        check('open' not in listed(bob), 'one that is open waits')
    wait_for(lambda: 'open' in listed(bob), 'that one, when it is closed')


def emptied_while_paused(lab: Lab, anna: Client, bob: Client) -> None:
    photo = write(Path(lab.path('album/photo')), 'photo')
    anna.do('share %s club --watch' % photo.parent)
    anna.do('pause club album')
    photo.unlink()
    anna.refused('resume club album', 'io')
    check(entries(anna, 'unpublished', 'away'), 'status names a folder that cannot be resumed')


try_namespace()
run(lambda: run_parts(moved_with_link, rejoined, rejoined_after_serving, empty_hard_link,
                      emptied_while_paused))
