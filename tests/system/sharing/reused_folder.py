#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Remembered patterns belong to their item, not to a later one at the same path. Release 0.6
has stored them here, and has also published a recycle bin (case-patterns.tar.xz)."""
import shutil
from pathlib import Path

from clientlib import Client, check, run
from placelib import enter_namespace, fill, listed
from publishlib import contents
from samplelib import CaseLab
from statuslib import shell


def refill(top: Path, *names: str) -> Path:
    shutil.rmtree(top, ignore_errors=True)
    return Path(fill(str(top), dict.fromkeys(names, 9)))


def share(anna: Client, top: Path, name: str) -> set[str]:
    anna.do('upload_file %s club --as %s' % (top, name))
    return set(contents(anna, name))


def unrelated(anna: Client, top: Path) -> None:
    for month in 'may', 'june':
        check(share(anna, refill(top, month + '.pdf'), 'invoices') == {month + '.pdf'},
              'another item has all its files')
        check(share(anna, refill(top, month + '.tex', 'draft.pdf'), 'paper') == {month + '.tex'},
              'the first item keeps its patterns')


def other_group(anna: Client, top: Path, is_reused: bool) -> None:
    """The item in club is older than the patterns, which only a share to another group read."""
    name = top.name
    share(anna, refill(top, name + '.txt'), name)
    (top / '.p2pignore').write_text('*.key\n')
    anna.do('upload_file %s other' % top)
    if is_reused:
        check(share(anna, refill(top, 'talk.key'), 'talk') == {'talk.key'},
              'a new item is complete')
    files = {name + '.md', name + '.key'}
    check(share(anna, refill(top, *files), name) == {name + '.md'},
          'an existing item keeps the patterns of its path')
    (top / '.p2pignore').touch()
    share(anna, top, name)
    (top / '.p2pignore').unlink()
    check(share(anna, top, name) == files, 'an empty .p2pignore ends them for good')


def downloaded(anna: Client, laptop: Client, top: Path) -> None:
    """Her laptop knows the patterns only from the update that removed their file."""
    (refill(top, 'one.txt') / '.p2pignore').write_text('*.key\n')
    share(anna, top, 'site')
    copy = Path(laptop.do('download_file club site ' + laptop.home)[0]['path'])
    refill(top, 'two.txt')
    share(anna, top, 'site')
    laptop.do('download_file club site')
    check(share(laptop, refill(copy, 'three.txt', 'site.key'), 'site') == {'three.txt'},
          "a download's patterns stay too")


def copied(anna: Client, bob: Client, top: Path, name: str) -> None:
    for _ in range(2):
        done = shell(anna, 'p2ptui -q share %s club --as %s' % (top, name))
        check(done.returncode == 0 and 'its own .p2pignore' in done.stderr, 'a warning despite -q')
    check('draft.pdf' not in share(anna, top, name), 'a copy inherits the patterns')
    check('An empty .p2pignore' in anna.refused('wait club ' + name, 'invalid'), 'wait fails')
    (top / '.p2pignore').touch()
    check('draft.pdf' in share(anna, top, name), 'the advice works')
    bob.do('download_file club ' + name)
    anna.do('wait club ' + name)


def main() -> None:
    with CaseLab('patterns') as lab:
        anna, bob = lab.online('alice'), lab.online('bob')
        top, stick = Path(lab.path('out')), Path(lab.path('stick'))
        anna.do('serve %s club' % stick)
        check(len(share(anna, stick, 'old')) == 3 and '$RECYCLE.BIN--b' in listed(anna),
              'published junk stays published')
        check(share(anna, stick, 'new') == {'a'}, 'a new item has no recycle bins')
        unrelated(anna, top)
        copied(anna, bob, Path(shutil.copytree(top, lab.path('copy'))), 'elsewhere')
        copied(anna, bob, top, 'here')
        anna.do('create_group other')
        other_group(anna, Path(lab.path('direct')), False)
        other_group(anna, Path(lab.path('reused')), True)
        downloaded(anna, lab.online('laptop'), Path(lab.path('site')))


enter_namespace()
run(main)
