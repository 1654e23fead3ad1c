# SPDX-License-Identifier: MIT
"""The programs of earlier releases, built from the git history."""
import atexit
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from clientlib import BUILD

RELEASE_0_1 = 'ad7620d4'
RELEASE_0_2 = 'e2584490'
RELEASE_0_3 = 'ac5f2b87'
RELEASE_0_4 = '9e8d9d51'
RELEASE_0_5 = '0635148b'
RELEASE_0_6 = '18a5daf1'
RELEASE_0_7 = '74cfd8b4'
RELEASE_0_8 = 'a0a0af36'
RELEASE = '0ab2971c'  # 0.9
RELEASES = (RELEASE,)
TESTS = os.path.abspath(os.path.join(os.path.dirname(__file__), '../..'))


def release_build(commit: str = RELEASE) -> str:
    """The directory with its programs; skips the test without the history."""
    directory = os.path.abspath(os.path.join(BUILD, 'releases', commit))
    status = subprocess.call(['sh', os.path.join(TESTS, 'build-release'), commit, directory])
    if status != 0:
        sys.exit(status)
    return directory


def too_old_build() -> str:
    """A directory with the programs of 0.9, patched to state the version 0.8.0."""
    release = release_build()
    directory = tempfile.mkdtemp(prefix='too-old-', dir=os.path.dirname(release))
    atexit.register(shutil.rmtree, directory)
    for name in 'p2ptui', 'p2p-tracker':
        program = Path(directory, name)
        program.write_bytes(Path(release, name).read_bytes().replace(b'0.9.0', b'0.8.0'))
        program.chmod(0o755)
    return directory
