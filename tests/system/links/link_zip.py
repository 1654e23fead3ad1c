#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A folder as ZIP, read by unzip, by Python and as a stream, and the memory that sending it takes.
With the argument "full" one file is over 4 GiB, and the next one begins beyond that."""
import io
import os
import random
import shutil
import struct
import subprocess
import sys
import urllib.request
import zipfile
import zlib

import clientlib
from clientlib import check
from costlib import counter
from linklib import get

LARGE = (4 << 30) + 12345 if sys.argv[1:] == ['full'] else 64 << 20
MEMORY_MAX = 20e6
CHUNK = 1 << 20
PAGE = 4096
DATE = 1700000000


def kilobytes(pid: int, field: str) -> int:
    with open('/proc/%d/status' % pid) as f:
        return next(int(line.split()[1]) for line in f if line.startswith(field + ':'))


def fetch(url: str, path: str, pid: int) -> int:
    """Into a sparse file. Returns by how many bytes the sender grew at most."""
    before = most = kilobytes(pid, 'VmRSS')
    size = 0
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with opener.open(url, timeout=clientlib.DEADLINE) as answer, open(path, 'wb') as out:
        while data := answer.read(CHUNK):
            for at in range(0, len(data), PAGE):
                if data[at:at + PAGE] != bytes(PAGE):
                    os.pwrite(out.fileno(), data[at:at + PAGE], size + at)
            size += len(data)
            most = max(most, kilobytes(pid, 'VmRSS'))
        check(size == int(answer.headers['Content-Length']) > LARGE,
              'the length, %d, was known in advance' % size)
    return 1024 * (most - before)


def read_as_stream(path: str) -> list[tuple[str, int]]:
    """Names and sizes, by the rules of Java's ZipInputStream."""
    found = []
    with open(path, 'rb') as f:
        while f.read(4) == b'PK\3\4':
            flags, method, name_size, extra_size = struct.unpack('<2xHH16xHH', f.read(26))
            name = f.read(name_size).decode()
            start = f.seek(extra_size, os.SEEK_CUR)
            check(flags & 8 and method == zipfile.ZIP_DEFLATED, name + ' marks its own end')
            inflater, crc, size = zlib.decompressobj(-zlib.MAX_WBITS), 0, 0
            while not inflater.eof and (packed := f.read(CHUNK)):
                data = inflater.decompress(packed)
                crc, size = zlib.crc32(data, crc), size + len(data)
            length = f.seek(-len(inflater.unused_data), os.SEEK_CUR) - start
            descriptor = struct.pack('<4sIQQ' if length > 0xffffffff else '<4sIII',
                                     b'PK\7\10', crc, length, size)
            check(f.read(len(descriptor)) == descriptor, 'and its descriptor follows')
            found.append((name, size))
    return found


def small_files(maria: clientlib.Client) -> None:
    """Some are empty, have several pieces, or are too large for a batch."""
    dice = random.Random(1)
    sizes = [dice.randrange(300) for _ in range(2000)]
    sizes[500:506] = 0, 100000, 200000, 256 << 10, (256 << 10) + 1, 0
    files = {'notes/%04d' % number: dice.randbytes(size) for number, size in enumerate(sizes)}
    os.mkdir(maria.lab.path('notes'))
    for name, data in files.items():
        with open(maria.lab.path(name), 'wb') as f:
            f.write(data)
    maria.do('upload_file %s choir' % maria.lab.path('notes'))
    url = maria.do('link choir notes --local')['url']
    before = counter(maria, 'io', 'syscw')
    with zipfile.ZipFile(io.BytesIO(get(url + '?zip').body)) as z:
        writes = counter(maria, 'io', 'syscw') - before  # each worker job wakes a thread
        check({name: z.read(name) for name in z.namelist()} == files, 'small files arrive whole')
    check(writes < len(files) / 4, 'they are read in batches: %d writes' % writes)


def main() -> None:
    if shutil.which('unzip') is None:
        return clientlib.skip_part('unzip is not installed')
    with clientlib.Lab() as lab:
        top, archive = lab.path('films'), lab.path('films.zip')
        os.mkdir(top)
        with open(clientlib.make_file(top + '/large', CHUNK), 'r+b') as f:
            f.seek(LARGE - 3)
            f.write(b'end')
        os.chmod(clientlib.make_file(top + '/später.sh', 1000), 0o755)
        os.utime(top + '/später.sh', (DATE, DATE))
        maria = lab.member('maria', 'choir')
        maria.do('upload_file %s choir' % top, 10 * clientlib.DEADLINE)
        url = maria.do('link choir films --local')['url']
        grown = fetch(url + '?zip', archive, maria.process.pid)
        if os.environ.get('INSTRUMENTED', 'no'):  # sanitizers keep freed memory
            check(grown < MEMORY_MAX, 'the sender grew by %.1f MB' % (grown / 1e6))
        check(subprocess.run(['unzip', '-tq', archive]).returncode == 0, 'unzip accepts it')
        files = [('films/large', LARGE), ('films/später.sh', 1000)]
        check(read_as_stream(archive) == files, 'so does a reader that cannot seek')
        with zipfile.ZipFile(archive) as z:
            check(z.testzip() is None and [(i.filename, i.file_size) for i in z.infolist()]
                  == files, 'so does Python')
        subprocess.run(['unzip', '-qj', archive, '*.sh', '-d', lab.path('out')], check=True)
        small = lab.path('out', 'später.sh')
        check(clientlib.sha256(small) == clientlib.sha256(top + '/später.sh')
              and os.stat(small).st_mtime == DATE and os.access(small, os.X_OK),
              'a file keeps its name, bytes, date and mode')
        small_files(maria)


clientlib.run(main)
