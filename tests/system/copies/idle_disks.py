#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An idle member examines no file and syncs nothing, and still notices what happens to its
copies. Originals get inotify watches before copies do."""
import os

from clientlib import Client, Lab, allow_inspection, check, make_file, run, skip_part, wait_for
from copies import expect
from costlib import SYNCS, pass_time, traced, write_photos
from folderlib import works
from placelib import drop_other_tests_mounts, try_namespace
from statuslib import restart, use_jumping_clock

ROUND, POLLED, DAY = 62, 610, 86400  # seconds; docs/reference.md
FOLDERS = 'album', 'edited', 'linked', 'linked-later', 'moved'
FILES = 'IMG_edited', 'IMG_deleted', 'IMG_linked'


def edit(path: str) -> None:
    with open(path, 'r+b') as f:
        f.write(b'edited')


def set_up(lab: Lab, alice: Client, bob: Client) -> None:
    for name in FOLDERS + FILES:
        source = (write_photos(lab.path(name), 4, 2) if name in FOLDERS
                  else make_file(lab.path(name), 100, name))
        alice.do('upload_file %s lab' % source)
        bob.do('download_file lab %s %s/%s' % (name, bob.home, 'below/' * (name == 'moved')))
    bob.do('follow lab album --into ' + bob.home)
    write_photos(lab.path('album'), 5, 2)  # so that it has a trash and a history
    alice.do('upload_file %s lab' % lab.path('album'))
    wait_for(lambda: os.path.exists(bob.home + '/album/2/IMG_000004.JPG'), 'the update')
    bob.do('download_file lab album')
    use_jumping_clock(lab, bob)
    bob.do('copies lab')


def three_hours(bob: Client) -> list[str]:
    """The looks at files and the syncs in them."""
    bob.do('limit down 1G')  # waits for the profile
    with traced(bob, '%%stat,' + ','.join(SYNCS)) as calls:
        for _ in range(18):
            pass_time(bob, POLLED)
    check(calls, 'strace sees its calls')
    return [call for call in calls if 'IMG_' in call or call.startswith(SYNCS)]


def idle(lab: Lab, bob: Client) -> None:
    lab.tracker.stop()  # or each jump of the clock would end a session
    for _ in range(3):  # the first round
        pass_time(bob, POLLED)
    # The rule's look after the start may reach into the first stretch.
    looks = three_hours(bob) and three_hours(bob)
    check(not looks, 'three idle hours examine no file and sync nothing: %s' % looks)
    lab.tracker.start()
    pass_time(bob, ROUND)


def noticed(alice: Client, bob: Client) -> None:
    edit(bob.home + '/edited/1/IMG_000002.JPG')
    edit(bob.home + '/IMG_edited')
    os.remove(bob.home + '/IMG_deleted')
    os.rename(bob.home + '/below', bob.home + '/beside')
    pass_time(bob, ROUND)
    for name in 'edited', 'IMG_edited', 'IMG_deleted', 'moved':
        expect(alice, ['alice'], name + ' counts no longer after a minute', name)
    os.rename(bob.home + '/beside', bob.home + '/below')
    pass_time(bob, ROUND)
    expect(alice, ['alice', 'bob'], 'what is back counts again', 'moved')
    pass_time(bob, ROUND)
    edit(bob.home + '/below/moved/0/IMG_000000.JPG')
    pass_time(bob, ROUND)
    expect(alice, ['alice'], 'and is watched again', 'moved')


def without_events(lab: Lab, alice: Client, bob: Client) -> None:
    os.mkdir(lab.path('links'))
    for path in 'linked/0/IMG_000000.JPG', 'IMG_linked', 'linked-later/0/IMG_000001.JPG':
        os.link(os.path.join(bob.home, path), lab.path('links', os.path.basename(path)))
    edit(lab.path('links', 'IMG_000001.JPG'))
    pass_time(bob, DAY)
    expect(alice, ['alice'], 'the daily look finds an edit through a new link', 'linked-later')
    for name in 'linked', 'IMG_linked':
        bob.do('verify lab ' + name)
    pass_time(bob, POLLED)
    edit(lab.path('links', 'IMG_000000.JPG'))
    edit(lab.path('links', 'IMG_linked'))
    pass_time(bob, POLLED)
    for name in 'linked', 'IMG_linked':
        expect(alice, ['alice'], name + ' has two links, and is polled', name)
    expect(alice, ['alice', 'bob'], 'the intact one still counts', 'album')


def few_watches(lab: Lab, alice: Client, bob: Client) -> None:
    limit = ['unshare', '--user', '--map-root-user', 'sh', '-c',
             'echo 6 >/proc/sys/user/max_inotify_watches && exec "$@"', 'sh']
    if not works(*limit, 'true'):
        skip_part('no user namespace can be made here')
        return
    bob.prefix = limit + bob.prefix
    restart(bob)
    bob.do('copies lab')
    pass_time(bob, POLLED)
    top = write_photos(lab.path('own'), 4, 1)
    bob.do('upload_file %s lab --watch' % top)
    make_file(top + '/3/new', 10)
    bob.do('wait lab own --copies 1')
    check('cannot watch' not in bob.log(), 'copies give their watches to an original')
    edit(bob.home + '/album/0/IMG_000000.JPG')
    pass_time(bob, POLLED)
    expect(alice, ['alice'], 'and are polled then', 'album')


def main() -> None:
    if try_namespace():
        drop_other_tests_mounts()
    allow_inspection()
    with Lab() as lab:
        alice = lab.member('alice', 'lab')
        bob = lab.member('bob', 'lab', alice, ['--set', 'download.check-days=3650'])
        set_up(lab, alice, bob)
        idle(lab, bob)
        noticed(alice, bob)
        without_events(lab, alice, bob)
        few_watches(lab, alice, bob)


run(main)
