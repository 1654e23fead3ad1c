#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The upgrade converts the settings file and remembered patterns, as release 0.9 read them."""
import contextlib
import itertools
import os
import signal
import sqlite3
import subprocess
from pathlib import Path

from clientlib import BUILD, DEADLINE, Client, Lab, check, run
from releaselib import release_build
from samplelib import killat

TEXT = '# Grüße\r\nlook.theme = dark\r\ndownload.dir = “/Bücher €”\r\n'
FULL_DISK = ['sh', '-c', 'trap "" XFSZ; ulimit -f 0; exec "$@"', 'sh']


def show(build: str, state: str, path: Path,
         prefix: list[str] | None = None) -> subprocess.CompletedProcess[bytes]:
    return subprocess.run(
        [*(prefix or []), os.path.join(build, 'p2ptui'), '--state-dir', state, '--config',
         str(path), '--print-config'],
        capture_output=True, timeout=DEADLINE, env=dict(os.environ, LC_ALL='C.UTF-8'))


def download_dir(build: str, state: str, path: Path) -> list[bytes]:
    return [line for line in show(build, state, path).stdout.splitlines()
            if line.startswith(b'download.dir =')]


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
        check(show(BUILD, lab.path('new'), link).returncode == 2 and real.read_bytes() == saved,
              'a new user is told to convert %r' % saved)
        before = download_dir(release_build(), state, link)
        check(before != [] and download_dir(BUILD, state, link) == before, 'the value stays')
        check(real.read_bytes() == converted, 'the file is converted')
        check(link.is_symlink() and real.stat().st_mode & 0o777 == 0o640, 'link and mode stay')


def interrupted(lab: Lab, state: str) -> None:
    path, saved, prefix = Path(lab.path('real.conf')), TEXT.encode('cp1252'), killat(lab)
    path.write_bytes(saved)
    done = show(BUILD, state, path, FULL_DISK)
    check(done.returncode == 2 and b'cannot convert' in done.stderr and path.read_bytes() == saved,
          'a full disk is reported, and changes nothing')
    for change in itertools.count(1):
        path.write_bytes(saved)
        done = show(BUILD, state, path, [*prefix, 'KILLAT=%d' % change])
        if done.returncode != -signal.SIGKILL:
            break
        check(show(BUILD, state, path).returncode == 0 and path.read_bytes() == TEXT.encode(),
              'the next start finishes after a kill at change %d' % change)
    check(change > 2 and done.returncode == 0, 'the write and the rename were interrupted')


def share_with_patterns(lab: Lab, anna: Client) -> None:
    top = Path(lab.path('top'))
    (top / 'sub').mkdir(parents=True)
    for directory in top, top / 'sub':
        (directory / 'public').write_text('public')
        (directory / '.p2pignore').write_bytes(b'B\xfcro\n!n\xe9u\n')
    anna.do('set share.nested-ignore on')
    anna.do('upload_file %s club' % top)
    anna.stop()


def count_rows(anna: Client, patterns: bytes) -> int:
    with contextlib.closing(sqlite3.connect(os.path.join(anna.state, 'profile.db'))) as db:
        return sum(patterns in value for value, in db.execute('SELECT value FROM meta'))


def main() -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club', build=release_build())
        share_with_patterns(lab, anna)
        settings(lab, anna.state)
        interrupted(lab, anna.state)
        check(count_rows(anna, b'B\xfcro\n') == 2, '0.9 remembers both files')
        anna.build = BUILD
        anna.start()
        anna.do('list')
        anna.stop()
        check(count_rows(anna, 'Büro\n#néu\n'.encode()) == 2, 'their exclusions are converted')
        Path(lab.path('real.conf')).write_bytes(TEXT.encode('cp1252'))
        check(show(BUILD, anna.state, Path(lab.path('real.conf'))).returncode == 2,
              'after the upgrade, no file is converted')


run(main)
