# SPDX-License-Identifier: MIT
"""The wrong results of the last release that this tree corrects: the only differences that may
occur. Both lists are emptied at a release.

To add one, give it a row here and the same text in NEWS, under "What changes for scripts".
corrected.py compares the lists, plays each example, and checks that the row is narrow."""
import re
from typing import Any

from comparison import ABSENT
from verdict import Correction, Situation


def restored_by_failed_undo(s: Situation, number: int) -> set[tuple[str, str]]:
    """The computer and path of each file that the release brought back in that step."""
    step, outcome = s.steps[number], s.outcomes[number]
    if number == 0 or step.words != ['undo'] or outcome['answer']['status'] == 0:
        return set()
    before = s.outcomes[number - 1]['files'][step.computer]
    return {(step.computer, path) for path in outcome['files'][step.computer].keys() - before}


def was_not_restored(s: Situation, fact: str, old: Any, new: Any) -> bool:
    restored = {one for n in range(len(s.steps)) for one in restored_by_failed_undo(s, n)}
    if match := re.fullmatch(r'files\.(\w+)', fact):
        return set(new) < set(old) and {(match[1], path) for path in {*old} - {*new}} <= restored
    match = re.fullmatch(r'files\.(\w+)\.(.*?)(\.(content|mode|modified))?', fact)
    return bool(match) and new == ABSENT and (match[1], match[2]) in restored


CORRECTIONS: list[Correction] = [
    Correction(
        'If a file is in the way, undo moves nothing. 0.6.0 failed too, but only after it had '
        'brought some files back.',
        lambda s: bool(restored_by_failed_undo(s, len(s.steps) - 1)), was_not_restored,
        ['alice: write album/a.jpg album/b.jpg', 'alice: upload_file album club',
         'bob: download_file club album', 'bob: remove club album', 'bob: write album/b.jpg',
         'bob: undo'], was_not_restored),
]

# Corrected results in which no random script differs, so they excuse nothing.
# The text of NEWS -> its test, below tests/.
TESTED_ELSEWHERE: dict[str, str] = {
    'An interactive p2ptui search NUMBER searches. 0.6.0 read it as HOST PORT.':
        'system/cli/subcommand_groups.py',
    '.p2pignore also excludes names whose accents are composed differently, and accepts ./ '
    'before a pattern. 0.6.0 published those files.':
        'unit/test_ignore.c',
    '$RECYCLE.BIN and .Trashes are left out as junk, unless they are published already.':
        'system/sharing/reused_folder.py',
    "A new item in a reused folder does not get an earlier item's patterns if none of that "
    "item's sampled files is there. 0.6.0 left files out.":
        'system/sharing/reused_folder.py',
    'If a new item inherits patterns that exclude a file, upload_file warns despite -q, and '
    'wait fails until the folder has its own .p2pignore.':
        'system/sharing/reused_folder.py',
    'move_group fails if it would leave members only a private address in place of a'
    ' public one or a DHT name. --force moves anyway.': 'system/hosting/home_dht_groups.py',
    'Addresses in 192.0.0.0/29 (DS-Lite, 464XLAT) count as private.': 'unit/test_address.c',
    'search takes text with * or ? as a pattern if no name contains that text.':
        'system/cli/patterns.py',
    'An interactive get with a selection or destination replaces a first download that was'
    ' interrupted or ran out of space.':
        'system/cli/abandoned_get.py',
    'An interactive set of download.trash-days asks before it deletes files, and fails if'
    ' you decline.':
        'tui/trash_days.py',
    'get AUTHOR/NAME fails if it fits two people in different groups, also when one of the'
    ' items is downloaded.':
        'system/accounts/several_trackers.py',
    "import of a replaced version fails with 'canceled' if only a part of its data is on the "
    "disk. 0.6.0 waited forever.": 'system/peers/torrent_files.py',
    "verify --repair of your own download fails with 'busy' while a share or revert publishes "
    "it. 0.6.0 undid the revert.": 'sim/scenes.c',
}
