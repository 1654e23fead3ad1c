# SPDX-License-Identifier: MIT
"""The wrong results of 0.3 that this tree corrects: the only differences that may occur.

To add one, give it a row in CORRECTIONS and the same text in NEWS, under "Corrected results".
corrected.py compares the two lists and plays each example."""
import re
from typing import Callable, NamedTuple, Optional

from comparison import Differences
from world import Step


class Situation(NamedTuple):
    """A script up to its first difference, with the outcomes of World.play() on the release."""
    steps: list[Step]
    outcomes: list[dict]
    tree_outcomes: list[dict]
    differences: Differences

    @property
    def step(self) -> Step:
        return self.steps[-1]

    def rows_before(self) -> list[dict]:
        """The transfers of the last step's computer, when its engine last ran."""
        for outcome in reversed(self.outcomes[:-1]):
            if self.step.computer in outcome['rows']:
                return outcome['rows'][self.step.computer]
        return []


class Correction(NamedTuple):
    news: str
    # True only in the narrow situation, and only for the differences that the correction makes.
    explains: Callable[[Situation], bool]
    example: list[str]  # a script whose last step is corrected


def results(outcome: dict) -> list[dict]:
    return outcome['answer']['output'][-1].get('result') or []


def is_offered_again(s: Situation) -> bool:
    name, *words = s.step.words
    if name != 'upload_file' or words[1:] != ['club']:
        return False
    was_stopped = any(
        row['state'] == 'stopped' and not row['original']
        and (row['path'], row['hash']) == (shared['path'], shared['hash'])
        for row in s.rows_before() for shared in results(s.outcomes[-1]))
    return was_stopped and all(fact.endswith('.original') and values == (True, False)
                               for fact, values in s.differences.items())


def has_unquoted_hour(s: Situation) -> bool:
    own = 'answer.', 'files.' + s.step.computer
    return (re.search(r' --version \d{4}-\d\d-\d\d \d\d:\d\d', s.step.line) is not None
            and all(fact.startswith(own) for fact in s.differences))


CORRECTIONS = [
    Correction(
        'upload_file at the place of a stopped, unchanged download, to its own group and without '
        '--watch, --as or --replace, offers it again. It stays the main copy and goes on being '
        'followed, and remove still spares it. 0.3.0 made it an original, which got no further '
        'versions.',
        is_offered_again,
        ['alice: write notes.txt', 'alice: upload_file notes.txt club', 'bob: follow club',
         'bob: stop_share club notes.txt', 'bob: upload_file club/notes.txt club']),
    Correction(
        'The time of a version is read in the time zone of the command, and needs no quotes. '
        '0.3.0 read it in the zone of the engine, and took an unquoted hour for the destination.',
        has_unquoted_hour,
        ['alice: write notes.txt', 'alice: upload_file notes.txt club',
         'alice: download_file club notes.txt --version 2100-01-01 18:30']),
]


def correction_for(situation: Situation) -> Optional[Correction]:
    return next((one for one in CORRECTIONS if one.explains(situation)), None)
