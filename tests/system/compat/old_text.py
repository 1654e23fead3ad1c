#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The upgrade converts the settings file and remembered patterns, as release 0.9 read them.
The profile is that of case-latin.tar.xz."""
import contextlib
import itertools
import os
import re
import signal
import sqlite3
import subprocess
from pathlib import Path

from clientlib import BUILD, DEADLINE, Lab, check, run
from placelib import enter_namespace
from samplelib import CaseLab, killat

TEXT = '# Grüße\r\nlook.theme = dark\r\ndownload.dir = “/Bücher €”\r\n'
FULL_DISK = ['sh', '-c', 'trap "" XFSZ; ulimit -f 0; exec "$@"', 'sh']


def show(state: str, path: Path,
         prefix: list[str] | None = None) -> subprocess.CompletedProcess[bytes]:
    return subprocess.run(
        [*(prefix or []), os.path.join(BUILD, 'p2ptui'), '--state-dir', state, '--config',
         str(path), '--print-config'],
        capture_output=True, timeout=DEADLINE, env=dict(os.environ, LC_ALL='C.UTF-8'))


def download_dir(state: str, path: Path) -> list[bytes]:
    return re.findall(rb'^download\.dir = (.*?) +# your file$', show(state, path).stdout, re.M)


def settings(lab: Lab, state: str) -> None:
    real, link = Path(lab.path('real.conf')), Path(lab.path('link.conf'))
    link.symlink_to(real)
    folder = os.fsencode(lab.path('B')) + b'\xfcro'
    os.mkdir(folder)
    by_bytes = b'download.dir = %s/n\xe9u\n' % folder
    for saved, converted in [
            (TEXT.encode('cp1252'), TEXT.encode()),
            (TEXT.encode('utf-16'), TEXT.encode('utf-8-sig')),
            (TEXT.encode('utf-16-be'), TEXT.encode()),
            (b'# \xfc\r\n' + TEXT.encode(), ('# ü\r\n' + TEXT).encode()),
            (b'# \xfc\n' + by_bytes, '# ü\n'.encode() + by_bytes)]:
        real.write_bytes(saved)
        real.chmod(0o640)
        check(show(lab.path('new'), link).returncode == 2 and real.read_bytes() == saved,
              'a new user is told to convert %r' % saved)
        value = folder + b'/n\xe9u' if by_bytes in saved else '/Bücher €'.encode()
        check(download_dir(state, link) == [value], 'the value is what 0.9 read')
        check(real.read_bytes() == converted, 'the file is converted')
        check(link.is_symlink() and real.stat().st_mode & 0o777 == 0o640, 'link and mode stay')


def interrupted(lab: Lab, state: str) -> None:
    path, saved, prefix = Path(lab.path('real.conf')), TEXT.encode('cp1252'), killat(lab)
    path.write_bytes(saved)
    done = show(state, path, FULL_DISK)
    check(done.returncode == 2 and b'cannot convert' in done.stderr and path.read_bytes() == saved,
          'a full disk is reported, and changes nothing')
    for change in itertools.count(1):
        path.write_bytes(saved)
        done = show(state, path, [*prefix, 'KILLAT=%d' % change])
        if done.returncode != -signal.SIGKILL:
            break
        check(show(state, path).returncode == 0 and path.read_bytes() == TEXT.encode(),
              'the next start finishes after a kill at change %d' % change)
    check(change > 2 and done.returncode == 0, 'the write and the rename were interrupted')


def count_rows(state: str, patterns: bytes) -> int:
    with contextlib.closing(sqlite3.connect(os.path.join(state, 'profile.db'))) as db:
        return sum(patterns in value for value, in db.execute('SELECT value FROM meta'))


def main() -> None:
    with CaseLab('latin') as lab:
        state = lab.path('alice')
        settings(lab, state)
        interrupted(lab, state)
        check(count_rows(state, b'B\xfcro\n') == 2, '0.9 has remembered both files')
        alice = lab.person('alice')
        alice.do('list')
        alice.stop()
        check(count_rows(state, 'Büro\n#néu\n'.encode()) == 2, 'their exclusions are converted')
        Path(lab.path('real.conf')).write_bytes(TEXT.encode('cp1252'))
        check(show(state, Path(lab.path('real.conf'))).returncode == 2,
              'after the upgrade, no file is converted')


enter_namespace()
run(main)
