# SPDX-License-Identifier: MIT
"""The programs of earlier releases, built from the git history."""
import os
import subprocess
import sys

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
