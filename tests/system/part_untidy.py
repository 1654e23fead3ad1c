#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""People save files into our NAME.part, and delete from it: nothing is lost, nothing stalls."""
import os
import shutil

from clientlib import (Client, Lab, check, make_file, restart_without_privileges, run, sha256,
                       wait_for)
from updates import Folder, tree

OUR_NANOSECONDS = 0, 271828100  # of a date, and the sign of guard.c


def trashed(bob: Client, f: Folder) -> dict[str, str]:
    top = f.copy + '.part/'
    return {row['path'][len(top):]: sha256(row['place']) for row in bob.do('trash')
            if row['path'].startswith(top)}


def begin(f: Folder, *own: str) -> dict[str, str]:
    """A paused update, with files of the user in its NAME.part."""
    f.begin_slowly()
    f.bob.do('pause ' + f.name)
    f.bob.do('limit down off')
    return {path: sha256(make_file(f.copy + '.part/' + path, 100, path)) for path in own}


def finish(f: Folder, mine: dict[str, str]) -> None:
    f.update()
    check(f.is_current(), 'the update ends: ' + f.name)
    found = trashed(f.bob, f)
    check(found.items() >= mine.items(), 'own files are in the trash: %s' % found)
    check(all(os.stat(row['place']).st_mtime_ns % 10**9 not in OUR_NANOSECONDS
              for row in f.bob.do('trash') if row['path'].startswith(f.copy + '.part/')),
          'of ours only those that the kill left without their time')
    wait_for(lambda: f.copy + '.part that' in f.bob.log(), 'the notice')


def same_version(lab: Lab, anna: Client, bob: Client) -> None:
    """b is a name of the item, but not of the update."""
    f = Folder(lab, anna, bob, 'same')
    mine = begin(f, '.DS_Store', 'b')
    os.mkdir(f.copy + '.part/New Folder')
    finish(f, mine)


def newer_version(lab: Lab, anna: Client, bob: Client) -> None:
    f = Folder(lab, anna, bob, 'newer')
    mine = begin(f, 'new/thesis', 'b', 'notes')
    shutil.rmtree(f.source + '/new')
    f.write('notes')
    f.share()
    finish(f, mine)


def nothing_to_download(lab: Lab, anna: Client, bob: Client) -> None:
    f = Folder(lab, anna, bob, 'reverted')
    mine = begin(f, 'new/thesis')
    shutil.rmtree(f.source + '/new')
    shutil.copy(f.copy + '/a', f.source + '/a')
    f.share()
    finish(f, mine)


def files_deleted(lab: Lab, anna: Client, bob: Client) -> None:
    f = Folder(lab, anna, bob, 'thinned')
    begin(f)
    for path in tree(f.copy + '.part'):
        os.remove(f.copy + '.part/' + path)
    f.update()
    check(f.is_current(), 'an update downloads them again')

    bob.do('forget club thinned')
    bob.do('limit down 32K')
    f.copy = lab.path('first', 'thinned')
    bob.send('download_file club thinned %s/' % lab.path('first'))
    wait_for(lambda: len(tree(f.copy + '.part')) >= 4, 'the first files')
    for path in tree(f.copy + '.part'):
        os.remove(f.copy + '.part/' + path)
    check(bob.answer(120)['ok'] and f.is_current(), 'and so does a download that runs')
    bob.do('limit down off')


def stop_half_way(bob: Client, words: str, path: str) -> None:
    """After a restart only the journal knows of the pieces in `path`."""
    bob.do('limit down 512K')
    bob.send('download_file club ' + words)
    wait_for(lambda: os.path.exists(path) and os.stat(path).st_blocks * 512 > 600000, 'pieces')
    bob.process.terminate()
    bob.process.wait()
    bob.start()
    bob.do('pause ' + words.split()[0])
    bob.do('limit down off')


def deleted_after_a_restart(lab: Lab, anna: Client, bob: Client) -> None:
    f = Folder(lab, anna, bob, 'holes')
    f.write('big', size=6 << 20)
    f.share()
    stop_half_way(bob, 'holes', f.copy + '.part/big')
    os.remove(f.copy + '.part/big')
    f.update()
    check(f.is_current(), 'zeros do not pass for the pieces of a deleted file')


def renamed_too_early(lab: Lab, anna: Client, bob: Client) -> None:
    source, copy = make_file(lab.path('film'), 6 << 20), lab.path('got', 'film')
    anna.do('upload_file %s club' % source)
    stop_half_way(bob, 'film ' + copy, copy + '.part')
    bob.stop()
    os.rename(copy + '.part', copy)
    bob.start()
    bob.refused('download_file club film ' + copy, 'exists')
    os.rename(copy, copy + '.part')
    bob.do('download_file club film ' + copy)
    check(sha256(copy) == sha256(source), 'half a file is not taken as finished by its name')


def read_only(lab: Lab, anna: Client, bob: Client) -> None:
    if not restart_without_privileges(bob):
        return
    f = Folder(lab, anna, bob, 'halfway')
    os.chmod(f.copy + '/sub', 0o555)
    f.write('a', 'sub/c', 'z')
    f.share()
    check('denied' in bob.ask('download_file club halfway')['error']['message'], 'the cause')
    os.chmod(f.copy + '/sub', 0o755)
    f.update()
    check(f.is_current(), 'an update that failed between its renames goes on')

    f = Folder(lab, anna, bob, 'locked')
    mine = begin(f, 'thesis')
    os.mkdir(f.copy + '.part/ro')
    stays = sha256(make_file(f.copy + '.part/ro/x', 100))
    os.chmod(f.copy + '.part/ro', 0o555)
    f.write('b')
    f.share()
    f.update()
    os.chmod(f.copy + '.part/ro', 0o755)
    check(tree(f.copy) == tree(f.source) and tree(f.copy + '.part') == {'ro/x': stays} and
          trashed(bob, f).items() >= mine.items(), 'what cannot be moved stays, and stops nothing')


def main() -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        for part in (same_version, newer_version, nothing_to_download, files_deleted,
                     deleted_after_a_restart, renamed_too_early, read_only):
            part(lab, anna, bob)


run(main)
