# SPDX-License-Identifier: MIT
"""Where this tree differs from the last release on purpose: the only differences that may
occur. Both lists are emptied at a release.

To add one, describe it in NEWS, under "What changes for scripts", and quote a phrase of that
in a row here. corrected.py compares the lists, plays each example, and checks that the row
is narrow."""
import re
from typing import Any

from comparison import ABSENT
from verdict import Correction, Situation


def verifies_missing_copy(s: Situation) -> bool:
    codes = [values for fact, values in s.differences.items() if fact.endswith('.error.code')]
    return 'verify' in s.step.words and any(
        values in (('not_found', 'io'), ('busy', 'io')) for values in codes)


def is_io_error(s: Situation, fact: str, old: Any, new: Any) -> bool:
    return fact.startswith('answer.') and (fact.split('.')[-1], new) in (
        ('status', 6), ('code', 'io'))


def repeats_follow(s: Situation) -> bool:
    """An earlier rule of this computer had an option that the step omits."""
    earlier = {word for step in s.steps[:-1]
               if step.computer == s.step.computer and 'follow' in step.words
               and '--once' not in step.words for word in step.words}
    return 'follow' in s.step.words and bool(earlier & {'--hidden', '--max'} - {*s.step.words})


def catches_up_into(s: Situation) -> bool:
    """This computer had the item elsewhere, or a rule, so the release looked at no copy there."""
    return {'follow', '--once', '--into'} <= {*s.step.words} and any(
        step.computer == s.step.computer
        and {'download_file', 'get', 'follow', 'upload_file', 'share'} & {*step.words}
        for step in s.steps[:-1])


def is_in_destination(s: Situation, fact: str, old: Any, new: Any) -> bool:
    """A file that only the tree has in a directory of --once, or one elsewhere that it has left
    alone; or a list that shows them."""
    if not fact.startswith('files.'):
        return fact != 'answer.status'
    computer, _, path = fact.removeprefix('files.').partition('.')
    places = [step.words[step.words.index('--into') + 1] + '/' for step in s.steps
              if step.computer == computer and {'--once', '--into'} <= {*step.words}]

    def is_inside(name: str) -> bool:
        return any(place in name or place.startswith(name) for place in places)
    if not path:  # the list of all paths
        return {*old} <= {*new} and all(map(is_inside, {*new} - {*old}))
    if old is ABSENT and is_inside(path):
        return True
    before = s.tree_outcomes[-2]['files'][computer].get(path.removesuffix('.content'), {})
    return bool(places) and path.endswith('.content') and new == before.get('content', ABSENT)


def empties_trash(s: Situation) -> bool:
    return 'trash' in s.step.words and '--empty' in s.step.words and any(
        is_without_expiry(s, fact, *values) for fact, values in s.differences.items())


def is_without_expiry(s: Situation, fact: str, old: Any, new: Any) -> bool:
    return bool(re.fullmatch(r'answer\..*\.until', fact)) and new == 0


def trash_rows(outcome: dict) -> list[dict]:
    return [row for reply in outcome['answer']['output'] for row in reply.get('result') or []]


def stays_longer(s: Situation) -> bool:
    """The period of a file that a mass change has held begins when the hold ends."""
    return any(new['until'] - new['time'] > old['until'] - old['time'] > 0
               for old, new in zip(trash_rows(s.outcomes[-1]), trash_rows(s.tree_outcomes[-1])))


def holds_more(s: Situation) -> bool:
    if 'trash' not in s.step.words:
        return False
    old, new = ([row['retention'] for row in trash_rows(outcomes[-1]) if row['until'] == 0]
                for outcomes in (s.outcomes, s.tree_outcomes))
    if '--empty' in s.step.words:  # the release gave a date to what it spared
        old = [row['retention'] for row in trash_rows(s.outcomes[-1])]
    return (sorted(old) != sorted(new) and len(new) >= len(old)) or stays_longer(s)


def lists_last_copy(s: Situation) -> bool:
    return 'trash' in s.step.words and any('remove' in step.words for step in s.steps) and (
        len(trash_rows(s.tree_outcomes[-1])) > len(trash_rows(s.outcomes[-1])))


def is_in_result(s: Situation, fact: str, old: Any, new: Any) -> bool:
    return bool(re.match(r'answer\.output\.\d+\.result', fact))


def second_copies(s: Situation) -> set[tuple[str, str]]:
    """The computer and path of each file that only the release got by a download after an
    unpublish."""
    found = set()
    for n, step in enumerate(s.steps):
        if not ({'download_file', 'get'} & {*step.words}
                and any('unpublish' in earlier.words for earlier in s.steps[:n])):
            continue
        before, after = (s.outcomes[at]['files'][step.computer] for at in (n - 1, n))
        had, has = (s.tree_outcomes[at]['files'][step.computer] for at in (n - 1, n))
        if has == had:
            found |= {(step.computer, path) for path in after.keys() - before.keys()}
    return found


def lacks_second_copy(s: Situation, fact: str, old: Any, new: Any) -> bool:
    copies = second_copies(s)
    if match := re.fullmatch(r'files\.(\w+)', fact):
        return all((match[1], path) in copies for path in {*old} ^ {*new})
    if match := re.fullmatch(r'files\.(\w+)\.(.*?)(\.(content|mode|modified))?', fact):
        return (match[1], match[2]) in copies and new == ABSENT
    return fact.startswith(('rows.', 'answer.output.'))


def waits_for_unpublished(s: Situation) -> bool:
    """The release has warned of what now makes it fail."""
    old, new = (str(outcomes[-1]['answer']) for outcomes in (s.outcomes, s.tree_outcomes))
    return 'wait' in s.step.words and 'not all of' in new and bool(re.search('ot.published', old))


def is_failed_wait(s: Situation, fact: str, old: Any, new: Any) -> bool:
    if fact == 'answer.status':
        return new == (6 if "'forget' it" in str(s.tree_outcomes[-1]['answer']) else 1)
    return fact.startswith('answer.')


CORRECTIONS: list[Correction] = [
    Correction(
        'wait fails while your folder has unpublished changes',
        waits_for_unpublished, is_failed_wait,
        ['alice: write album/a', 'alice: upload_file album club',
         'bob: download_file club album ~/',
         'alice: write album/b', 'alice: wait club album'],
        diverges=False),
    Correction(
        'get without a destination makes no second copy',
        lambda s: bool(second_copies(s)), lacks_second_copy,
        ['alice: write album/a', 'alice: upload_file album club',
         'bob: download_file club album ~/', 'alice: unpublish club album',
         'alice: upload_file album club', 'bob: cd stick', 'bob: download_file club album'],
        lacks_second_copy),
    Correction(
        'verify and open exit with 6 (io) if the copy is missing',
        verifies_missing_copy, is_io_error,
        ['alice: write album/a album/b', 'alice: upload_file album club',
         'bob: download_file club album ~/', 'bob: rm album', 'bob: verify club album'],
        diverges=False),
    Correction(
        'other files have until 0',
        empties_trash, is_without_expiry,
        ['alice: write album/a album/b', 'alice: upload_file album club',
         'alice: write album/c', 'alice: upload_file album club', 'alice: write album/own',
         'alice: revert club album {album@2} --exact', 'alice: trash --empty'],
        diverges=False),
    Correction(
        'Only unchanged published revisions expire from the trash',
        holds_more, is_in_result,
        ['alice: write album/a album/b', 'alice: upload_file album club',
         'bob: download_file club album ~/', 'bob: write album/a',
         'bob: verify club album --repair', 'bob: trash'],
        diverges=False),
    Correction(
        'remove puts a last copy and unpublished edits there',
        lists_last_copy, is_in_result,
        ['alice: write album/a album/b', 'alice: upload_file album club',
         'alice: remove club album --delete', 'alice: trash'],
        diverges=False),
    Correction(
        'Repeating follow keeps --max, --copies and --hidden',
        repeats_follow, is_in_result,
        ['alice: write album/a', 'alice: upload_file album club', 'bob: follow club --hidden',
         'bob: follow club']),
    Correction(
        'follow --once --into DIR puts every selected file into DIR',
        catches_up_into, is_in_destination,
        ['alice: write album/a', 'alice: upload_file album club',
         'bob: download_file club album ~/', 'bob: follow club --once --into all'],
        is_in_destination),
]

# Changes in which no random script differs, so they excuse nothing.
# A phrase of NEWS -> its test, below tests/.
TESTED_ELSEWHERE: dict[str, str] = {
    'The first start converts the profile': 'system/compat/newer_format.py',
    'Records of 0.1 in not-upgraded/ are no longer read': 'system/compat/upgrade_profile.py',
    'must be UTF-8': 'system/cli/text_encodings.py',
    'A tracker refuses an empty data-dir': 'system/cli/saved_text.py',
    'Stop and start a tracker from before 0.5': 'system/tracker/tracker_restart.py',
    'Folders leave out secrets': 'system/sharing/private_rules.py',
    'They obey the .p2pignore files above and below': 'system/sharing/nested_ignore.py',
    'A download inside a folder is left out': 'system/sharing/private_rules.py',
    'A deleted .p2pignore keeps its patterns': 'system/sharing/lost_ignore.py',
    'share exits with 6 (io)': 'system/copies/copies_unshared.py',
    'revert publishes only what it has restored': 'system/versions/revert_private.py',
    'serve does not undo unpublish': 'system/sharing/serve_unpublished.py',
    'A watch or serve does not undo': 'system/offline/away_withdrawn.py',
    'A watch goes on when a removed member': 'system/sharing/watch_reports.py',
    'nor does that rule update DIR': 'system/follow/destinations.py',
    'follow downloads again what has lost its directory': 'system/follow/follow_lost.py',
    'leave the directory and one file in it': 'system/follow/empty_places.py',
    'no longer replaces a followed copy': 'system/follow/destinations.py',
    'or a waiting download': 'system/downloads/orders_disk.py',
    'So does get --only': 'system/downloads/backups.py',
    'it takes over a copy that it finds there': 'system/follow/follow_moved.py',
    'get --keep to a second place': 'system/versions/keep_backup.py',
    'fail if they cannot deliver the selected files': 'system/follow/selection_moves.py',
    '--only no longer follows renames': 'system/follow/selection_moves.py',
    'follow without --only gets the whole folder': 'system/follow/follow_partial.py',
    'ignore ASCII case': 'system/follow/selection_words.py',
    'follow refuses both options if it names your original': 'system/follow/follow_partial.py',
    'a followed copy that has vanished or stays behind': 'system/status/follow_backlog.py',
    'a private file that is still published': 'system/compat/private_release.py',
    'a link whose URL is broken': 'system/links/link_addresses.py',
    'FILE may be a served path': 'system/follow/served_paths.py',
    'words with two meanings are refused': 'system/cli/guesses.py',
    "A command's name is never a tracker's host": 'system/cli/subcommand_words.py',
    'join takes HOST:PORT for a tracker': 'system/cli/subcommand_first.py',
    'share takes a last word that is a directory': 'system/cli/guesses.py',
    'item means its successor': 'system/follow/continue_orphan.py',
    'search gives every name or served path': 'system/cli/search.py',
    'A link ends when other files take the place': 'system/links/link_paths.py',
    'Under a VPN': 'system/links/link_addresses.py',
    'pages and ZIP show served directories': 'system/links/link_tree.py',
    'A ZIP gets 503': 'system/links/link_zip_refused.py',
    'An upload to a folder that is gone': 'system/links/link_upload.py',
    'The printed curl command': 'system/links/link_commands.py',
    'lists its groups only to their members': 'system/hosting/home_strangers.py',
    'pause --all also pauses its relay': 'system/hosting/home_relay.py',
    'Priority no longer weighs': 'system/peers/urgent_first.py',
    'settle is refused': 'system/hosting/home_return.py',
    "Paths in answers have no '.' components": 'system/follow/get_answer.py',
    'common_abilities is always the whole list': 'system/cluster/cluster_too_old.py',
    'Piped text has the labels of a terminal': 'system/cli/taking_back.py',
    'These warnings, notes and peer messages are gone': 'system/compat/interface.py',
}
