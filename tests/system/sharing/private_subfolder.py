#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A subfolder has published a file that the folder around it ignores later. The changes of that
file stay private when the subfolder moves."""
import shutil
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, run
from placelib import fill, may_mount, plugged, try_namespace
from publishlib import contents, wait_listed

PUBLIC, PRIVATE = 9, 20  # the sizes of the file before and after it is ignored


def prepare(anna: Client, top: Path, option: str = '') -> None:
    fill(str(top), dict.fromkeys('a b trip/c trip/notes other/d other/notes'.split(), PUBLIC))
    anna.do('upload_file %s club' % (top / 'other'))
    anna.do('upload_file %s club %s' % (top / 'trip', option))
    (top / '.p2pignore').write_text('/trip/notes\n')
    anna.do('upload_file %s club' % top)
    (top / 'trip/notes').write_bytes(b'x' * PRIVATE)


def watched(lab: Lab, anna: Client, bob: Client) -> None:
    top = Path(lab.path('top'))
    prepare(anna, top, '--watch')
    italy = (top / 'trip').rename(top / 'italy')
    (italy / 'new').write_text('new')
    check(wait_listed(anna, 'trip', 'new')['notes'] == PUBLIC, 'a watch that follows a rename')


def move(anna: Client, top: Path, place: Path, scans_top: bool = False) -> None:
    share = 'upload_file %s club --as trip --replace' % place
    prepare(anna, top)
    (top / 'trip').rename(place)
    if scans_top:
        anna.do('upload_file %s club' % top)
    for _ in range(2):
        check('except for notes (private now' in anna.refused(share, 'io'),
              'share says that the published content is gone')
        check(contents(anna, 'trip')['notes'] == PUBLIC, 'a subfolder that has moved to %s' % place)
    (top / 'other/notes').write_text('new')
    anna.do('upload_file %s club' % (top / 'other'))
    check(contents(anna, 'other')['notes'] == 3, 'the changes of a namesake are published')
    (place / '.p2pignore').write_text('!/notes\n')
    anna.do(share)
    check(contents(anna, 'trip')['notes'] == PRIVATE, 'a line that names the file')


def renamed(lab: Lab, anna: Client, bob: Client) -> None:
    move(anna, Path(lab.path('top')), Path(lab.path('top', 'italy')), scans_top=True)


def moved_out(lab: Lab, anna: Client, bob: Client) -> None:
    move(anna, Path(lab.path('top')), Path(lab.path('italy')))


def replaced(lab: Lab, anna: Client, bob: Client) -> None:
    top, album = Path(lab.path('top')), Path(fill(lab.path('album'), {'e': 1, 'trip/notes': 1}))
    prepare(anna, top)
    anna.do('upload_file %s club' % album)
    shutil.rmtree(album / 'trip')
    (top / 'trip').rename(album / 'trip')
    anna.refused('upload_file %s club' % album, 'io')
    check(contents(anna, 'album') == {'e': 1, 'trip/c': PUBLIC, 'trip/notes': 1},
          'a subfolder that replaces a published one in another folder')


def without_ids(lab: Lab, anna: Client, bob: Client) -> None:
    if may_mount('exFAT'):
        with plugged(lab, 'exfat', lab.path('disk')):
            move(anna, Path(lab.path('disk', 'top')), Path(lab.path('disk', 'top', 'italy')))


def main() -> None:
    try_namespace()
    run_parts(watched, renamed, moved_out, replaced, without_ids)


run(main)
