# SPDX-License-Identifier: MIT
"""The wrong results of the last release that this tree corrects: the only differences that may
occur. Both lists are emptied at a release.

To add one, give it a row here and the same text in NEWS, under "What changes for scripts".
corrected.py compares the lists, plays each example, and checks that the row is narrow."""
import re
from typing import Any, Optional

from comparison import ABSENT, in_order
from verdict import Correction, Situation, contents
from world import ACTS, Step

FAILED, NOT_FOUND, DAMAGED, TIMED_OUT, PROBLEM = 1, 5, 6, 7, 8  # exit statuses
HOLDERS = 'seeders', 'leechers', 'copies', 'copies_off'


def earlier(s: Situation, pattern: str) -> list[Step]:
    """The steps so far that match, as they are written for -c."""
    return [step for step in s.steps
            if re.search(pattern, '%s: %s' % (step.computer, ' '.join(step.words)))]


def reply(outcome: dict) -> dict:
    return outcome['answer']['output'][-1]


def ends_with(s: Situation, release: int, tree: int) -> bool:
    return s.step.words[0] not in ACTS and (release, tree) == (
        s.outcomes[-1]['answer']['status'], s.tree_outcomes[-1]['answer']['status'])


def row_of(s: Situation, fact: str) -> Optional[dict]:
    """The release's row that a fact like "rows.bob.0.state" belongs to."""
    match = re.match(r'rows\.(\w+)\.(\d+)\.', fact)
    return in_order(s.outcomes[-1]['rows'][match[1]])[int(match[2])] if match else None


def is_row_of(s: Situation, fact: str, item: str, computer: str = '') -> bool:
    row = row_of(s, fact)
    return (row is not None and row['item_name'] == item.split('/')[-1]
            and fact.startswith('rows.' + computer))


def counts_holders(s: Situation, fact: str, item: str) -> bool:
    return is_row_of(s, fact, item) and fact.endswith(HOLDERS)


def is_answer(s: Situation, fact: str, old: Any, new: Any) -> bool:
    """With the exit status, so `applies` must say what that is."""
    return fact.startswith('answer.')


def concerns_files(fact: str, old: Any, new: Any, computer: str, pattern: str) -> bool:
    """Whether it is about paths on that computer that match, and no others."""
    if fact == 'files.' + computer:
        return all(re.search(pattern, path) for path in set(old) ^ set(new))
    path = re.sub(r'\.(content|mode|modified)$', '', fact)
    return fact.startswith('files.%s.' % computer) and re.search(pattern, path) is not None


# A move to a hidden name

def hidden_moves(s: Situation) -> list[Step]:
    return [move for move in earlier(s, r': mv .* \S*/\.')
            if earlier(s, '^%s: upload_file .* --watch' % move.computer)]


def is_moved_to_hidden(s: Situation) -> bool:
    return s.step in hidden_moves(s)


def is_whole_again(s: Situation, fact: str, old: Any, new: Any) -> bool:
    return any(
        counts_holders(s, fact, row['name']) or (row_of(s, fact) is row and re.search(
            r'\.(reason|cause|have|pieces_have|files_here|changed(\.\d+)?|eta)$', fact))
        for row in s.outcomes[-1]['rows'].get(s.step.computer, [])
        if row['original'] and row['cause'] == 'damaged')


def was_cleared(s: Situation, fact: str, old: Any, new: Any) -> bool:
    """`clear` drops a paused item only if it is whole."""
    cleared = [row for step, release, tree in zip(s.steps, s.outcomes, s.tree_outcomes)
               if step.words == ['clear'] for row in release['rows'].get(step.computer, [])
               if row['original'] and (row['state'], row['cause']) == ('stopped', 'damaged')
               and row['name'] not in [one['name'] for one in tree['rows'][step.computer]]]
    if fact == 'answer.status':
        return new in (FAILED, NOT_FOUND) and any(
            row['item_name'] in s.step.words for row in cleared)
    return any(fact.startswith('answer.%s.' % row['name']) for row in cleared)


# A revert after a deletion

def leaves_no_strays(s: Situation) -> bool:
    return (s.step.words[0] == 'revert' and ends_with(s, 0, 0)
            and 'still_stalled' in reply(s.outcomes[-1]).get('warnings', [])
            and not any(path.endswith('.locked') for path in s.outcomes[-1]['files']['alice']))


def is_published_by_watch(s: Situation, fact: str, old: Any, new: Any) -> bool:
    """There is a newer version. It has the author's present files, and may lack holders."""
    stalled, newer = (next((row for row in outcomes[-1]['rows']['carol'] if row['name'] == 'scans'),
                           None) for outcomes in (s.outcomes, s.tree_outcomes))
    if not stalled or not newer or newer['time'] <= stalled['time']:
        return False
    if fact == 'answer.status':
        return (new == TIMED_OUT and 'scans' in s.step.words
                and newer['seeders'] < stalled['seeders'])
    if newer['seeders'] == 0:
        return fact.startswith('answer.scans.')
    match = re.fullmatch(r'answer\.scans\.files\.(.*)\.content', fact)
    return bool(match) and new == contents(s.outcomes[-1]['files']['alice']).get(match[1], ABSENT)


# A database that is only read

def is_only_read(s: Situation) -> bool:
    files = s.outcomes[-1]['files']['bob']
    return (bool(earlier(s, '^bob: query ')) and not earlier(s, '^bob: (sql|release)')
            and not any(path.endswith('-wal') for path in files)
            and any(path.endswith('site.part') for path in files))


def is_site_updated(s: Situation, fact: str, old: Any, new: Any) -> bool:
    if fact.startswith('answer.'):
        return s.step.computer == 'bob' and ends_with(s, FAILED, 0)
    if fact.startswith('files.bob.') and fact.endswith('.db.content'):
        return new == contents(s.outcomes[-1]['files']['alice']).get('site/prices.db')
    return (is_row_of(s, fact, 'site', 'bob') or counts_holders(s, fact, 'site')
            or concerns_files(fact, old, new, 'bob', r'site(\.part|/prices\.db)$'))


# The return to a first place

def is_back_at_main_place(s: Situation) -> bool:
    if s.step.words[0] != 'download_file' or not ends_with(s, 0, 0):
        return False
    copy = reply(s.outcomes[-1])['result'][0]
    *before, now = (one['rows'].get(s.step.computer, []) for one in s.outcomes)
    return (copy.get('main') is False and all(row['name'] != copy['name'] for row in now)
            and any(row['path'] == copy['path'] for rows in before for row in rows))


def is_main_again(s: Situation, fact: str, old: Any, new: Any) -> bool:
    """The further row shifts the others."""
    return (fact == 'answer.output.0.result.0.main' or fact.startswith('rows.' + s.step.computer)
            or counts_holders(s, fact, s.step.words[2]))


def means_another_copy(s: Situation, fact: str, old: Any, new: Any) -> bool:
    """The command names an item whose main copy is not the same in the two worlds."""
    def main_paths(outcome: dict) -> list[str]:
        return [row['path'] for row in outcome['rows'].get(s.step.computer, [])
                if row['name'] in s.step.words]
    return (fact == 'answer.status' and new in (NOT_FOUND, DAMAGED)
            and main_paths(s.outcomes[-2]) != main_paths(s.tree_outcomes[-2]))


# follow --once

def is_once(s: Situation) -> bool:
    return s.step.words[0] == 'follow' and '--once' in s.step.words


def is_unpacked(s: Situation) -> bool:
    return bool(earlier(s, '^%s: unpack ' % s.step.computer)) and (
        (is_once(s) and ends_with(s, DAMAGED, 0))
        or (s.step.words == ['status'] and ends_with(s, PROBLEM, 0)))


def has_nothing_to_dismiss(s: Situation, fact: str, old: Any, new: Any) -> bool:
    return s.step.words[0] == 'dismiss' and (fact, new) == ('answer.status', NOT_FOUND)


def is_dismissed(s: Situation) -> bool:
    return (is_once(s) and ends_with(s, DAMAGED, 0)
            and bool(earlier(s, '^%s: dismiss ' % s.step.computer)))


def is_still_encrypted(s: Situation) -> bool:
    paths = s.tree_outcomes[-1]['files'][s.step.computer]
    return (is_once(s) and ends_with(s, 0, DAMAGED)
            and not earlier(s, '^%s: dismiss ' % s.step.computer)
            and any(path.endswith('.locked') and path.removesuffix('.locked') not in paths
                    for path in paths))


def is_not_updated(s: Situation, fact: str, old: Any, new: Any) -> bool:
    return (fact.startswith('answer.') or counts_holders(s, fact, 'scans')
            or is_row_of(s, fact, 'scans', 'bob')
            or concerns_files(fact, old, new, 'bob', r'scans/new\.tif$'))


# verify

def lacks_empty_file(s: Situation) -> bool:
    return (s.step.words[0] == 'verify' and ends_with(s, 0, DAMAGED)
            and any(step.words[1] not in s.outcomes[-1]['files'][step.computer]
                    for step in earlier(s, r'^%s: (rm|mv) \S*/empty\b' % s.step.computer)))


# revert and .p2pignore

def reverts_ignore_file(s: Situation) -> bool:
    def ignore_files(outcome: dict) -> set:
        return {(path, what['content'], what['mode'])
                for path, what in outcome['files'][s.step.computer].items()
                if path.endswith('/.p2pignore')}
    return (s.step.words[0] == 'revert' and ends_with(s, 0, 0)
            and ignore_files(s.outcomes[-2]) != ignore_files(s.outcomes[-1]))


def follows_revert(s: Situation, fact: str) -> bool:
    """In the release the author's other computer refuses the version with the private file.
    Here it takes the revert, and so has what the reverting computer has."""
    def follows(at: int, author: str) -> bool:
        other = 'alice' if author == 'laptop' else 'laptop'
        old, new = s.outcomes[at], s.tree_outcomes[at]
        behind, taken = contents(old['files'][other]), contents(new['files'][other])
        paths = [path for path in behind.keys() | taken.keys()
                 if behind.get(path) != taken.get(path)]
        return (any(row['original'] and row['state'] == 'stopped'
                    for row in old['rows'].get(other, []))
                and all(taken.get(path) == contents(new['files'][author]).get(path)
                        == contents(s.tree_outcomes[-1]['files'][other]).get(path)
                        for path in paths)
                and any(subject in ('files.' + other, 'files.%s.%s' % (other, path))
                        for path in paths))
    subject = re.sub(r'\.(content|mode|modified)$', '', fact)
    return any(follows(at, step.computer) for at, step in enumerate(s.steps)
               if step.words[0] == 'revert')


def stays_private(s: Situation, fact: str, old: Any, new: Any) -> bool:
    """No new copy gets the file."""
    had = {'files.alice.%s.content' % path for path in s.tree_outcomes[-2]['files']['alice']}
    return ((fact.endswith('/private.content') and new == ABSENT and fact not in had)
            or follows_revert(s, fact))


def keeps_ignore_file(s: Situation, fact: str, old: Any, new: Any) -> bool:
    """The version is another, also at the followers. The reverting computer only keeps more."""
    if follows_revert(s, fact):
        return True
    if fact.startswith('files.'):
        computer = fact.split('.')[1]
        keeps_more = fact.endswith('/.p2pignore.mode') or (
            fact == 'files.' + computer and set(old) < set(new))
        return (concerns_files(fact, old, new, computer, r'/(\.p2pignore|private)$')
                and (keeps_more or computer != s.step.computer))
    return fact.startswith('answer.output.0.result.') or is_row_of(s, fact, s.step.words[2])


# contents

def lists_newer_version(s: Situation) -> bool:
    rows = s.outcomes[-1]['rows']
    return 'contents' in s.step.words and any(
        held['name'] == listed['name'] and held['name'] in s.step.words
        and held['hash'] != listed['hash']
        for held in rows.get(s.step.computer, []) for listed in rows['carol'])


def is_here(s: Situation, fact: str, old: Any, new: Any) -> bool:
    match = re.fullmatch(r'answer\.output\.(\d+)\.result\.\d+\.(state|have|files_here)', fact)
    return (match is not None and old in ('none', 0) and new != ABSENT
            and s.outcomes[-1]['answer']['output'][int(match[1])]['command'] == 'contents')


# A download by an engine that ends with its command

def is_counted_at_once(s: Situation) -> bool:
    return (s.step.words[0] in ('download_file', 'follow')
            and s.step.computer not in s.outcomes[-1]['rows']
            and any(is_one_more_copy(s, fact, *values) for fact, values in s.differences.items()))


def is_one_more_copy(s: Situation, fact: str, old: Any, new: Any) -> bool:
    return fact.startswith('rows.') and fact.endswith('.copies_off') and new == old + 1


# What status says of a folder that has lost its files

def is_emptied(s: Situation) -> bool:
    return (s.step.words == ['status'] and 'put one file in first' in str(reply(s.outcomes[-1]))
            and (ends_with(s, PROBLEM, 0) or ends_with(s, PROBLEM, PROBLEM)))


# The note that nobody else has an item

def has_stale_note(s: Situation) -> bool:
    if s.step.words != ['status']:
        return False
    notes = reply(s.outcomes[-1]).get('result', {}).get('notes', {}).values()
    return any(note['kind'] == 'only_copy' and note['name'] == row['name'] and row['copies'] > 1
               for note in notes for row in s.outcomes[-1]['rows']['carol'])


def is_only_copy_note(s: Situation, fact: str, old: Any, new: Any) -> bool:
    return '.notes.only_copy ' in fact and new == ABSENT


ALBUM = ['alice: write album/a.jpg album/b.jpg', 'alice: upload_file album club',
         'bob: download_file club album']
ONCE = 'bob: follow club scans --once'
SCANS = ['alice: fill scans', 'alice: upload_file scans club --watch', ONCE]

CORRECTIONS = [
    Correction(
        'status asks the tracker before it notes that no other computer has your item. 0.4.0 kept '
        'that note for minutes after a download.',
        has_stale_note, is_only_copy_note, [*SCANS, 'alice: status'], diverges=False),
    Correction(
        'status has only a note about a watched folder that had at most 20 files and is now '
        'empty. 0.4.0 ended with 8.',
        is_emptied, is_answer,
        ['alice: write album/a.jpg', 'alice: upload_file album club --watch',
         'alice: rm album/a.jpg', 'alice: status'], has_nothing_to_dismiss),
    Correction(
        'A file that moves to a hidden name in a watched folder can still be downloaded. Once it '
        'changes or goes, it is published as removed. 0.4.0 listed the file but could not send it.',
        is_moved_to_hidden, is_whole_again,
        ['alice: write album/a.jpg album/b.jpg', 'alice: upload_file album club --watch',
         'alice: mv album/a.jpg album/.old/a.jpg'], was_cleared),
    Correction(
        'After a revert that leaves no other files in the folder, a stalled watch goes on. 0.4.0 '
        'kept it stalled, with the warning still_stalled.',
        leaves_no_strays, is_answer,
        [*SCANS, 'alice: cull scans', 'alice: revert club scans {scans@2}'],
        is_published_by_watch),
    Correction(
        'download_file and follow replace an SQLite database that a program only reads, unless it '
        'is in WAL mode. 0.4.0 failed with busy.',
        is_only_read, is_site_updated,
        ['alice: write site/index.html', 'alice: sql site/prices.db',
         'alice: upload_file site club --watch', 'bob: download_file club site',
         'bob: query site/prices.db', 'alice: sql site/prices.db', 'bob: download_file club site']),
    Correction(
        'If an item has no main copy, download_file to a place that once was the main copy makes '
        'it so again. 0.4.0 left it a further copy, which was not offered.',
        is_back_at_main_place, is_main_again,
        [*ALBUM, 'bob: rm album/a.jpg', 'bob: download_file club album work/',
         'bob: remove club album', 'bob: download_file club album album'],
        means_another_copy),
    Correction(
        'follow --once and status accept unpacked files, such as a.csv in place of a.csv.gz. 0.4.0 '
        'took them for the work of ransomware.',
        is_unpacked, is_answer, [*SCANS, 'bob: unpack club/scans', ONCE], has_nothing_to_dismiss),
    Correction(
        'follow --once keeps failing while most files of a copy are replaced by unknown ones. '
        '0.4.0 could end with 0 once a newer version was listed.',
        is_still_encrypted, is_not_updated,
        [*SCANS, 'bob: stop', 'bob: encrypt club/scans .locked', 'alice: write scans/new.tif',
         ONCE]),
    Correction(
        'follow --once ends with 0 after you dismiss the problem of such a copy. 0.4.0 went on '
        'failing.',
        is_dismissed, is_answer,
        [*SCANS, 'bob: encrypt club/scans .locked', ONCE, 'bob: status', 'bob: dismiss {problem@6}',
         ONCE]),
    Correction(
        'verify fails if an empty file or a symbolic link is missing. 0.4.0 ended with 0.',
        lacks_empty_file, is_answer,
        [ALBUM[0], 'alice: touch album/empty', *ALBUM[1:], 'bob: rm album/empty',
         'bob: verify club album']),
    Correction(
        'revert does not publish, replace or remove what the present .p2pignore excludes, and '
        'leaves that file alone unless --only names it. 0.4.0 reverted .p2pignore too, and then '
        'published private files.',
        reverts_ignore_file, keeps_ignore_file,
        [*ALBUM[:2], 'alice: touch album/.p2pignore private', 'alice: write album/private',
         'alice: upload_file album club', 'alice: revert club album {album@2}'],
        stays_private),
    Correction(
        'After a new version of a folder, contents lists the unchanged files of your older copy as '
        'here, and look and open use them. 0.4.0 said that none was here.',
        lists_newer_version, is_here,
        [*ALBUM, 'alice: write album/c.jpg', ALBUM[1], 'bob: contents club album'],
        diverges=False),
    Correction(
        'wait, copies and list_files count a download whose p2ptui has ended with the command. '
        '0.4.0 could miss that copy until the next start.',
        is_counted_at_once, is_one_more_copy,
        [*ALBUM[:2], 'bob: stop', 'bob: download_file club album']),
]

# Corrected results in which no random script differs, so they excuse nothing.
# Each names its test.
TESTED_ELSEWHERE = {
    'get ITEM --version finds the group by itself, and so can ask its members. 0.4.0 failed '
    'unless the files were on this computer.':
        'system/cli/operands.py',
    'get ITEM PLACE works with options such as --only and --version. 0.4.0 then took ITEM for '
    'a group, and failed.':
        'system/cli/operands.py',
    'revert and get --version take files from members who have skipped that version. 0.4.0 '
    'failed.':
        'system/versions/revert_untidy.py',
    'revert moves files back from the trash if the disk has little room. 0.4.0 copied them, or '
    'failed.':
        'system/versions/revert_room.py',
    'revert --local leaves a database out if it lacks its journal, and the other way round. 0.4.0 '
    'restored the one without the other.':
        'system/versions/revert_local.py',
    'If another computer undoes a mass change, the watch that published it stalls while it has '
    'further changes, and status ends with 8. 0.4.0 published the rest of the damage.':
        'system/versions/revert_untidy.py',
    'download_file to a backup gives the warning most_changed while status suspects that version. '
    '0.4.0 was silent.':
        'system/versions/revert_untidy.py',
    'If several members continue a folder, status has the entry continued. 0.4.0 had none, or the '
    'problem unlisted.':
        'system/follow/continue_orphan.py',
    'If no other computer can have the lost files of your folder, the command in status is '
    'share or null. 0.4.0 advised a revert that could not work.':
        'system/status/status_notes.py',
    'upload_file hashes a moved folder again on FAT, exFAT, FUSE and NFS. 0.4.0 could publish it '
    'with the hashes of another folder that had the same names, sizes and dates.':
        'system/follow/twin_folders.py',
    'What verify --repair replaces in an original stays in the trash until you delete it. In '
    '0.4.0 it expired.':
        'system/follow/twin_folders.py',
    'If .p2pignore is lost or encrypted, revert brings back the newest sound one. Failing that, '
    'or if it was emptied, revert publishes no unpublished file, and gives the warning '
    'kept_private.':
        'system/versions/revert_ignored.py',
    'While .p2pignore is encrypted, a watch or serve waits until you restore it. 0.4.0 published '
    'the private files.':
        'system/sharing/damaged_ignore.py',
    'A line of .p2pignore may have backslashes between folders, or be saved in Windows-1252. In '
    '0.4.0 it excluded nothing.':
        'unit/test_ignore.c',
    'If a member shares the same version as a withdrawn item, his item is downloaded to a folder '
    "of its own. In 0.4.0 his next versions changed the old item's copies, and its original.":
        'system/trust/same_hash.py',
    'After the loss of a served disk, you can get one file back and the others stay listed. 0.4.0 '
    'withdrew them.':
        'system/sharing/serve_restore.py',
    "p2ptui waits for a file server's lease on a file. 0.4.0 took the file for unreadable, and "
    'stopped offering it.':
        'system/sharing/leases.py',
    'download_file without a destination, and follow without --hidden, take a folder whose only '
    'hidden names run nothing, such as .nomedia. 0.4.0 refused it.':
        'system/downloads/hidden_names.py',
    'login --upgrade does not send five generated words to the tracker, as 0.4.0 did.':
        'system/compat/first_guards.py',
    'show_downloads --all has one row for a place that 0.3.0 stored under two spellings, such as '
    'DIR and ./DIR. 0.4.0 had two, and verify failed.':
        'system/compat/duplicate_rows.py',
    'While a cluster has no majority, upload_file, serve, import, revert and move_group succeed, '
    'as they do without a tracker. remove_member, leave_group and unpublish still fail with '
    'no_majority, but take effect here at once and at the tracker later. status has a note about '
    'it.':
        'system/cluster/cluster_minority.py',
    'autostart on works where lingering is already on. 0.4.0 failed there without polkit.':
        'system/hosting/home_confined.py',
    'p2p-tracker restart keeps each option that is not given anew, and prints those on standard '
    'error; stop forgets them. 0.4.0 moved the tracker to the default addresses.':
        'system/tracker/tracker_restart.py',
    'p2p-tracker status finds a running tracker whose HTTP port is moved or off. 0.4.0 ended with '
    '1.':
        'system/tracker/tracker_restart.py',
    'p2p-tracker starts a cluster from a trackers file that has only loopback addresses, without '
    'pins or a secret. 0.4.0 ended with 2.':
        'system/cluster/cluster_local.py',
    "p2p-tracker line names up to four of a cluster's members. 0.4.0 named one.":
        'system/cluster/cluster_local.py',
    "The field load of peers counts what other computers have requested of all that peer's files, "
    'and is 0 for an idle peer. 0.4.0 counted one file, and your own requests.':
        'system/peers/holder_choice.py',
    'A waiting revert, get --version, take_additions or repair ends with its shell, a logout, '
    'or the loss of its group or item. In 0.4.0 it went on unseen.':
        'system/cli/interruptions.py',
    'set makes a relative path of status.command absolute. In 0.4.0 that alert was never sent.':
        'system/status/status_rules.py',
    '--watch and serve publish changes on NFS, SMB and FUSE, and below a replaced parent, and '
    "serve publishes another user's file whose date was set. 0.4.0 missed them.":
        'system/sharing/watch_polling.py',
    'create_group avoids a tracker that one of your groups has left, unless you name it. 0.4.0 '
    'made the group there.':
        'system/tracker/former_tracker.py',
    'A share ends a waiting revert of that item. In 0.4.0 the revert later undid it.':
        'system/versions/revert_superseded.py',
    'follow GROUP FILE --once fails if the item is withdrawn before it has arrived. 0.4.0 ended '
    'with 0.':
        'system/cli/interruptions.py',
    'import fails with not_found if its item is withdrawn or replaced before it has arrived. In '
    '0.4.0 it never ended.':
        'system/cli/interruptions.py',
    'An update or repair on exfat-fuse 1.4 puts the replaced file into the trash. 0.4.0 overwrote '
    'it, and failed.':
        'system/downloads/backups.py',
    'Ctrl-C from the keyboard also ends the script around p2ptui, and nohup protects p2ptui. '
    'The shell still shows status 130.':
        'system/cli/signals.py',
    'A place that is typed with ".." is stored and printed without it. 0.4.0 lost the place '
    'when the directory in which it was typed was renamed.':
        'system/compat/parent_paths.py',
}
