#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Release 0.1 noted no mounts. Disks that are unplugged during the upgrade are away all the same:
nothing is withdrawn, and nothing is written into their mount points. The sample is
case-places.tar.xz."""
import os
import subprocess

from clientlib import check, make_file, run, wait_for
from placelib import enter_namespace, listed, wait_away, wait_sharing
from samplelib import CaseLab


def after_upgrade(lab: CaseLab, before: list) -> tuple:
    for _ in 'the upgrade', 'the next start':
        alice = lab.online('alice')
        for top in 'top', 'littered':
            alice.ask('serve %s club' % lab.path(top))  # answered when nothing is left to do
        check(sorted(listed(alice)) == before, 'only the deleted file is withdrawn')
        wait_away(alice, 'usb--deep--y')
        alice.kill()
    alice, bob = lab.online('alice'), lab.online('bob')
    check('no disk' in bob.refused('verify club song', 'io'), 'a download is not taken as deleted')
    for name, point in ('z', 'stick'), ('own', 'media/card'):
        message = bob.refused('download_file club %s %s/' % (name, lab.path(point)), 'io')
        check('no disk is mounted at ' + lab.path(point) in message, message)
    check(os.listdir(lab.path('stick')) == [] and os.listdir(lab.path('media')) == ['other'],
          'nothing is written')
    bob.do('download_file club deleted %s/' % lab.path('emptied'))
    check(os.listdir(lab.path('emptied')) == ['deleted'], 'an emptied directory is no mount point')
    return alice, bob


def main() -> None:
    with CaseLab('places') as lab:
        os.rmdir(lab.path('media', 'card'))
        os.remove(lab.path('top', 'sub', 'gone'))
        os.remove(lab.path('emptied', 'deleted'))
        make_file(lab.path('littered', 'stray'), 10)
        alice, bob = after_upgrade(lab, sorted(set(lab.facts['listed']) - {'sub--gone'}))
        subprocess.run(['mount', '--bind', lab.path('usb.disk'), lab.path('top/usb')], check=True)
        lab.plug(lab.stick, lab.path('media', 'card'))
        wait_sharing(alice, 'usb--deep--y')
        wait_sharing(bob, 'photo')
        wait_for(lambda: bob.transfer('own')['cause'] != 'away', 'the order to see its disk')


enter_namespace()
run(main)
