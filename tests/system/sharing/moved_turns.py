#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A folder moves while another computer of its author publishes."""
import os
import shutil
from typing import Tuple

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from placelib import fill, listed, tree, wait_stalled
from publishlib import version, wait_listed

CONTINUE = 'upload_file %s club --as top --replace'


def begin(lab: Lab, anna: Client) -> Tuple[Client, str, str]:
    """Her other computer, her watched folder, and a place for it."""
    top = fill(lab.path('pictures/top'), {'a': 70000, 'sub/b': 2, 'c': 3})
    anna.do('upload_file %s club --watch' % top)
    desk = lab.client('desktop')
    desk.do('login anna "password of anna"')
    desk.do('download_file club top %s/' % lab.path('desk'))
    anna.do('wait club top --copies=1')
    os.mkdir(lab.path('archive'))
    return desk, top, lab.path('archive/album')


def publish(lab: Lab, desk: Client, anna: Client) -> str:
    os.unlink(lab.path('desk/top/c'))
    row, = desk.do('upload_file %s club' % fill(lab.path('desk/top'), {'desk': 4}))
    wait_for(lambda: version(anna, 'top') == row['hash'], 'the version')
    return row['hash']


def check_merged(bob: Client, there: str) -> None:
    wait_listed(bob, 'top', 'lap')
    check(sorted(os.listdir(there)) == ['a', 'desk', 'lap', 'sub'], 'the changes of both')
    check(tree(bob.do('download_file club top')[0]['path']) == tree(there), 'for everybody')


def with_rule(lab: Lab, anna: Client, bob: Client) -> None:
    desk, top, there = begin(lab, anna)
    anna.do('follow club top')
    os.rename(top, there)
    publish(lab, desk, anna)
    anna.ask('follow club top --once')
    anna.ask(CONTINUE % fill(there, {'lap': 5}))  # refused if the update is slow
    check_merged(bob, there)
    check(lab.path('archive') in anna.do('follows')[0].values(), 'the rule has moved')
    check(not os.listdir(lab.path('pictures')), 'and has downloaded nothing to the old place')


def without_rule(lab: Lab, anna: Client, bob: Client) -> None:
    desk, top, there = begin(lab, anna)
    shutil.copytree(top, there)
    os.rename(top, lab.path('deleted'))
    publish(lab, desk, anna)
    anna.stop()
    anna.start()
    fill(there, {'lap': 5})
    check('newer version' in anna.refused(CONTINUE % (there + '/../album'), 'exists'), 'behind')
    anna.do('download_file club top')
    check_merged(bob, there)


def recognized(lab: Lab, anna: Client, bob: Client) -> None:
    desk, top, there = begin(lab, anna)
    publish(lab, desk, anna)
    wait_for(lambda: listed(anna)['top'].get('cause'), 'it to be behind')
    os.rename(top, there)
    check(anna.ask('upload_file %s club' % there).get('warnings') == ['moved'], 'the warning')


def undone(lab: Lab, anna: Client, bob: Client) -> None:
    desk, top, _ = begin(lab, anna)
    publish(lab, desk, anna)
    anna.do(CONTINUE % fill(top, {'lap': 5}))
    row = anna.do('versions club top')[0]
    check(row['removed'] == 1, 'the history counts what --replace undid: %s' % row)


def begin_update(lab: Lab, anna: Client) -> Tuple[Client, str, str]:
    desk, top, there = begin(lab, anna)
    newer = publish(lab, desk, anna)
    desk.stop()
    anna.do('follow club top')
    wait_stalled(anna, newer, top)
    return desk, fill(top, {'lap': 5}), there


def renamed_in_update(lab: Lab, anna: Client, bob: Client) -> None:
    desk, top, _ = begin_update(lab, anna)
    os.rename(top, top + '2')
    wait_for(lambda: (anna.transfer('top') or {}).get('path') == top + '2', 'the new path')
    desk.start()
    check_merged(bob, top + '2')
    check(os.listdir(lab.path('pictures')) == ['top2'], 'nothing else is left')


def moved_in_update(lab: Lab, anna: Client, bob: Client) -> None:
    desk, top, there = begin_update(lab, anna)
    anna.stop()
    os.rename(top, there)
    desk.start()
    anna.start()
    wait_for(lambda: (anna.transfer('top') or {}).get('cause') == 'away', 'the update to wait')
    anna.ask(CONTINUE % there)
    check_merged(bob, there)
    check(not os.listdir(lab.path('pictures')), 'nothing is left at the old place')


run(lambda: run_parts(with_rule, without_rule, recognized, undone, renamed_in_update,
                      moved_in_update))
