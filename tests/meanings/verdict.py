# SPDX-License-Identifier: MIT
"""Whether a script has meant the same on the release and in this tree.

Every fact is compared until a correction explains a difference. From then on the two worlds are
not alike, and only the essentials count: that a command which ended with 0 still ends in the same
way, that carol gets the same files, and that every computer has the same files."""
import copy
from typing import Any, Callable, Iterator, NamedTuple, Optional

from comparison import ABSENT, Comparison, Differences
from world import ACTS, Site, Step


class Play(NamedTuple):
    steps: list[Step]
    outcomes: list[dict]


class Situation(NamedTuple):
    """A script up to a step that differs, with the outcomes of World.play() in both worlds."""
    steps: list[Step]
    outcomes: list[dict]
    tree_outcomes: list[dict]
    differences: Differences

    @property
    def step(self) -> Step:
        return self.steps[-1]


# Whether a fact may have these values in the release and in the tree.
Excuse = Callable[[Situation, str, Any, Any], bool]


class Correction(NamedTuple):
    news: str
    applies: Callable[[Situation], bool]  # only where the release's result is wrong
    changes: Excuse  # in that step
    example: list[str]  # a script whose last step is corrected
    entails: Optional[Excuse] = None  # in later steps
    diverges: bool = True  # false if only an answer differs, so that all facts are still compared


class Verdict(NamedTuple):
    steps: int  # that were judged
    corrected: list[tuple[Correction, Situation]]
    fault: Optional[Situation] = None


def contents(files: dict) -> dict[str, str]:
    return {path: what['content'] for path, what in files.items() if 'content' in what}


def essential_differences(step: Step, release: dict, tree: dict) -> Differences:
    found = {}

    def compare_files(prefix: str, release_files: dict, tree_files: dict) -> None:
        old, new = contents(release_files), contents(tree_files)
        for path in sorted(old.keys() | new.keys()):
            found['%s.%s.content' % (prefix, path)] = old.get(path, ABSENT), new.get(path, ABSENT)

    for computer, files in release['files'].items():
        compare_files('files.' + computer, files, tree['files'][computer])
    if step.words == ['probe']:
        for name, old in release['answer'].items():
            new = tree['answer'].get(name, {'error': ABSENT, 'files': {}})
            if old['error'] is None:
                found['answer.%s.error' % name] = None, new['error']
                compare_files('answer.%s.files' % name, old['files'], new['files'])
    elif step.words[0] not in ACTS:
        old, new = release['answer'], tree['answer']
        if old['status'] == 0 or new['status'] < 0:  # a signal
            for field in 'status', 'questions', 'left_running':
                found['answer.' + field] = old.get(field), new.get(field)
    return {fact: (old, new) for fact, (old, new) in found.items() if old != new}


def can_play(step: Step, release: dict, tree: dict) -> bool:
    """The script was written for the release. It may go on to edit or share a file that only the
    wrong result has made."""
    lacking = release['files'][step.computer].keys() - tree['files'][step.computer].keys()
    return (step.words[0] not in (*ACTS, 'upload_file')
            or not any({word, word + '/'} & lacking for word in step.words[1:]))


def without(s: Situation, excuse: Excuse) -> Situation:
    return s._replace(differences={fact: values for fact, values in s.differences.items()
                                   if not excuse(s, fact, *values)})


def judge(site: Site, steps: list[Step], release: Iterator[dict], tree: Iterator[dict],
          corrections: list[Correction]) -> Verdict:
    comparison, old, new, corrected = Comparison(site), [], [], []
    for count, step in enumerate(steps, 1):
        has_diverged = any(one.diverges for one, _ in corrected)
        if has_diverged and not can_play(step, old[-1], new[-1]):
            return Verdict(count - 1, corrected)
        old.append(next(release))
        new.append(next(tree))
        s = Situation(steps[:count], old[:], new[:],
                      essential_differences(step, old[-1], new[-1]) if has_diverged
                      else comparison.differences(old[-1], new[-1]))
        for one, _ in corrected:
            s = without(s, one.entails) if one.entails else s
        applying = [(one, s) for one in corrections
                    if (s.differences or has_diverged) and one.applies(s)]
        for one, _ in applying:
            s = without(s, one.changes)
        if s.differences:
            return Verdict(count, corrected, s)
        corrected += applying
    return Verdict(len(steps), corrected)


def stray_differences(s: Situation) -> Iterator[tuple[tuple, dict]]:
    """The tree's last outcome, each time with one more difference."""
    def changed(*keys: str, to: Any = None) -> tuple[tuple, dict]:
        outcome = part = copy.deepcopy(s.tree_outcomes[-1])
        for key in keys[:-1]:
            part = part[key]
        if to is None:
            del part[keys[-1]]
        else:
            part[keys[-1]] = to
        return (keys, to), outcome

    old, new = s.outcomes[-1], s.tree_outcomes[-1]
    if new['answer']:
        for status in {-11, *range(9)} - {old['answer']['status'], new['answer']['status']}:
            yield changed('answer', 'status', to=status)
    for computer, files in new['files'].items():
        yield changed('files', computer, 'stray/', to='folder')
        yield changed('files', computer, 'stray', to={'content': 'stray'})
        for path in sorted(contents(files).keys() & old['files'][computer].keys())[:4]:
            yield changed('files', computer, path)
            yield changed('files', computer, path, 'content', to='stray')


def excused_strays(site: Site, one: Correction, s: Situation,
                   corrections: list[Correction]) -> list[tuple]:
    """The further differences that a correction would let pass, in its step or in later ones."""
    def passes(outcome: dict) -> bool:
        return not judge(site, s.steps, iter(s.outcomes), iter([*s.tree_outcomes[:-1], outcome]),
                         corrections).fault

    def is_entailed(outcome: dict) -> bool:
        return one.entails is not None and any(
            one.entails(s, fact, *values)
            for fact, values in essential_differences(s.step, s.tree_outcomes[-1], outcome).items())

    return [what for what, outcome in stray_differences(s)
            if passes(outcome) or is_entailed(outcome)]
