# SPDX-License-Identifier: MIT
"""The wrong results of the last release that this tree corrects: the only differences that may
occur. Both lists are emptied at a release.

To add one, give it a row here and the same text in NEWS, under "What changes for scripts".
corrected.py compares the lists, plays each example, and checks that the row is narrow."""
from verdict import Correction

CORRECTIONS: list[Correction] = [
]

# Corrected results in which no random script differs, so they excuse nothing.
# The text of NEWS -> its test, below tests/.
TESTED_ELSEWHERE: dict[str, str] = {
    'If no name contains the whole text, search lists the names that have all its words. With '
    '--inside, letters with a stroke and ligatures match their plain form.':
        'system/cli/search.py',
    'A new cluster of two trackers gets its third node also when an interactive shell starts '
    'them with &.':
        'system/cluster/cluster_third.py',
    'A tracker in the foreground of a terminal exits when that terminal is closed. 0.7.0 '
    'reloaded its configuration and ran on.':
        'system/tracker/tracker_hangup.py',
    "An item leaves its links for good when it is withdrawn, or when another item takes its name. "
    "A link with nothing left ends, and 'links' no longer lists it.": 'system/links/link_cover.py',
    '.stversions, .stfolder and .sync/Archive are junk files, unless they are already published.':
        'system/storage/shared_machines.py',
    'A link to a path inside a folder ends when a version lacks that path.':
        'system/links/link_cover.py',
    'An item has at most one original and one main download. Where 0.7.0 left two, as after '
    'undo, the newer version stays main. The other download becomes secondary, or the other '
    'original is forgotten; no file is deleted.':
        'system/compat/two_main_copies.py',
    'One loss gives one entry in status. An update that causes a files_lost or mass_change '
    'entry no longer adds a files_removed note.':
        'system/status/status_notes.py',
}
