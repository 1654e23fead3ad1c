#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""CPU time of sharing a large folder, with share.nested-ignore off and on, against release 0.10.
Both builds need the same compiler options."""
import argparse
import tempfile
from pathlib import Path
from statistics import median

import goals
from clientlib import Lab, check, run
from costlib import write_photos
from releaselib import release_build
from rivals import cpu_of_pid


def measure(top: str, files: int, build: str | None, options: list[str]) -> float:
    with Lab() as lab:
        anna = lab.member('anna', 'club', options=options, build=build)
        before = cpu_of_pid(anna.process.pid)
        row, = anna.do('upload_file %s club' % top, 600)
        seconds = cpu_of_pid(anna.process.pid) - before
        check(row['files'] == files, '%s: %.2f CPU seconds' % (build or options[1], seconds))
        return seconds


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('--files', type=int, default=250000)
    parser.add_argument('--rounds', type=int, default=3)
    parser.add_argument('--release', help="directory of 0.10's programs")
    args = parser.parse_args()
    release = args.release or release_build()
    with tempfile.TemporaryDirectory(prefix='p2p-bench.') as top:
        write_photos(top, args.files)
        for directory in Path(top), *Path(top).glob('*0'):  # every tenth
            (directory / '.p2pignore').write_text('.p2pignore\n*.xmp\n/private/\n')
        for value in 'off', 'on':
            options = ['--set', 'share.nested-ignore=' + value]
            ratios = [measure(top, args.files, None, options)
                      / measure(top, args.files, release, options) for _ in range(args.rounds)]
            goals.at_most('CPU time against 0.10, nested-ignore ' + value, median(ratios), 1.1)
    goals.finish()


run(main)
