# SPDX-License-Identifier: MIT
"""The programs of the last release, built from the git history. Only the scripts that write a
stored sample name another commit."""
import atexit
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from clientlib import BUILD

RELEASE = '36773d708'  # 0.10
TESTS = os.path.abspath(os.path.join(os.path.dirname(__file__), '../..'))


def release_build(commit: str = RELEASE) -> str:
    """The directory with its programs; skips the test without the history."""
    directory = os.path.abspath(os.path.join(BUILD, 'releases', commit))
    status = subprocess.call(['sh', os.path.join(TESTS, 'build-release'), commit, directory])
    if status != 0:
        sys.exit(status)
    return directory


def too_old_build() -> str:
    """A directory with the programs of 0.10, patched to state the version 0.9.99."""
    release = release_build()
    directory = tempfile.mkdtemp(prefix='too-old-', dir=os.path.dirname(release))
    atexit.register(shutil.rmtree, directory)
    for name in 'p2ptui', 'p2p-tracker':
        program = Path(directory, name)
        program.write_bytes(Path(release, name).read_bytes().replace(b'0.10.0', b'0.9.99'))
        program.chmod(0o755)
    return directory
