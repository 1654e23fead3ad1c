#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A typed `follow --into` fills a directory that is gone or new, or says why it cannot."""
import os
import shutil

from backloglib import run_parts
from clientlib import Client, Lab, check, make_file, restart_without_privileges, run, wait_for
from keeplib import Album, arrives
from placelib import fill, tree


def archive(lab: Lab, anna: Client, bob: Client) -> tuple[Album, str, dict]:
    """A folder, a single file and a served one, beside an item that Bob has removed."""
    album, top = Album(lab, anna), lab.path('archive')
    for name in 'song', 'noise':
        anna.do('upload_file %s club' % make_file(lab.path(name), 3000, len(name)))
    anna.do('serve %s club' % fill(lab.path('served'), {'trip/a': 10}))
    bob.do('follow club --into ' + top)
    wait_for(lambda: [row['state'] for row in bob.do('downloads')] == ['sharing'] * 4, 'all items')
    bob.do('remove club noise --delete')
    return album, top, tree(top)


def fills(bob: Client, top: str, files: dict) -> None:
    reason = bob.do('follow club --into ' + top)[0]['reason'] or ''
    check(not any(name + ': you removed' in reason for name in ('album', 'song')), reason)
    wait_for(lambda: os.path.isdir(top) and tree(top) == files, 'all but the removed item')


def deleted(lab: Lab, anna: Client, bob: Client) -> None:
    album, top, files = archive(lab, anna, bob)
    shutil.rmtree(top)
    fills(bob, top, files)
    bob.stop()
    shutil.rmtree(top)
    os.mkdir(top)
    bob.start()
    fills(bob, top, files)
    os.remove(top + '/song')
    bob.do('follow club --into ' + top)
    arrives(bob, album.change(add=['next.jpg']))
    check(sorted(os.listdir(top)) == ['album', 'trip'], 'a file that was deleted there stays away')


def afresh(lab: Lab, anna: Client, bob: Client) -> None:
    album, top, files = archive(lab, anna, bob)
    bob.do('get club album --keep')
    bob.do('unfollow club')
    shutil.rmtree(top)
    fills(bob, lab.path('new'), files)
    arrives(bob, album.change(delete=['0.jpg']))
    check(tree(lab.path('new')) == files, 'the new copy has --keep too')
    check(not os.path.exists(top), 'nothing returns to the old place')


def amid_an_update(lab: Lab, anna: Client, bob: Client) -> None:
    album, top, files = archive(lab, anna, bob)
    bob.do('limit down 1K')
    make_file(album.path + '/large.jpg', 500000, 2)
    album.change()
    wait_for(lambda: any(name.endswith('.part') for name in os.listdir(top)), 'the update')
    bob.stop()
    shutil.rmtree(top)
    bob.start()
    bob.do('limit down none')
    fills(bob, top, {**files, 'album/large.jpg': tree(album.path)['large.jpg']})


def read_only(lab: Lab, anna: Client, bob: Client) -> None:
    if not restart_without_privileges(bob):
        return
    Album(lab, anna)
    top = lab.path('locked')
    os.mkdir(top, 0o555)
    for into in top, top + '/not/yet':
        message = bob.refused('follow club --into ' + into, 'io')
        check('cannot write %s: Permission denied' % top in message, message)
    check(not bob.do('follows'), 'no rule is stored')


def unsearchable(lab: Lab, anna: Client, bob: Client) -> None:
    """A forgotten file that cannot be looked at is not a deleted one."""
    if not restart_without_privileges(bob):
        return
    anna.do('serve %s club' % fill(lab.path('served'), {'trip/a': 10}))
    top = lab.path('job')
    bob.do('follow club --once --into ' + top)
    bob.do('forget club trip--a')
    os.chmod(top + '/trip', 0)
    reply = bob.ask('follow club --once --into ' + top)
    check(not reply['ok'], '--once does not claim that it is there: %s' % reply)
    os.chmod(top + '/trip', 0o755)
    bob.do('list')


run(lambda: run_parts(deleted, afresh, amid_an_update, read_only, unsearchable))
