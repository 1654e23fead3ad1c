#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""All watches and served directories share one inotify instance, also where they overlap."""
import contextlib
import os

from backloglib import run_parts
from clientlib import Client, Lab, allow_inspection, run, wait_for
from placelib import fill, listed
from publishlib import wait_listed


def instances(client: Client) -> list:
    """The number of directories that each one watches."""
    counts, process = [], '/proc/%d/' % client.process.pid
    for fd in os.listdir(process + 'fd'):
        with contextlib.suppress(FileNotFoundError):
            if 'inotify' in os.readlink(process + 'fd/' + fd):
                with open(process + 'fdinfo/' + fd) as f:
                    counts.append(f.read().count('inotify wd:'))
    return counts


def overlap(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(lab.path('top'), {'a': 1, 'b': 1, 'inner/deep/c': 1})
    for path in '', '/inner', '/a', '/b':
        anna.do('upload_file %s%s club --watch' % (top, path))
    anna.do('serve %s/inner/deep club' % top)
    wait_for(lambda: instances(anna) == [3], 'one instance for three directories', 30)
    fill(top, {'inner/deep/d': 1})
    wait_listed(bob, 'top', 'inner/deep/d')
    wait_listed(bob, 'inner', 'deep/d')
    wait_for(lambda: 'd' in listed(bob), 'each to get the event', 30)
    for line in 'unwatch club top', 'unwatch club a', 'unserve %s/inner/deep club' % top:
        anna.do(line)
    fill(top, {'inner/deep/e': 1, 'b': 2})
    wait_listed(bob, 'inner', 'deep/e')
    wait_for(lambda: listed(bob)['b']['size'] == 2, 'those that stay to go on')
    anna.do('unwatch club inner')
    wait_for(lambda: instances(anna) == [1], 'unused directories to be released')


allow_inspection()
run(lambda: run_parts(overlap))
