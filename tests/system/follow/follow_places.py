#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What lies at a place decides whether 'follow' enters it, and withdrawn files give way."""
import glob
import os
import shutil

from backloglib import run_parts
from clientlib import Client, Lab, check, run, sha256, wait_for
from placelib import fill, tree


def rule(bob: Client) -> dict:
    return bob.do('follows')[0]


def arrives(bob: Client, source: str, into: str) -> None:
    wait_for(lambda: tree(source).items() <= tree(into).items() and rule(bob)['pending'] == 0,
             'all of ' + source)


def is_refused(bob: Client, count: int) -> None:
    """One look at the row: each retry hides a refusal for a moment."""
    row, = wait_for(lambda: [row for row in bob.do('follows')
                             if (row['reason'] or '').count('--adopt') == count], 'the refusals')
    check(row['adoptable'], 'the row offers adoption')


def folder_and_file(lab: Lab, anna: Client, bob: Client) -> None:
    into, served = lab.path('into'), fill(lab.path('served'), {'trip/a': 10, 'trip/sub/b': 20})
    anna.do('serve %s club' % served)
    bob.do('follow club --into ' + into)
    arrives(bob, served, into)
    old = tree(served + '/trip')
    shutil.rmtree(served + '/trip')
    arrives(bob, fill(served, {'trip': 30}), into)
    check([tree(x) for x in glob.glob(into + '/trip (withdrawn *)')] == [old], 'a folder gives way')
    packed = sha256(served + '/trip')
    os.unlink(served + '/trip')
    arrives(bob, fill(served, {'trip/a': 10, 'trip/c': 40}), into)
    check([sha256(x) for x in glob.glob(into + '/trip (withdrawn *)') if os.path.isfile(x)]
          == [packed], 'a file gives way')
    check(bob.log().count('was in the way') == 2, 'both are told')


def own_file_in_the_way(lab: Lab, anna: Client, bob: Client) -> None:
    into, served = lab.path('into'), fill(lab.path('served'), {'trip/a': 10})
    anna.do('serve %s club' % served)
    bob.do('follow club --into ' + into)
    arrives(bob, served, into)
    before = tree(fill(into, {'trip/mine': 5, 'work': 6}))
    shutil.rmtree(served + '/trip')
    fill(served, {'trip': 30, 'work/a': 10})
    is_refused(bob, 2)
    check('--adopt' in bob.refused('follow club --once --into ' + into, 'io')
          and tree(into) == before, "the user's files do not give way")
    bob.do('follow club --adopt')
    arrives(bob, served, into)
    check(set(before.values()) <= set(tree(into).values()), 'adoption keeps them')


def lost_profile(lab: Lab, anna: Client, bob: Client) -> None:
    into = lab.path('into')
    served = fill(lab.path('served'), {'marked/a': 10, 'copied/a': 20, 'copied/sub/b': 30})
    anna.do('serve %s club' % served)
    bob.do('follow club --into ' + into)
    arrives(bob, served, into)
    carl = lab.member('carl', 'club', anna)
    carl.do('serve %s club' % fill(lab.path('carls'), {'marked/c': 10}))
    wait_for(lambda: os.path.exists(into + '/marked (carl)/c'), 'a namesake')
    bob.stop()
    for path in glob.glob(bob.state + '/profile.db*'):
        os.remove(path)
    shutil.rmtree(into + '/copied')
    shutil.copytree(served + '/copied', into + '/copied')
    fill(into, {'marked/mine': 5})
    fill(served, {'marked/new': 10, 'copied/sub/new': 10})
    inode = os.stat(into + '/copied/a').st_ino
    bob.start()
    bob.do('follow club marked--c --once --into ' + into)
    bob.do('follow club --into ' + into)
    arrives(bob, served, into)
    check(os.stat(into + '/copied/a').st_ino == inode and len(tree(into)) == 7,
          'a directory with our mark, or with only listed files, is entered')


def adoption(lab: Lab, anna: Client, bob: Client) -> None:
    into, source = lab.path('into'), fill(lab.path('source'), {'album/a': 10, 'album/b': 20})
    served = fill(lab.path('served'), {'trip/a': 10, 'trip/b': 20})
    anna.do('upload_file %s/album club' % source)
    anna.do('serve %s club' % served)
    before = tree(fill(into, {'album/a': 11, 'trip/a': 11, 'trip/mine': 5, 'later': 6}))
    bob.do('follow club --into ' + into)
    is_refused(bob, 3)
    check(tree(into) == before, 'a refusal touches nothing')
    bob.do('follow club --adopt')
    arrives(bob, served, into)
    check(os.path.exists(into + '/album/b') and set(before.values()) <= set(tree(into).values())
          and not rule(bob)['adoptable'], "the user's files are kept")
    fill(served, {'later': 7})
    is_refused(bob, 1)
    check(sha256(into + '/later') == before['later'], 'a later item adopts nothing')


def moved_directory(lab: Lab, anna: Client, bob: Client) -> None:
    old, new = lab.path('old'), lab.path('new')
    source = fill(lab.path('source'), {'album/a': 10, 'song': 20})
    for name in 'album', 'song':
        anna.do('upload_file %s/%s club' % (source, name))
    bob.do('follow club --once --into ' + old)
    os.unlink(old + '/song')
    os.rename(old, new)
    anna.do('upload_file %s/album club' % fill(source, {'album/a': 30}))
    bob.do('follow club --once --into ' + new)
    check(tree(new) == tree(source), 'a moved copy is updated, and the rest arrives')


def room_during_an_update(lab: Lab, anna: Client, bob: Client) -> None:
    into, source = lab.path('into'), fill(lab.path('source'), {'album/a': 400000})
    anna.do('upload_file %s/album club' % source)
    bob.do('follow club --max 1000000 --into ' + into)
    arrives(bob, source, into)
    bob.do('limit down 1K')
    anna.do('upload_file %s/album club' % fill(source, {'album/b': 400000}))
    wait_for(lambda: [row['state'] for row in bob.do('show_downloads')] == ['loading'],
             'the update')
    check(rule(bob)['used'] == 400000, 'the old version counts')
    anna.do('upload_file %s/song club' % fill(source, {'song': 400000}))
    wait_for(lambda: 'song: its' in (rule(bob)['reason'] or ''), 'the song to pass --max')


run(lambda: run_parts(folder_and_file, own_file_in_the_way, lost_profile, adoption,
                      moved_directory, room_during_an_update))
