# SPDX-License-Identifier: MIT
"""Actors that change originals and downloads while the engines use them."""
import contextlib
import errno
import glob
import os
import random
import shutil
import time
from pathlib import Path
from typing import Callable, Iterator

from sandbox import HOMES
from verdict import count, log
from world import NAMES, OUTSIDE_FILE, World, table_text, write_file

# An engine or an earlier edit has changed the path, or the disk is full.
EXPECTED_ERRORS = {errno.ENOENT, errno.EEXIST, errno.ENOTDIR, errno.EISDIR, errno.ENOTEMPTY,
                   errno.EINVAL, errno.ELOOP, errno.EACCES, errno.ENOSPC}
IGNORE_FILES = [b'', b'', b'*.csv\n', b'x/y/\n', b'x/\n!x/a.jpg\n', b'*\n!*/\n!*.jpg\n',
                b'\xff\xfe*\0', b'!.env\n']
SERVED_DIRECTORIES = ['a', 'a/b', 'a/b/c', 'a/d', 'b', 'b/a', 'x', 'x/y', 'c--d', 'é']


@contextlib.contextmanager
def attempt(what: str) -> Iterator[None]:
    log('edit: ' + what)
    try:
        yield
    except OSError as error:
        if error.errno not in EXPECTED_ERRORS:
            raise
        log('edit: ' + str(error))
    else:
        count('edits')


class Edit:
    """One change to `item`, which is a file or a folder."""

    def __init__(self, dice: random.Random, item: Path, is_original: bool) -> None:
        self.dice = dice
        self.item = item
        self.is_original = is_original
        self.files = sorted(Path(directory, name) for directory, _, names in os.walk(item)
                            for name in names) or [item]
        self.file = dice.choice(self.files)
        self.new_path = item / dice.choice(NAMES)

    def insert(self) -> None:
        """Shifts the rest of a large file, in place or as an editor saves."""
        some = self.dice.sample(self.files, min(6, len(self.files)))
        file = max(some, key=lambda path: path.lstat().st_size)
        data = bytearray(file.read_bytes())
        for _ in range(self.dice.choice([1, 3, 9])):
            at = self.dice.randrange(len(data) + 1)
            data[at:at + self.dice.choice([0, 77, 30000])] = table_text(
                self.dice, self.dice.choice([50, 3000, 40000]))
        saved = self.dice.choice([file, file.with_name(file.name + '~')])
        saved.write_bytes(data)
        saved.rename(file)

    def create(self) -> None:
        size = self.dice.choice([0, 900, 16384, 70000, 400000])
        is_text = self.dice.random() < 0.5
        write_file(self.new_path,
                   table_text(self.dice, size) if is_text else self.dice.randbytes(size))

    def overwrite(self) -> None:
        with self.file.open('r+b') as file:
            file.seek(self.dice.randrange(self.file.stat().st_size + 1))
            file.write(self.dice.randbytes(30))

    def truncate(self) -> None:
        os.truncate(self.file, self.file.stat().st_size * 9 // 10)

    def delete(self) -> None:
        if self.file != self.item and self.file.name != 'big.csv':
            self.file.unlink()

    def rename(self) -> None:
        self.new_path.parent.mkdir(parents=True, exist_ok=True)
        self.file.rename(self.new_path)

    def rename_directory(self) -> None:
        os.rename(self.item / self.dice.choice('xyzq'),
                  self.item / self.dice.choice(['x', 'y', 'q', 'x/y', '.h']))

    def copy(self) -> None:
        self.new_path.write_bytes(self.file.read_bytes())

    def symlink(self) -> None:
        self.new_path.symlink_to(self.dice.choice(['a.jpg', '../x', 'x', OUTSIDE_FILE]))

    def change_ignore_file(self) -> None:
        path = self.item / self.dice.choice(['', '', 'x']) / '.p2pignore'
        if self.dice.random() < 0.25:
            path.unlink()
        else:
            write_file(path, self.dice.choice(IGNORE_FILES))

    def move_away_briefly(self) -> None:
        away = self.item.rename(str(self.item) + '2')
        time.sleep(self.dice.choice([0.1, 1, 4]))
        away.rename(self.item)

    def deny_access_briefly(self) -> None:
        path = self.file if self.file == self.item else self.dice.choice(
            [self.file, self.file.parent])
        if path.is_symlink():
            return
        opened = os.open(path, os.O_RDONLY)  # an engine may move it meanwhile
        try:
            mode = os.stat(opened).st_mode
            os.chmod(opened, self.dice.choice([0, 0o500]))
            time.sleep(self.dice.choice([1, 3]))
            os.chmod(opened, mode)
        finally:
            os.close(opened)

    def delete_download(self) -> None:
        if self.is_original:
            return
        if self.item.is_symlink() or not self.item.is_dir():
            self.item.unlink()
        else:
            shutil.rmtree(self.item, ignore_errors=True)


CHANGES: list[Callable[[Edit], None]] = (
    [Edit.insert] * 5 + [Edit.create] * 4 + [Edit.delete, Edit.rename] * 2
    + [Edit.overwrite, Edit.truncate, Edit.rename_directory, Edit.copy, Edit.symlink,
       Edit.change_ignore_file, Edit.move_away_briefly, Edit.deny_access_briefly,
       Edit.delete_download])


def edit_item(world: World, dice: random.Random) -> None:
    world.pause(dice, 0.1, 0.3, 1, 3)
    ann, bob = Path(world.ann.home), Path(world.bob.home)
    originals = ([ann / 'photos'] * 5 + [ann / 'srv'] * 3
                 + [bob / 'docs', ann / 'log.csv', ann / 'film.bin'])
    downloads = [Path(path) for name in ('dl', 'job', 'stick')
                 for path in sorted(glob.glob('%s/*/%s/*' % (HOMES, name)))]
    change = dice.choice(CHANGES)
    item = dice.choice(downloads if dice.random() < 0.2 and downloads else originals)
    edit = Edit(dice, item, item in originals)
    with attempt('%s: %s, %s' % (change.__name__, edit.file, edit.new_path)):
        change(edit)


def rearrange_served_tree(world: World, dice: random.Random) -> None:
    """Served directories come, go, shrink and move under a TUI's cursor."""
    world.pause(dice, 0.3, 1, 2)
    first, second = (Path(world.ann.home, 'srv', dice.choice(SERVED_DIRECTORIES)) for _ in 'ab')
    change = dice.choices(['create', 'rename', 'delete', 'delete a file'], [3, 2, 1, 1])[0]
    with attempt('%s: %s, %s' % (change, first, second)):
        if change == 'create':
            for _ in range(dice.randint(1, 3)):
                write_file(first / ('%d.jpg' % dice.randrange(4)),
                           dice.randbytes(dice.choice([9, 900, 99000])))
        elif change == 'rename':
            first.rename(second)
        elif change == 'delete':
            shutil.rmtree(first)
        else:
            dice.choice(sorted(first.rglob('*.jpg')) or [first / '0.jpg']).unlink()
