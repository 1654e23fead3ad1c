#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What a member adds to his copy is shared alone, and the author takes it in."""
import glob
import os
import shutil

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from placelib import fill, listed, tree
from publishlib import contents, walk

ALBUM = {'a.jpg': 70000, 'sub/b.jpg': 2}
NAME = 'top (+bob)'


def begin(lab: Lab, anna: Client, bob: Client, options: str = '') -> tuple:
    top = fill(lab.path('top'), ALBUM)
    anna.do('upload_file %s club %s' % (top, options))
    row, = bob.do('download_file club top')
    return top, row['path']


def wait_added(anna: Client, sizes: dict) -> None:
    wait_for(lambda: walk(anna, '"%s"' % NAME, '') == sizes, 'the additions %s' % sizes)


def wait_held(anna: Client) -> None:
    wait_for(lambda: listed(anna).get(NAME, {}).get('seeders'), 'their holder to announce them')


def wait_merged(anna: Client, top: str, copy: str) -> None:
    wait_for(lambda: NAME not in listed(anna), 'the additions to leave the list')
    check(tree(top) == tree(copy), 'both have the same files')


def whole_life(lab: Lab, anna: Client, bob: Client) -> None:
    top, copy = begin(lab, anna, bob, '--watch')
    bob.do('follow club top')
    bob.refused('share_additions club top', 'not_found')
    added = {'mine.jpg': 300000, 'new/empty': 0}
    inode = os.stat(fill(copy, added) + '/mine.jpg').st_ino
    wait_for(lambda: listed(bob)['top']['files_own'] == 2, 'his row to count them')
    bob.do('share_additions club top')
    wait_added(anna, added)
    check(listed(anna)[NAME]['adds_to'] == 'top' and listed(anna)[NAME]['can_take'], 'her row')
    check(listed(bob)['top']['files_own'] == 0 and not bob.do('changes club "%s"' % NAME), 'his')
    bob.kill()
    fill(copy, {'sub/more.jpg': 7})
    fill(top, {'hers.jpg': 9})
    bob.start()
    wait_for(lambda: os.path.exists(copy + '/hers.jpg'), 'the album to go on')
    wait_added(anna, {**added, 'sub/more.jpg': 7})
    bob.do('wait club "%s" --copies=1' % NAME)
    anna.do('take_additions club "%s"' % NAME)
    wait_merged(anna, top, copy)
    check(os.stat(copy + '/mine.jpg').st_ino == inode and not bob.do('trash'), 'his file stays')
    bob.kill()
    bob.start()
    fill(copy, {'later.jpg': 11})
    wait_added(anna, {'later.jpg': 11})


def namesakes(lab: Lab, anna: Client, bob: Client) -> None:
    top, copy = begin(lab, anna, bob)
    fill(copy, {'x.jpg': 40000, 'y.jpg': 5, 'link/z.jpg': 6})
    bob.do('share_additions club top')
    wait_held(anna)
    os.rename(top, top + '2')
    check('if you have moved it' in str(anna.ask('take_additions club top')), 'a missing folder')
    os.rename(top + '2', top)
    os.symlink('sub', top + '/link')
    fill(top, {'x.jpg': 100, '.p2ptui-upload-additions/files/of-a-killed-run': 1})
    for _ in range(2):
        answer = anna.ask('take_additions club "%s"' % NAME)
        check(answer['ok'] and answer['warnings'] == ['other_changes'], str(answer))
    check(contents(bob, 'top') == ALBUM, 'her other changes are not published unasked')
    check(not listed(anna)[NAME]['can_take'], 'she is not asked again')
    os.remove(top + '/link')
    os.rename(top + '/y.jpg', top + '/sub/sorted.jpg')
    anna.do('upload_file %s club' % top)
    check(contents(bob, 'top') == {**ALBUM, 'x.jpg': 100, 'x (bob).jpg': 40000, 'z.jpg': 6,
                                   'sub/sorted.jpg': 5}, 'nothing is replaced, or there twice')
    bob.do('download_file club top')
    wait_merged(anna, top, copy)
    bob.do('remove club top')
    check(os.path.exists(copy + '/z.jpg'), 'remove spares what was his')


def her_namesake_comes_first(lab: Lab, anna: Client, bob: Client) -> None:
    top, copy = begin(lab, anna, bob)
    fill(copy, {'x.jpg': 40000})
    anna.do('upload_file %s club' % fill(top, {'x.jpg': 100}))
    bob.do('download_file club top')
    bob.do('share_additions club top')
    aside, = (name for name in os.listdir(copy) if 'my changes' in name)
    wait_added(anna, {aside: 40000})
    bob.do('wait club "%s" --copies=1' % NAME)
    anna.do('take_additions club top')
    check(contents(bob, 'top') == {**ALBUM, 'x.jpg': 100, 'x (bob).jpg': 40000}, 'published')
    bob.do('download_file club top')
    wait_merged(anna, top, copy)


def only_additions(lab: Lab, anna: Client, bob: Client) -> None:
    _, copy = begin(lab, anna, bob)
    many = {'m/%d' % i: 100 + i for i in range(25)}
    shutil.copy(copy + '/a.jpg', copy + '/again.jpg')
    fill(copy, {**many, 'sub/b.jpg': 3, '.secret': 4, 'a (my changes 2026-01-01).jpg': 5})
    bob.do('share_additions club top')
    wait_added(anna, many)
    anna.do('download_file club "%s"' % NAME)
    bob.stop()
    anna.do('take_additions club top')
    check(contents(anna, 'top') == {**ALBUM, **many}, 'taken from her download while he is off')
    bob.start()
    fill(copy, {'last': 6})
    bob.do('download_file club top')
    wait_added(anna, {'last': 6})
    bob.do('remove club top')
    wait_for(lambda: listed(bob)[NAME]['cause'] == 'error', 'the watch to stall without the copy')
    check(os.path.exists(copy + '/last') and listed(anna)[NAME]['files'] == 1, 'no second album')
    anna.do('upload_file %s club' % fill(lab.path('top'), {'next': 8}))
    bob.do('download_file club top')
    wait_for(lambda: listed(bob)[NAME]['cause'] is None, 'the watch to go on')
    bob.do('unwatch club top')
    fill(copy, {'private': 7})
    wait_for(lambda: listed(bob)['top']['files_own'] == 2, 'it and the duplicate to be counted')
    check('whole_copy' in bob.ask('upload_file %s club' % copy)['warnings'], 'the warning')


def private_stays_private(lab: Lab, anna: Client, bob: Client) -> None:
    top, copy = begin(lab, anna, bob)
    fill(copy, {'sub/b.jpg': 9, 'mine': 4})
    os.remove(top + '/sub/b.jpg')
    anna.do('upload_file %s club' % top)
    bob.do('download_file club top')
    bob.do('share_additions club top')
    check(listed(anna)[NAME]['files'] == 1, 'his edit of a removed file is no addition')
    os.rename(copy, copy + '-old')
    fill(copy, {'diary': 5, 'letter': 6})
    wait_for(lambda: 'none of the files' in str(listed(bob)[NAME]['reason']), 'the watch to stall')
    check(listed(anna)[NAME]['files'] == 1, 'nor is another folder in the place of the copy')


def abandoned_update(lab: Lab, anna: Client, bob: Client) -> None:
    top, copy = begin(lab, anna, bob)
    fill(copy, {'mine': 4})
    bob.do('share_additions club top')
    anna.do('upload_file %s club' % fill(top, {'hers': 50000}))
    anna.do('stop_share club top')
    bob.do('follow club top')
    wait_for(lambda: glob.glob(copy + '.*.part'), 'the update to begin')
    bob.do('unfollow club top')
    bob.do('remove club top')
    fill(copy, {'more': 5})
    wait_added(anna, {'mine': 4, 'more': 5})


def interrupted_take(lab: Lab, anna: Client, bob: Client) -> None:
    top, copy = begin(lab, anna, bob)
    fill(copy, {'film': 3000000})
    bob.do('share_additions club top')
    wait_held(anna)
    bob.do('limit up 20K')
    for is_killed in True, False:
        before = set(glob.glob(anna.state + '/look/*'))
        anna.send('take_additions club top')
        wait_for(lambda: set(glob.glob(anna.state + '/look/*')) - before, 'the download')
        if is_killed:
            anna.kill()
            anna.start()
    fill(top, {'draft': 1})
    bob.do('limit up 100M')
    check(anna.answer()['warnings'] == ['other_changes'] and contents(bob, 'top') == ALBUM,
          'what she adds during the download is not published')
    check(tree(top)['film'] == tree(copy)['film'], 'his file is whole')


def guards_of_take(lab: Lab, anna: Client, bob: Client) -> None:
    top, _ = begin(lab, anna, bob)
    bob.refused('take_additions club top', 'invalid')
    bob.do('upload_file "%s" club' % fill(lab.path(NAME), {'.git/hooks/x': 3, 'ok': 4}))
    wait_held(anna)
    answer = anna.ask('take_additions club top')
    check([x['path'] for x in answer['left_out']] == ['.git/hooks/x'], 'it is named')
    check(sorted(os.listdir(top)) == ['a.jpg', 'ok', 'sub'], 'and stays out')
    anna.stop()
    shutil.copytree(anna.state, lab.path('twin'))
    lab.client('twin').do('upload_file %s club --replace' % fill(lab.path('other/top'), {'b': 1}))
    anna.start()
    wait_for(lambda: listed(anna)['top']['cause'] == 'newer_version', 'her folder to be behind')
    anna.refused('take_additions club top', 'exists')
    anna.do('list')


run(lambda: run_parts(whole_life, namesakes, her_namesake_comes_first, only_additions,
                      private_stays_private, abandoned_update, interrupted_take,
                      guards_of_take))
