# SPDX-License-Identifier: MIT
"""The wrong results of the last release that this tree corrects: the only differences that may
occur. Both lists are emptied at a release.

To add one, give it a row here and the same text in NEWS, under "What changes for scripts".
corrected.py compares the lists, plays each example, and checks that the row is narrow."""
import re
from typing import Any

from comparison import ABSENT, in_order
from verdict import Correction, Situation


# A .p2pignore that is gone. In the scripts it excludes one file, which is called private.

def items_without_private(s: Situation) -> set[str]:
    if not any(re.match(r'(rm|mv) \S*/\.p2pignore', step.line) for step in s.steps):
        return set()
    return {old['name'] for old in s.outcomes[-1]['rows']['carol']
            for new in s.tree_outcomes[-1]['rows']['carol']
            if (old['name'], old['files']) == (new['name'], new['files'] + 1)}


def has_not_arrived(s: Situation, fact: str, old: Any, new: Any) -> bool:
    """A computer that had the private file must keep it."""
    match = re.fullmatch(r'(?:files\.(\w+)\.)?(.*/private)(\.(content|mode|modified))?', fact)
    return bool(match) and new == ABSENT and match[2] not in (
        s.tree_outcomes[-2]['files'].get(match[1], {}))


def is_left_out(s: Situation, fact: str, old: Any, new: Any) -> bool:
    if match := re.match(r'rows\.(\w+)\.(\d+)\.', fact):
        row = in_order(s.outcomes[-1]['rows'][match[1]])[int(match[2])]
        return row['name'] in items_without_private(s)
    if re.fullmatch(r'files\.\w+', fact):
        return set(new) < set(old) and all(
            has_not_arrived(s, '%s.%s' % (fact, path), None, ABSENT) for path in {*old} - {*new})
    return has_not_arrived(s, fact, old, new) or (
        s.step.words[0] == 'upload_file' and fact.startswith('answer.output.0.result.'))


CORRECTIONS: list[Correction] = [
    Correction(
        'A folder that was moved or copied without its .p2pignore keeps its last patterns until it '
        'has an empty one, and upload_file warns with lost_patterns. If only that file was '
        'deleted, a watch or served directory waits for a minute without removals. 0.5.0 published '
        'the private files at once.',
        lambda s: bool(items_without_private(s)), is_left_out,
        ['alice: write album/a.jpg album/private', 'alice: touch album/.p2pignore private',
         'alice: upload_file album club --watch', 'bob: follow club --hidden',
         'alice: rm album/.p2pignore'], has_not_arrived),
]

# Corrected results in which no random script differs, so they excuse nothing.
# The text of NEWS -> its test, below tests/.
TESTED_ELSEWHERE: dict[str, str] = {
    "A tracker's line names a public IPv6 address also beside a public IPv4 one, and without a "
    'router up to four addresses of this computer. 0.5.0 left out addresses that friends needed.':
        'system/hosting/home_routers.py',
    'status has no entry if fewer than 20 files of a folder were edited, none was removed, and '
    'each is still text or keeps most of its bytes. 0.5.0 ended with 8 if they were old.':
        'system/status/status_notes.py',
    "Stored lists stand in while a stranger, such as a login page, answers at the tracker's "
    'address. 0.5.0 failed.': 'system/status/status_table.py',
    'With such a stranger, leave, remove_member and unpublish still fail, but are kept for later. '
    '0.5.0 dropped them.': 'system/status/status_rules.py',
    'status leaves out the note only_copy while the tracker, which counts copies, is briefly off. '
    '0.5.0 showed an old count.': 'system/status/status_rules.py',
    'An advised get --version names the author if two items have that name. 0.5.0 advised a '
    'command that failed.': 'system/cli/month_of_friends.py',
    'ls and copies without a group give one answer for each of your groups, and copies FILE finds '
    'its group. 0.5.0 failed if you were in several.': 'system/cli/second_invitation.py',
    'join takes a wrapped invitation as several words, and GROUP@OWNER names a group. 0.5.0 '
    'failed.': 'system/cli/second_invitation.py',
    'get without a destination copies an item that was shared anew with the same content to the '
    'current directory. 0.5.0 did not if it had seen that listing.':
        'system/compat/shared_anew.py',
    "get saves an item as 'NAME (GROUP)' if its author's item of that name from another group "
    "lies there. 0.5.0 failed with 'exists'.": 'system/cli/search.py',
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
    'upload_file leaves a watch on that began while it ran. 0.5.0 ended it.':
        'system/sharing/overlapping_shares.py',
    'follow --once and status accept a copy whose files were unzipped, compressed, converted or '
    'renamed. 0.5.0 ended with 6, and had an entry damaged.':
        'system/follow/once_converted.py',
}
