# SPDX-License-Identifier: MIT
"""Where this tree differs from the last release on purpose: the only differences that may
occur. Both lists are emptied at a release.

To add one, give it a row here and the same text in NEWS, under "What changes for scripts".
corrected.py compares the lists, plays each example, and checks that the row is narrow."""
from verdict import Correction

CORRECTIONS: list[Correction] = []

# Changes in which no random script differs, so they excuse nothing.
# The text of NEWS -> its test, below tests/.
TESTED_ELSEWHERE: dict[str, str] = {
    'Settings files, trackers files, password files, scripts and .p2pignore must be UTF-8. '
    'Other text is refused with the line and the iconv command that converts it; run that '
    'command. The first start converts your settings file. A password file in Latin-1 still '
    'opens its account.':
        'system/cli/text_encodings.py',
}
