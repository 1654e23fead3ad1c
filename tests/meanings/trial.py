# SPDX-License-Identifier: MIT
"""One script, played on the release and then on this tree."""
import contextlib
import os
import sys
import tempfile
import time
from typing import Iterable, Iterator

from clock import build_library
from corrections import CORRECTIONS
from releaselib import release_build
from scripts import Writer
from verdict import Correction, Play, Verdict, judge
from world import ACTS, Site, Step, World, enter_namespaces

DAY_S = 86400
REPLAYS = 40  # the known races of the release take their rarer way in a sixth of the runs


@contextlib.contextmanager
def new_site() -> Iterator[Site]:
    """Its dates are ahead of the real ones, so that no file's ctime is ever recent."""
    release = os.path.abspath(release_build())
    try:
        enter_namespaces()
    except OSError as error:
        print('no namespaces can be made here: %s' % error)
        sys.exit(77)
    with tempfile.TemporaryDirectory(prefix='p2p-test.') as directory:
        top = os.path.join(os.path.realpath(directory), 'world')
        os.mkdir(top)
        yield Site(top, build_library(directory), (int(time.time()) // DAY_S + 2) * DAY_S, release)


def play_seed(site: Site, seed: int) -> Play:
    writer, steps = Writer(seed, site.top), []
    with World(site, site.release) as world:
        for step in writer.script():
            steps.append(step)
            writer.note(step, world.play(step))
    return Play(steps, writer.outcomes)


@contextlib.contextmanager
def playing(site: Site, build: str, steps: list[Step]) -> Iterator[Iterator[dict]]:
    """Each step is played when its outcome is asked for."""
    with World(site, build, [step.computer for step in steps if step.line == 'upgrade']) as world:
        yield map(world.play, steps)


def play_lines(site: Site, lines: Iterable[str]) -> Play:
    steps = [Step.parse(line) for line in lines]
    with playing(site, site.release, steps) as outcomes:
        return Play(steps, list(outcomes))


def try_tree(site: Site, build: str, play: Play,
             corrections: list[Correction] = CORRECTIONS) -> Verdict:
    with playing(site, build, play.steps) as outcomes:
        return judge(site, play.steps, iter(play.outcomes), outcomes, corrections)


def is_race(site: Site, verdict: Verdict, corrections: list[Correction] = CORRECTIONS,
            replays: int = REPLAYS) -> bool:
    """Whether the tree's outcomes pass beside another run of the release."""
    steps, tree_outcomes = verdict.fault.steps, verdict.fault.tree_outcomes
    for _ in range(replays):
        with playing(site, site.release, steps) as outcomes:
            again = judge(site, steps, outcomes, iter(tree_outcomes), corrections)
        if not again.fault and again.steps == len(steps):
            return True
    return False


def brief(step: Step, outcome: dict) -> str:
    if step.words[0] in ACTS:
        return ''
    answer = outcome['answer']
    errors = [line['error']['message'] for line in answer['output'] if 'error' in line]
    return ' '.join([str(answer['status']), *errors, answer.get('message', '')[-200:]]).strip()


def script_text(steps: list[Step], outcomes: list[dict]) -> str:
    """As --script reads it."""
    return ''.join('%-70s # %d. %s\n' % (step, number, brief(step, outcome))
                   for number, (step, outcome) in enumerate(zip(steps, outcomes), 1))


def complaint(verdict: Verdict) -> str:
    s = verdict.fault
    if s is None:
        return ''
    return '%sThe last step differs. In this tree it answers: %s\n%s' % (
        script_text(s.steps, s.outcomes), brief(s.step, s.tree_outcomes[-1]) or '-',
        ''.join('  %s\n    release: %r\n    tree:    %r\n' % (fact, *values)
                for fact, values in s.differences.items()))
