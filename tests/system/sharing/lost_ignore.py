#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The last patterns of a missing .p2pignore go on holding, until an empty one ends them. Arguments
name the parts to run."""
import os
import shutil
import sqlite3
import subprocess
import sys
import time
from contextlib import closing
from pathlib import Path
from urllib.parse import urlsplit

from backloglib import run_parts
from clientlib import Client, Failure, Lab, check, run, wait_for
from linklib import connection
from placelib import fill, listed
from publishlib import changes, contents, version, wait_listed
from statuslib import entries, restart, use_jumping_clock
from turnlib import computers

PUBLIC = {'%d.jpg' % n: 20 + n for n in range(8)}
PRIVATE = {'private/x.jpg': 5, 'a [1].raw': 6}
PATTERNS = 'private/\n*.raw\n'


def make_album(lab: Lab, name: str, patterns: str = PATTERNS) -> Path:
    top = Path(fill(lab.path(name), {**PUBLIC, **PRIVATE}))
    (top / '.p2pignore').write_text(patterns)
    return top


def copy_visible(top: Path, to: str) -> Path:
    return Path(shutil.copytree(top, to, ignore=shutil.ignore_patterns('.*'), dirs_exist_ok=True))


def put_anew(top: Path) -> None:
    """Empty the folder and copy it back. Some disks give the files their old inode numbers."""
    aside = copy_visible(top, str(top) + '.aside')
    for path in sorted(top.rglob('*'), reverse=True):
        (path.rmdir if path.is_dir() else path.unlink)()
    copy_visible(aside, str(top))
    shutil.rmtree(aside)


def share(client: Client, top: Path, options: str = '') -> tuple[bool, bool]:
    """Whether the private files are published, and whether the answer says that patterns hold."""
    answer = client.ask('upload_file %s club %s' % (top, options))
    if not answer['ok']:
        raise Failure('%s is not shared: %s' % (top, answer['error']))
    return (bool(PRIVATE.keys() & contents(client, top.name).keys()),
            'lost_patterns' in answer.get('warnings', []))


HELD, PUBLISHED = (False, True), (True, False)


def wait_note(client: Client, cause: str) -> None:
    wait_for(lambda: entries(client, 'unpublished', cause), 'the note ' + cause)
    check(not entries(client, 'unpublished', cause)[0]['problem'], 'it is no problem')


def pass_seconds(client: Client, seconds: int) -> None:
    path = client.state + '.jump'
    os.truncate(path, os.path.getsize(path) + seconds)
    client.do('status')


def new_place(lab: Lab, anna: Client, bob: Client) -> None:
    for name, patterns in ('kept', PATTERNS), ('gone', PATTERNS + '.p2pignore\n'):
        top = make_album(lab, name, patterns)
        share(anna, top)
        if name == 'kept':
            (top / '.p2pignore').write_text(patterns + 'later\n')
            fill(str(top), {'later': 1})
        new = copy_visible(top, lab.path('disk', name))
        if name == 'gone':
            shutil.rmtree(top)
        check(share(anna, new, '--replace') == HELD, name + ': the patterns hold at a new place')
    check('later' not in contents(anna, 'kept'), 'so does a pattern that was never published')
    restart(anna)
    fill(str(new), {'new.jpg': 1, 'new.raw': 1})
    check(changes(anna, 'gone') == {('new.jpg', 'new')}, 'also for `changes`')
    check(share(anna, new) == HELD and contents(anna, 'gone').keys() == {*PUBLIC, 'new.jpg'},
          'and for new files, after a restart')
    newer = new.rename(lab.path('gone'))
    check(share(anna, newer, '--replace') == HELD, 'and after one more move')
    check(share(anna, copy_visible(newer, lab.path('second'))) == HELD, 'and in a second item')
    other = Path(fill(lab.path('other', 'second'), {**PUBLIC, **PRIVATE}))
    anna.refused('upload_file %s club' % other, 'exists')
    anna.do('unpublish club second')
    check(share(anna, other) == PUBLISHED, 'but not for other files of the same names')
    (newer / '.p2pignore').touch()
    check(share(anna, newer) == PUBLISHED, 'an empty .p2pignore ends them')
    (newer / '.p2pignore').unlink()
    check(share(anna, newer) == PUBLISHED, 'for good')


def same_place(lab: Lab, anna: Client, bob: Client) -> None:
    top = make_album(lab, 'anew')
    share(anna, top)
    put_anew(top)
    check(share(anna, top) == share(anna, top) == HELD, 'files that were put there anew')
    top = make_album(lab, 'moved')
    share(anna, top)
    aside = top.rename(lab.path('aside'))
    top.mkdir()
    for path in list(aside.glob('[!.]*')):
        path.rename(top / path.name)
    if subprocess.check_output(['stat', '-c', '%W', top]).strip() != b'0':  # a time of birth
        check(share(anna, top) == HELD, 'the same files in a new directory')
    top = make_album(lab, 'deleted')
    share(anna, top)
    for name in '.p2pignore', '1.jpg', '2.jpg':
        (top / name).unlink()
    fill(str(top), {'1.jpg': 1, 'new.jpg': 1})
    Path(shutil.copy(top / '3.jpg', top / 'saved')).rename(top / '3.jpg')
    check(share(anna, top) == share(anna, top) == HELD, 'a deletion amid other work')


def downloaded(lab: Lab, anna: Client, bob: Client) -> None:
    top = make_album(lab, 'top')
    for _ in range(2):
        share(anna, top)
        wait_for(lambda: 'top' in listed(bob) and version(bob, 'top') == version(anna, 'top'),
                 'the version')
        bob.do('download_file club top')
        (top / '.p2pignore').write_text('')
    bob.do('create_group own')
    answer = bob.ask('upload_file %s own' % Path(bob.home, 'top'))
    check(answer['ok'] and 'lost_patterns' not in answer.get('warnings', []),
          'patterns that the author has ended hold in no copy')


def files_of_others(lab: Lab, anna: Client, bob: Client) -> None:
    top = make_album(lab, 'top', PATTERNS + '.p2pignore\n')
    share(anna, top)
    put_anew(top)
    check(share(anna, top) == HELD, 'the patterns hold')
    row, = bob.do('download_file club top')
    fill(row['path'], {'his.jpg': 3, 'his.raw': 4})
    bob.do('share_additions club top')
    wait_for(lambda: listed(anna).get('top (+bob)', {}).get('seeders'), 'the additions')
    anna.ask('take_additions club top')
    check([path.name for path in top.glob('his.*')] == ['his.jpg'],
          'no file is taken that would stay unpublished')
    url = urlsplit(anna.do('link club top --upload --local')['url'])
    for name, status in ('a.raw', 400), ('a.jpg', 201):
        with closing(connection(url.geturl())) as guest:
            guest.request('PUT', url.path + name, b'new')
            check(guest.getresponse().status == status, 'a guest sends ' + name)


def forget_patterns(client: Client) -> None:
    """Leave the profile as release 0.5 wrote it."""
    client.stop()
    with closing(sqlite3.connect(client.state + '/profile.db')) as db, db:
        check(db.execute("DELETE FROM meta WHERE CAST(key AS TEXT) LIKE 'patterns%'").rowcount > 0,
              'patterns were stored')
    client.start()


def old_profile(lab: Lab, anna: Client, bob: Client) -> None:
    tops = {name: make_album(lab, name)
            for name in ('kept', 'locked', 'gone', 'many', 'moved', 'anew', 'deleted')}
    made = int(time.time())
    wait_for(lambda: time.time() > made + 1.1, 'a later second, since versions have no finer date')
    fill(str(tops['many']), {'%d.raw' % n: 0 for n in range(1001)})
    for top in tops.values():
        share(anna, top)
    forget_patterns(anna)
    (tops['locked'] / '.p2pignore').write_bytes(b'\xe1q\x93\x07Z\xfe')
    for name in 'kept', 'locked', 'gone', 'many':
        new = copy_visible(tops[name], lab.path('disk', name))
        if name in ('gone', 'many'):
            shutil.rmtree(tops[name])
        fill(str(new), {'new.jpg': 1, 'new.raw': 1})
        check(share(anna, new, '--replace') == HELD, name + ': the patterns are found')
        check(contents(anna, name).keys() - {'new.jpg'} == PUBLIC.keys()
              and ('new.jpg' in contents(anna, name)) == (name != 'many'),
              'a new file is held back only if too little is known')
    for name in *PUBLIC, *PRIVATE:
        os.renames(tops['moved'] / name, lab.path('disk', 'moved', name))
    shutil.rmtree(tops['moved'])
    check(share(anna, Path(lab.path('disk', 'moved')), '--replace') == HELD, 'the same inodes')
    put_anew(tops['anew'])
    anna.ask('verify club anew')
    check(share(anna, tops['anew']) == HELD, 'files that were put there anew')
    (tops['deleted'] / '.p2pignore').unlink()
    check(share(anna, tops['deleted']) == HELD, 'a deletion')


def watched(lab: Lab, anna: Client, bob: Client) -> None:
    use_jumping_clock(lab, anna)
    top = make_album(lab, 'top')
    share(anna, top, '--watch')
    (top / '.p2pignore').unlink()
    wait_note(anna, 'lost_patterns')
    restart(anna)
    put_anew(top)
    wait_note(anna, 'lost_patterns')
    pass_seconds(anna, 4 * 86400)
    fill(str(top), {'next': 1})
    check('private/x.jpg' not in wait_listed(bob, 'top', 'next'), 'the watch goes on')
    wait_note(anna, 'lost_patterns')
    (top / '.p2pignore').touch()
    check(wait_listed(bob, 'top', 'private/x.jpg'), 'an empty .p2pignore ends the patterns')


def served(lab: Lab, anna: Client, bob: Client) -> None:
    use_jumping_clock(lab, anna)
    top = make_album(lab, 'top')
    anna.do('serve %s club' % top)
    put_anew(top)
    wait_note(anna, 'lost_patterns')
    restart(anna)
    check(anna.do('serve %s club' % top)['files'] == '8', 'files that were put there anew')
    anna.do('unserve %s club' % top)
    top = copy_visible(top, lab.path('disk', 'new'))
    anna.do('serve %s club' % top)
    wait_note(anna, 'lost_patterns')
    check(listed(anna).keys() == PUBLIC.keys(), 'a copy at a new place')
    fill(str(top), {'new.key': 1})
    (top / '.p2pignore').write_text(PATTERNS + '*.key\n')
    anna.do('serve %s club' % top)
    (top / '.p2pignore').unlink()
    pass_seconds(anna, 120)
    anna.do('serve %s club' % top)
    check('new.key' not in listed(anna), 'a deletion ends no pattern')
    (top / '.p2pignore').touch()
    wait_for(lambda: 'new.key' in listed(anna), 'an empty file to end them')


def two_computers(lab: Lab, anna: Client, bob: Client) -> None:
    desk, lap = computers(lab, anna, {'a': 'a', 'b': 'b', '.p2pignore': PATTERNS})
    lap.write(**{'private/x.jpg': 'only on the laptop'})
    share(anna, copy_visible(desk.top, lab.path('disk', 'docs')), '--replace')
    wait_for(lambda: version(lap.client, 'docs') == version(anna, 'docs'), 'the version')
    lap.take()
    check('.p2pignore' not in lap.read() and not share(lap.client, lap.top)[0],
          'a version that lacks .p2pignore leaves its patterns behind')
    lap.publish(**{'.p2pignore': 'private/\n', 'c.raw': 'no longer excluded'})
    wait_for(lambda: version(lap.client, 'docs') == version(anna, 'docs'), 'the version')
    desk.top = Path(lab.path('disk', 'docs'))
    desk.write(**{'private/x.jpg': 'only on the desk'})
    desk.take()
    check(share(anna, desk.top) == (False, False), 'the file comes back with a version')
    (lap.top / 'c.raw').unlink()
    lap.publish(**{'.p2pignore': PATTERNS})
    wait_for(lambda: version(lap.client, 'docs') == version(anna, 'docs'), 'the version')
    desk.take()
    (lap.top / '.p2pignore').write_text('')
    shutil.rmtree(lap.top / 'private')
    share(lap.client, lap.top)
    (lap.top / '.p2pignore').unlink()
    share(lap.client, lap.top)
    wait_for(lambda: version(lap.client, 'docs') == version(anna, 'docs'), 'the version')
    desk.take()
    check(not share(anna, desk.top)[0], 'a deletion elsewhere publishes nothing here')
    lap.write(**{'.p2pignore': '!b.raw\n', 'b.raw': 'public'})
    newest = lap.publish()
    wait_for(lambda: version(anna, 'docs') == newest, 'the version')
    desk.take()
    check(not share(anna, desk.top)[0] and 'b.raw' in contents(anna, 'docs'),
          'and withdraws no file that arrives')
    top = make_album(lab, 'album')
    share(anna, top)
    check(share(lap.client, copy_visible(top, lab.path('lap', 'album')), '--replace') == HELD,
          'a computer that never had the patterns publishes no new file')


PARTS = (new_place, same_place, downloaded, files_of_others, old_profile, watched,
         served, two_computers)
run(lambda: run_parts(*(part for part in PARTS if part.__name__ in sys.argv or not sys.argv[1:])))
