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
    'upload_file from a 9p or vboxsf disk that shows all files as executable keeps the bits that '
    'were published. 0.5.0 published each file as executable.': 'unit/test_mount_points.c',
    "p2p-tracker restart --config with a new file uses that file's listen, http and relay. 0.5.0 "
    'kept the options of the last start.': 'system/tracker/tracker_restart.py',
    'host start works on eCryptfs, and with a key or database that is a symbolic link. 0.5.0 '
    'failed.': 'system/hosting/home_linked.py',
    'host start takes another port if a second tracker holds the one that p2ptui chose, unless an'
    ' address is set. 0.5.0 failed.': 'system/hosting/home_second_user.py',
    'get A B DIR/ downloads B although A is unknown, and still ends with 5. 0.5.0 stopped at A.':
        'system/cli/guesses.py',
    '--headless, and --background with options, replace a p2ptui that runs only because of a '
    'first join on a terminal. 0.5.0 failed, or ignored the options.':
        'system/cli/join_gives_way.py',
    'Commands ignore case, unless the words read as HOST PORT. 0.5.0 refused capitals.':
        'system/cli/guesses.py',
    'A folder that was moved or copied without its .p2pignore keeps its last patterns until it '
    'has an empty one, and upload_file warns with lost_patterns. If only that file was deleted, '
    'a watch or served directory waits for a minute without removals. 0.5.0 published the '
    'private files at once.':
        'system/sharing/lost_ignore.py',
    'upload_file leaves a watch on that began while it ran. 0.5.0 ended it.':
        'system/sharing/overlapping_shares.py',
    'follow --once and status accept a copy whose files were unzipped, compressed, converted or '
    'renamed. 0.5.0 ended with 6, and had an entry damaged.':
        'system/follow/once_converted.py',
}
