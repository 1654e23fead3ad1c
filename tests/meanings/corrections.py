# SPDX-License-Identifier: MIT
"""Where this tree differs from the last release on purpose: the only differences that may
occur. Both lists are emptied at a release.

To add one, describe it in NEWS, under "What changes for scripts", and quote a phrase of that
in a row here. corrected.py compares the lists, plays each example, and checks that the row
is narrow."""
import os
import re
from typing import Any, Callable, Optional

from comparison import ABSENT
from situations import (FileChange, contents_below, destination, earlier, excusing, home_path,
                        is_as_before, is_below, is_left_alone, leads_to, main_copies, option,
                        original, result_rows, statuses, up_to, value)
from verdict import Correction, Excuse, Situation, contents

DAY_S = 86400
# The transfers of the step's computer, and how many copies the group's list counts.
OWN_ROWS = r'rows\.{}(\..*)?|rows\.carol\.\d+\.(seeders|leechers|copies)'


def verifies_missing_copy(s: Situation) -> bool:
    codes = [values for fact, values in s.differences.items() if fact.endswith('.error.code')]
    return 'verify' in s.step.words and any(
        values in (('not_found', 'io'), ('busy', 'io')) for values in codes)


def is_io_error(s: Situation, fact: str, old: Any, new: Any) -> bool:
    return fact.startswith('answer.') and (fact.split('.')[-1], new) in (
        ('status', 6), ('code', 'io'))


def omitted_options(s: Situation) -> set[str]:
    """Those that an earlier rule of this computer had, if the step is a follow."""
    given = {word for step in s.steps[:-1]
             if step.computer == s.step.computer and 'follow' in step.words
             and '--once' not in step.words for word in step.words}
    return given & {'--hidden', '--max'} - {*s.step.words} if 'follow' in s.step.words else set()


def has_kept(s: Situation, computer: str, word: str) -> bool:
    return any(word in omitted_options(up_to(s, count))
               for count, step in enumerate(s.steps, 1) if step.computer == computer)


def hidden_copies(s: Situation, computer: str) -> dict[str, str]:
    """The main copies into which a kept --hidden has let a name, and only in the tree."""
    def has_more(top: str) -> bool:
        old, new = (contents_below(one[-1], computer, top) for one in (s.outcomes, s.tree_outcomes))
        return any('/.' in path for path in new.keys() - old.keys())
    return {item: top for item, top in main_copies(s.tree_outcomes[-1], computer).items()
            if has_more(top) and has_kept(s, computer, '--hidden')}


def is_as_published(s: Situation, change: FileChange, item: str, top: Optional[str]) -> bool:
    """The tree has in `top` what the item's original has."""
    if not is_below(change.path, top):
        return change.old == ABSENT and leads_to(change.path, top)
    rest, (outcome, computer, source) = change.path.removeprefix(top), original(s.outcomes, item)
    wanted = contents_below(outcome, computer, source).get(rest, ABSENT)
    if change.field == 'content':
        return change.new == wanted
    return contents_below(s.tree_outcomes[-1], change.computer, top).get(rest, ABSENT) == wanted


def came_with_hidden(s: Situation, change: FileChange) -> bool:
    return is_as_before(s, change) or any(
        is_as_published(s, change, *copy) for copy in hidden_copies(s, change.computer).items())


def large_copies(s: Situation, computer: str) -> list[str]:
    """The release's main copies that are beyond a kept --max, which is 150K in all scripts."""
    return [home_path(computer, row['path']) for row in s.outcomes[-1]['rows'].get(computer) or []
            if row.get('path') and not row['original'] and row['size'] > 150 * 1024
            and has_kept(s, computer, '--max')]


def is_too_large(s: Situation, change: FileChange) -> bool:
    return is_as_before(s, change) or is_left_alone(s, change) and any(
        is_below(change.path, top) or leads_to(change.path, top)
        for top in large_copies(s, change.computer))


def on_any_computer(copies: Callable[[Situation, str], Any]) -> Callable[[Situation], bool]:
    return lambda s: any(copies(s, computer) for computer in s.outcomes[-1]['rows']
                         if any(fact.startswith('files.' + computer) for fact in s.differences))


def catches_up_into(s: Situation) -> bool:
    """This computer had the item elsewhere, or a rule, so the release looked at no copy there."""
    return {'follow', '--once', '--into'} <= {*s.step.words} and any(
        step.computer == s.step.computer
        and {'download_file', 'get', 'follow', 'upload_file', 'share'} & {*step.words}
        for step in s.steps[:-1])


def lacks_consent(s: Situation) -> bool:
    """A job without --hidden fails, where the release had it from a rule."""
    return (catches_up_into(s) and '--hidden' in omitted_options(s) and statuses(s) == (0, 6)
            and 'hidden names' in ' '.join(str(s.tree_outcomes[-1]['answer']).split()))


def job_directories(s: Situation, computer: str) -> list[str]:
    return [option(step.words, '--into') for step in s.steps
            if step.computer == computer and {'--once', '--into'} <= {*step.words}]


def is_job_file(s: Situation, change: FileChange) -> bool:
    """One that only the tree has in a directory of --once, or one elsewhere that it has left
    alone."""
    places = [top + '/' for top in job_directories(s, change.computer)]
    if change.old == ABSENT and any(place in change.path or place.startswith(change.path)
                                    for place in places):
        return True
    return bool(places) and is_left_alone(s, change)


is_in_destination = excusing(is_job_file, r'(?!answer\.status).*')


def released_copies(s: Situation) -> dict[str, str]:
    """The copies of jobs that the step's new rule has adopted, in the release only."""
    if s.step.words[0] != 'follow' or '--once' in s.step.words:
        return {}
    old, before, new = (main_copies(one, s.step.computer)
                        for one in (s.outcomes[-1], *s.tree_outcomes[-2:]))
    jobs = {*job_directories(s, s.step.computer)} - {option(s.step.words, '--into')}
    return {item: top for item, top in old.items() if before.get(item) == top != new.get(item)
            and any(is_below(top, job) for job in jobs)}


def is_of_new_rule(s: Situation, change: FileChange) -> bool:
    """The rule has a copy of its own, and leaves the job's alone."""
    own = main_copies(s.tree_outcomes[-1], s.step.computer)
    return change.computer == s.step.computer and any(
        is_left_alone(s, change) if is_below(change.path, top)
        else is_as_published(s, change, item, own.get(item))
        for item, top in released_copies(s).items())


def empties_trash(s: Situation) -> bool:
    return 'trash' in s.step.words and '--empty' in s.step.words and any(
        is_without_expiry(s, fact, *values) for fact, values in s.differences.items())


def is_without_expiry(s: Situation, fact: str, old: Any, new: Any) -> bool:
    return bool(re.fullmatch(r'answer\..*\.until', fact)) and new == 0


def stays_longer(s: Situation) -> bool:
    """The period of a file that a mass change has held begins when the hold ends."""
    return any(new['until'] - new['time'] > old['until'] - old['time'] > 0
               for old, new in zip(result_rows(s.outcomes[-1]), result_rows(s.tree_outcomes[-1])))


def holds_more(s: Situation) -> bool:
    if 'trash' not in s.step.words:
        return False
    old, new = ([row['retention'] for row in result_rows(outcomes[-1]) if row['until'] == 0]
                for outcomes in (s.outcomes, s.tree_outcomes))
    if '--empty' in s.step.words:  # the release gave a date to what it spared
        old = [row['retention'] for row in result_rows(s.outcomes[-1])]
    return (sorted(old) != sorted(new) and len(new) >= len(old)) or stays_longer(s)


def is_released_sooner(s: Situation, fact: str, old: Any, new: Any) -> bool:
    """From 90 days to 30, which begin when the hold ends, so at most the script's time later."""
    match = re.fullmatch(r'answer\.output\.0\.result\.(\d+)\.until', fact)
    if not match or 'trash' not in s.step.words or ABSENT in (old, new):
        return False
    rows = (result_rows(one[-1])[int(match[1])] for one in (s.outcomes, s.tree_outcomes))
    return [(row['until'] - row['time']) // DAY_S for row in rows] == [90, 30]


def last_contents(s: Situation) -> set[str]:
    """What a remove took from the last computer that had it."""
    def everywhere(outcome: dict) -> set[str]:
        return {one for files in outcome['files'].values() for one in contents(files).values()}
    return {content for one in earlier(s, lambda one: one.step.words[0] == 'remove')
            for content in everywhere(one.outcomes[-2]) - everywhere(one.outcomes[-1])}


def is_last_content(s: Situation, change: FileChange) -> bool:
    if change.field == 'content':
        return change.new in last_contents(s) or is_as_before(s, change)
    if change.path.endswith('.part'):
        return change.new == ABSENT
    files = contents(s.tree_outcomes[-1]['files'][change.computer])
    return any(content in last_contents(s) for path, content in files.items()
               if is_below(path, change.path.rstrip('/')))


def gets_last_copy(s: Situation) -> bool:
    """The release has waited in vain for what the tree finds in the trash."""
    if s.step.words[0] != 'download_file' or statuses(s) != (7, 0):
        return False
    arrived = contents_below(s.tree_outcomes[-1], s.step.computer, destination(s))
    return not last_contents(s).isdisjoint(arrived.values())


def succeeding(files: Callable[[Situation, FileChange], bool]) -> Excuse:
    """A command that failed in the release ends with 0."""
    rest = excusing(files, r'answer\.output\.0\.(ok|error.*)|' + OWN_ROWS)
    return lambda s, fact, old, new: (
        new == 0 if fact == 'answer.status' else rest(s, fact, old, new))


def lists_last_copy(s: Situation) -> bool:
    return 'trash' in s.step.words and any('remove' in step.words for step in s.steps) and (
        len(result_rows(s.tree_outcomes[-1])) > len(result_rows(s.outcomes[-1])))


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


def is_for_owner(s: Situation, change: FileChange) -> bool:
    """The file was not there before the step, and only its owner may read it in the tree."""
    return (change.field == 'mode' and change.computer == s.step.computer
            and ABSENT not in (change.old, change.new) and change.new == change.old[:4] + '------'
            and value(s.tree_outcomes[-2], change) == ABSENT)


def restores_deleted(s: Situation) -> bool:
    return s.step.words[0] == 'revert' and shown_by(excusing(is_for_owner))(s)


def stays_for_owner(s: Situation, change: FileChange) -> bool:
    """Also under another name, and after the script's chmod."""
    if change.field != 'mode' or s.step.words[0] not in ('mv', 'cp', 'chmod', 'restore', 'undo'):
        return change.field == 'mode' and is_as_before(s, change)
    return is_as_before(s, change) or (
        change.computer == s.step.computer and (change.old, change.new) in (
            ('-rw-r--r--', '-rw-------'), ('-rwxr-xr-x', '-rwx------'),
            ('-rwxr-xr-x', '-rwx--x--x'), ('-rw-r--r--', '-rw---x--x')))


def own_sizes(s: Situation) -> set[int]:
    """The bytes of the item's files in the secondary copy that the answer is about: all of them,
    and those that --only names. A file that is nowhere else is the user's own."""
    if s.step.words[0] != 'download_file':
        return set()
    rows = result_rows(s.tree_outcomes[-1]) + result_rows(s.outcomes[-1])
    if [row.get('main') for row in rows] != [False, False]:
        return set()
    computer = s.step.computer
    top = home_path(computer, rows[0]['path'])
    elsewhere = {(path, content) for outcome in s.tree_outcomes
                 for name, files in outcome['files'].items()
                 for path, content in contents(files).items()
                 if name != computer or not is_below(path, top)}
    sizes = {rest: int(content.split()[0])
             for rest, content in contents_below(s.tree_outcomes[-1], computer, top).items()
             if any(path.endswith(rest) and content == other for path, other in elsewhere)}
    only = '/%s' % option(s.step.words, '--only')
    return {sum(sizes.values()), sum(size for rest, size in sizes.items() if is_below(rest, only))}


def is_own_size(s: Situation, fact: str, old: Any, new: Any) -> bool:
    return bool(re.fullmatch(r'answer\.output\.0\.result\.0\.(size|have)', fact)) and (
        new in own_sizes(s))


def stays_secondary(s: Situation) -> bool:
    """Only the release has made this download the main copy."""
    if s.step.words[0] != 'download_file' or destination(s) is None:
        return False
    (was, old), (before, new) = (
        [main_copies(one, s.step.computer).get(s.step.words[2]) for one in outcomes[-2:]]
        for outcomes in (s.outcomes, s.tree_outcomes))
    return was == before == new != old == destination(s)


def has_main_copy(s: Situation) -> bool:
    return s.step.words[2] in main_copies(s.tree_outcomes[-1], s.step.computer)


def rule_directories(s: Situation) -> list[str]:
    return [option(step.words, '--into') or 'club' for step in s.steps
            if step.computer == s.step.computer and 'follow' in step.words
            and '--once' not in step.words]


def spares_followed_copy(s: Situation) -> bool:
    return stays_secondary(s) and has_main_copy(s) and bool(rule_directories(s))


def spares_for_only(s: Situation) -> bool:
    return (stays_secondary(s) and has_main_copy(s) and '--only' in s.step.words
            and not rule_directories(s))


def is_beside_rule(s: Situation) -> bool:
    return stays_secondary(s) and not has_main_copy(s) and any(
        not is_below(destination(s), top) for top in rule_directories(s))


def lacks_seeder(s: Situation, fact: str, old: Any, new: Any) -> bool:
    """A secondary copy alone is not offered, so those who need it go on waiting."""
    seeded, still = ({row['name'] for row in one[-1]['rows']['carol'] if row['seeders']}
                     for one in (s.outcomes, s.tree_outcomes))

    def waits(s: Situation, change: FileChange) -> bool:
        copies = main_copies(s.outcomes[-1], change.computer)
        return change.path.endswith('.part') or is_left_alone(s, change) and any(
            is_below(change.path, copies.get(item)) for item in seeded - still)
    return bool(seeded - still) and (
        new == 7 if fact == 'answer.status'
        else fact.startswith(tuple('answer.%s.' % item for item in seeded - still))
        or excusing(waits, r'rows\..*')(s, fact, old, new))


def refuses_as_whole(s: Situation) -> bool:
    """An edited copy that has all files now, and once had a selection."""
    if s.step.words[0] != 'download_file' or statuses(s) != (1, 6):
        return False
    partial = [row['partial'] for outcome in s.outcomes
               for row in outcome['rows'].get(s.step.computer) or []
               if row['name'] == s.step.words[2]]
    return (any(partial) and not partial[-1]
            and 'changed on disk' in ' '.join(str(s.outcomes[-1]['answer']).split()))


def is_verify_error(s: Situation, fact: str, old: Any, new: Any) -> bool:
    return (fact, new) in (('answer.status', 6), ('answer.output.0.error.code', 'verify'))


def either(*excuses: Excuse) -> Excuse:
    return lambda s, fact, old, new: any(one(s, fact, old, new) for one in excuses)


def is_not_named(s: Situation, change: FileChange) -> bool:
    """The release's new main copy has inherited the selection of the old one."""
    top, only = destination(s), option(s.step.words, '--only')
    return (only is not None and change.computer == s.step.computer and change.new == ABSENT
            and is_below(change.path, top) and not is_below(change.path, top + '/' + only))


def parted_copies(s: Situation, computer: str) -> set[str]:
    """The main copies of the items that had another one in each world before this step."""
    items, tops = set(), set()
    for count, pair in enumerate(zip(s.outcomes, s.tree_outcomes), 1):
        old, new = (main_copies(outcome, computer) for outcome in pair)
        if count < len(s.steps):
            items |= {item for item, _ in old.items() ^ new.items()}
        tops |= {top for item, top in (*old.items(), *new.items()) if item in items}
    return tops


def is_in_other_main(s: Situation, change: FileChange) -> bool:
    """What acts on the main copy changes one copy in the release, and another in the tree."""
    old, new = value(s.outcomes[-2], change), value(s.tree_outcomes[-2], change)
    return is_as_before(s, change) or (
        any(is_below(change.path, top) for top in parted_copies(s, change.computer))
        and (old != new or change.old == old or change.new == new))


def follows_from_hidden(s: Situation, fact: str, old: Any, new: Any) -> bool:
    """get asks for no consent where the rule has given it."""
    if fact == 'answer.questions':
        return new == 0 and s.step.words[0] == 'download_file' and (
            s.step.words[2] in hidden_copies(up_to(s, len(s.steps) - 1), s.step.computer))
    return excusing(is_in_other_main)(s, fact, old, new)


def ignored_files(s: Situation) -> set[tuple[str, str]]:
    """The computer and path of each file that the script has listed in a .p2pignore."""
    return {(step.computer, step.words[1].replace('.p2pignore', line))
            for step in s.steps if step.words[0] == 'touch' for line in step.words[2:]
            if step.words[1].endswith('/.p2pignore')}


def keeps_patterns(s: Situation) -> bool:
    """The .p2pignore is gone, and the release's version has one more file."""
    return any(os.path.dirname(path) + '/.p2pignore' not in s.tree_outcomes[-1]['files'][computer]
               for computer, path in ignored_files(s)) and any(
        re.fullmatch(r'rows\.carol\.\d+\.files', fact) and new != ABSENT and old == new + 1
        for fact, (old, new) in s.differences.items())


def ignored_names(s: Situation) -> tuple[str, ...]:
    return tuple('/' + os.path.basename(path) for _, path in ignored_files(s))


def stays_private(s: Situation, change: FileChange) -> bool:
    """It reaches no other copy. A revert spares it, and brings the .p2pignore back."""
    if (change.computer, change.path) in ignored_files(s):
        return change.old == ABSENT and is_left_alone(s, change)
    if change.path.endswith('/.p2pignore'):
        return change.old == ABSENT and any(step.words[0] == 'revert' for step in s.steps)
    return change.new == ABSENT and change.path.endswith(ignored_names(s))


def withholding(files: Callable[[Situation, FileChange], bool],
                refusals: dict[str, str]) -> Excuse:
    """The tree has not published some files. `refusals` has the commands that may therefore end
    with 1, and what they say then."""
    counts = (r'(rows\.\w+|answer\.output\.0\.result)\.\d+\.'
              r'(size|have|pieces|files|left_out|hidden_names).*')

    def excuse(s: Situation, fact: str, old: Any, new: Any) -> bool:
        if fact == 'answer.status':
            said = ' '.join(str(s.tree_outcomes[-1]['answer']).split())
            return new == 1 and s.step.words[0] in refusals and refusals[s.step.words[0]] in said
        if match := re.fullmatch(r'answer\.[^.]+\.files\.(.*)\.content', fact):  # carol's probe
            return files(s, FileChange('carol', match[1], 'content', old, new))
        return excusing(files, counts)(s, fact, old, new)
    return excuse


lacks_ignored = withholding(stays_private, {'wait': 'a missing .p2pignore'})


def left_by_revert(s: Situation) -> list[str]:
    """If only the release's revert has published further files, those that it may be: the version
    lacked them, or they have hidden names, which a watch holds back."""
    if s.step.words[0] != 'revert' or statuses(s) != (0, 0):
        return []
    item, version = s.step.words[2], int(re.search(r'@(\d+)}', s.step.line)[1])
    then, now = (contents_below(*original(s.outcomes[:count], item))
                 for count in (version, len(s.steps)))
    left = [rest for rest in now if rest not in then or '/.' in rest]
    old, new = (sum(row['files'] for row in one[-1]['rows']['carol'] if row['name'] == item)
                for one in (s.outcomes, s.tree_outcomes))
    return left if 0 < old - new <= len(left) else []


def awaits_share(s: Situation, change: FileChange) -> bool:
    """It is in no other copy until a share succeeds."""
    revert = s if left_by_revert(s) else earlier(s, lambda one: bool(left_by_revert(one)))[-1]
    _, author, top = original(revert.outcomes, revert.step.words[2])
    is_shared = any(step.words[:2] == ['upload_file', top] and outcome['answer']['status'] == 0
                    for step, outcome in [*zip(s.steps, s.tree_outcomes)][len(revert.steps):])
    if is_shared or (change.computer == author and is_below(change.path, top)):
        return is_as_before(s, change)
    return change.new == ABSENT and any(
        ('/' + change.path).endswith(rest[:end]) for rest in left_by_revert(revert)
        for end in range(2, len(rest) + 1) if end == len(rest) or rest[end - 1] == '/')


lacks_unrestored = withholding(
    awaits_share, {'wait': 'not all of', 'upload_file': 'which differs from this one'})


def names_empty_directory(s: Situation) -> bool:
    only = option(s.step.words, '--only')
    if s.step.words[0] != 'download_file' or only is None or statuses(s) != (5, 0):
        return False
    outcome, computer, top = original(s.outcomes, s.step.words[2])
    return ('%s/%s/' % (top, only) in outcome['files'][computer]
            and not contents_below(outcome, computer, '%s/%s' % (top, only)))


def is_downloaded(s: Situation, change: FileChange) -> bool:
    return change.computer == s.step.computer and is_as_published(
        s, change, s.step.words[2], destination(s))


def shown_by(excuse: Excuse) -> Callable[[Situation], bool]:
    return lambda s: any(excuse(s, fact, *values) for fact, values in s.differences.items())


ALBUM = ['alice: write album/a album/b album/sub/c', 'alice: upload_file album club']
ABOUT_NEW_COPY = r'answer\.output\.0\.result\.0\..*|' + OWN_ROWS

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
        lambda s: bool(omitted_options(s)) and not lacks_consent(s), is_in_result,
        ['alice: write album/a', 'alice: upload_file album club', 'bob: follow club --hidden',
         'bob: follow club']),
    Correction(
        'follow --once --into DIR puts every selected file into DIR',
        lambda s: catches_up_into(s) and not lacks_consent(s), is_in_destination,
        ['alice: write album/a', 'alice: upload_file album club',
         'bob: download_file club album ~/', 'bob: follow club --once --into all'],
        is_in_destination),
    Correction(
        'It inherits nothing from a rule for another directory',
        lacks_consent,
        either(is_in_destination, lambda s, fact, old, new: (fact, new) == ('answer.status', 6)),
        ['alice: write album/a album/.envrc', 'alice: upload_file album club',
         'bob: follow club --hidden', 'bob: follow club --once --into all'],
        is_in_destination),
    Correction(
        'nor does that rule update DIR',
        lambda s: bool(released_copies(s)), excusing(is_of_new_rule, ABOUT_NEW_COPY),
        [*ALBUM, 'bob: follow club --once --into all', 'bob: follow club'],
        excusing(is_in_other_main)),
    Correction(
        'Repeating follow keeps --max, --copies and --hidden',
        on_any_computer(hidden_copies), excusing(came_with_hidden, r'rows\..*'),
        ['bob: follow club --hidden', 'bob: terminal follow club <<< y',
         'alice: write album/a album/.envrc', 'alice: upload_file album club'],
        follows_from_hidden),
    Correction(
        'Repeating follow keeps --max, --copies and --hidden',
        on_any_computer(large_copies), excusing(is_too_large, r'rows\..*'),
        ['bob: follow club --max 150K', 'bob: terminal follow club <<< y', 'alice: fill scans',
         'alice: upload_file scans club'],
        excusing(is_in_other_main)),
    Correction(
        'and then for 30 days instead of 90',
        shown_by(is_released_sooner), is_released_sooner,
        ['alice: fill scans', 'alice: upload_file scans club --watch',
         'bob: download_file club scans', 'alice: encrypt scans', 'bob: download_file club scans',
         'bob: revert club scans {scans@3} --local', 'bob: trash'],
        diverges=False),
    Correction(
        'A deleted .p2pignore keeps its patterns',
        keeps_patterns, lacks_ignored,
        ['alice: write album/a album/private', 'alice: touch album/.p2pignore private',
         'alice: upload_file album club', 'bob: follow club', 'alice: rm album/.p2pignore',
         'alice: upload_file album club'],
        lacks_ignored),
    Correction(
        'remove puts a last copy and unpublished edits there',
        gets_last_copy, succeeding(lambda s, one: is_last_content(s, one) or is_downloaded(s, one)),
        [*ALBUM, 'bob: download_file club album', 'alice: download_file club album stick/',
         'alice: append album/a', 'alice: upload_file album club',
         'alice: remove club album --delete', 'alice: download_file club album ~/'],
        excusing(is_last_content)),
    Correction(
        'revert publishes only what it has restored',
        lambda s: bool(left_by_revert(s)), lacks_unrestored,
        [*ALBUM, 'bob: follow club', 'alice: write album/d', 'alice: upload_file album club',
         'alice: write album/raw/new', 'alice: revert club album {album@2}'],
        lacks_unrestored),
    Correction(
        'Only its owner can read a deleted file that it restores',
        restores_deleted, excusing(is_for_owner),
        [*ALBUM, 'bob: download_file club album', 'alice: rm album/b',
         'alice: revert club album {album@2}'],
        excusing(stays_for_owner), diverges=False),
    Correction(
        "The answer about a secondary copy has that copy's size",
        shown_by(is_own_size), is_own_size,
        [*ALBUM, 'bob: download_file club album', 'bob: download_file club album job --only sub'],
        diverges=False),
    Correction(
        'no longer replaces a followed copy',
        spares_followed_copy, excusing(is_not_named, ABOUT_NEW_COPY),
        [*ALBUM, 'bob: follow club', 'bob: rm club/album/a', 'bob: download_file club album new'],
        excusing(is_in_other_main)),
    Correction(
        'So does get --only',
        spares_for_only, excusing(is_not_named, ABOUT_NEW_COPY),
        [*ALBUM, 'bob: download_file club album', 'bob: rm album/a',
         'bob: download_file club album new --only sub'],
        excusing(is_in_other_main)),
    Correction(
        "any get outside the directory of the item's rule",
        is_beside_rule, either(excusing(lambda s, change: False, ABOUT_NEW_COPY), lacks_seeder),
        [*ALBUM, 'bob: follow club album', 'bob: forget club album',
         'bob: download_file club album new'],
        either(excusing(is_in_other_main), lacks_seeder)),
    Correction(
        'get exits with 6, not 1, for an edited copy',
        refuses_as_whole, is_verify_error,
        [*ALBUM, 'bob: download_file club album ~/ --only sub', 'bob: download_file club album',
         'bob: write album/a', 'bob: download_file club album album'],
        diverges=False),
    Correction(
        'An empty directory is a match',
        names_empty_directory, succeeding(is_downloaded),
        [*ALBUM, 'alice: rm album/sub/c', 'alice: upload_file album club',
         'bob: download_file club album --only sub'],
        excusing(is_in_other_main)),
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
    'share exits with 6 (io)': 'system/copies/copies_unshared.py',
    'serve does not undo unpublish': 'system/sharing/serve_unpublished.py',
    'A watch or serve does not undo': 'system/offline/away_withdrawn.py',
    'A watch goes on when a removed member': 'system/sharing/watch_reports.py',
    'follow downloads again what has lost its directory': 'system/follow/follow_lost.py',
    'leave the directory and one file in it': 'system/follow/empty_places.py',
    'or a waiting download': 'system/downloads/orders_disk.py',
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
