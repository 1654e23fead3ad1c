# SPDX-License-Identifier: MIT
"""Disks that come and go, in a mount namespace of the test's own."""
import contextlib
import functools
import os
import subprocess
import sys
import tempfile
from typing import Callable, Iterator

from clientlib import Client, Lab, Staging, make_file, sha256, skip_part, wait_for
from folderlib import works


def try_namespace() -> bool:
    """Runs the test anew in one; False where that is not allowed."""
    if 'P2P_OWN_MOUNTS' not in os.environ and works('unshare', '--mount', 'true'):
        os.environ['P2P_OWN_MOUNTS'] = '1'
        os.execvp('unshare', ['unshare', '--mount', sys.executable, '-u'] + sys.argv)
    return 'P2P_OWN_MOUNTS' in os.environ


def enter_namespace() -> None:
    """For a test that mounts throughout; it is skipped without a namespace."""
    if not try_namespace():
        print('this user may not mount disks')
        sys.exit(77)


def may_mount(part: str) -> bool:
    """After try_namespace(). Without one, this part of the test counts as skipped."""
    if 'P2P_OWN_MOUNTS' not in os.environ:
        skip_part(part + ': this user may not mount disks')
    return 'P2P_OWN_MOUNTS' in os.environ


def mounts(part: Callable[..., None]) -> Callable[..., None]:
    """Decorates a part of a test that needs the namespace."""
    @functools.wraps(part)
    def guarded(*arguments: object) -> None:
        if may_mount(part.__name__):
            part(*arguments)
    return guarded


def drop_other_tests_mounts() -> None:
    """Only in a mount namespace of the test's own. Deleting a mount point unmounts it in every
    namespace, and at each unmount an engine examines a file of each directory."""
    temporary = os.path.realpath(tempfile.gettempdir()) + '/'
    with open('/proc/self/mounts') as f:
        points = [line.split()[1] for line in f]
    for point in reversed(points):
        if point.startswith((temporary, '/run/netns/')) and not os.getcwd().startswith(point):
            subprocess.run(['umount', '-lnc', point], stderr=subprocess.DEVNULL)


class Disk:
    """A directory for a bind mount, or an image of ext4 or exFAT."""

    def __init__(self, lab: Lab, kind: str, name: str) -> None:
        self.kind = kind
        self.source = lab.path(name + '.disk')
        self.point = ''
        if kind == 'bind':
            os.mkdir(self.source)
            return
        with open(self.source, 'wb') as f:
            f.truncate(32 << 20)
        if not works('mkfs.' + kind, self.source) or not works('losetup', '-f'):
            print('no %s can be made here' % kind)
            sys.exit(77)

    def plug(self, point: str) -> None:
        os.makedirs(point, exist_ok=True)
        if self.kind == 'exfat':
            device = subprocess.check_output(['losetup', '-f', '--show', self.source], text=True)
            is_mounted = works('mount.exfat-fuse', device.strip(), point)
            works('losetup', '-d', device.strip())
        else:
            option = 'bind' if self.kind == 'bind' else 'loop'
            is_mounted = works('mount', '-o', option, self.source, point)
        if not is_mounted:
            print('no %s can be mounted here' % self.kind)
            sys.exit(77)
        self.point = point

    def unplug(self) -> None:
        if self.point:
            subprocess.run(['umount', '-l', self.point], check=True)
        self.point = ''
        if self.kind != 'bind':  # two mounts of one image would ruin it
            wait_for(lambda: not subprocess.check_output(['losetup', '-j', self.source]),
                     'the last file on the disk to be closed')


@contextlib.contextmanager
def plugged(lab: Lab, kind: str, point: str, name: str = '') -> Iterator[Disk]:
    disk = Disk(lab, kind, name or os.path.basename(point))
    disk.plug(point)
    try:
        yield disk
    finally:
        if disk.point:
            works('umount', '-l', disk.point)


def fill(top: str, sizes: dict) -> str:
    for name, size in sizes.items():
        os.makedirs(os.path.dirname(os.path.join(top, name)), exist_ok=True)
        make_file(os.path.join(top, name), size, top + name)
    return top


def tree(top: str) -> dict:
    paths = [os.path.join(folder, name) for folder, _, names in os.walk(top) for name in names]
    try:
        return {os.path.relpath(path, top): sha256(path) for path in paths}
    except (FileNotFoundError, NotADirectoryError, IsADirectoryError) as error:
        if os.path.islink(error.filename):
            raise
        return tree(top)  # a running download has renamed the file


def listed(client: Client) -> dict:
    return {row['name']: row for row in client.do('list_files club')}


def wait_tracker(*clients: Client) -> None:
    """After its restart. Until then members stand in for it, and their lists come late."""
    for one in clients:
        wait_for(lambda: one.ask('list_files club --fresh')['ok'], 'the tracker')


def wait_stalled(client: Client, version: str, top: str) -> None:
    """Its only row is an update that nobody gives. A mere order has a row too, but no staging."""
    wait_for(lambda: os.path.exists(Staging(top)) and [(version, 'no_holder')] == [
        (row['hash'], row['cause']) for row in client.do('show_downloads')], 'the update')


def wait_away(client: Client, name: str) -> dict:
    wait_for(lambda: client.transfer(name).get('cause') == 'away', name + ' to be away')
    return client.transfer(name)


def wait_sharing(client: Client, name: str) -> None:
    wait_for(lambda: client.transfer(name)['state'] == 'sharing', name + ' to be shared')


def bytes_read(client: Client) -> int:
    """Also through the cache. After clientlib.allow_inspection()."""
    with open('/proc/%d/io' % client.process.pid) as f:
        return int(f.readline().split()[1])
