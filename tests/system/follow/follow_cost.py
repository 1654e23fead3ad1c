#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A follower of a large folder examines only what has changed, and overlooks no edit."""
import os

from clientlib import Client, Lab, allow_inspection, check, make_file, run, sha256, wait_for
from costlib import traced, write_photos

FILES = 1000  # the least for which events are trusted


def edit(path: str) -> str:
    """Keeps size and date."""
    status = os.stat(path)
    with open(path, 'r+b') as f:
        f.write(b'edited')
    os.utime(path, ns=(status.st_atime_ns, status.st_mtime_ns))
    return sha256(path)


def expect(alice: Client, users: list, what: str) -> None:
    wait_for(lambda: sorted(row['user'] for row in alice.do('copies lab album')) == users, what)
    print('ok: ' + what)


def publish(lab: Lab, alice: Client, name: str) -> str:
    make_file(lab.path('album', name), 50, name)
    return alice.do('upload_file %s lab' % lab.path('album'))[0]['hash']


def update(lab: Lab, alice: Client, bob: Client, name: str) -> None:
    version = publish(lab, alice, name)
    wait_for(lambda: any(row['hash'] == version and row['state'] == 'sharing'
                         for row in bob.do('show_downloads')), name)


def main() -> None:
    allow_inspection()
    with Lab() as lab:
        alice = lab.member('alice', 'lab')
        bob = lab.member('bob', 'lab', alice)
        copy = bob.home + '/album'
        alice.do('upload_file %s lab' % write_photos(lab.path('album'), FILES))
        bob.do('download_file lab album')
        bob.do('follow lab album --into ' + bob.home)
        update(lab, alice, bob, 'first')
        with traced(bob, '%%stat') as calls:
            update(lab, alice, bob, '3/second')
        looks = sum('IMG_' in call for call in calls)
        check(0 < looks < FILES / 10, 'a new file makes it examine %d others' % looks)
        expect(alice, ['alice', 'bob'], 'the copy is whole')

        os.link(copy + '/0/IMG_000001.JPG', lab.path('link'))
        own = edit(lab.path('link'))
        update(lab, alice, bob, '0/IMG_000001.JPG')
        check(own in [sha256(copy + '/0/' + name) for name in os.listdir(copy + '/0')],
              'an edit without an event is kept when its file is replaced')
        expect(alice, ['alice', 'bob'], 'the copy is whole again')

        own = edit(copy + '/5/IMG_000500.JPG')
        update(lab, alice, bob, 'third')
        expect(alice, ['alice'], 'an edited copy does not count after an update')
        check(sha256(copy + '/5/IMG_000500.JPG') == own, 'the edit stays')

        bob.do('unfollow lab album')
        publish(lab, alice, 'fourth')
        with traced(bob, '%%stat') as calls:
            bob.ask('follow lab album --once --into ' + bob.home)
        bob.do('list')  # its last command gives the exit status
        seen = {call.split('IMG_')[1][:6] for call in calls if 'IMG_' in call}
        check(os.path.exists(copy + '/fourth') and len(seen) == FILES, '--once examines each file')


run(main)
