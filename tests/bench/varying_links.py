# SPDX-License-Identifier: MIT
"""The links of bench_varying.py: named ones, and random ones from a seed."""
import dataclasses
import itertools
import math
import random
from typing import Iterator

STALLED_MBIT = 0.1
RANDOM_S = 30  # the length of a random schedule


@dataclasses.dataclass(frozen=True)
class State:
    """The rate is the uplink's. Loss and reordering are percentages in each direction."""
    seconds: float
    mbit: float
    rtt_ms: float
    loss: float = 0
    reorder: float = 0


@dataclasses.dataclass
class Link:
    """Its states repeat."""
    states: list[State]
    queue_kib: int = 500
    kind: str = ''  # of a random link
    has_rival: bool = False  # another computer in the home uploads with plain TCP

    def schedule(self, seconds: float) -> Iterator[tuple[float, State]]:
        """The states that begin within that time, each with its start."""
        start = 0.0
        for state in itertools.cycle(self.states):
            if start > seconds:
                return
            yield start, state
            start += state.seconds

    def state_at(self, seconds: float) -> State:
        return list(self.schedule(max(0, seconds)))[-1][1]

    def mean_mbit(self, begin: float, end: float) -> float:
        return sum(state.mbit * max(0, min(end, start + state.seconds) - max(begin, start))
                   for start, state in self.schedule(end)) / (end - begin)

    def __str__(self) -> str:
        parts = [self.kind] if self.kind else []
        for field, unit in (('mbit', 'Mbit/s'), ('rtt_ms', 'ms'), ('loss', '% loss'),
                            ('reorder', '% reordering')):
            values = [round(getattr(state, field), 2) for state in self.states]
            if any(values):
                ends = sorted({min(values), max(values)})
                parts.append('%s %s' % ('-'.join('%.3g' % end for end in ends), unit))
        parts.append('queue %d KiB' % self.queue_kib)
        return ', '.join(parts + ['beside a TCP upload'] * self.has_rival)


NAMED = {
    'constant': Link([State(60, 20, 20)]),
    'wifi': Link([State(1.7, 20, 20), State(0.1, STALLED_MBIT, 20),
                  State(2.3, 20, 20), State(0.2, STALLED_MBIT, 20)]),
    'mobile': Link([State(1.3, 20, 50), State(0.7, 6, 50), State(1.1, 30, 50),
                    State(0.9, 12, 50), State(0.5, 3, 50), State(1.5, 24, 50)]),
    'satellite': Link([State(5, 20, 30), State(5, 14, 90), State(5, 22, 50)]),
    'latency-step': Link([State(6, 20, 20), State(60, 20, 140)]),
    'reordering': Link([State(60, 20, 20, reorder=0.5)]),
    'far': Link([State(60, 20, 300)]),
    'rate-step': Link([State(8, 2, 20), State(60, 30, 20)]),
    'loss': Link([State(60, 20, 40, loss=0.5)]),
    'loss-50': Link([State(60, 50, 40, loss=0.1)]),
    'loss-100': Link([State(60, 100, 40, loss=0.5)]),
    'loss-varying': Link([State(5, 40, 35, 0.5), State(5, 25, 70, 1), State(5, 50, 45, 0.3)]),
    'shared': Link([State(60, 20, 40)], queue_kib=50, has_rival=True),
}


@dataclasses.dataclass
class Kind:
    """The ranges from which a random link is drawn."""
    name: str
    seconds: tuple[float, float]  # of a state
    rtt_ms: tuple[float, float]   # the link's lowest
    rate_spread: float            # the highest rate divided by the lowest
    extra_ms: float               # the most that a state adds to the round trip
    stalls: float                 # the probability of a stall after a state


KINDS = [
    Kind('Wi-Fi', (0.3, 2), (8, 60), 2.5, 10, 0.3),
    Kind('mobile', (0.5, 2), (30, 90), 6, 30, 0.05),
    Kind('satellite', (3, 15), (25, 60), 2.5, 60, 0.3),
    Kind('wired', (4, 12), (10, 200), 2, 100, 0),
]


def draw(seed: int) -> Link:
    rng = random.Random(seed)

    def log_uniform(low: float, high: float) -> float:
        return math.exp(rng.uniform(math.log(low), math.log(high)))

    kind = KINDS[seed % len(KINDS)]
    mbit, rtt_ms = log_uniform(4, 30), log_uniform(*kind.rtt_ms)
    loss = log_uniform(0.01, 0.3) if rng.random() < 0.4 else 0
    reorder = log_uniform(0.05, 1) if rng.random() < 0.4 else 0
    queue_kib = max(64, round(mbit * 1e6 / 8 * log_uniform(0.05, 1) / 1024))
    states: list[State] = []
    while sum(state.seconds for state in states) < RANDOM_S:
        state = State(rng.uniform(*kind.seconds), mbit * kind.rate_spread ** rng.uniform(-0.5, 0.5),
                      rtt_ms + rng.uniform(0, kind.extra_ms),
                      loss * rng.uniform(0, 2), reorder * rng.uniform(0, 2))
        states.append(state)
        if rng.random() < kind.stalls:
            states.append(dataclasses.replace(state, seconds=rng.uniform(0.05, 0.2),
                                              mbit=STALLED_MBIT))
    return Link(states, queue_kib, kind.name)


def parse(text: str) -> Link:
    """A name, a seed or a schedule. Raises ValueError for anything else."""
    if text in NAMED:
        return NAMED[text]
    if text.isdigit():
        return draw(int(text))
    schedule, _, queue = text.partition('@')
    rows = [list(map(float, state.split(','))) for state in schedule.split(':')]
    if not all(3 <= len(row) <= 5 and min(row[:2]) > 0 for row in rows):
        raise ValueError(text)
    return Link([State(*row) for row in rows], int(queue or Link.queue_kib))
