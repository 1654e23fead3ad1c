#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Downloads from a group are not served back to it."""
import os

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from placelib import fill, listed


def follow_into(lab: Lab, anna: Client, bob: Client, inside: str) -> None:
    top = fill(lab.path('top'), {'own': 1})
    anna.do('serve %s club' % top)
    anna.do('follow club --into ' + os.path.join(top, inside))
    theirs = fill(lab.path('theirs'), {'album/sub/x': 2, 'song': 3})
    for name in 'album', 'song':
        bob.do('upload_file %s/%s club' % (theirs, name))
    paths = {os.path.join(inside, x) for x in ('album/sub/x', 'song')}
    wait_for(lambda: all(os.path.exists(os.path.join(top, x)) for x in paths), 'the downloads')
    answer = anna.do('serve %s club' % top)
    check(set(listed(bob)) == {'own', 'album', 'song'}, 'nothing comes back')
    check({x['path'] for x in answer['left_out'] if x['cause'] == 'download'} == paths and
          (answer['files'], answer['refused']) == ('1', '0'), 'they are named: %s' % answer)


run(lambda: run_parts(lambda *args: follow_into(*args, ''),
                      lambda *args: follow_into(*args, 'club')))
