# SPDX-License-Identifier: MIT
"""An ext4 file system on a model of a hard disk (spinning_disk.c), which counts its work."""
import contextlib
import ctypes
import os
import subprocess
import tempfile
from typing import Callable, Iterator

from clientlib import BUILD, wait_for

CLONE_NEWNS = 0x20000


def enter_own_mounts() -> bool:
    """Mounts then end with this program. False if there can be no such disk here."""
    has_devices = all(os.access(name, os.W_OK) for name in ('/dev/fuse', '/dev/loop-control'))
    if not has_devices or ctypes.CDLL(None).unshare(CLONE_NEWNS) != 0:
        print('left out: a model of a hard disk needs root, FUSE and a loop device')
        return False
    subprocess.check_call(['mount', '--make-rprivate', '/'])
    return True


class Disk:
    def __init__(self, directory: str) -> None:
        self.top = directory + '/mounted'
        self.counts = directory + '/counts'

    def read_counts(self) -> list[int]:
        subprocess.check_call(['sync', '-f', self.top])
        with open(self.counts) as f:
            return [int(word) for word in f.read().split()]

    def drop_cached(self) -> None:
        for directory, _, names in os.walk(self.top):
            for name in names:
                with open(os.path.join(directory, name), 'rb') as f:
                    os.posix_fadvise(f.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)

    def measure(self, work: Callable[[], object]) -> tuple[int, int]:
        """The disk's milliseconds and seeks for `work`, with no file in the cache."""
        before = self.read_counts()
        self.drop_cached()
        work()
        after = self.read_counts()
        return after[0] - before[0], after[1] - before[1]


@contextlib.contextmanager
def make_disk(size: int) -> Iterator[Disk]:
    with tempfile.TemporaryDirectory(prefix='p2p-bench.') as directory:
        disk, image, drive = Disk(directory), directory + '/image', directory + '/drive'
        os.mkdir(drive)
        os.mkdir(disk.top)
        with open(image, 'wb') as f:
            f.truncate(size)
        subprocess.check_call(
            ['mkfs.ext4', '-q', '-T', 'default', '-E', 'lazy_itable_init=0,lazy_journal_init=0',
             image])
        with subprocess.Popen([BUILD + '/tests/bench/spinning_disk', drive, image, disk.counts]):
            try:
                wait_for(lambda: os.path.exists(drive + '/disk'), 'the disk')
                subprocess.check_call(['mount', '-o', 'loop,noatime', drive + '/disk', disk.top])
                yield disk
            finally:
                subprocess.call(['umount', '--lazy', disk.top, drive])
