# SPDX-License-Identifier: MIT
"""What NEWS says, for the tests that accept a difference only if it is named there."""
import os
import re

NEWS = os.path.join(os.path.dirname(__file__), '../../../NEWS')
FOR_SCRIPTS = 'What changes for scripts'


def split_news(release: str) -> tuple[str, str]:
    """The text above the heading of `release`, and that below it."""
    with open(NEWS, encoding='utf-8') as f:
        newer, older = f.read().split('\n%s\n' % release)
    return newer, older


def sections(text: str) -> list[tuple[str, str]]:
    """Each heading, with what stands below it."""
    return re.findall(r'^  (\w.*)\n((?:\n(?!  \w.*\n\n)|  .+\n)*)', text, re.M)


def changes_for_scripts(text: str) -> list[str]:
    return [' '.join(entry.split()) for heading, below in sections(text) if heading == FOR_SCRIPTS
            for entry in re.split('^  - ', below, flags=re.M)[1:]]
