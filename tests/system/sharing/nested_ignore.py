#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A .p2pignore in a subfolder, with share.nested-ignore. Arguments name the parts to run."""
import os
import sys
from contextlib import closing
from pathlib import Path
from urllib.parse import urlsplit

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from linklib import connection
from placelib import fill, listed
from publishlib import contents, version, wait_listed
from statuslib import entries, restart, shell
from turnlib import computers

TURN_OFF = 'set share.nested-ignore off'
TURN_ON = 'set share.nested-ignore on'
NESTED = 'album/.p2pignore'
PATTERNS = 'private/\n*.raw\n'
PUBLIC = {'a.raw', 'album/a'}
CIPHERTEXT = b'\xe1q\x93\x07Z\xfe'


def make_folder(lab: Lab, name: str = 'top') -> Path:
    top = Path(fill(lab.path(name), dict.fromkeys([*PUBLIC, 'album/private/x'], 9)))
    (top / NESTED).write_text(PATTERNS)
    return top


def published(client: Client) -> set[str]:
    return set(contents(client, 'top')) - {NESTED, 'other/.p2pignore'}


def notes(client: Client) -> str:
    return ' '.join(row['message'] for row in entries(client, 'unpublished', 'still_published'))


def turned_on(lab: Lab, anna: Client, bob: Client) -> None:
    top = make_folder(lab)
    share = 'p2ptui share %s club' % top
    anna.do(TURN_OFF)
    shell(anna, share)
    check('album/private/x' in published(anna), 'the setting is off')
    anna.do(TURN_ON)
    fill(str(top), {'album/private/new': 1, 'album/new.raw': 1})
    for comment in '', '# saved again\n':
        (top / NESTED).write_text(comment + PATTERNS)
        check("'/private' withdraws it" in ' '.join(shell(anna, share).stderr.split()), 'advice')
        check(published(anna) == PUBLIC | {'album/private/x'}, 'it stays, and gets no company')
        restart(anna)
    (top / NESTED).write_text('/private\n' + PATTERNS)
    check('withdraws' not in shell(anna, share).stderr and published(anna) == PUBLIC,
          'a new line withdraws it')


def automatic(lab: Lab, anna: Client, command: str) -> None:
    def wait_files(*more: str) -> None:
        wait_for(lambda: PUBLIC | set(more) == (
            published(anna) if 'watch' in command
            else {name.replace('--', '/') for name in listed(anna)}), '%s: %s' % (command, more))

    top = make_folder(lab)
    anna.do(TURN_OFF)
    anna.do(command % top)
    anna.do(TURN_ON)
    wait_for(lambda: 'album/private' in notes(anna), 'the list of matches')
    fill(str(top), {'album/private/x': 3, 'album/private/new': 1, 'next': 1})
    wait_files('album/private/x', 'next')
    other = Path(fill(lab.path('other'), {'private': 1, 'b': 2}))
    (other / '.p2pignore').write_text('private')
    other.rename(top / 'other')
    (top / NESTED).write_text(PATTERNS + 'private/\n')
    wait_files('next', 'other/b')
    wait_for(lambda: not entries(anna, 'unpublished'), 'the notes to go')
    (top / (NESTED + '.locked')).write_bytes(CIPHERTEXT)
    (top / NESTED).unlink()
    wait_for(lambda: NESTED + '.locked is not text' in anna.log(), 'publishing to stop')
    wait_files('next', 'other/b')
    Path(lab.path('restored')).write_text('new\n')
    os.rename(lab.path('restored'), top / NESTED)
    wait_files('album/private/x', 'next', 'other/b')


def watched(lab: Lab, anna: Client, bob: Client) -> None:
    automatic(lab, anna, 'upload_file %s club --watch')


def served(lab: Lab, anna: Client, bob: Client) -> None:
    automatic(lab, anna, 'serve %s club')


def no_top_file(lab: Lab, anna: Client, bob: Client) -> None:
    """Nested exclusions are not mistaken for those of a lost top-level .p2pignore."""
    for name, patterns in ('listed', '*.pdf'), ('unlisted', '*'):
        top = Path(fill(lab.path(name), {'a': 1, 'b': 2, 'c': 3, 'album/tax.pdf': 4}))
        (top / NESTED).write_text(patterns)
        anna.do('upload_file %s club --watch' % top)
        (top / 'album').rename(top / 'renamed')
        fill(str(top), {'map.pdf': 5, 'next': 6})
        wait_listed(anna, name, 'next')
        check('map.pdf' in contents(anna, name), 'no guessed pattern holds a file back')
        check(not entries(anna, 'unpublished', 'lost_patterns'), 'no false alarm')
        check('renamed/tax.pdf' not in contents(anna, name), 'the nested patterns apply')


def untidy(lab: Lab, anna: Client, bob: Client) -> None:
    top = make_folder(lab)
    share = 'upload_file %s club' % top
    (top / 'album/private/.p2pignore').write_bytes(CIPHERTEXT)  # excluded, so never read
    for encoding in 'utf-8-sig', 'utf-8':
        (top / NESTED).write_bytes('./private \r\n.p2pignore'.encode(encoding))
        anna.do(share)
        check(set(contents(anna, 'top')) == PUBLIC, encoding)

    def is_frozen() -> bool:
        return ('bad_patterns' in anna.ask(share)['warnings'] and published(anna) == PUBLIC
                and NESTED in entries(anna, 'unpublished', 'bad_patterns')[0]['message'])

    fill(str(top), {'album/new': 1})
    for data in CIPHERTEXT, b'a\0\0b', b'a\n' * 40000:
        (top / NESTED).write_bytes(data)
        check(is_frozen(), 'an unusable file is named')
    (top / NESTED).unlink()
    os.mkfifo(top / NESTED)
    check(is_frozen(), 'so is a pipe')
    (top / NESTED).unlink()
    (top / NESTED).symlink_to('../../moved')
    check(is_frozen(), 'and a broken link')
    for number in range(17):
        path = Path(lab.path('many', str(number), '.p2pignore'))
        path.parent.mkdir(parents=True)
        path.write_text('abcdefg\n' * 8192)
    share = 'upload_file %s club' % lab.path('many')
    check('1 MiB' in anna.refused(share, 'too_big'), 'the limit of their total size')
    path.unlink()
    check(anna.do(share)[0]['files'] == 16, 'exactly the limit')


def reverted(lab: Lab, anna: Client, bob: Client) -> None:
    top = Path(fill(lab.path('top'), dict.fromkeys(PUBLIC, 9)))
    versions = []
    for patterns in None, '*.raw\n', PATTERNS:
        if patterns:
            (top / NESTED).write_text(patterns)
        versions.append(anna.do('upload_file %s club' % top)[0]['hash'])
        wait_for(lambda: listed(bob).get('top', {}).get('hash') == versions[-1], 'the version')
        bob.do('download_file club top')
    fill(str(top), {'album/private/x': 1})
    for old in versions[:2]:
        anna.do('revert club top %s --exact' % old)
        check((top / NESTED).read_text() == PATTERNS and (top / 'album/private/x').exists()
              and published(anna) == PUBLIC, 'the patterns and the private file stay')
    (top / NESTED).write_bytes(CIPHERTEXT)
    answer = anna.ask('revert club top ' + versions[1])
    check('replaced_patterns' in answer['warnings'] and published(anna) == PUBLIC
          and (top / NESTED).read_text() == '*.raw\n', 'older patterns expose nothing')


def updated(lab: Lab, anna: Client, bob: Client) -> None:
    desk, lap = computers(lab, anna, {'album/a': 'a'})
    desk.write(**{NESTED: 'notes', 'album/notes': 'private'})
    before = desk.read()
    for path in 'album/notes', NESTED:
        newest = lap.publish(**{path: 'other'})
        wait_for(lambda newest=newest: version(anna, 'docs') == newest, 'the version')
        check(path + ' of the new' in anna.refused('download_file club docs', 'invalid')
              and desk.read() == before, path + ' conflicts')
    desk.write(**{NESTED: 'other', 'album/notes': None})
    desk.take()
    check(desk.read() == lap.read(), 'the same patterns end the conflict')


def moved_away(lab: Lab, anna: Client, bob: Client) -> None:
    """The other computer renames or deletes directories, and lacks their private files."""
    private = {'album/private/x': 'x', 'gone/below/y.raw': 'y'}
    desk, lap = computers(lab, anna, {'album/a': 'a', NESTED: PATTERNS, 'gone/.p2pignore': '*.raw',
                                      'idle/.p2pignore': '*.raw', 'idle/b': 'b', **private})
    (lap.top / 'album').rename(lap.top / 'trip')
    lap.publish(**{'gone/.p2pignore': None, 'idle/.p2pignore': None})
    desk.take()
    check(desk.read() == {**lap.read(), **private}, 'the private files stay, without patterns')
    desk.publish()
    check(not set(private) & set(contents(anna, 'docs')), 'and are still private')


def files_of_others(lab: Lab, anna: Client, bob: Client) -> None:
    top = make_folder(lab)
    anna.do('upload_file %s club' % top)
    row, = bob.do('download_file club top')
    fill(row['path'], {'album/his.jpg': 3, 'album/his.raw': 4})
    bob.do(TURN_OFF)
    bob.do('share_additions club top')
    bob.do(TURN_ON)
    fill(row['path'], {'album/later.raw': 5})
    check(bob.do('share_additions club top')[0]['files'] == 2, 'no addition comes or goes')
    wait_for(lambda: listed(anna).get('top (+bob)', {}).get('seeders'), 'the additions')
    anna.ask('take_additions club top')
    wait_listed(anna, 'top', 'album/his.jpg')
    check(not (top / 'album/his.raw').exists(), 'an excluded file is not taken in')
    url = urlsplit(anna.do('link club top/album --upload --local')['url'])
    for name, status in ('a.raw', 400), ('a.jpg', 201):
        with closing(connection(url.geturl())) as guest:
            guest.request('PUT', url.path + name, b'new')
            check(guest.getresponse().status == status, 'a guest sends ' + name)


PARTS = (turned_on, watched, served, no_top_file, untidy, reverted, updated, moved_away,
         files_of_others)
run(lambda: run_parts(*(part for part in PARTS if part.__name__ in sys.argv or not sys.argv[1:])))
