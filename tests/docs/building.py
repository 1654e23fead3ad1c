#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A copy of the checkout builds and installs by hand, with the lines of docs/install.md."""
import os
import shutil
import subprocess
import tempfile
from pathlib import Path

from boxlib import TOP
from clientlib import check, run
from manuallib import commands

PACKAGE_LINES = 3  # check-docs compares those with quickstart


def copy_checkout(to):
    names = subprocess.check_output(['git', '-C', TOP, 'ls-files', '-z'], text=True)
    for name in filter(None, names.split('\0')):
        (to / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(TOP / name, to / name, follow_symlinks=False)
    # Libraries that are here already need no second download.
    for library in 'build/libraft', 'build/libngtcp2':
        if (TOP / library).is_dir():
            shutil.copytree(TOP / library, to / library)


def main():
    with tempfile.TemporaryDirectory(prefix='p2p-build.') as scratch:
        source, root = Path(scratch, 'source'), Path(scratch, 'root')
        copy_checkout(source)
        lines = commands('install.md', 'Building by hand', {'sudo ': 'DESTDIR=%s ' % root})
        environment = {key: value for key, value in os.environ.items()
                       if 'MAKE' not in key and key not in ('srcdir', 'builddir')}
        environment.update(CFLAGS=os.environ.get('CFLAGS', '-O0'), MAKEFLAGS='-s -j2')
        script = ''.join('{ %s\n} || exit\n' % line for line in lines[PACKAGE_LINES:])
        subprocess.check_call(['sh', '-c', script + '../configure --help >/dev/null'],
                              cwd=source, env=environment)
        prefix = root / 'usr/local'
        for program in 'p2ptui', 'p2p-tracker':
            said = subprocess.check_output([prefix / 'bin' / program, '--version'], text=True)
            check('built without' not in said, program + ' is installed, with both libraries')
        check((prefix / 'lib/systemd/system/p2p-tracker.service').exists(), 'so is the service')


run(main)
