#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""While the files of a served directory come back one by one, none of the others is withdrawn."""
import contextlib
import os
import shutil

from clientlib import Client, Lab, check, run, wait_for
from placelib import enter_namespace, fill, listed, plugged, tree

NAMES = 'abcd'


def is_whole(alice: Client, bob: Client, what: str) -> None:
    alice.ask('wait club a --copies 1')  # publishes what is pending
    alice.do('list')  # her exit status is that of the last command
    check(set(listed(bob)) == set(NAMES), what + ': all files are listed')


def restore(kind: str, way: str) -> None:
    with Lab() as lab, contextlib.ExitStack() as disks:
        alice = lab.member('alice', 'club')
        bob = lab.member('bob', 'club', alice)
        top, saved = lab.path('disk/archive'), lab.path('saved')
        old = disks.enter_context(plugged(lab, kind or 'bind', lab.path('disk')))
        shutil.copytree(fill(top, dict.fromkeys(NAMES, 5000)), saved)
        alice.do('serve %s club' % top)
        bob.do('follow club --once')
        alice.stop()
        shutil.rmtree(top)
        if kind:
            old.unplug()
            disks.enter_context(plugged(lab, kind, lab.path('disk'), 'new'))
            os.mkdir(top)
        for name in NAMES[1:] if way == 'clone' else '':
            shutil.copy2(os.path.join(saved, name), top)
        alice.start()
        if way == 'clone':
            wait_for(lambda: set(listed(bob)) == set(NAMES[1:]), 'a clone to be taken up')
            return
        is_whole(alice, bob, 'at first')
        for name in NAMES:
            if way == 'copy':
                shutil.copy2(os.path.join(saved, name), top)
            elif way == 'revert':
                alice.do('revert club %s %s' % (name, listed(bob)[name]['hash']))
            else:
                alice.do('download_file club %s %s/' % (name, top))
            if name == 'b':
                alice.stop()
                alice.start()
            is_whole(alice, bob, '%s of %s on %s' % (way, name, kind or 'the same disk'))
            if way == 'serve':
                alice.do('serve %s club' % top)
                check(set(listed(bob)) == {name}, 'serve accepts the directory as it is')
                return
        check(tree(top) == tree(saved), 'all files are back')
        os.remove(top + '/a')
        wait_for(lambda: set(listed(bob)) == set(NAMES[1:]), 'the directory to be served again')


def main() -> None:
    for kind in 'ext4', 'exfat', '':
        restore(kind, 'download')
        restore(kind, 'revert')
    for way in 'copy', 'clone', 'serve':
        restore('ext4', way)
    restore('exfat', 'copy')


enter_namespace()
run(main)
