#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""While a network disk with backups gives no answer, the commands for other copies do. The disk
is a stopped bindfs; that needs the right to mount."""
import contextlib
import os
import shutil
import signal
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor

from clientlib import Client, Lab, check, make_file, run, wait_for
from placelib import enter_namespace, tree
from statuslib import entries, shell, write


@contextlib.contextmanager
def mounted(lab: Lab, point: str):
    """Gives the server's process."""
    if shutil.which('bindfs') is None or not os.path.exists('/dev/fuse'):
        print('this needs bindfs and /dev/fuse')
        sys.exit(77)
    os.mkdir(lab.path('exported'))
    os.makedirs(point)
    server = subprocess.Popen(['bindfs', '-f', '--no-allow-other', lab.path('exported'), point])
    try:
        wait_for(lambda: os.path.ismount(point) or server.poll() is not None, 'the mount')
        if server.returncode is not None:
            print('this user may not mount with FUSE')
            sys.exit(77)
        yield server
    finally:
        server.terminate()
        server.wait()


@contextlib.contextmanager
def silent(server: subprocess.Popen):
    server.send_signal(signal.SIGSTOP)
    os.waitpid(server.pid, os.WUNTRACED)
    try:
        yield
    finally:
        server.send_signal(signal.SIGCONT)


def use_main_copy(lab: Lab, anna: Client, bob: Client) -> None:
    album, copy = lab.path('album'), bob.home + '/album'
    before, version = tree(album), bob.do('list_files club')[0]['hash']
    anna.do('upload_file %s club' % write(album, range(1), 3))
    bob.do('download_file club album %s/' % bob.home)
    check(tree(copy) == tree(album), 'the main copy is updated')
    bob.do('revert club album %s --local' % version)
    check(tree(copy) == before, 'it is reverted')
    os.unlink(copy + '/2.jpg')
    bob.do('download_file club album')
    check(tree(copy) == tree(album), 'a file that the backup has comes from a member')
    bob.do('remove ' + copy)
    bob.do('undo')
    check(tree(copy) == tree(album), 'it is removed by its path, and brought back')
    trash = bob.ask('trash')
    check(any(row['path'].startswith(copy) for row in trash['result'])
          and 'silent_disk' in trash['warnings'], 'its trash is listed, with a warning')
    versions = bob.ask('versions club album')
    check(len(versions['result']) == 3 and 'silent_disk' in versions['warnings'],
          'so are its versions')
    bob.do('upload_file %s club' % write(lab.path('own'), range(2), 9))
    for seed in 30, 31:
        anna.do('upload_file %s club' % write(lab.path('mnt', 'beside'), range(2), seed))


def hidden_download(lab: Lab, anna: Client, bob: Client, nas: str,
                    server: subprocess.Popen) -> None:
    """It lies in a shared folder, but is known by a path through the disk."""
    os.symlink(lab.path('own'), nas + '/link')
    anna.do('upload_file %s club' % make_file(lab.path('letter'), 100))
    bob.do('download_file club letter %s/link/' % nas)
    with ThreadPoolExecutor(1) as pool, silent(server):
        sharing = pool.submit(shell, bob, 'p2ptui upload_file %s club' % lab.path('own'))
        bob.do('trash')  # ends when the disk is given up
    check(sharing.result().returncode == 0 and 'letter' not in str(anna.do('contents club own')),
          'a download is not published with the folder that it lies in')


def stuck_job(lab: Lab, anna: Client, bob: Client, nas: str, server: subprocess.Popen) -> None:
    """The disk stops under a shared folder of bob and a followed folder of cleo."""
    cleo = lab.member('cleo', 'club', anna)
    cleo.do('get club album %s/cleo/' % nas)
    cleo.do('follow club album')
    bob.do('upload_file %s club' % write(nas + '/archive', range(2), 20))
    with silent(server):
        anna.do('upload_file %s club' % write(lab.path('album'), range(1), 21))
        note, = wait_for(lambda: entries(cleo, 'slow_disk'), 'the note', 120)
        check(not note['problem'], 'a job that is stuck is a note')
        bob.do('upload_file %s club' % write(lab.path('trip'), range(2), 22))
        cleo.do('quit')
        cleo.stop()


def main() -> None:
    enter_namespace()
    with Lab() as lab, mounted(lab, lab.path('mnt', 'nas')) as server:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        album, nas = lab.path('album'), lab.path('nas')
        os.symlink(lab.path('mnt', 'nas'), nas)
        for seed in 1, 2:
            anna.do('upload_file %s club' % write(album, range(3), seed))
            for place in bob.home, nas:
                bob.do('download_file club album %s/' % place)
        bob.stop()
        with ThreadPoolExecutor(1) as pool, silent(server):
            alone = shell(bob, 'p2ptui verify club album')
            check(alone.returncode == 0, 'a command that runs alone ends: ' + alone.stderr)
            bob.start()
            use_main_copy(lab, anna, bob)
            backup = pool.submit(shell, bob, 'p2ptui -c "get club album %s"' % nas)
            given_up = shell(bob, 'p2ptui --timeout 1 -c "get club own %s"' % nas)
            bob.do('verify club album')
            check(given_up.returncode != 0 and not backup.done(),
                  'commands for that disk wait, and hold up no other')
        check(backup.result().returncode == 0 and tree(nas + '/album') == tree(album),
              'the backup is updated when its disk answers: ' + backup.result().stderr)
        hidden_download(lab, anna, bob, nas, server)
        stuck_job(lab, anna, bob, nas, server)


run(main)
