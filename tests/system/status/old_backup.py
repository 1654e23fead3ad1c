#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The author of a version that removes many files is told, and the note's command loses nothing."""
import datetime
import glob
import os
import shutil

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from placelib import tree
from statuslib import ODD, restart, shell, use_jumping_clock, write


def notes(client: Client) -> list:
    return [row for row in client.do('status')
            if row['kind'] == 'files_removed' and row['cause'] is None]


def publish(anna: Client, bob: Client, top: str) -> dict:
    anna.do('upload_file %s club' % top)
    bob.do('download_file club album')
    return tree(top)


def remove(top: str, numbers: range) -> None:
    for n in numbers:
        os.remove('%s/%d.jpg' % (top, n))


def take_advice(anna: Client) -> str:
    note, = notes(anna)
    done = shell(anna, 'p2ptui ' + note['command'])
    check(done.returncode == 0, '%s: %s' % (note['command'], done.stderr))
    return note['command']


def watched(lab: Lab, anna: Client, bob: Client) -> None:
    top = write(lab.path('album'), range(40), 1, dated=True)
    shutil.copytree(top, lab.path('backup'))
    anna.do('upload_file %s club --watch' % top)
    write(top + '/2026', range(30), 2, dated=True)
    good = publish(anna, bob, top)
    bob.do('follow club album --into ' + bob.home)
    anna.stop()
    shutil.rmtree(top)
    shutil.copytree(lab.path('backup'), top)
    first_day = datetime.datetime.now(datetime.timezone.utc).date()
    anna.start()
    wait_for(lambda: tree(bob.home + '/album') == tree(top), 'the loss to reach bob')
    wait_for(lambda: notes(anna), 'the note')
    anna.do('wait club album --copies 1')
    restart(anna)
    note, = notes(anna)
    check(not note['problem'] and '(30)' in note['message'] and not notes(bob)
          and any(str(first_day + datetime.timedelta(days)) in note['message']
                  for days in (30, 31)), 'the author is told until when: %s' % note)
    check('--only' not in take_advice(anna) and tree(top) == good, 'the photos are back')
    wait_for(lambda: tree(bob.home + '/album') == good and not notes(anna), 'the note to end')


def later_work(lab: Lab, anna: Client, bob: Client) -> None:
    top = write(lab.path('album'), range(90), 1)
    write(top + '/' + ODD, range(5), 2)
    good = publish(anna, bob, top)
    remove(top, range(20))
    publish(anna, bob, top)
    shutil.rmtree(top + '/' + ODD)
    remove(top, range(20, 35))
    publish(anna, bob, top)
    write(top, range(89, 92), 3)
    good.update(publish(anna, bob, top))
    check('(40)' in notes(anna)[0]['message'], 'two versions make one note')
    take_advice(anna)
    check(tree(top) == good and not notes(anna), 'new and edited files stay')


def scattered(lab: Lab, anna: Client, bob: Client) -> None:
    top = write(lab.path('album'), range(170), 1)
    good = publish(anna, bob, top)
    remove(top, range(60))
    publish(anna, bob, write(top, range(170, 171), 1))
    check(take_advice(anna).startswith('get '), 'too many files to name are built elsewhere')
    built, = glob.glob(top + ' (*)')
    check(tree(built) == good, 'all of them')
    anna.do('dismiss ' + notes(anna)[0]['id'])
    publish(anna, bob, write(top, range(171, 172), 1))
    check(not notes(anna), 'a dismissed note stays away')
    remove(top, range(60, 80))
    publish(anna, bob, top)
    check(notes(anna), 'until more files go')
    use_jumping_clock(lab, anna)
    anna.prefix.append('CLOCKSHIFT=%d' % (31 * 86400))
    restart(anna)
    check(not notes(anna), 'it ends when the files have expired')


def no_loss(lab: Lab, anna: Client, bob: Client) -> None:
    top = write(lab.path('album'), range(90), 1, dated=True)
    publish(anna, bob, top)
    remove(top, range(19))
    os.mkdir(top + '/sorted')
    for n in range(19, 40):
        os.rename('%s/%d.jpg' % (top, n), '%s/sorted/%d.jpg' % (top, n))
    publish(anna, bob, top)
    check(not notes(anna), 'moved files, and 19 removed ones, bring no note')
    with open(top + '/.p2pignore', 'w') as f:
        f.write('sorted\n')
    good = anna.do('upload_file %s club' % top)[0]['hash']
    bob.do('download_file club album')
    check(not notes(anna), 'nor do excluded ones')
    remove(top, range(40, 90))
    publish(anna, bob, write(top, range(100, 150), 2))
    check(not notes(anna), 'a mass change has its own entry')
    anna.do('revert club album %s --exact' % good)
    check(not notes(anna), 'and its repair is no loss')


def no_other_copy(lab: Lab, anna: Client, bob: Client) -> None:
    anna.do('create_group solo')
    top = write(lab.path('album'), range(50), 1)
    anna.do('upload_file %s solo' % top)
    remove(top, range(20))
    anna.do('upload_file %s solo' % top)
    anna.do('list_files solo')
    wait_for(lambda: [note['command'] for note in notes(anna)] == [None], 'a note without advice')


run(lambda: run_parts(watched, later_work, scattered, no_loss, no_other_copy))
