# SPDX-License-Identifier: MIT
"""Untidy folders, the disks that they go to, and the comparison of a copy with what the
programs reported about it."""
import contextlib
import os
import re
import stat
import subprocess
import sys
from typing import Iterator, Sequence

from abilities import works
from clientlib import Lab, check, sha256

DATE = 1300000000
UNTIDY = [
    'plain.txt', 'PLAIN.txt', 'Plain/x', 'plain/x', '10:15.wav', 'what?.txt', 'Doe\\, Jo.vcf',
    'Greatest Hits Vol./1.mp3', 'notes ', '...', 'line\nbreak', '-rf', 'con', 'a%20b', '50%',
    '\u0646\u0627\u0645\u0647\u200c\u0647\u0627.pdf', '\U0001f468\u200d\U0001f469.jpg',
    '\u200f\u05de\u05e1\u05de\u05da.docx', 'photo\u202egpj.exe', 'Caf\u00e9', 'Cafe\u0301',
    os.fsdecode(b'Gr\xfc\xdfe/Gr\xfc\xdfe.txt'), '\u8a9e' * 82 + '.7z', 'x' * 255,
    'back\\slash', 'back%5Cslash', '.hidden/file']
LITTER = ['.DS_Store', 'Plain/Thumbs.db', 'Icon\r', '~$report.docx']


def make_untidy(top: str) -> str:
    """Every kind of name, with links, litter, an ignored file and a pipe."""
    for number, name in enumerate(UNTIDY + LITTER + ['build/a.o']):
        path = os.path.join(top, name)
        os.makedirs(os.path.dirname(path), exist_ok=True)
        with open(path, 'w') as f:
            f.write('%d\n' % number * (1, 40000, 3)[number % 3])
        os.utime(path, (DATE, DATE + 86400 * number))
    with open(top + '/.p2pignore', 'w') as f:
        f.write('build/\n')
    os.mkdir(top + '/empty.')
    os.symlink('Greatest Hits Vol./1.mp3', top + '/latest')
    os.symlink('/etc/hostname', top + '/outside')
    os.mkfifo(top + '/pipe')
    return top


def reported(path: str) -> str:
    """A path as answers spell it."""
    return re.sub('[\0-\x1f\udc80-\udcff]', lambda m: '%%%02X' % (ord(m[0]) & 0xff), path)


def describe(top: str, path: str, step: int) -> object:
    status = os.lstat(path)
    if stat.S_ISLNK(status.st_mode):
        target = os.path.join(os.path.dirname(path), os.readlink(path))
        return 'link', reported(os.path.relpath(target, top))
    if stat.S_ISREG(status.st_mode):
        return sha256(path), int(status.st_mtime) // step
    return 'directory' if stat.S_ISDIR(status.st_mode) else 'special'


def entries(top: str, step: int = 1) -> dict:
    """Path -> content and date in steps of seconds, or a link's target, or a kind."""
    return {reported(os.path.relpath(path, top)): describe(top, path, step)
            for directory, folders, files in os.walk(top)
            for path in (os.path.join(directory, name) for name in folders + files)}


def compare(source: str, row: dict, what: str, left_out: Sequence[dict] = (),
            step: int = 1) -> None:
    """The source, changed exactly as the answers say, is what lies on the disk."""
    renamed = {one['path']: one['saved_as'] for one in row['renamed']}
    absent = {one['path'] for one in left_out} | set(row['skipped_links'])

    def local(path: str) -> str:
        parent, name = os.path.split(path)
        return renamed.get(path) or (local(parent) + '/' + name if parent else name)

    def is_absent(path: str) -> bool:
        return path in absent or ('/' in path and is_absent(os.path.dirname(path)))

    before = entries(source, step)
    kept = {path: ('link', local(content[1])) if content[0] == 'link' else content
            for path, content in before.items() if not is_absent(path)}
    expected = {local(path): content for path, content in kept.items()}
    found = entries(row['path'], step)
    check(found == expected and len(found) == len(kept) and absent <= set(before)
          and all(path in before or any(content == ('link', path) for content in before.values())
                  for path in renamed) and row['renamed_count'] == len(renamed),
          '%s: %d entries, %d renamed and %d left out, as reported %s'
          % (what, len(found), len(renamed), len(absent),
             sorted(found.items() ^ expected.items(), key=str)[:10] or ''))


def mount(kind: str, place: str, size: int) -> bool:
    image = place + '.img'
    with open(image, 'wb') as f:
        f.truncate(size)
    if kind == 'ramfs':
        return works('mount', '-t', 'ramfs', 'none', place)
    if kind == 'ext4':
        return works('mkfs.ext4', '-q', image) and works('mount', '-o', 'loop', image, place)
    if kind == 'ntfs':
        return (works('mkntfs', '-FfQ', image)
                and works('ntfs-3g', '-o', 'windows_names', image, place))
    if not works('mkfs.exfat', '-c', '4K', image) or not works('losetup', '-f'):
        return False
    device = subprocess.check_output(['losetup', '-f', '--show', image], text=True).strip()
    is_mounted = works('mount.exfat-fuse', device, place)
    works('losetup', '-d', device)
    return is_mounted


@contextlib.contextmanager
def disk(lab: Lab, kind: str, size: int = 50 << 20) -> Iterator[str]:
    """An empty disk. Where it cannot be had, the rest of the test is skipped."""
    place = lab.path(kind)
    os.mkdir(place)
    if not mount(kind, place, size):
        print('mounting %s needs privileges and its tools' % kind)
        sys.exit(77)
    try:
        yield place
    finally:
        works('umount', '-l', place)
