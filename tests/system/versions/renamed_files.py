#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A rename does not make a member download data again: not during his download, and not if the file
is edited too. A renamed directory costs him few system calls for each file."""
import random
import shutil
from pathlib import Path
from typing import Callable

from clientlib import Client, Lab, Staging, allow_inspection, check, run, wait_for
from costlib import traced

KIB = 1 << 10
Files = dict[str, bytes]
dice = random.Random(1)


class Folder:
    def __init__(self, lab: Lab, anna: Client, bob: Client, name: str) -> None:
        self.anna, self.bob, self.name = anna, bob, name
        self.source, self.copy = Path(lab.path(name)), Path(bob.home, name)

    def publish(self, files: Files) -> None:
        shutil.rmtree(self.source, ignore_errors=True)
        for path, data in files.items():
            (self.source / path).parent.mkdir(parents=True, exist_ok=True)
            (self.source / path).write_bytes(data)
        self.anna.do('share %s lab' % self.source)

    def get(self) -> None:
        self.bob.do('get lab %s %s/' % (self.name, self.bob.home))

    def files(self) -> Files:
        return {str(path.relative_to(self.copy)): path.read_bytes()
                for path in self.copy.rglob('*') if path.is_file()}

    def received(self) -> int:
        return sum(row['total_down'] for row in self.bob.do('traffic')
                   if row['span'] == 'day' and not row['user'])


def during_download(folder: Folder, change: Callable[[Files], Files]) -> None:
    bob, old = folder.bob, {'d/%d' % i: dice.randbytes(512 * KIB) for i in range(6)}
    new, before = change(old), folder.received()
    folder.publish(old)
    bob.do('limit down 1M')
    bob.do('follow lab %s --into %s' % (folder.name, bob.home))
    wait_for(lambda: (bob.transfer(folder.name) or {'have': 0})['have'] >= 1536 * KIB, 'a half')
    bob.do('limit down 16K')
    folder.publish(new)
    version = folder.anna.transfer(folder.name)['hash']
    wait_for(lambda: bob.transfer(folder.name)['hash'] == version, 'the new version')
    bob.do('limit down off')
    folder.get()
    check(folder.files() == new and not Path(Staging(str(folder.copy))).exists()
          and 'may be yours' not in bob.log(), folder.name + ': the copy is right')
    check(folder.received() - before <= 1.25 * sum(map(len, new.values())),
          folder.name + ': received data is kept')


def renamed_directory(old: Files) -> Files:
    return {'e' + path[1:]: data for path, data in old.items()}


def shifted_names(old: Files) -> Files:
    paths = list(old)
    return dict(zip(paths[1:] + paths[:1], old.values()))


def files_become_directories(old: Files) -> Files:
    return {path + '/data': data for path, data in old.items()}


def renamed_and_appended(old: Files) -> Files:
    return {path + '.1': data + b'more' for path, data in old.items()}


def after_download(folder: Folder, old: Files, new: Files, edits: int) -> None:
    folder.publish(old)
    folder.get()
    before = folder.received()
    folder.publish(new)
    folder.get()
    check(folder.files() == new and folder.received() - before <= edits * 32 * KIB,
          folder.name + ': only the edits are sent')


def many_files(folder: Folder) -> None:
    old = {'d/%d/%d' % (i // 100, i): dice.randbytes(200) for i in range(1000)}
    folder.publish(old)
    folder.get()
    (folder.source / 'd').rename(folder.source / 'e')
    folder.anna.do('share %s lab' % folder.source)
    with traced(folder.bob, '%file,%fstat,close,pread64,fcntl') as calls:
        folder.get()
    check(folder.files() == renamed_directory(old) and not (folder.copy / 'd').exists(),
          'a directory is renamed')
    check(len(calls) <= 15 * len(old), '%d system calls for %d files' % (len(calls), len(old)))


def main() -> None:
    allow_inspection()
    with Lab() as lab:
        anna = lab.member('anna', 'lab')
        bob = lab.member('bob', 'lab', anna)
        for change in (renamed_directory, shifted_names, files_become_directories,
                       renamed_and_appended):
            during_download(Folder(lab, anna, bob, change.__name__), change)
        log, older = dice.randbytes(1024 * KIB), dice.randbytes(1024 * KIB)
        after_download(Folder(lab, anna, bob, 'logs'), {'log': log, 'log.1': older},
                       {'log': b'start', 'log.1': log + b'end', 'log.2': older}, 2)
        photos = [dice.randbytes(300 * KIB + 100 * i) for i in range(8)]
        after_download(Folder(lab, anna, bob, 'photos'),
                       {'IMG_%d' % i: data for i, data in enumerate(photos)},
                       {'rome %d' % i: b'tag' * 500 + data for i, data in enumerate(photos)}, 8)
        many_files(Folder(lab, anna, bob, 'many'))


run(main)
