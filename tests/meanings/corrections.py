# SPDX-License-Identifier: MIT
"""Where this tree differs from the last release on purpose: the only differences that may
occur. Both lists are emptied at a release.

To add one, describe it in NEWS, under "What changes for scripts", and quote a phrase of that
in a row here. corrected.py compares the lists, plays each example, and checks that the row
is narrow."""
import re
from typing import Any

from comparison import ABSENT
from verdict import Correction, Situation, contents

ALBUM = ['alice: write album/a album/b', 'alice: upload_file album club']
COUNTS = r'rows\.carol\.\d+\.(seeders|copies)'


def has_sent(s: Situation, computer: str, *commands: str) -> int:
    return sum(step.computer == computer and bool({*commands} & {*step.words}) for step in s.steps)


def is_job(s: Situation) -> bool:
    return {'follow', '--once', '--into'} <= {*s.step.words}


def changed_files(fact: str, old: Any, new: Any) -> list[tuple[str, str]]:
    """The computer and the path of each file that a fact is about."""
    match = re.fullmatch(r'files\.(\w+)(?:\.(.*?)(?:\.(?:content|mode|modified))?)?', fact)
    if not match:
        return []
    return [(match[1], path) for path in ([match[2]] if match[2] else {*old} ^ {*new})]


def is_in_tree(s: Situation, fact: str, new: Any) -> bool:
    """Whether a fact about a file's content has the value that the tree's outcome shows."""
    if not fact.endswith('.content'):
        return True
    (computer, path), = changed_files(fact, None, None)
    return contents(s.tree_outcomes[-1]['files'][computer]).get(path, ABSENT) == new


def counts_more(s: Situation, fact: str, old: Any, new: Any) -> bool:
    return bool(re.fullmatch(COUNTS, fact)) and new == old + 1


def tells_of_seeding(s: Situation, fact: str, old: Any, new: Any) -> bool:
    return counts_more(s, fact, old, new) or (fact.startswith('answer.') and 'warning' in fact)


def seeds_secondary(s: Situation) -> bool:
    return (any(counts_more(s, fact, *values) for fact, values in s.differences.items())
            and any(has_sent(s, computer, 'download_file', 'follow') >= 2
                    for computer in s.outcomes[-1]['files']))


def leaves_out(s: Situation) -> bool:
    return is_job(s) and s.outcomes[-1]['answer']['status'] == 0 and 'you ask for' in ' '.join(
        str(s.tree_outcomes[-1]['answer']).split())


def is_failure(s: Situation, fact: str, old: Any, new: Any) -> bool:
    return fact.startswith('answer.') and (fact != 'answer.status' or new == 6)


def is_left_away(s: Situation, fact: str, old: Any, new: Any) -> bool:
    """Only the release has changed these files in this step."""
    def is_untouched(computer: str, path: str) -> bool:
        before, after = (one['files'][computer].get(path) for one in s.tree_outcomes[-2:])
        return before == after and has_sent(s, computer, 'remove', 'forget', 'clear') > 0
    files = changed_files(fact, old, new)
    if not files:
        return fact != 'answer.status'
    return is_in_tree(s, fact, new) and all(is_untouched(*one) for one in files)


def keeps_away(s: Situation) -> bool:
    return (is_job(s) and has_sent(s, s.step.computer, 'remove', 'forget', 'clear') > 0
            and any(fact.startswith('files.') for fact in s.differences))


def is_hidden(path: str) -> bool:
    return '/.' in '/' + path


def is_delivered(s: Situation, computer: str, path: str) -> bool:
    """The tree's file or directory has no hidden name, and is as the author has or had it."""
    own = s.tree_outcomes[-1]['files'][computer]
    published = {(name, content) for outcome in s.tree_outcomes
                 for name, content in contents(outcome['files']['alice']).items()}
    if computer == 'alice' or is_hidden(path) or not has_sent(s, computer, 'follow'):
        return False
    if path.endswith('/'):
        return any(other.startswith(path) and is_delivered(s, computer, other)
                   for other in contents(own))
    if path not in own:
        now = s.tree_outcomes[-1]['files']['alice']
        return any(path.endswith(name) and name not in now for name, _ in published)
    return any(path.endswith(name) and own[path].get('content') == content
               for name, content in published)


def came_without_hidden(s: Situation, fact: str, old: Any, new: Any) -> bool:
    files = changed_files(fact, old, new)
    if not files:
        return fact != 'answer.status'
    return is_in_tree(s, fact, new) and all(is_delivered(s, *one) for one in files)


def is_delivered_content(s: Situation, fact: str, old: Any, new: Any) -> bool:
    return fact.startswith('files.') and came_without_hidden(s, fact, old, new)


def withholds_hidden(s: Situation) -> bool:
    has_hidden = any(is_hidden(path) for outcome in s.outcomes
                     for path in outcome['files']['alice'])
    return has_hidden and any(values[1] != ABSENT and is_delivered_content(s, fact, *values)
                              for fact, values in s.differences.items())


CORRECTIONS: list[Correction] = [
    Correction(
        'a secondary copy of the newest version is seeded', seeds_secondary, tells_of_seeding,
        [*ALBUM, 'bob: download_file club album ~/', 'bob: download_file club album spare/',
         'bob: forget club album']),
    Correction(
        'without a selection asks for all files', leaves_out, is_failure,
        [*ALBUM, 'bob: download_file club album all/ --exclude b',
         'bob: follow club --once --into all'],
        diverges=False),
    Correction(
        'leaves a folder away that you have removed', keeps_away, is_left_away,
        [*ALBUM, 'bob: follow club --once --into all', 'bob: remove club album',
         'bob: follow club --once --into all'],
        lambda s, fact, old, new: fact.startswith('files.') and is_left_away(s, fact, old, new)),
    Correction(
        'delivers the other files of a folder', withholds_hidden, came_without_hidden,
        ['bob: follow club', 'alice: write album/a album/.envrc', 'alice: upload_file album club'],
        is_delivered_content),
]

# Changes in which no random script differs, so they excuse nothing.
# A phrase of NEWS -> its test, below tests/.
TESTED_ELSEWHERE: dict[str, str] = {
    'serve postpones copied and moved files': 'system/sharing/serve_unpublished.py',
    'follow --once fails with not_found': 'system/follow/selection_words.py',
    'exit with 3 if neither the tracker': 'system/follow/once_results.py',
    'A withdrawn download stays in downloads': 'system/downloads/withdrawn.py',
    'A wait that times out also has a result': 'system/copies/copies_missing.py',
    'that you name by its path under its own name': 'tui/served_tree.py',
    'Names that merely contain --': 'system/follow/served_paths.py',
    'count file data after compression': 'system/peers/compressed_blocks.py',
    'The first start converts the profile': 'system/compat/newer_format.py',
    'with an unknown key in its settings': 'system/tracker/tracker_signup.py',
    'an unknown key makes status exit': 'system/status/unknown_keys.py',
    'lists only the groups that you are in': 'system/hosting/home_strangers.py',
    'refuse a path that is ignored or secret': 'system/sharing/private_named.py',
    'begins with a private key': 'system/sharing/private_keys.py',
    'A copy of a directory keeps its ignored entries': 'system/sharing/private_evidence.py',
    'An update, revert or restore of .p2pignore': 'system/sharing/replaced_ignore.py',
    'an empty .p2pignore keeps its last': 'system/sharing/private_rules.py',
    'A watch publishes a new .p2pignore': 'system/sharing/private_rules.py',
    'above a shared folder outlast their file': 'system/sharing/private_rules.py',
    'serve fails if a ! line asks': 'system/sharing/private_named.py',
    'journals and ~ backups of a private file': 'system/sharing/private_rules.py',
    'its new hidden entries are secrets': 'system/sharing/private_rules.py',
    'bins of photo programs are junk': 'system/sharing/private_rules.py',
    'with the cause not_utf8': 'system/sharing/private_rules.py',
    'has been missing for two seconds': 'system/links/link_missing.py',
    'remove and forget end the links': 'system/links/link_removed.py',
    'remove always moves the files to the trash': 'system/versions/last_copies.py',
    'trash --empty spares a removed last copy': 'system/versions/trash_last.py',
    'clear does not forget a download': 'system/sharing/nested_downloads.py',
    'get --version without a destination': 'system/sharing/nested_downloads.py',
    'unpublished file with a temporary name': 'system/copies/copies_unshared.py',
    'if the version lists content': 'system/copies/copies_unshared.py',
    'do not count toward a mass change': 'system/status/tool_data.py',
}
