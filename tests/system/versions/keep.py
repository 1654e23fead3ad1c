#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An update says what it has removed, and with --keep it removes nothing."""
import os
import shutil
import time

from backloglib import run_parts
from clientlib import Client, Lab, check, make_file, run, wait_for
from keeplib import Album, arrives, get, trashed
from placelib import listed, tree
from publishlib import contents
from revertlib import write
from statuslib import entries, problems, restart, shell


def removal_is_reported(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(lab, anna)
    copy = get(bob)
    os.rename(album.path + '/9.jpg', album.path + '/renamed.jpg')
    album.change(delete=['0.jpg', '1.jpg', '2.jpg', '3.jpg'], add=['8.jpg'])
    wait_for(lambda: listed(bob)['album']['update_removes'] == 4, 'the count in the list')
    os.unlink(copy + '/2.jpg')
    write(copy, '3.jpg', 99)
    said = shell(bob, 'p2ptui get club album').stderr
    until = time.strftime('%F', time.gmtime(bob.do('trash')[0]['until']))
    check(all(word in said for word in ('removed 2 files', "'restore'", until, '--keep')), said)
    bob.do('restore %s/0.jpg' % copy)
    check(set(album.extra(copy)) == {'0.jpg', '3.jpg'}, 'restore brings one back')
    album.change(add=['new.jpg'])
    check('removed' not in shell(bob, 'p2ptui get club album').stderr, 'it is said once')
    check(not entries(bob, 'files_removed'), 'and needs no note')


def background_removal(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(lab, anna)
    bob.do('follow club --into ' + bob.home)
    arrives(bob, album.first)
    arrives(bob, album.change(delete=['0.jpg', '1.jpg']))
    arrives(bob, album.change(delete=['2.jpg']))
    restart(bob)
    done = shell(bob, 'p2ptui status')
    check(done.returncode == 0 and all(word in done.stdout for word in (
        'removed 3 files from album', "'restore'", '--keep')), done.stdout)
    check(trashed(bob) == {'0.jpg', '1.jpg', '2.jpg'}, 'trash lists them')
    bob.do('restore %s/album/0.jpg' % bob.home)
    bob.do('dismiss ' + entries(bob, 'files_removed', 'update')[0]['id'])
    check(not entries(bob, 'files_removed'), 'the note can be dismissed')
    arrives(bob, album.change(delete=['3.jpg']))
    check('removed 1 file ' in entries(bob, 'files_removed')[0]['message'], 'and counts anew')


def what_stays(lab: Lab, anna: Client, bob: Client) -> None:
    stay = {'0.jpg', 'trip/a.jpg', '.nomedia', 'travel-journal'}
    album = Album(lab, anna, *stay, '.git/lock', 'travel', 'tags.db-wal')
    with open(album.path + '/tags.db', 'wb') as database:
        database.write(b'SQLite format 3\0')
    album.change()
    copy = get(bob, bob.home + ' --keep')
    restart(bob)
    os.rename(album.path + '/1.jpg', album.path + '/renamed.jpg')
    album.change(delete=[*stay, 'trip', '.git', 'tags.db-wal'], add=['2.jpg'])
    get(bob)
    check(set(album.extra(copy)) == stay, 'deleted files stay, and a renamed one moves')
    check(trashed(bob) == {'2.jpg', '.git/lock', 'tags.db-wal'}, 'the rest goes to the trash')
    bob.do('verify club album --repair')
    check(not problems(bob) and not bob.do('changes club album'), 'they are no damage or change')
    write(copy, 'his.jpg', 99)
    bob.do('share_additions club album')
    check([row['files'] for row in bob.do('list') if row['name'] == 'album (+bob)'] == [1],
          'and no additions')
    check(listed(bob)['album']['keep'], 'the choice is listed')
    album.change(delete=['3.jpg'])
    get(bob, '--no-keep')
    check(set(album.extra(copy)) == stay | {'his.jpg'}, '--no-keep ends it, and deletes nothing')


def names_return(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(lab, anna, 'notes', 'trip/a.jpg')
    copy = get(bob, '--keep')
    before, inode = tree(copy), os.stat(copy + '/0.jpg').st_ino
    shutil.move(album.path + '/0.jpg', lab.path('0.jpg'))
    album.change(delete=['1.jpg', 'trip'])
    get(bob)
    shutil.move(lab.path('0.jpg'), album.path + '/0.jpg')
    album.change(delete=['notes'], add=['1.jpg', 'trip', 'notes/b.txt'])
    said = shell(bob, 'p2ptui get club album').stderr
    kept = album.extra(copy)
    check(os.stat(copy + '/0.jpg').st_ino == inode, 'an identical file is adopted')
    check(set(kept.values()) == {before[name] for name in ('1.jpg', 'notes', 'trip/a.jpg')}
          and all(' (kept ' in path for path in kept) and not trashed(bob),
          'the others make way: %s' % list(kept))
    check('3 kept files' in said, said)
    old = get_version(bob, album.first, lab.path('old'))
    check(old == before, 'an earlier version is built from them')
    album.change(add=['0.jpg'])
    get(bob)
    check(album.extra(copy) == kept and trashed(bob) == {'0.jpg'}, 'the adopted one is updated')
    bob.do('revert club album %s --local' % album.first)
    check(tree(copy) == {**before, **kept}, 'a revert leaves them')


def get_version(member: Client, version: str, place: str) -> dict:
    member.do('download_file club album %s --version %s' % (place, version))
    return tree(place)


def archive(lab: Lab, anna: Client, bob: Client) -> None:
    bob.do('follow club --keep --into ' + bob.home)
    restart(bob)
    check(bob.do('follow club --max 1G')[0]['keep'], 'a repeated rule goes on keeping')
    album, copy = Album(lab, anna), bob.home + '/album'
    arrives(bob, album.first)
    used = bob.do('follows')[0]['used']
    arrives(bob, album.change(delete=['0.jpg']))
    check(bob.do('follows')[0]['used'] == used, 'kept files count as used')
    bob.do('unfollow club')
    album.change(delete=['1.jpg'])
    get(bob)
    bob.do('follow club --no-keep --into ' + bob.home)
    arrives(bob, album.change(delete=['2.jpg']))
    bob.do('follow club --keep')
    arrives(bob, album.change(delete=['3.jpg']))
    check(set(album.extra(copy)) == {'0.jpg', '1.jpg', '3.jpg'}, 'only --no-keep ends it')


def size_limit(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(lab, anna)
    make_file(album.path + '/film', 600000)
    album.change()
    once = 'follow club --once --keep --max 1M --into ' + bob.home
    bob.do(once)
    album.change(delete=['film'])
    bob.do(once)
    make_file(album.path + '/sequel', 600000, 2)
    album.change()
    check(not bob.ask(once)['ok'], '--max counts a kept file')
    os.unlink(bob.home + '/album/film')
    bob.do(once)
    check(not album.extra(bob.home + '/album'), 'until he deletes it')


def moved_copy(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(lab, anna)
    copy = get(bob, '--keep')
    album.change(delete=['0.jpg'])
    get(bob)
    os.renames(copy, lab.path('disk/album'))
    copy = get(bob, lab.path('disk'))
    bob.do('forget club album')
    album.change(delete=['1.jpg'])
    get(bob, lab.path('disk'))
    check(set(album.extra(copy)) == {'0.jpg', '1.jpg'} and not bob.do('changes club album'),
          'the choice and the list survive a move and forget')


def replaced_copy(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(lab, anna)
    copy = get(bob, '--keep')
    album.change(delete=['0.jpg'])
    get(bob)
    bob.do('remove club album')
    get(bob)
    check(listed(bob)['album']['keep'], 'the choice stays with the kept files')
    write(copy, '5.jpg', 99)
    bob.ask('verify club album')
    copy = get(bob, lab.path('disk') + '/')
    album.change(delete=['1.jpg'])
    check(get(bob) == copy and set(album.extra(copy)) == {'1.jpg'}, 'a new main copy inherits it')
    get(bob, '--no-keep')
    bob.do('forget club album')
    album.change(delete=['2.jpg'])
    bob.do('follow club album --once --keep --into ' + lab.path('disk'))
    check('2.jpg' in album.extra(copy), "a rule overrides a forgotten copy's --no-keep")


def watched_copy(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(lab, anna, 'trip/a.jpg')
    laptop = lab.client('laptop')
    laptop.do('login anna "password of anna"')
    copy = get(laptop, '--keep')
    album.change(delete=['0.jpg', 'trip'])
    get(laptop)
    laptop.do('upload_file %s club --watch' % copy)
    write(copy, 'new.jpg', 99)
    wait_for(lambda: 'new.jpg' in contents(bob, 'album'), 'the watch')
    check(set(os.listdir(copy)) - set(os.listdir(get(bob))) == {'0.jpg', 'trip'}
          and not problems(laptop), 'a watch publishes no kept file or directory')
    laptop.do('upload_file %s club --all' % copy)
    write(copy, 'newer.jpg', 98)
    wait_for(lambda: 'newer.jpg' in contents(bob, 'album'), 'the watch')
    check(tree(get(bob)) == tree(copy), '--all does, and they stay published')


def shared_elsewhere(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(lab, anna, 'trip/a.jpg', 'trip/b.jpg')
    copy = get(bob, lab.path('box') + '/ --keep')
    album.change(delete=['trip/a.jpg'])
    get(bob)
    bob.do('create_group other')
    bob.do('upload_file %s/trip other --watch' % copy)
    write(copy, 'trip/c.jpg', 99)
    wait_for(lambda: 'c.jpg' in str(bob.do('contents other trip')), 'the watch')
    check('a.jpg' not in str(bob.do('contents other trip')), 'a subfolder omits its kept files')
    bob.do('serve %s other --all' % lab.path('box'))
    check('album--' not in str(bob.do('list_files other')), 'a download is not served')
    bob.do('forget club album')
    for options in '', '--all':
        bob.do('serve %s other %s' % (lab.path('box'), options))
        names = [row['name'] for row in bob.do('list_files other')]
        check('album--trip--b.jpg' in names and ('album--trip--a.jpg' in names) == bool(options),
              'only --all serves them')


def refusals(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(lab, anna)
    for command in 'download_file', 'follow':
        anna.refused(command + ' club album --keep', 'invalid')
        check(shell(bob, 'p2ptui %s club album --keep --no-keep' % command).returncode == 2,
              'the two options exclude each other')
    check(shell(bob, 'p2ptui get club album --keep --version ' + album.first).returncode == 2,
          'an earlier version is never updated')
    anna.do('follow club --keep')
    check(not listed(anna)['album']['keep'], "a group's rule passes over originals")


run(lambda: run_parts(removal_is_reported, background_removal, what_stays, names_return, archive,
                      size_limit, moved_copy, replaced_copy, watched_copy, shared_elsewhere,
                      refusals))
