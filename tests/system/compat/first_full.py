#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The upgrade from 81ff322 runs out of space: in the tracker's first start, and in a client's first
login. With room and a restart, all is there. "full" tries more amounts of free space."""
import contextlib
import itertools
import os
import shutil
import subprocess
from collections.abc import Callable, Iterator

import crashlib
from clientlib import check, run, wait_for
from firstlib import PATIENCE, FirstLab, come_back, dump
from placelib import enter_namespace
from samplelib import leave_free, resize, tree

ROOMY = 64 << 20


@contextlib.contextmanager
def own_disk(lab: FirstLab, name: str) -> Iterator[str]:
    """The directory `name` of a fresh sample, on a disk that can be resized."""
    lab.renew()
    top = lab.path(name)
    os.rename(top, lab.path('moved'))
    os.mkdir(top)
    subprocess.run(['mount', '-t', 'tmpfs', '-o', 'size=%d' % ROOMY, 'tmpfs', top], check=True)
    try:
        shutil.copytree(lab.path('moved'), top, dirs_exist_ok=True)
        yield top
    finally:
        subprocess.run(['umount', '-l', top], check=True)


def tracker_fits(lab: FirstLab, blocks: int) -> bool:
    with own_disk(lab, 'tracker') as top:
        server = lab.server('tracker')
        old = dump(server, 'tracker.db')
        leave_free(top, blocks)
        said = ''
        with subprocess.Popen(server.command('--http', 'off', *server.options), text=True,
                              stdin=subprocess.DEVNULL, stderr=subprocess.PIPE) as process:
            for line in process.stderr:
                said += line
                if 'listening on' in line:
                    process.kill()
        fits = 'listening on' in said
        check(fits or 'space' in said or 'full' in said, 'it starts, or names the cause: ' + said)
        resize(top, ROOMY)
        server.start()
        check(dump(server, 'before-0.1.db') == old, 'the old database is kept')
        lab.is_whole({name: lab.log_in(name) for name in ('alice', 'bob')})
        return fits


def login_fits(lab: FirstLab, name: str, blocks: int) -> bool:
    with own_disk(lab, name) as top:
        old = {path: data for path, data in tree(top).items()
               if path.startswith(('items/', 'keys/', 'groups/'))}
        lab.server('tracker').start()
        people = {other: lab.log_in(other) for other in ('alice', 'bob') if other != name}
        people[name] = client = lab.person(name)
        client.do('version')
        leave_free(top, blocks)

        def is_full() -> bool:
            return shutil.disk_usage(top).free == 0

        def has_transfers() -> bool:
            """All but lost.bin, which nobody holds."""
            return len(client.do('show_downloads')) >= len(lab.facts[name]['show_downloads']) - 1

        reply = client.ask('login ' + name, PATIENCE)
        if reply['ok']:
            wait_for(lambda: is_full() or has_transfers(), 'the items, or a full disk', PATIENCE)
        else:
            check(reply['error']['code'] == 'disk_full', 'the cause is named: %s' % reply)
        fits = reply['ok'] and not is_full()
        client.kill()
        resize(top, ROOMY)
        client.start()
        come_back(client)
        lab.is_whole(people)
        kept = tree(top + '/before-0.1')
        check(all(kept.get(path) == data for path, data in old.items()),
              '%s, %d free blocks: all is back, and the old files are kept' % (name, blocks))
        return fits


def until_it_fits(what: str, amounts: Iterator[int], fits: Callable[[int], bool]) -> None:
    failures = next(n for n, blocks in enumerate(amounts) if fits(blocks))
    check(failures > 0, '%s: %d full disks' % (what, failures))


def main() -> None:
    random = crashlib.seeded()
    stride = 4 if crashlib.IS_FULL else 32

    def amounts() -> Iterator[int]:
        return itertools.count(random.randrange(8), stride)

    with FirstLab() as lab:
        until_it_fits('tracker', amounts(), lambda blocks: tracker_fits(lab, blocks))
        for name in ('alice', 'bob') if crashlib.IS_FULL else ('bob',):
            until_it_fits(name, amounts(), lambda blocks: login_fits(lab, name, blocks))
        lab.renew()


enter_namespace()
run(main)
