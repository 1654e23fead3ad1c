# SPDX-License-Identifier: MIT
"""The wrong results of the last release that this tree corrects: the only differences that may
occur. Both lists are emptied at a release.

To add one, give it a row here and the same text in NEWS, under "What changes for scripts".
corrected.py compares the lists, plays each example, and checks that the row is narrow."""
from verdict import Correction

CORRECTIONS: list[Correction] = []

# Corrected results in which no random script differs, so they excuse nothing.
# The text of NEWS -> its test, below tests/.
TESTED_ELSEWHERE: dict[str, str] = {
    "When no name has all the words of a search inside folders, they are tried on the path: "
    "'search beach sunset' finds beach/sunset.jpg.": 'system/cli/everyday_words.py',
    "A directory that only a wildcard '!' pattern of .p2pignore lets through is published only "
    "if something below it is.": 'system/sharing/watch_ignored.py',
    'After missed versions, a link lasts if its path has exactly the same files, or is a single '
    'file whose old content is nowhere else in the item.': 'system/links/link_paths.py',
    'With --keep, a revision whose successor has under half its size is archived.':
        'system/versions/trash_archived.py',
    "If a followed copy was deleted and the rule's directory has an untracked copy of it, that "
    "becomes the copy, with its --keep, selection and trash.": 'system/follow/follow_moved.py',
    'A followed item that is behind and gets no piece for three days is a problem, also if its '
    'seeder has paused. New causes, versions and paused hours do not restart that time; your '
    'own pause without hours stops it.': 'system/status/follow_clock.py',
    'An excluded file that you have and did not edit is a kept file, not your own. '
    'share_additions offers no content that a remembered version has, unless you have restored '
    'it from the trash.':
        'system/follow/exclusion_leftovers.py',
    "A link's page and ZIP omit the files that --exclude or a rule's --only leaves out, and the "
    "page says how many.": 'system/links/link_excluded.py',
    'An --only path of a rule follows the rename of its directory. 0.8.0 emptied the copy.':
        'system/follow/selection_words.py',
    "--exclude of a file's exact path ends the exception that --only made for it.":
        'system/follow/selection_words.py',
}
