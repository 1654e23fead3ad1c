#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Reopening a large idle copy examines only what has changed, and overlooks no edit."""
import os
import re

from clientlib import (NO_TIMEOUTS, Client, Lab, allow_inspection, check, make_file, run, sha256,
                       wait_for)
from costlib import pass_time, traced, write_photos
from statuslib import use_jumping_clock

FILES = 1000  # the least for which events are trusted
IDLE = 21  # seconds after which an unused item is closed


def edit(path: str) -> str:
    """Keeps size and date."""
    status = os.stat(path)
    with open(path, 'r+b') as f:
        f.write(b'edited')
    os.utime(path, ns=(status.st_atime_ns, status.st_mtime_ns))
    return sha256(path)


def update(lab: Lab, alice: Client, bob: Client, name: str) -> None:
    make_file(lab.path('album', name), 50, name)
    version = alice.do('upload_file %s lab' % lab.path('album'))[0]['hash']
    wait_for(lambda: any(row['hash'] == version and row['state'] == 'sharing'
                         for row in bob.do('show_downloads')), name)


def rest(client: Client) -> None:
    """Advances its clock until it has closed the item."""
    before = client.log().count('album: idle')

    def is_closed() -> bool:
        pass_time(client, IDLE)
        return client.log().count('album: idle') > before
    wait_for(is_closed, 'the item to become idle')


def expect(alice: Client, users: list[str], what: str) -> None:
    wait_for(lambda: sorted(row['user'] for row in alice.do('copies lab album')) == users, what)
    print('ok: ' + what)


def main() -> None:
    allow_inspection()
    os.environ['P2P_TRACE'] = 'transfer'
    with Lab() as lab:
        alice = lab.member('alice', 'lab')
        bob = lab.member('bob', 'lab', alice, NO_TIMEOUTS)
        use_jumping_clock(lab, bob)
        copy = bob.home + '/album'
        alice.do('upload_file %s lab' % write_photos(lab.path('album'), FILES))
        bob.do('download_file lab album')
        bob.do('follow lab album --into ' + bob.home)
        update(lab, alice, bob, 'first')
        rest(bob)
        with traced(bob, '%%stat') as calls:
            update(lab, alice, bob, '3/second')
        seen = {name for call in calls for name in re.findall(r'IMG_\d+', call)}
        check(calls and len(seen) < FILES / 10, 'a new file makes it examine %d others' % len(seen))

        rest(bob)
        os.link(copy + '/0/IMG_000001.JPG', lab.path('link'))
        own = edit(lab.path('link'))
        update(lab, alice, bob, '0/IMG_000001.JPG')
        check(own in [sha256(copy + '/0/' + name) for name in os.listdir(copy + '/0')],
              'an edit without an event is kept when its file is replaced')

        rest(bob)
        os.link(copy + '/2/IMG_000200.JPG', lab.path('second link'))
        edit(lab.path('second link'))
        check('have changed' in bob.refused('download_file lab album', 'verify'),
              'a command finds an edit without an event')
        bob.do('verify lab album --repair')
        expect(alice, ['alice', 'bob'], 'the copy is whole')

        update(lab, alice, bob, 'third')
        rest(bob)
        os.link(copy + '/4/IMG_000400.JPG', lab.path('third link'))
        edit(lab.path('third link'))
        notices = bob.log().count('no longer matches')
        alice.send('wait lab album --copies 2')
        wait_for(lambda: bob.log().count('no longer matches') > notices,
                 "a member's wait to find it too")
        bob.do('verify lab album --repair')
        check(alice.answer()['ok'], 'the repaired copy counts')

        update(lab, alice, bob, '3/more')
        rest(bob)
        own = edit(copy + '/5/IMG_000500.JPG')
        update(lab, alice, bob, 'fourth')
        expect(alice, ['alice'], 'a copy that was edited at rest does not count after an update')
        check(sha256(copy + '/5/IMG_000500.JPG') == own, 'the edit stays')


run(main)
