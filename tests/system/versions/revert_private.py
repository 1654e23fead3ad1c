#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A revert publishes only what it has restored, and exposes nothing on the disk."""
import os
import shutil
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, run
from linklib import write
from placelib import fill
from publishlib import contents
from statuslib import entries


def lose_photo(lab: Lab, anna: Client, bob: Client, options: str = '') -> tuple[Path, str]:
    """Returns the album, and the command that brings the photo `b` back."""
    top = Path(fill(lab.path('album'), {'a': 1, 'b': 2}))
    write(top / '.p2pignore', '*.xmp\n')
    first = anna.do('upload_file %s club' % top)[0]['hash']
    bob.do('download_file club album')
    (top / 'b').unlink()
    write(top / '.p2pignore', '*.xmp\nprivate/\n')
    anna.do('upload_file %s club %s' % (top, options))
    return top, 'revert club album ' + first


def strays(lab: Lab, anna: Client, bob: Client) -> None:
    top, revert = lose_photo(lab, anna, bob)
    write(top / 'unsorted/c', 'never shared')
    (top / 'divorce').mkdir()
    for options in ' --only b', '':
        check('kept_private' in anna.ask(revert + options)['warnings']
              and set(contents(anna, 'album')) == {'.p2pignore', 'a', 'b'},
              'revert%s leaves other files unpublished, and says so' % options)
    anna.do('upload_file %s club' % top)
    check('unsorted/c' in contents(anna, 'album'), 'share publishes them')


def stopped_watch(lab: Lab, anna: Client, bob: Client) -> None:
    top, revert = lose_photo(lab, anna, bob, '--watch')
    write(top / 'private/x', 'private')
    anna.do(revert + ' --only .p2pignore')
    check(not entries(anna, 'stalled') and 'private/x' not in contents(anna, 'album'),
          'the watch goes on, since the reverted line still applies')
    write(top / '.notes', 'never shared')
    (top / 'b').mkdir()  # it is renamed, and could escape a pattern
    anna.do(revert)
    check(bool(entries(anna, 'stalled')), 'a revert that may expose a file stops it')
    (top / '.notes').unlink()
    anna.do(revert)
    check(bool(entries(anna, 'stalled')) and 'b' in contents(anna, 'album'),
          'it stays stopped after another revert')
    anna.do('upload_file %s club' % top)
    check(not entries(anna, 'stalled'), 'until share')


def arrived_inclusion(lab: Lab, anna: Client, bob: Client) -> None:
    top = Path(fill(lab.path('album'), {'a': 1, 'b': 2, 'c': 3, 'tax/x': 4}))
    write(top / '.p2pignore', '/tax\n')
    anna.do('upload_file %s club' % top)
    laptop, other = lab.client('laptop'), Path(lab.path('album-on-laptop'))
    laptop.do('login anna "password of anna"')
    laptop.do('download_file club album %s' % other)
    write(other / '.p2pignore', '/tax\n!tax\n')
    version = laptop.do('upload_file %s club --as album' % other)[0]['hash']
    anna.do('download_file club album')
    (other / '.p2pignore').unlink()
    (other / 'a').unlink()
    laptop.do('upload_file %s club --as album' % other)
    anna.do('download_file club album')
    anna.do('revert club album ' + version)
    write(top / '.p2pignore', (top / '.p2pignore').read_text() + '*.xmp\n')
    anna.do('upload_file %s club' % top)
    check(set(contents(anna, 'album')) == {'.p2pignore', 'a', 'b', 'c'},
          "the laptop's ! line includes nothing here, also when a revert brings it back")


def deleted_folder(lab: Lab, anna: Client, bob: Client) -> None:
    top, revert = lose_photo(lab, anna, bob)
    shutil.rmtree(top)
    anna.do(revert)
    check((top / 'b').exists() and top.stat().st_mode & 0o077 == 0,
          'a deleted folder comes back for its owner alone')


def deleted_subfolder(lab: Lab, anna: Client, bob: Client) -> None:
    def modes(*names: str) -> list[int]:
        return [(top / name).stat().st_mode & 0o777 for name in names]
    top = Path(lab.path('papers'))
    for name in 'open/a', 'open/b', 'open/tax/2024/c', 'will/d', 'trip/e':
        write(top / name, name)
    first = anna.do('upload_file %s club' % top)[0]['hash']
    bob.do('download_file club papers')
    (top / 'open/b').unlink()
    for name in 'open/tax', 'will':
        shutil.rmtree(top / name)
    write(top / 'will', 'now a file')
    (top / 'trip').rename(top / 'italy')
    anna.do('upload_file %s club' % top)
    anna.do('revert club papers ' + first)
    check((top / 'open/tax/2024/c').exists() and modes('open/tax', 'will') == [0o700] * 2,
          'a deleted subfolder comes back for its owner alone')
    check(modes('.', 'open', 'trip') == [0o755] * 3, 'a kept or renamed one keeps its mode')


def deleted_files(lab: Lab, anna: Client, bob: Client) -> None:
    top = Path(lab.path('papers'))
    modes = {'will': 0o600, 'tool': 0o700, 'team/pay': 0o600, 'team/plan': 0o644, 'key': 0o600,
             'flyer': 0o644, 'edited': 0o640}
    for name, mode in modes.items():
        write(top / name, name)
        (top / name).chmod(mode)
    (top / 'team').chmod(0o2755)
    first = anna.do('upload_file %s club' % top)[0]['hash']
    bob.do('download_file club papers')
    for name in 'will', 'tool', 'team/pay':
        (top / name).unlink()
    (top / 'flyer').rename(top / 'key')
    (top / 'edited').write_text('another text')
    anna.do('upload_file %s club' % top)
    anna.do('revert club papers ' + first)
    now = {name: (top / name).stat().st_mode & 0o777 for name in modes}
    check(now == modes, 'deleted files come back private, and others keep their mode: %s' % now)


def deleted_item(lab: Lab, anna: Client, bob: Client) -> None:
    will = Path(lab.path('will'))
    write(will, 'my will')
    first = anna.do('upload_file %s club' % will)[0]['hash']
    bob.do('download_file club will')
    will.unlink()
    anna.do('revert club will ' + first)
    check(will.stat().st_mode & 0o777 == 0o600, 'so does a file that was shared alone')


os.umask(0o022)
run(lambda: run_parts(strays, stopped_watch, arrived_inclusion, deleted_folder, deleted_subfolder,
                      deleted_files, deleted_item))
