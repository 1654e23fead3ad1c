#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""`follow --once` accepts a mirror that converts or renames what it fetched, but no noise."""
import base64
import bz2
import gzip
import io
import lzma
import random
import tarfile
import zipfile
from pathlib import Path
from typing import Callable

from clientlib import Lab, check, run
from placelib import fill
from statuslib import entries


def zipped(data: bytes) -> bytes:
    with zipfile.ZipFile(out := io.BytesIO(), 'w') as archive:
        archive.writestr('file', data)
    return out.getvalue()


def tarred(data: bytes) -> bytes:
    member = tarfile.TarInfo('file')
    member.size = len(data)
    with tarfile.open(fileobj=(out := io.BytesIO()), mode='w') as archive:
        archive.addfile(member, io.BytesIO(data))
    return out.getvalue()


def encrypted(data: bytes) -> bytes:
    return random.Random(data).randbytes(len(data))


def like_7z(method: str) -> Callable[[bytes], bytes]:
    """The magic, the data, and the end of a real archive's header from its methods on."""
    return lambda data: (b"7z\xbc\xaf'\x1c\0\4" + encrypted(data)
                         + bytes.fromhex(method + '2121010001000c0a0600080a0120303a360000'))


HARMLESS: dict[str, Callable[[bytes], bytes]] = {
    'renamed': lambda data: data, 'gz': gzip.compress, 'xz': lzma.compress, 'bz2': bz2.compress,
    'zip': zipped, 'tar': tarred, '7z': like_7z(''),
    'utf16': lambda data: ('Größe, 1\n' * 999).encode('utf-16')}
HARMFUL: dict[str, Callable[[bytes], bytes]] = {
    'locked': encrypted, 'empty': lambda data: b'', 'zeroed': lambda data: bytes(len(data)),
    'base64': lambda data: base64.encodebytes(encrypted(data)),
    'pem': lambda data: b'-----BEGIN CMS-----\n' + base64.encodebytes(encrypted(data)),
    '7z-aes': like_7z('2406f1070112530faa21a02c790e4a09df3630fb2de87012')}


def main() -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        for name, convert in (HARMLESS | HARMFUL).items():
            sizes = {'%d.dat' % n: 100000 if n < 4 else 300 for n in range(6)}
            anna.do('upload_file %s club' % fill(lab.path(name), {**sizes, 'README': 1}))
            once = 'follow club %s --once --into %s' % (name, bob.home)
            bob.do(once)
            for path in list(Path(bob.home, name).glob('*.dat')):
                new = path.with_name('new-%s.%s' % (path.stem, name))
                new.write_bytes(convert(path.read_bytes()))
                path.unlink()
            check(bob.ask(once)['ok'] == (name in HARMLESS), name + ': the result')
            if name in HARMLESS:
                check(not entries(bob, 'damaged'), 'and no entry')
        check(len(entries(bob, 'damaged')) == len(HARMFUL), 'each of the others has an entry')


run(main)
