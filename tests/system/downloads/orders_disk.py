#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An order for a disk that is not mounted says so, also after a restart, and begins when the disk
is back. An order for another place leaves it as it is."""
import os

from clientlib import Lab, check, make_file, run, sha256, wait_for
from placelib import enter_namespace, plugged


def main() -> None:
    with Lab() as lab:
        alice = lab.member('alice', 'club')
        bob = lab.member('bob', 'club', alice)
        point = lab.path('stick')
        for name in 'first', 'song':
            alice.do('upload_file %s club' % make_file(lab.path(name), 5000, name))
        with plugged(lab, 'bind', point) as disk:
            bob.do('download_file club first %s/' % point)
            disk.unplug()
            for to in 'one', 'one', 'two':
                message = bob.refused('download_file club song %s/%s/' % (point, to), 'io')
                check('is kept' in message, message)
            bob.kill()
            bob.start()
            causes = [bob.transfer('song')['cause']]
            wait_for(lambda: causes.append(bob.transfer('song')['cause']) or causes[-1] == 'away',
                     'the cause')
            check('queue' not in causes, 'after a restart it waits: %s' % causes)
            check('instead of' not in bob.log(), 'no order is replaced')
            check(os.listdir(point) == [], 'the mount point stays empty')
            disk.plug(point)
            for path in point + '/one/song', point + '/two/song':
                wait_for(lambda: os.path.exists(path), 'the download')
                check(sha256(path) == sha256(lab.path('song')), 'it begins by itself')


enter_namespace()
run(main)
