# SPDX-License-Identifier: MIT
"""What corrections ask about a situation. Paths start at a computer's home."""
import os
import re
from typing import Any, Callable, NamedTuple, Optional

from comparison import ABSENT
from verdict import Excuse, Situation, contents


class FileChange(NamedTuple):
    computer: str
    path: str
    field: str  # content, mode or modified; empty if only one world has the path
    old: Any
    new: Any


def file_changes(fact: str, old: Any, new: Any) -> list[FileChange]:
    """Empty for a fact that is not about a computer's files."""
    match = re.fullmatch(r'files\.(\w+)(?:\.(.*?)(?:\.(content|mode|modified))?)?', fact)
    if not match:
        return []
    if match[2]:
        return [FileChange(match[1], match[2], match[3] or '', old, new)]
    return [FileChange(match[1], path, '', *(path if path in one else ABSENT for one in (old, new)))
            for path in {*old} ^ {*new}]


def excusing(files: Callable[[Situation, FileChange], bool], others: str = '') -> Excuse:
    """`others` is a pattern for further facts, in which {} is the computer of the step."""
    def excuse(s: Situation, fact: str, old: Any, new: Any) -> bool:
        if changes := file_changes(fact, old, new):
            return all(files(s, one) for one in changes)
        return bool(others and re.fullmatch(others.format(s.step.computer), fact))
    return excuse


def value(outcome: dict, change: FileChange) -> Any:
    """Of a changed content or mode, in another outcome."""
    entry = outcome['files'][change.computer].get(change.path)
    return entry.get(change.field, ABSENT) if isinstance(entry, dict) else ABSENT


def is_as_before(s: Situation, change: FileChange) -> bool:
    """The previous step had the same difference, so a correction has explained it."""
    return change.field in ('content', 'mode') and (change.old, change.new) == (
        value(s.outcomes[-2], change), value(s.tree_outcomes[-2], change))


def is_left_alone(s: Situation, change: FileChange) -> bool:
    """By the tree, in this step."""
    if change.field == 'content':
        return change.new == value(s.tree_outcomes[-2], change)
    before, after = (one['files'][change.computer].get(change.path) for one in s.tree_outcomes[-2:])
    return before == after


def is_below(path: str, top: Optional[str]) -> bool:
    return top is not None and (path + '/').startswith(top + '/')


def leads_to(path: str, top: Optional[str]) -> bool:
    """`path` is the folder `top`, or one above it."""
    return top is not None and path.endswith('/') and (top + '/').startswith(path)


def contents_below(outcome: dict, computer: str, top: Optional[str]) -> dict[str, str]:
    """By the rest of their paths, which begins with a slash."""
    return {path.removeprefix(top): content
            for path, content in contents(outcome['files'][computer]).items()
            if is_below(path, top)}


def home_path(computer: str, path: str) -> str:
    return os.path.normpath(path.partition('/world/%s/' % computer)[2])


def main_copies(outcome: dict, computer: str) -> dict[str, str]:
    """Item -> path. Unknown while the computer's engine is stopped."""
    return {row['name']: home_path(computer, row['path'])
            for row in outcome['rows'].get(computer) or [] if row.get('path')}


def original(outcomes: list[dict], item: str) -> tuple[dict, str, Optional[str]]:
    """The last outcome that shows the item's original, with its computer and path."""
    for outcome in reversed(outcomes):
        for computer, rows in outcome['rows'].items():
            for row in rows or []:
                if row['name'] == item and row.get('original') and row['path']:
                    return outcome, computer, home_path(computer, row['path'])
    return outcomes[-1], 'alice', None


def option(words: list[str], name: str) -> Optional[str]:
    return words[words.index(name) + 1] if name in words else None


def destination(s: Situation) -> Optional[str]:
    """Where the step's download_file has put the copy in the tree."""
    computer, (item, *rest) = s.step.computer, s.step.words[2:]
    if not rest or rest[0].startswith('--'):
        return main_copies(s.tree_outcomes[-1], computer).get(item)
    place = os.path.normpath(rest[0].replace('~', '.'))
    inner = os.path.normpath(os.path.join(place, item))
    has_inner = {inner, inner + '/'} & s.tree_outcomes[-1]['files'][computer].keys()
    return inner if has_inner or rest[0].endswith('/') else place


def statuses(s: Situation) -> tuple[int, int]:
    """In the release and in the tree."""
    return s.outcomes[-1]['answer']['status'], s.tree_outcomes[-1]['answer']['status']


def result_rows(outcome: dict) -> list[dict]:
    return [row for reply in outcome['answer']['output'] for row in reply.get('result') or []]


def up_to(s: Situation, count: int) -> Situation:
    """An earlier one, without its differences."""
    return Situation(s.steps[:count], s.outcomes[:count], s.tree_outcomes[:count], {})


def earlier(s: Situation, applies: Callable[[Situation], bool]) -> list[Situation]:
    return [one for count in range(2, len(s.steps)) for one in [up_to(s, count)] if applies(one)]
