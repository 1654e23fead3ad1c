# SPDX-License-Identifier: MIT
"""Everyday kinds of files, and everyday edits of them, for benchmarks that count bytes.

Archives, source and the text of mails and slides come from this computer's own files, so they
differ a little between computers. Logs, tables and media come from seeded generators.
"""
import base64
import dataclasses
import functools
import io
import itertools
import os
import random
import shutil
import tarfile
import time
import uuid
import zipfile
from typing import BinaryIO, Callable, Iterable, Iterator
from xml.sax.saxutils import escape

MIB = 1 << 20
EPOCH = 1767225600
SOURCE_TOPS = os.path.dirname(os.__file__), '/usr/include'
Records = list[bytes]


def write_random(path: str, size: int, seed: int = 1) -> str:
    """Data that neither compresses nor repeats, like a film's."""
    dice = random.Random(seed)
    with open(path, 'wb') as f:
        f.writelines(dice.randbytes(min(MIB, size - done)) for done in range(0, size, MIB))
    return path


def system_files(*tops: str) -> Iterator[str]:
    for top in tops:
        for directory, below, names in os.walk(top):
            below.sort()
            for path in (os.path.join(directory, name) for name in sorted(names)):
                if not os.path.islink(path) and os.path.isfile(path) and os.access(path, os.R_OK):
                    yield path


def read(path: str) -> bytes:
    with open(path, 'rb') as f:
        return f.read()


def source_files() -> Iterator[str]:
    return (path for path in system_files(*SOURCE_TOPS) if path.endswith(('.py', '.h')))


@functools.cache
def source_text() -> bytes:
    return b''.join(map(read, itertools.islice(source_files(), 1000)))


def passage(dice: random.Random, least: int, most: int) -> bytes:
    start = dice.randrange(len(source_text()) - most)
    return source_text()[start:start + dice.randint(least, most)]


def tar_members(_dice: random.Random) -> Iterator[bytes]:
    for path in system_files(*SOURCE_TOPS, '/usr/share', '/usr/lib'):
        if os.path.getsize(path) < 2 * MIB:
            yield os.fsencode(path[1:]) + b'\0' + read(path)


def mails(dice: random.Random) -> Iterator[bytes]:
    for number in itertools.count():
        head = ('From member%d@example.org %s\nMessage-ID: <%032x@example.org>\nSubject: patch %d\n'
                % (dice.randrange(60), time.asctime(time.gmtime(EPOCH + 900 * number)),
                   dice.getrandbits(128), number))
        attachment = dice.randbytes(dice.randint(5000, 300000) if dice.random() < 0.05 else 0)
        yield b'\n'.join([head.encode(), passage(dice, 300, 9000), base64.encodebytes(attachment)])


def log_lines(dice: random.Random) -> Iterator[bytes]:
    """A service's structured log."""
    events = [('info', 'request finished')] * 12 + [
        ('debug', 'cache miss'), ('debug', 'opened a connection to the database'),
        ('warning', 'upstream is slow, retrying'), ('error', 'permission denied')]
    routes = ['/api/v2/' + name for name in ('orders', 'users', 'cart/items', 'search', 'health')]
    now = float(EPOCH)
    while True:
        request, user = dice.getrandbits(48), int(dice.paretovariate(0.6))
        route = dice.choice(routes)
        for level, text in dice.choices(events, k=dice.randint(1, 4)):
            now += dice.expovariate(20)
            yield ('{"time":%.3f,"level":"%s","request":"%012x","user":%d,"route":"%s",'
                   '"ms":%.1f,"message":"%s"}\n'
                   % (now, level, request, user, route, dice.expovariate(0.05), text)).encode()


def table_rows(dice: random.Random) -> Iterator[bytes]:
    """A shop's export of its sales."""
    customers = [str(uuid.UUID(int=dice.getrandbits(128)))[:13] for _ in range(3000)]
    products = [('%s %s' % pair, dice.randint(99, 19999) / 100) for pair in itertools.product(
        ('Oak', 'Steel', 'Linen', 'Glass', 'Bamboo', 'Copper'),
        ('shelf', 'lamp', 'chair', 'table cloth', 'bowl', 'picture frame', 'coat hook'))]
    for number in itertools.count(100000):
        day = time.strftime('%Y-%m-%d %H:%M', time.gmtime(EPOCH + 40 * number))
        order = '%d;%s;%s;%s' % (number, day, dice.choice(customers),
                                 dice.choice(('card', 'card', 'invoice', 'gift voucher')))
        for name, price in dice.sample(products, dice.randint(1, 4)):
            count = dice.choice((1, 1, 1, 2, 4))
            yield ('%s;"%s";%d;%.2f;%.2f;EUR;shipped\r\n'
                   % (order, name, count, price, count * price)).encode()


def slide_parts(dice: random.Random) -> Iterator[bytes]:
    while True:
        name, text = dice.getrandbits(32), passage(dice, 200, 1500).decode('ascii', 'ignore')
        yield ('slides/%08x.xml\0' % name + ''.join(
            '<a:p><a:r><a:rPr lang="en-US"/><a:t>%s</a:t></a:r></a:p>' % escape(line)
            for line in text.splitlines())).encode()
        if dice.random() < 0.5:
            yield b'media/%08x.jpg\0' % name + dice.randbytes(dice.randint(30000, 900000))


def named(records: Records) -> Iterator[tuple[str, bytes]]:
    """The record of an archive is a name, a zero byte and the content."""
    for record in records:
        name, content = record.split(b'\0', 1)
        yield os.fsdecode(name), content


def save_plain(f: BinaryIO, records: Records) -> None:
    f.writelines(records)


def save_tar(f: BinaryIO, records: Records) -> None:
    with tarfile.open(fileobj=f, mode='w') as archive:
        for name, content in named(records):
            member = tarfile.TarInfo(name)
            member.size = len(content)
            archive.addfile(member, io.BytesIO(content))


def save_zip(f: BinaryIO, records: Records) -> None:
    with zipfile.ZipFile(f, 'w') as archive:
        for name, content in named(records):
            archive.writestr(zipfile.ZipInfo(name), content,
                             zipfile.ZIP_DEFLATED if name.endswith('.xml') else zipfile.ZIP_STORED)


def edit_scattered(records: Records, fresh: Iterator[bytes], dice: random.Random) -> None:
    """Five edits: two short records grow, one is deleted, one is inserted and one appended."""
    short = [at for at, record in enumerate(records) if len(record) < 20000]
    new = (record for record in fresh if len(record) < 20000)
    first, second, deleted, inserted = dice.sample(short, 4)
    for at in first, second:
        records[at] += passage(dice, 20, 900)
    del records[deleted]
    records.insert(inserted, next(new))
    records.append(next(new))


def edit_rotated(records: Records, fresh: Iterator[bytes], _dice: random.Random) -> None:
    """The oldest lines go, and new ones come."""
    del records[:len(records) // 30]
    records.extend(itertools.islice(fresh, 150))


@dataclasses.dataclass
class Kind:
    records: Callable[[random.Random], Iterator[bytes]]
    save: Callable[[BinaryIO, Records], None] = save_plain
    edit: Callable[[Records, Iterator[bytes], random.Random], None] = edit_scattered


KINDS = {
    'tar': Kind(tar_members, save_tar),
    'mailbox': Kind(mails),
    'log': Kind(log_lines, edit=edit_rotated),
    'table': Kind(table_rows),
    'slides': Kind(slide_parts, save_zip),
}


def take(records: Iterable[bytes], size: int) -> Iterator[bytes]:
    for record in records:
        yield record
        size -= len(record)
        if size <= 0:
            return
    raise ValueError('this computer has too few files for a sample of that size')


def write_sample(kind: str, path: str, size: int, seed: int = 1, edited_path: str = '') -> str:
    """About `size` bytes. `edited_path` gets the same file after an edit."""
    dice, how = random.Random(seed), KINDS[kind]
    fresh = how.records(dice)
    records = list(take(fresh, size))
    with open(path, 'wb') as f:
        how.save(f, records)
    if edited_path:
        how.edit(records, fresh, dice)
        with open(edited_path, 'wb') as f:
            how.save(f, records)
    return path


def copy_source(top: str, size: int) -> str:
    """A folder with about `size` bytes of Python and C."""
    for path in source_files():
        os.makedirs(top + os.path.dirname(path), exist_ok=True)
        size -= os.path.getsize(shutil.copyfile(path, top + path))
        if size <= 0:
            break
    return top
