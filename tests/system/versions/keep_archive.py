#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A copy with --keep is an archive: no expiry, reused name or new disk loses one of its files."""
import os
import re
import shlex
import shutil
import tempfile
from pathlib import Path
from typing import Callable

from backloglib import run_parts
from clientlib import Client, Lab, check, make_file, run, wait_for
from keeplib import Album, arrives, get, trashed
from placelib import listed, tree
from revertlib import write
from statuslib import entries, pass_days, problems, restart, shell

BLOCK = 16384


def later(lab: Lab, bob: Client, days: int) -> None:
    """So long after the start of the test. The trash believes a date after a second start."""
    pass_days(lab, bob, days)
    bob.do('trash')
    restart(bob)


def overwrite(path: str, data: bytes, offset: int = 0) -> None:
    with open(path, 'r+b') as f:
        f.seek(offset)
        f.write(data)


def deadlines(bob: Client) -> dict[str, int]:
    return {row['path'].split('/album/')[1]: row['until'] for row in bob.do('trash')}


def reused_names(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(lab, anna, '.git/pack', 'tags.db-wal', 'trip', 'trip-journal')
    for name in 'tags.db', 'shifted', 'padded.raw':
        write(album.path, name, 1, 4 * BLOCK)
    overwrite(album.path + '/padded.raw', bytes(2 * BLOCK), BLOCK)
    overwrite(album.path + '/tags.db', b'SQLite format 3\0')
    album.change()
    copy = get(bob, lab.path('archive') + '/ --keep')
    first = tree(copy)['0.jpg']
    overwrite(album.path + '/tags.db', b'edited', 100)
    shifted = Path(album.path, 'shifted')
    shifted.write_bytes(os.urandom(BLOCK) + shifted.read_bytes())
    write(album.path, 'padded.raw', 2, 4 * BLOCK)
    overwrite(album.path + '/padded.raw', bytes(2 * BLOCK), BLOCK)
    album.change(delete=['.git'], add=['0.jpg', 'tags.db-wal', 'trip-journal'])
    get(bob)
    archived = {'0.jpg', 'padded.raw', '.git/pack', 'trip-journal'}
    check({name for name, until in deadlines(bob).items() if not until} == archived,
          'replaced files have no date of expiry: %s' % deadlines(bob))
    check(trashed(bob) == archived | {'tags.db', 'tags.db-wal', 'shifted'}, 'revisions have one')
    later(lab, bob, 400)
    check(trashed(bob) == archived, 'a year later, only the revisions have expired')
    bob.do('restore %s/0.jpg %s' % (copy, lab.path('back/0.jpg')))
    check(tree(lab.path('back')) == {'0.jpg': first}, 'restore gets the first photo')
    bob.do('follow club --no-keep')
    later(lab, bob, 425)
    bob.do('follow club --no-keep')
    check(len(deadlines(bob)) == 3 and all(deadlines(bob).values()), '--no-keep begins 30 days')
    later(lab, bob, 435)
    check(not trashed(bob), 'after which they expire')


def rapid_replacements(lab: Lab, anna: Client, bob: Client) -> None:
    """Large files that follow each other quickly are thinned out, unless they are archived."""
    scan = lab.path('scan.pdf')
    for seed in range(4):
        make_file(scan, 1100000, seed)
        anna.do('upload_file %s club' % scan)
        bob.do('download_file club scan.pdf' + (' --keep' if seed == 0 else ''))
    later(lab, bob, 45)
    check(len(bob.do('trash')) == 3, 'a single file keeps each of its predecessors')
    wait_for(lambda: entries(bob, 'large_archive'), 'the note')
    note, = entries(bob, 'large_archive')
    check(not note['problem'] and '3.1 MiB' in note['message'], 'a note: %s' % note)
    check(shell(bob, 'p2ptui ' + note['command']).stdout.count('scan.pdf') >= 3, 'it lists them')
    shell(bob, 'p2ptui ' + note['message'].split("'")[1])
    check(not bob.do('trash') and not entries(bob, 'large_archive'), 'its advice ends the note')


def own_settings(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(lab, anna)
    get(bob, '--keep')
    restart(bob, '--set', 'download.trash-yields=on', '--set', 'download.trash-days=30')
    bob.do('follow club album --keep')
    arrives(bob, album.change(add=['0.jpg']))
    later(lab, bob, 45)
    check(deadlines(bob) == {'0.jpg': 0}, 'no setting lets a replaced file expire')


def renumbered(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(lab, anna)
    copy = get(bob, '--keep')
    before = tree(copy)
    for n in range(3, 20):
        os.rename('%s/%d.jpg' % (album.path, n), '%s/%d.jpg' % (album.path, n - 1))
    album.change()
    get(bob)
    (name, content), = album.extra(copy).items()
    check(content == before['2.jpg'] and name.startswith('2 (kept ') and not trashed(bob),
          'a photo stays when another is moved onto its name')
    album.change(delete=['0.jpg'])
    get(bob)
    info = bob.do('info club album')
    check((info['kept_files'], info['kept_1'], info['kept_2']) == ('2', '0.jpg', name),
          'info lists the kept files')


def new_disk(lab: Lab, anna: Client, bob: Client) -> None:
    def copied_to(disk: str) -> str:
        for name in tree(copy):  # as by rsync -a, without extended attributes
            os.makedirs(lab.path(disk + '/album'), exist_ok=True)
            shutil.copyfile(copy + '/' + name, lab.path(disk + '/album/' + name))
        return lab.path(disk) + '/'

    album = Album(lab, anna)
    copy = get(bob, '--keep')
    album.change(delete=['0.jpg', '1.jpg'])
    get(bob)
    album.change(add=['1.jpg'])
    get(bob)
    kept, second, third = album.extra(copy), copied_to('second'), copied_to('third')
    check(len(kept) == 2 and album.extra(get(bob, second)) == kept, 'a copied archive keeps them')
    check(not album.extra(get(bob, lab.path('backup') + '/')), 'an empty place gets a mirror')
    album.change(delete=['2.jpg'])
    check('2.jpg' in album.extra(get(bob, second)), 'the archive goes on keeping')
    check(not album.extra(get(bob, lab.path('backup') + '/')), 'and the mirror stays exact')
    shutil.rmtree(copy)
    check(set(album.extra(get(bob, third))) == {*kept, '2.jpg'} and listed(bob)['album']['keep'],
          'so does a disk that replaces the first')


def removed_and_followed(lab: Lab, anna: Client, bob: Client) -> None:
    """The folder outlasts `remove` with its kept files. The others are no deletions of Bob's."""
    album = Album(lab, anna)
    copy = get(bob, '--keep')
    album.change(delete=['0.jpg'])
    get(bob)
    get(bob, lab.path('backup') + '/')  # so the version in the folder's tag stays known
    bob.do('remove club album')
    check(set(tree(copy)) == {'0.jpg'}, 'remove leaves the kept file')
    version = album.change(add=['new.jpg'])
    bob.do('follow club album --keep --into ' + bob.home)
    arrives(bob, version)
    check(set(album.extra(copy)) == {'0.jpg'}, 'follow brings all the others again')


def removed_and_brought_back(lab: Lab, anna: Client, bob: Client) -> None:
    """The advice leads to the rule's folder, where the kept files are."""
    album = Album(lab, anna)
    into = lab.path("Bob's archive")
    copy = os.path.join(into, 'album')
    bob.do('follow club --keep --into ' + shlex.quote(into))
    arrives(bob, album.first)
    arrives(bob, album.change(delete=['0.jpg']))
    bob.do('remove club album')
    reason = wait_for(lambda: bob.do('follows')[0]['reason'], 'the reason')
    advice = re.search(r'\( (get .*) \) brings it back', reason)
    check(advice and shell(bob, 'p2ptui ' + advice[1]).returncode == 0, reason)
    arrives(bob, album.change(delete=['1.jpg']))
    check(set(album.extra(copy)) == {'0.jpg', '1.jpg'}, 'the archive goes on in its place')


def removed_after_its_author(lab: Lab, anna: Client, bob: Client) -> None:
    """`get` reuses the folder that `remove` left, even after the author has left the group."""
    dan, carl = (lab.member(name, 'club', anna) for name in ('dan', 'carl'))
    album = Album(lab, dan)
    copy = get(bob)
    get(carl)
    anna.do('remove_member club dan')
    wait_for(lambda: listed(bob).get('album', {}).get('publisher') in ('bob', 'carl'), 'a holder')
    write(copy, 'own.txt', 99)
    bob.do('remove club album')
    check(get(bob) == copy and set(album.extra(copy)) == {'own.txt'}, 'get uses the folder again')


def disk_with_its_trash(lab: Lab, anna: Client, bob: Client) -> None:
    """The trash is beside the copy if the profile is on another file system."""
    album = Album(lab, anna)
    with tempfile.TemporaryDirectory(dir='/dev/shm') as disks:
        first = tree(get(bob, disks + '/old/ --keep'))['0.jpg']
        album.change(add=['0.jpg'])
        get(bob)
        shutil.copytree(disks + '/old', disks + '/new')
        shutil.rmtree(disks + '/old')
        copy = get(bob, disks + '/new/')
        check(listed(bob)['album']['keep'], 'the new disk has --keep without any kept file')
        later(lab, bob, 400)
        bob.do('restore %s/0.jpg %s' % (copy, lab.path('back/0.jpg')))
        check(tree(lab.path('back')) == {'0.jpg': first}, 'its trash has the replaced photo')


def alarm(name: str, is_problem: bool) -> Callable[[Lab, Client, Client], None]:
    """A part in which the author removes all photos, and adds as many of this name."""
    def part(lab: Lab, anna: Client, bob: Client) -> None:
        album = Album(lab, anna)
        get(bob, '--keep')
        for n in range(20):
            write(album.path, name % n, 99, 3100 if 'random' in name else 9000)
        album.change(delete=['%d.jpg' % n for n in range(20) if name != '%d.jpg'])
        get(bob)
        check(bool(problems(bob)) == is_problem, '%s: %s' % (name, problems(bob)))
        if not is_problem:
            check('removed files stay' in entries(bob, 'files_lost')[0]['message'], 'a note')
            album.change(add=[name % n for n in range(20)])
            get(bob)
            check(entries(bob, 'mass_change'), 'which hides no later overwrite')
    return part


def keep_comes_late(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(lab, anna)
    recent = ['new%d.jpg' % n for n in range(30)]
    for name in recent:
        Path(album.path, name).write_bytes(os.urandom(3000))
    album.change()
    get(bob)
    album.change(delete=recent)
    get(bob)
    get(bob, '--keep')
    message = entries(bob, 'files_lost')[0]['message']
    check('until about' in message, 'what was lost before --keep still has its date: ' + message)


run(lambda: run_parts(keep_comes_late, reused_names, rapid_replacements, own_settings, renumbered,
                      new_disk, removed_and_followed, removed_and_brought_back,
                      removed_after_its_author, disk_with_its_trash,
                      alarm('june%d.jpg', False), alarm('%d.jpg', True),
                      alarm('%d.jpg.locked', True), alarm('random%d.bin', True)))
