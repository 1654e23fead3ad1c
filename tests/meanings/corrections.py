# SPDX-License-Identifier: MIT
"""Where this tree differs from the last release on purpose: the only differences that may
occur. Both lists are emptied at a release.

To add one, describe it in NEWS, under "What changes for scripts", and quote a phrase of that
in a row here. corrected.py compares the lists, plays each example, and checks that the row
is narrow."""
from verdict import Correction

CORRECTIONS: list[Correction] = []

# Changes in which no random script differs, so they excuse nothing.
# A phrase of NEWS -> its test, below tests/.
TESTED_ELSEWHERE: dict[str, str] = {}
