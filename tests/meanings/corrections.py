# SPDX-License-Identifier: MIT
"""Where this tree differs from the last release on purpose: the only differences that may
occur. Both lists are emptied at a release.

To add one, give it a row here and the same text in NEWS, under "What changes for scripts".
corrected.py compares the lists, plays each example, and checks that the row is narrow."""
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
        'wait fails if a folder that you publish has unpublished changes, unreadable or busy '
        'files, kept files, new hidden files or secrets, or is behind. Run the command that it '
        'names, or add the .p2pignore lines.',
        waits_for_unpublished, is_failed_wait,
        ['alice: write album/a', 'alice: upload_file album club',
         'bob: download_file club album ~/',
         'alice: write album/b', 'alice: wait club album'],
        diverges=False),
    Correction(
        'get without a destination makes no second copy of an unchanged item that was withdrawn'
        ' and shared again. Name a destination to get one.',
        lambda s: bool(second_copies(s)), lacks_second_copy,
        ['alice: write album/a', 'alice: upload_file album club',
         'bob: download_file club album ~/', 'alice: unpublish club album',
         'alice: upload_file album club', 'bob: cd stick', 'bob: download_file club album'],
        lacks_second_copy),
    Correction(
        "verify and open exit with 6 (io) if the copy's path is missing, like resume. They "
        'gave 5 or 1 in some cases; test for 6.',
        verifies_missing_copy, is_io_error,
        ['alice: write album/a album/b', 'alice: upload_file album club',
         'bob: download_file club album ~/', 'bob: rm album', 'bob: verify club album'],
        diverges=False),
    Correction(
        'trash --empty gives until 0 for a spared file that never expires.',
        empties_trash, is_without_expiry,
        ['alice: write album/a album/b', 'alice: upload_file album club',
         'alice: write album/c', 'alice: upload_file album club', 'alice: write album/own',
         'alice: revert club album {album@2} --exact', 'alice: trash --empty'],
        diverges=False),
    Correction(
        'Without --all, the trash deletes only unchanged published revisions that neither '
        '--keep nor an open mass change holds. Other files have until 0, under both settings '
        'too; use trash --empty --all. retention has the new values last_good and last_copy. '
        'The warning keep_overridden and the note archive_deleted are gone.',
        holds_more, is_in_result,
        ['alice: write album/a album/b', 'alice: upload_file album club',
         'bob: download_file club album ~/', 'bob: write album/a',
         'bob: verify club album --repair', 'bob: trash'],
        diverges=False),
    Correction(
        'remove puts a version that no other computer has into the trash for 30 days, and an '
        "original's unpublished edits for good. To free the space, run trash --empty PATH "
        '--all. If the disk is too full for that, remove fails; add --delete.',
        lists_last_copy, is_in_result,
        ['alice: write album/a album/b', 'alice: upload_file album club',
         'alice: remove club album --delete', 'alice: trash'],
        diverges=False),
    Correction(
        'Repeating follow keeps --max, --copies and --hidden. Give --max 0, or unfollow first.',
        repeats_follow, is_in_result,
        ['alice: write album/a', 'alice: upload_file album club', 'bob: follow club --hidden',
         'bob: follow club']),
    Correction(
        'follow --once --into DIR puts every selected file into DIR, also if the item lies '
        'elsewhere, was removed elsewhere or is your own, and updates no copy outside DIR. It '
        'inherits no option from a rule for another directory. To update copies where they lie, '
        'leave out --into.',
        catches_up_into, is_in_destination,
        ['alice: write album/a', 'alice: upload_file album club',
         'bob: download_file club album ~/', 'bob: follow club --once --into all'],
        is_in_destination),
]

# Changes in which no random script differs, so they excuse nothing.
# The text of NEWS -> its test, below tests/.
TESTED_ELSEWHERE: dict[str, str] = {
    "A group's link and its ZIP show served directories. Flat URLs still work; adjust scripts "
    "that read the pages or the ZIP.":
        'system/links/link_tree.py',
    "FILE may be a served path. Words that are also FOLDER/INSIDE, or for get AUTHOR/NAME, "
    "are refused; use a name from the error. Write a destination that is a served path as "
    "./PATH. search matches served paths too.":
        'system/follow/served_paths.py',
    'get --only to a new path fetches only those files, and makes a secondary copy, even if you '
    'have edited the main one. Leave out --only to replace that.':
        'system/downloads/backups.py',
    "A file's priority no longer weighs its uploads while it is downloading. To "
    'favour those, set a limit on your other files.':
        'system/peers/urgent_first.py',
    "Without a copy of a former member's item, its name means the item that continues it. "
    'Write HASH/NAME for the old one.':
        'system/follow/continue_orphan.py',
    'join with a tracker address or HOST:PORT logs in there. For a group with such a name, '
    'use join_group.':
        'system/cli/subcommand_first.py',
    'Patterns of --only and --exclude ignore ASCII case, also a stored --only. A stored '
    '--exclude stays exact until you type it again. A word with * or ? is a pattern even if a '
    'file has that name; write \\* or \\? for the character.':
        'system/follow/selection_words.py',
    '--only no longer follows renames, and no longer turns files into their directory. '
    'Existing copies keep what they had selected. Name the directory if you want its new '
    'files.':
        'system/follow/selection_moves.py',
    'If the author has moved all files of an --only word, they stay, get and follow --once '
    'fail with not_found, and status has the problem stalled with the cause no_match. Run the '
    'command that it gives.':
        'system/follow/selection_moves.py',
    'The first start converts the profile, and 0.9 then refuses it. To be able to go back, '
    'copy the profile first.':
        'system/compat/newer_format.py',
    'A stored rule no longer updates a copy that follow --once --into made for another '
    'directory, but downloads its own. To have that copy updated, give the rule the same --into.':
        'system/follow/destinations.py',
    'follow --once fills its directory again if that was deleted, and with --into also a '
    'deleted folder or served subdirectory. To process files only once, delete the files and '
    'leave their directory.':
        'system/follow/destinations.py',
    'follow --once --into fails if a folder has none of its files left, and has a new version '
    'or a selection. Restore it with get, or leave one file in it.':
        'system/follow/empty_places.py',
    'get to a path outside the directory of a rule that covers the item makes a secondary '
    'copy, even if it is the only one. To have it updated there, follow the item with --into.':
        'system/follow/empty_places.py',
    'In a script, get to another path no longer replaces a download that is waiting to begin, '
    'but makes a secondary copy. To replace it, remove it first.':
        'system/downloads/orders_disk.py',
    'follow --into downloads items again whose directory is gone. To leave one out, remove it'
    ' first.':
        'system/follow/follow_lost.py',
    'follow --into fails if it cannot write the directory. Make it writable first.':
        'system/follow/follow_lost.py',
    "get and follow report paths without '.' components, and get reports a secondary copy's "
    'own size.':
        'system/follow/get_answer.py',
    'follow --once keeps the selection of a copy that it did not make, and fails if that '
    'leaves out files that it asks for. Change that selection with get.':
        'system/follow/destinations.py',
    'get without --only downloads the whole folder into a copy that the --only of follow --once '
    'has left empty. To get less, give --only.':
        'system/follow/destinations.py',
    "A waiting get or follow --once fails if another command takes its files out of the copy's "
    'selection. Give it a destination of its own.':
        'system/follow/selection_words.py',
    'get to another path no longer takes the main role from an edited or missing copy that '
    'you follow. To move that copy, repeat follow with --into.':
        'system/follow/destinations.py',
    'follow gets the whole of a folder whose copy selects only single files. To keep that '
    'selection, give it to follow with --only.':
        'system/follow/follow_partial.py',
    'follow --into takes over a copy in that directory, even while the old one exists; it '
    'fails if the new one lacks kept files. To go on updating the old copy, leave out --into.':
        'system/follow/follow_moved.py',
    'Records of 0.1 are imported once. Those moved back from not-upgraded/ are not read; '
    'share or download their items again.':
        'system/compat/upgrade_profile.py',
    'Settings files, trackers files, password files, scripts and .p2pignore must be UTF-8. '
    'Other text is refused with the line and the iconv command that converts it; run that '
    'command. The first start converts your settings file. Do not convert a password file '
    'that still logs in: its account may need those bytes.':
        'system/cli/text_encodings.py',
    'A tracker refuses an empty data-dir in its settings file, also when --data-dir is given. '
    'Delete that line.':
        'system/cli/saved_text.py',
    "A command's name is never a tracker's host: 'p2ptui get 2026' downloads, and 'p2ptui "
    "search 2026' searches. For a host with such a name, use -t HOST:PORT.":
        'system/cli/subcommand_words.py',
    'search gives a script every name that has all the words, also when one name has the '
    'whole text. Filter the result if you want only those.':
        'system/cli/search.py',
    'A large folder keeps its dates. The warnings no_dates and needs_upgrade are gone, and '
    'so are the peer messages lan.ping and lan.pong.':
        'system/compat/large_folders.py',
    'Piped text has the labels of a terminal: Junk, Note, Hole punches and Address, for '
    'Litter, Meeting, Meetings and Its line. JSON is unchanged.':
        'system/cli/taking_back.py',
    'settle is refused after a fork that a move of the group has decided, since nothing is '
    'left to settle.':
        'system/hosting/home_return.py',
    "A link to a renamed item ends when other files take its name, and the item leaves a group's "
    'link. Make a new link, or overwrite the file instead.':
        'system/links/link_paths.py',
    "A link ends when most of its files have moved to other paths, when none of a folder's "
    'files remains, and when --replace takes unrelated files from another path. The warning '
    'and the note link_changed are gone, and the upgrade ends links that had it. Watch for '
    'link_ended, and make a new link.':
        'system/links/link_paths.py',
    "A link's guests get no .p2pignore, in its pages, its ZIP or by URL.":
        'system/links/link_paths.py',
    'A tus POST with ?here to a folder that is not shared, as after a rename, goes to the '
    "link's top folder. It gave 410; read P2P-Directory for the result.":
        'system/links/link_upload.py',
    "A link's ZIP gets 503 before its first byte if nobody online has one of its files. Try "
    'again later.':
        'system/links/link_zip_refused.py',
    'The pages of an upload link list empty subfolders, so rclone copies them too.':
        'system/links/link_upload.py',
    "A tracker of 'host start' lists its groups only to their members. Tell others the "
    "group's name for join_group, or invite them. Restart the tracker after the upgrade.":
        'system/hosting/home_strangers.py',
    'A client, tracker or cluster node from before 0.9 is refused, and told what to upgrade; '
    'nothing that it stored is changed. Upgrade it to 0.9 or later.':
        'system/compat/versions_release.py',
    'A cluster keeps all its abilities while a node is off, so a new version no longer ends '
    'the links to its item. common_abilities is always the whole list.':
        'system/cluster/cluster_too_old.py',
    'p2p-tracker restart fails if the running tracker has not saved its options, as before '
    '0.5. Use stop, then start with the options.':
        'system/tracker/tracker_restart.py',
    'Secrets are left out of a folder, with the cause secret: .ssh, .gnupg, .aws, .kube, '
    ".netrc, .pgpass, .git-credentials, .password-store, browsers' profiles, .env and .env.*. "
    'To include one, name it in .p2pignore, as in !.env. The warning secrets is given only for '
    'a path that you name.':
        'system/sharing/private_rules.py',
    'Of several paths, share leaves out those that are ignored or secret, with the warning '
    'not_shared. Share such a path alone.':
        'system/sharing/private_rules.py',
    'share.nested-ignore is on by default, and the warning nested_ignore is gone. A new line '
    'withdraws published files; saving the file again does not. An unusable nested .p2pignore '
    'freezes its directory, with the problem bad_patterns; share publishes the rest, and fails.':
        'system/sharing/nested_ignore.py',
    'A folder obeys the .p2pignore files above it for new and changed files. Add a ! line to '
    "the folder's own .p2pignore to publish them.":
        'system/sharing/private_rules.py',
    'Patterns of .p2pignore that exclude ignore case, blanks around them and a # comment behind '
    'them, and may be absolute paths. Add a ! line for the spelling that you want published.':
        'system/sharing/private_rules.py',
    'A .p2pignore.txt, or a .p2pignore in other case, counts as an unusable .p2pignore unless a '
    'real one lies beside it. Rename it.':
        'system/sharing/private_rules.py',
    'Files that a new pattern withdraws no longer give their author the warning most_changed.':
        'system/sharing/private_rules.py',
    'A deleted .p2pignore keeps its last text. Empty it to end its patterns. The status causes '
    'deleted_patterns and vanished_patterns are now lost_patterns.':
        'system/sharing/lost_ignore.py',
    'An ignored entry stays private when a directory above it is renamed or moved, with the '
    'cause moved_private. status gives the lines that publish it.':
        'system/sharing/private_rules.py',
    'A download from any group is left out of a folder around it. Use forget to make it part of'
    ' the folder.':
        'system/sharing/private_rules.py',
    'Published files that are replaced by a link out of the folder stay published. status has '
    'the problem replaced_by_link, or not_seeded for unreadable ones, with the line that '
    'withdraws them. serve keeps junk that it has published.':
        'system/sharing/private_rules.py',
    'A published file that only these rules make private stays published without its changes, '
    'and status has the problem still_published. Add one of the two lines that it gives.':
        'system/compat/private_release.py',
    'revert publishes only what it has restored, and warns with kept_private of other files. '
    'Run share to publish them, or to resume a watch that stopped for lost patterns.':
        'system/versions/revert_private.py',
    'revert restores a deleted file or folder for its owner alone. Use chmod -R if others '
    'need it.':
        'system/versions/revert_private.py',
    'A served file stays unpublished after a restart or an edit, until it leaves the '
    "directory. Use 'share FILE' to bring it back.":
        'system/sharing/serve_unpublished.py',
    'A watch or serve does not undo unpublish; trackers and authors need 0.10 for '
    "that. Use 'share' to list the item again.":
        'system/offline/away_withdrawn.py',
    'A watch goes on when a removed member is let in again. Use unwatch to end it.':
        'system/sharing/watch_reports.py',
    'share exits with 6 (io) if it could not read something, after publishing the rest. Make '
    'it readable, or list it in .p2pignore.':
        'system/copies/copies_unshared.py',
    "get --keep to a second place also copies the main copy's kept files, so it may need more "
    'space. Without --keep, the warning kept_not_copied counts them.':
        'system/versions/keep_backup.py',
    'follow refuses --only and --exclude if it names your original, to which they never '
    'applied. Leave them out.':
        'system/follow/follow_partial.py',
    'pause --all also pauses the relay of a tracker that you host, and the warning '
    'still_relays is gone. To keep relaying, use limit with paused instead.':
        'system/hosting/home_relay.py',
    "The curl command that link prints is always 'curl -fOJ', which overwrites no file. Delete "
    'a file of that name before you run it again.':
        'system/links/link_commands.py',
    'A link whose URL no longer leads to this computer is the problem link_broken, so status '
    "exits with 8, and links has the reason. Follow the entry's advice, or dismiss it.":
        'system/links/link_addresses.py',
    "Under a VPN that takes all traffic, links and invitations no longer name your home's "
    'public address. Turn the VPN off to make them for people elsewhere.':
        'system/links/link_addresses.py',
    'With one group, share takes a directory as its last word for one more path, unless it has '
    'the name of a present or former group. It exited with 2. Name the group to be sure.':
        'system/cli/guesses.py',
    'get A B exits with 2 if B is an item too, and the warning item_as_place is gone. To save A '
    'under that name, write ./B.':
        'system/cli/guesses.py',
    'Only data that was missing when a followed item fell behind restarts its three days, so '
    'status exits with 8 if only newer files or versions arrive. Fix the cause, or dismiss the '
    'entry; dismiss now stops that clock.':
        'system/status/follow_backlog.py',
    'A rule for one item is a problem in status if the item leaves the list before any version '
    'has arrived. Use unfollow, or dismiss the entry.':
        'system/status/follow_backlog.py',
    'A followed folder that has vanished, files whose directory has, and an outdated original '
    'that a rule cannot update, are problems after three days. Use get to bring a copy back, or '
    'forget to do without it.':
        'system/status/follow_backlog.py',
    'A rule for an item that another member continues is a problem in status even without a '
    "copy. Follow the new author's item.":
        'system/follow/continue_orphan.py',
    "get does not use the path of another item's unfinished secondary copy, but a name like "
    "'album (bob)'. To use that path, forget the other copy first.":
        'sim/sim_copy.sh',
    'A followed first download whose .part was deleted starts again. Use remove to end it.':
        'system/status/follow_backlog.py',
}
