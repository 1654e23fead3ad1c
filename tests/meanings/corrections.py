# SPDX-License-Identifier: MIT
"""The wrong results of the last release that this tree corrects: the only differences that may
occur. Both lists are emptied at a release.

To add one, give it a row here and the same text in NEWS, under "What changes for scripts".
corrected.py compares the lists, plays each example, and checks that the row is narrow."""
import os
import re
from typing import Any

from comparison import ABSENT
from verdict import Correction, Situation, contents


def accepted_copies(s: Situation) -> list[tuple[str, str]]:
    """The computer and folder of each copy with a hidden name, where a rule lacks --hidden."""
    followers = {step.computer for step in s.steps
                 if step.words[0] == 'follow' and '--hidden' not in step.words}
    return [(computer, os.path.dirname(path) + '/') for computer in followers
            for path in s.outcomes[-1]['files'][computer] if path.endswith('/.envrc')]


def has_stale_copy(s: Situation) -> bool:
    def below(outcome: dict, computer: str, top: str) -> dict[str, tuple[str, str]]:
        files = outcome['files'][computer]
        return {path: (content, files[path].get('mode'))
                for path, content in contents(files).items() if path.startswith(top)}
    return any(below(s.outcomes[-1], *copy) != below(s.tree_outcomes[-1], *copy)
               for copy in accepted_copies(s))


def is_from_update(s: Situation, computer: str, path: str, content: str) -> bool:
    """Whether an update of an accepted copy would leave this content at this path."""
    tops = [top for owner, top in accepted_copies(s) if owner == computer]
    if not any(path.startswith(top) or '.p2ptui-trash/' in path for top in tops):
        return False
    if content == ABSENT:  # a folder, or a file that its author no longer has
        return path.endswith('/') or not any(
            ('/' + path).endswith('/' + own) for own in s.outcomes[-1]['files']['alice'])
    return any(content in contents(files).values()
               for outcome in s.outcomes for files in outcome['files'].values())


def was_updated(s: Situation, fact: str, old: Any, new: Any) -> bool:
    def content(computer: str, path: str) -> str:
        return contents(s.tree_outcomes[-1]['files'][computer]).get(path, ABSENT)
    if match := re.fullmatch(r'files\.(\w+)', fact):
        return all(is_from_update(s, match[1], path, content(match[1], path))
                   for path in {*old} ^ {*new})
    if match := re.fullmatch(r'files\.(\w+)\.(.*?)(\.(content|mode|modified))?', fact):
        return is_from_update(s, match[1], match[2],
                              new if match[4] == 'content' else content(match[1], match[2]))
    if fact == 'answer.status':  # --once has failed on the stale copy
        return '--once' in s.step.words and new == 0
    return fact.startswith('rows.') or (s.step.words[0] == 'follow' and fact.startswith('answer.'))


CORRECTIONS: list[Correction] = [
    Correction(
        'follow without --hidden updates a copy whose hidden names you have accepted. 0.7.0 left '
        'it behind.',
        has_stale_copy, was_updated,
        ['alice: write project/main.c project/.envrc', 'alice: upload_file project club',
         'bob: download_file club project ~/', 'bob: follow club project',
         'alice: write project/new.c', 'alice: upload_file project club'], was_updated),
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
    'In a copy with --keep, a replaced file that shares no block with its successor does not '
    'expire from the trash, unless your trash settings say so.':
        'system/versions/keep_archive.py',
    'A new copy starts with --keep if its destination holds files that another copy keeps. '
    '0.7.0 moved them to the trash.':
        'system/versions/keep_archive.py',
    'When an update only removes files that your copy keeps, status has a note instead of a '
    'problem.':
        'system/versions/keep_archive.py',
    'A watch does not publish what a vanished nested .p2pignore excluded, until you run share.':
        'system/sharing/moving_ignore.py',
    'Limits with different hours coexist. A limit with hours, also none, replaces only limits '
    'whose hours overlap its own; a rate without hours leaves them.':
        'system/peers/pausing.py',
}
