#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The CPU time of `get` with five words of a selection and 200,000 files, beside release 0.10.

Environment:
  BENCH_SCALE   divides the number of files, for a quick look (1)
"""
import os
import statistics
import sys
from pathlib import Path

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '..', 'system/lib'))
import goals  # noqa: E402
from clientlib import Client, Lab, run  # noqa: E402
from rivals import build_releases, cpu_of  # noqa: E402

FILES = 200000 // int(os.environ.get('BENCH_SCALE', 1))
WORDS = "--only '*.jpg' --exclude '*.mov' --exclude drafts --exclude 'raw/*.dng' --exclude dcim"
PATIENCE = 3600  # seconds
ROUNDS = 3


def make_album(top: Path) -> None:
    """The words select only phone.jpg, so the download itself costs nothing."""
    for n in range(FILES):
        directory = top / str(2000 + n // 20000) / ('trip %d' % (n // 200)) / 'DCIM'
        directory.mkdir(parents=True, exist_ok=True)
        (directory / ('IMG_%06d.%s' % (n, 'JPG' if n % 2 else 'CR3'))).touch()
    (top / 'phone.jpg').write_text('photo')


def measure(member: Client, number: int) -> float:
    before = cpu_of(member.process)
    member.do('download_file club album %s/%d/ %s' % (member.home, number, WORDS), PATIENCE)
    return cpu_of(member.process) - before


def main() -> None:
    old = build_releases(['0.10']).get('0.10')
    if old is None:
        print('release 0.10 cannot be built without the git history')
        return
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        members = lab.member('bob', 'club', anna, build=old), lab.member('cleo', 'club', anna)
        make_album(Path(lab.path('album')))
        anna.do('upload_file %s club' % lab.path('album'), PATIENCE)
        theirs, ours = (statistics.median(measure(member, n) for n in range(ROUNDS))
                        for member in members)
    print('%d files, get on the CPU: %.2f s; 0.10: %.2f s' % (FILES, ours, theirs))
    goals.at_most('CPU time against 0.10', ours / theirs, 1.1)
    goals.finish()


run(main)
