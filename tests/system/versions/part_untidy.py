#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""People save files into a staging, and delete from it: nothing is lost, nothing stalls."""
import os
import re
import shutil
import subprocess
import time

from clientlib import (Client, Lab, Staging, check, make_file, restart_without_privileges, run,
                       sha256, skip_part, wait_for)
from updates import Folder, tree

OUR_NANOSECONDS = 0, 271828100  # of a date, and the sign of guard.c


def trashed(bob: Client, f: Folder) -> dict[str, str]:
    return {row['path'].partition('.part/')[2]: sha256(row['place']) for row in bob.do('trash')
            if row['path'].startswith(f.copy + '.')}


def begin(f: Folder, *own: str) -> dict[str, str]:
    """A paused update, with files of the user in its staging."""
    f.begin_slowly()
    f.bob.do('pause ' + f.name)
    f.bob.do('limit down off')
    return {path: sha256(make_file(Staging(f.copy, '/' + path), 100, path)) for path in own}


def finish(f: Folder, mine: dict[str, str]) -> None:
    f.update()
    check(f.is_current(), 'the update ends: ' + f.name)
    found = trashed(f.bob, f)
    check(found.items() >= mine.items(), 'own files are in the trash: %s' % found)
    check(all(os.stat(row['place']).st_mtime_ns % 10**9 not in OUR_NANOSECONDS
              for row in f.bob.do('trash') if row['path'].startswith(f.copy + '.')),
          'of ours only those that the kill left without their time')
    wait_for(lambda: re.search(re.escape(f.copy) + r'\.\w{8}\.part that', f.bob.log()),
             'the notice')


def same_version(lab: Lab, anna: Client, bob: Client) -> None:
    """b is a name of the item, but not of the update."""
    f = Folder(lab, anna, bob, 'same')
    mine = begin(f, '.DS_Store', 'b')
    os.mkdir(Staging(f.copy, '/New Folder'))
    finish(f, mine)


def names_of_the_update(lab: Lab, anna: Client, bob: Client) -> None:
    f = Folder(lab, anna, bob, 'named')
    mine = begin(f, 'a')
    came = max(tree(Staging(f.copy)))
    mine[came] = sha256(make_file(Staging(f.copy, '/' + came), 16000, 'the same size'))
    finish(f, mine)


def replaced(lab: Lab, anna: Client, bob: Client) -> None:
    f = Folder(lab, anna, bob, 'replaced')
    f.begin_slowly()
    bob.kill()
    staging = str(Staging(f.copy))
    shutil.rmtree(staging)
    os.mkdir(staging)
    mine = {name: sha256(make_file(staging + '/' + name, 100)) for name in ('a', 'notes')}
    bob.start()
    bob.do('limit down off')
    finish(f, mine)


def removed(lab: Lab, anna: Client, bob: Client) -> None:
    f = Folder(lab, anna, bob, 'removed')
    names = [name for name in tree(f.copy) if '/' not in name]
    mine = begin(f, 'stranger', *names)
    bob.do('remove club removed')
    check(len(names) > 1 and trashed(bob, f).items() >= mine.items(),
          'remove puts own files into the trash, whether or not the update needs their names')


def second_profile(lab: Lab, anna: Client, bob: Client) -> None:
    carl = lab.member('carl', 'club', anna)
    source, copy = make_file(lab.path('both'), 1 << 20), lab.path('got', 'both')
    anna.do('upload_file %s club' % source)
    bob.do('limit down 16K')
    bob.send('download_file club both ' + copy)
    wait_for(lambda: os.path.exists(Staging(copy)) and os.stat(Staging(copy)).st_blocks, 'a block')
    check('another p2ptui' in carl.refused('download_file club both ' + copy, 'busy'), 'it waits')
    bob.kill()
    carl.do('download_file club both ' + copy)
    check(sha256(copy) == sha256(source) and not os.path.exists(Staging(copy)), 'or takes over')
    bob.start()
    bob.do('limit down off')


def plain_part(lab: Lab, anna: Client, bob: Client) -> None:
    """cp -a copies the mark too."""
    f = Folder(lab, anna, bob, 'plain', '--only sub')
    subprocess.run(['cp', '-a', f.copy, f.copy + '.part'], check=True)
    make_file(f.copy + '.part/a', 100)
    mine = tree(f.copy + '.part')
    f.update('--only a')
    f.write('a', 'sub/c')
    f.share()
    f.update()
    f.update()
    check(f.is_current(), 'a NAME.part is in the way of nothing')
    bob.do('remove club plain')
    check(tree(f.copy + '.part') == mine, 'and nothing changes it')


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
    for path in tree(Staging(f.copy)):
        os.remove(Staging(f.copy, '/' + path))
    f.update()
    check(f.is_current(), 'an update downloads them again')

    bob.do('remove club thinned')
    bob.do('limit down 32K')
    f.copy = lab.path('first', 'thinned')
    bob.send('download_file club thinned %s/' % lab.path('first'))
    wait_for(lambda: len(tree(Staging(f.copy))) >= 4, 'the first files')
    for path in tree(Staging(f.copy)):
        os.remove(Staging(f.copy, '/' + path))
    check(bob.answer()['ok'] and f.is_current(), 'and so does a download that runs')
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
    stop_half_way(bob, 'holes', Staging(f.copy, '/big'))
    os.remove(Staging(f.copy, '/big'))
    f.update()
    check(f.is_current(), 'zeros do not pass for the pieces of a deleted file')


def same_size_on_fuse(lab: Lab, anna: Client, bob: Client) -> None:
    """Such a disk keeps no sign of our writes."""
    disk = lab.path('fuse')
    os.mkdir(disk)
    if shutil.which('bindfs') is None or subprocess.call(['bindfs', disk, disk]) != 0:
        skip_part('this needs bindfs, and root or access to /dev/fuse')
        return
    try:
        anna.do('upload_file %s club' % make_file(lab.path('image'), 6 << 20))
        stop_half_way(bob, 'image %s/' % disk, Staging(disk + '/image'))
        bob.kill()
        mine = sha256(make_file(Staging(disk + '/image'), 6 << 20, 'mine'))
        os.utime(Staging(disk + '/image'), (time.time() + 60,) * 2)  # a minute later
        bob.start()
        bob.do('download_file club image')
        check(sha256(disk + '/image') == sha256(lab.path('image')), 'no edit passes as verified')
        check(mine in [sha256(row['place']) for row in bob.do('trash')], 'and it is in the trash')
        bob.do('forget image')
    finally:
        subprocess.call(['umount', '-l', disk])


def renamed_too_early(lab: Lab, anna: Client, bob: Client) -> None:
    source, copy = make_file(lab.path('film'), 6 << 20), lab.path('got', 'film')
    anna.do('upload_file %s club' % source)
    stop_half_way(bob, 'film ' + copy, Staging(copy))
    bob.stop()
    staging = str(Staging(copy))
    os.rename(staging, copy)
    bob.start()
    bob.refused('download_file club film ' + copy, 'exists')
    os.rename(copy, staging)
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
    os.mkdir(Staging(f.copy, '/ro'))
    stays = sha256(make_file(Staging(f.copy, '/ro/x'), 100))
    os.chmod(Staging(f.copy, '/ro'), 0o555)
    f.write('b')
    f.share()
    f.update()
    os.chmod(Staging(f.copy, '/ro'), 0o755)
    check(tree(f.copy) == tree(f.source) and tree(Staging(f.copy)) == {'ro/x': stays} and
          trashed(bob, f).items() >= mine.items(), 'what cannot be moved stays, and stops nothing')


def main() -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        for part in (same_version, names_of_the_update, replaced, removed, second_profile,
                     plain_part, newer_version, nothing_to_download, files_deleted,
                     deleted_after_a_restart, same_size_on_fuse, renamed_too_early, read_only):
            part(lab, anna, bob)


run(main)
