#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Files that were in a copy when an exclusion began. Arguments name the parts to run."""
import os
import re
import shutil
import sys
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, make_file, run, wait_for
from placelib import listed, tree
from publishlib import walk
from statuslib import entries


def write(top: Path, files: dict[str, str | None]) -> None:
    for name, text in files.items():
        (top / name).parent.mkdir(parents=True, exist_ok=True)
        if text is None:
            (top / name).unlink()
        else:
            (top / name).write_text(text)


def undated(path: str) -> str:
    return re.sub(r' \d{4}-\d\d-\d\d', '', path)


def read(top: Path) -> dict[str, str]:
    return {undated(path): (top / path).read_text() for path in tree(str(top))}


class Album:
    """Anna's folder, and the copy that Bob has downloaded whole."""

    def __init__(self, lab: Lab, anna: Client, bob: Client, files: dict[str, str | None]) -> None:
        self.anna, self.bob = anna, bob
        self.top, self.copy = Path(lab.path('top')), Path(bob.home, 'top')
        self.publish({'cover': 'cover', **files})

    def publish(self, files: dict[str, str | None]) -> None:
        write(self.top, files)
        version = self.anna.do('upload_file %s club --replace' % self.top)[0]['hash']
        wait_for(lambda: listed(self.bob).get('top', {}).get('hash') == version, 'the version')
        self.bob.do('download_file club top %s/' % self.bob.home)

    def exclude(self, word: str) -> None:
        self.bob.do("download_file club top %s/ --exclude '%s'" % (self.bob.home, word))

    def changes(self) -> set[str]:
        return {undated(row['path']) for row in self.bob.do('changes club top')}

    def offers(self) -> set[str]:
        write(self.copy, {'mine': 'mine'})
        self.bob.do('share_additions club top')
        wait_for(lambda: 'top (+bob)' in listed(self.anna), 'the additions')
        return set(walk(self.anna, '"top (+bob)"', '')) - {'mine'}


def untouched(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(lab, anna, bob, {'d/same': '1', 'd/edited': '2', 'd/gone': '3', 'd/empty': ''})
    inode = (album.copy / 'd/same').stat().st_ino
    album.exclude('d')
    bob.kill()
    bob.start()
    album.publish({'d/edited': '4', 'd/gone': None, 'd/empty': None})
    os.utime(album.copy / 'd/gone', (1, 1))
    check(not album.changes() and not album.offers(), 'they are not his, also with another date')
    album.exclude('')
    check(read(album.copy) == {**read(album.top), 'd/edited (kept)': '2', 'd/gone': '3',
                               'd/empty': '', 'mine': 'mine'}, 'they stay')
    check((album.copy / 'd/same').stat().st_ino == inode, 'an unchanged one is used again')
    album.publish({'d/same': None})
    check(not (album.copy / 'd/same').exists(), "and is the author's again")
    bob.do('remove club top --delete')
    check(set(read(album.copy)) == {'d/edited (kept)', 'd/gone', 'd/empty', 'mine'},
          'remove leaves the others')


def his_own(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(lab, anna, bob, {'d/before': '1', 'd/after': '2', 'd/gone': '3', 'd/dated': '4'})
    write(album.copy, {'d/before': 'a'})
    album.exclude('d')
    date = (album.copy / 'd/dated').stat().st_mtime_ns
    write(album.copy, {'d/after': 'b', 'd/gone': 'c', 'd/new': 'd'})
    album.publish({'d/gone': None})
    check(album.changes() == {'d/before', 'd/after', 'd/gone', 'd/new'}, 'changes lists them')
    check(album.offers() == {'d/gone', 'd/new'}, 'those that the author lacks are offered')
    write(album.copy, {'d/dated': 'e'})
    os.utime(album.copy / 'd/dated', ns=(date, date))
    album.exclude('')
    check(read(album.copy) == {**read(album.top), 'd/before (my changes)': 'a',
                               'd/after (my changes)': 'b', 'd/gone': 'c', 'd/new': 'd',
                               'd/dated (my changes)': 'e', 'mine': 'mine'}, 'none is lost')


def edited(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(lab, anna, bob, {'d/a': '1', 'd/b': '2', 'd/c': '3'})
    album.exclude('d')
    write(album.copy, {'d/a': 'longer', 'd/b': 'b'})
    info = bob.do('info club top')
    check((info['kept_files'], info['kept_1']) == ('1', 'd/c'), 'info lists no edited leftover')


def encrypted(lab: Lab, anna: Client, bob: Client) -> None:
    photos, raws = (['%d.%s' % (n, kind) for n in range(30)] for kind in ('jpg', 'raw'))
    album = Album(lab, anna, bob, {name: name for name in photos + raws})
    album.exclude('*.raw')
    album.publish(dict.fromkeys(raws))
    write(album.copy, dict.fromkeys(photos))
    for name in raws:
        make_file(str(album.copy / name), 2020)
    check('unknown ones' in bob.refused('follow club --once --into ' + bob.home, 'io'),
          'overwritten leftovers count as unknown files')
    check(entries(bob, 'damaged', 'replaced'), 'status warns of ransomware')


def new_date(lab: Lab, anna: Client, bob: Client) -> None:
    """An edit that keeps the size and the date shows whether the file is hashed."""
    album = Album(lab, anna, bob, {'d/a': '1'})
    album.exclude('d')
    os.utime(album.copy / 'd/a', (1, 1))
    album.publish({'cover': 'second cover'})
    write(album.copy, {'d/a': '2'})
    os.utime(album.copy / 'd/a', (1, 1))
    check(not album.changes(), 'an update has stored the date, so the leftover is not read again')


def unrecorded(lab: Lab, anna: Client, bob: Client) -> None:
    """Like a leftover of release 0.8, this file is known only by its content."""
    album = Album(lab, anna, bob, {'a.raw': 'private', 'b.raw': 'first'})
    album.publish({'a.raw': None, 'b.raw': 'second'})
    album.publish({'b.raw': None})
    write(album.copy, {'a.raw': 'private', 'b.raw': 'second', 'c.raw': 'his raw'})
    check(album.offers() == {'c.raw'}, 'no content of a remembered version is offered')


def restored(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(lab, anna, bob, {'a.raw': 'deleted by mistake'})
    album.publish({'a.raw': None})
    bob.do('restore %s' % (album.copy / 'a.raw'))
    check(album.offers() == {'a.raw'}, 'a file that he restores from the trash is his to offer')


def in_the_way(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(lab, anna, bob, {'.git/refs/main': '1', 'd/sub/a': '2'})
    album.exclude('.git')
    album.exclude('d')
    shutil.rmtree(album.top / 'd/sub')
    album.publish({'.git/refs/main': '3', 'd/sub': '4'})
    album.exclude('')
    check(read(album.copy) == {**read(album.top), '.git (kept)/refs/main': '1',
                               'd/sub (kept)/a': '2'}, 'a directory gets the new name')
    check(not album.changes(), 'which is no change')


def moved(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(lab, anna, bob, {'a.raw': '1', 'b.jpg': '2'})
    album.exclude('*.raw')
    album.publish({'a.raw': None})
    shutil.copytree(album.copy, lab.path('disk/top'))
    shutil.rmtree(album.copy)
    bob.do('download_file club top %s/' % lab.path('disk'))
    write(album.top, {'b.jpg': None})
    anna.do('upload_file %s club --replace' % album.top)
    bob.do('download_file club top')
    check(set(read(Path(lab.path('disk/top')))) == {'cover', 'a.raw'} and not album.changes(),
          'a leftover moves with its copy, and does not turn on --keep')


PARTS = (untouched, his_own, edited, encrypted, new_date, unrecorded, restored, in_the_way,
         moved)
run(lambda: run_parts(*(part for part in PARTS if part.__name__ in sys.argv or not sys.argv[1:])))
