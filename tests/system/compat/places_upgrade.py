#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Release 0.1 noted no mounts. Disks that are unplugged during the upgrade are away all the same:
nothing is withdrawn, and nothing is written into their mount points."""
import os

from clientlib import Client, Lab, check, make_file, run, wait_for
from placelib import enter_namespace, fill, listed, plugged, wait_away, wait_sharing
from releaselib import release_build


def restart(client: Client) -> None:
    client.build = None
    client.start()


def after_upgrade(lab: Lab, alice: Client, bob: Client, before: list) -> None:
    for _ in 'the upgrade', 'the next start':
        restart(alice)
        for top in 'top', 'littered':
            alice.ask('serve %s club' % lab.path(top))  # answered when nothing is left to do
        check(sorted(listed(alice)) == before, 'only the deleted file is withdrawn')
        wait_away(alice, 'usb--deep--y')
        alice.kill()
    restart(alice)
    restart(bob)
    check('no disk' in bob.refused('verify club song', 'io'), 'a download is not taken as deleted')
    for name, point in ('z', 'stick'), ('own', 'media/card'):
        message = bob.refused('download_file club %s %s/' % (name, lab.path(point)), 'io')
        check('no disk is mounted at ' + lab.path(point) in message, message)
    check(os.listdir(lab.path('stick')) == [] and os.listdir(lab.path('media')) == ['other'],
          'nothing is written')
    bob.do('download_file club deleted %s/' % lab.path('emptied'))
    check(os.listdir(lab.path('emptied')) == ['deleted'], 'an emptied directory is no mount point')


def main() -> None:
    old = release_build()
    with Lab() as lab:
        alice = lab.member('alice', 'club', build=old)
        bob = lab.member('bob', 'club', alice, build=old)
        top = fill(lab.path('top'), {'own': 10, 'sub/gone': 10, 'sub/stays': 10})
        littered = fill(lab.path('littered'), {'.hidden': 1})
        os.makedirs(lab.path('media', 'other'))
        with plugged(lab, 'bind', top + '/usb') as usb, plugged(lab, 'bind', littered) as whole, \
                plugged(lab, 'ext4', lab.path('stick')) as stick, \
                plugged(lab, 'ext4', lab.path('media', 'card')) as card:
            fill(top, {'usb/deep/y': 10})
            fill(littered, {'z': 10})
            for directory in top, littered:
                alice.do('serve %s club' % directory)
            for name, to in ('song', 'stick'), ('photo', 'media/card'), ('deleted', 'emptied'):
                alice.do('upload_file %s club' % make_file(lab.path(name), 1000, name))
                bob.do('download_file club %s %s/' % (name, lab.path(to)))
            before = sorted(set(listed(bob)) - {'sub--gone'})
            alice.stop()
            bob.stop()
            for disk in usb, whole, stick, card:
                disk.unplug()
            os.rmdir(lab.path('media', 'card'))
            os.remove(top + '/sub/gone')
            os.remove(lab.path('emptied', 'deleted'))
            make_file(littered + '/stray', 10)
            after_upgrade(lab, alice, bob, before)
            usb.plug(top + '/usb')
            card.plug(lab.path('media', 'card'))
            wait_sharing(alice, 'usb--deep--y')
            wait_sharing(bob, 'photo')
            wait_for(lambda: bob.transfer('own')['cause'] != 'away', 'the order to see its disk')


enter_namespace()
run(main)
