# SPDX-License-Identifier: MIT
"""The groups that bench_swarm.py measures, and what their lines allow."""
import dataclasses
import math
import random

IDEAL_S = 15        # of a random group
TOTAL_MBIT = 200    # of all its uplinks: two cores carry no more
ONE_COPY = 1.07     # what a single connection needs against the ideal, for its headers


@dataclasses.dataclass
class Shape:
    """Rates are Mbit/s. `holders` and `takers` are uplinks; the first holder publishes."""
    mb: float
    holders: list[float]
    takers: list[float]
    files: int = 1
    serve: bool = False
    congestion: str = 'cubic'
    cable: dict[str, float] = dataclasses.field(default_factory=dict)  # see netlab.py
    down: float = 0     # the downlink of the laggards, or without any, of the takers
    laggards: int = 0   # further takers, who begin first and are not waited for
    vanish: int = 0     # further takers, who are killed after a third of the ideal time
    apart: float = 0    # seconds from one taker's start to the next one's
    lacks: float = 0    # the part of a single file that the further holders have lost
    routers: dict[str, str] = dataclasses.field(default_factory=dict)
    goals: dict[str, float] = dataclasses.field(default_factory=dict)

    def spares_server(self, members: list[float]) -> bool:
        return self.serve and 3 * sum(members) >= 2 * self.holders[0]

    def used_holders(self) -> list[float]:
        if self.spares_server(self.holders[1:]) and not self.lacks:
            return self.holders[1:]
        return self.holders

    def ideal(self) -> float:
        """Seconds for one copy to leave the holders, to arrive, and for all copies."""
        holders, members = self.used_holders(), self.holders[1:] + self.takers
        rates = [sum(holders), sum(holders + self.takers) / len(self.takers)]
        if len(self.takers) > 1 and self.spares_server(members):  # it sends one copy at most
            rates.append(sum(members) / (len(self.takers) - 1))
        if self.down and not self.laggards:
            rates.append(self.down)
        return self.mb * 8 / min(rates) + self.apart * (len(self.takers) - 1)

    def server_alone(self) -> float:
        """Seconds if the first holder sends every copy."""
        return ONE_COPY * len(self.takers) * self.mb * 8 / self.holders[0]

    def whole_copies(self) -> float:
        """Seconds if each taker copies all from one holder, and they choose best."""
        ends = sorted(count * self.mb * 8 / up for up in self.used_holders()
                      for count in range(1, len(self.takers) + 1))
        return ONE_COPY * max(ends[len(self.takers) - 1], self.ideal())

    def __str__(self) -> str:
        words = ['%s %g MB in %d' % ('serve' if self.serve else 'share', self.mb, self.files),
                 'holders ' + ' '.join('%g' % up for up in self.holders),
                 'takers ' + ' '.join('%g' % up for up in self.takers)]
        if self.cable:
            words.append('%d ms' % (4 * self.cable['delay']))
        return '; '.join(words + [self.congestion])


LAN = 10000     # Mbit/s that limit nothing
SPARED = {'copies': 0.1, 'server': 2}
EVEN = {'ideal': 1.35, 'twice': 3, 'copies': 2}
SHAPES = {
    '3x2': Shape(10, [2], [2] * 2, goals=EVEN),
    # No goal for copies: with two, the sharer's line would idle and all would need 1.31.
    '8x2': Shape(20, [10], [2] * 8, goals={'ideal': 1.35, 'twice': 3}),
    '10x5': Shape(10, [5], [5] * 9),
    '20x5': Shape(20, [5], [5] * 19, goals={**EVEN, 'ideal': 1.25}),
    '15x20': Shape(50, [20], [20] * 14, goals=EVEN),
    '10to10': Shape(20, [5] * 10, [5] * 10),
    'laggards': Shape(10, [5], [5] * 5, laggards=4, down=0.064, cable={'delay': 5}),
    'narrow': Shape(1, [5] * 10, [5], down=0.128, cable={'delay': 5}),
    'rough': Shape(20, [20], [20] * 4,
                   cable={'delay': 50, 'jitter': 25, 'loss': 2.5, 'disorder': 5}),
    # Half are behind routers, the holder behind one that none of those can meet.
    'routers': Shape(10, [5], [5] * 19, goals={'relayed': 10}, routers={
        'g0': 'symmetric', **{'m%d' % i: 'port' for i in range(0, 18, 2)}}),
    'holders': Shape(50, [20, 5, 2, 0.5], [20], goals={'ideal': 1.1}),
    'vanish': Shape(20, [10], [10] * 6, vanish=3, goals={'ideal': 1.2}),
    'fast-sharer': Shape(56, [100], [10] * 5, goals={'ideal': 1.25}),
    'two-strong': Shape(20, [10], [30, 30, 1, 1, 1], goals={'ideal': 1.25}),
    'one-strong': Shape(20, [10], [50] + [0.5] * 4, goals={'ideal': 1.35}),
    'all-weak': Shape(20, [50], [1] * 5, goals={'rsync': 1.1}),
    'dead-holder': Shape(2, [20, 0.032], [20], goals={'ideal': 1.3}),
    'idle-server': Shape(30, [100, 8], [20], serve=True, goals={'alone': 2}),
    'idle-photos': Shape(60, [100, 8], [20], files=30, serve=True, goals={'alone': 2}),
    'idle-notes': Shape(6, [20, 0.3], [5], files=300, serve=True, goals={'alone': 2}),
    'idle-half': Shape(60, [100, 50], [20], serve=True, goals={'server': 2}),
    'idle-far': Shape(30, [100, 20], [20], serve=True, cable={'delay': 10}, goals={'server': 2}),
    'equal-20': Shape(20, [20, 20], [20], serve=True, goals=SPARED),
    'equal-100': Shape(80, [100, 100], [100], serve=True, goals=SPARED),
    'equal-lan': Shape(400, [LAN, LAN], [LAN], serve=True, goals={'copies': 0.1}),
    'equal-far': Shape(20, [20, 20], [20], serve=True, cable={'delay': 10}, goals=SPARED),
    'equal-photos': Shape(24, [20, 20], [20], files=12, serve=True, goals=SPARED),
    'equal-three': Shape(30, [20, 20], [20] * 3, serve=True, goals={**SPARED, 'copies': 0.3}),
    'gaps-20': Shape(20, [20, 20], [20], serve=True, lacks=0.25, goals={**SPARED, 'copies': 0.35}),
    'gaps-lan': Shape(400, [LAN, LAN], [LAN], serve=True, lacks=0.25, goals={'copies': 0.35}),
    'one-by-one': Shape(30, [20], [20] * 20, serve=True, apart=3, goals={'copies': 2}),
    'rush': Shape(20, [100], [20] * 20, serve=True, goals={**SPARED, 'copies': 2.5}),
    'busy-server': Shape(10, [5], [5] * 20, serve=True, goals={'copies': 2}),
    'small-items': Shape(4, [5], [5] * 9, files=40, serve=True, goals={'copies': 2}),
}
# The shapes of the chart.
TITLES = {
    '3x2': '3 members at 2',
    '15x20': '15 members at 20',
    '20x5': '20 members at 5',
    'vanish': '10 members at 10, of whom three vanish',
    'holders': 'holders at 20, 5, 2 and 0.5; one taker',
    'dead-holder': 'holders at 20 and 0.032; one photo',
    'fast-sharer': 'sharer at 100; five takers at 10',
    '8x2': 'sharer at 10; eight takers at 2',
    'all-weak': 'sharer at 50; five takers at 1',
    'two-strong': 'sharer at 10; takers at 30, 30, 1, 1, 1',
    'one-strong': 'sharer at 10; takers at 50 and four at 0.5',
    'idle-server': 'server at 100, holder at 8; a film',
    'idle-photos': 'server at 100, holder at 8; 30 photos',
    'idle-notes': 'server at 20, holder at 0.3; 300 small files',
    'busy-server': 'server and 20 takers at 5',
    'small-items': 'server and nine followers at 5; 40 small files',
}
# Only when they are named. Two cores carry about 25 MB/s between 200 members.
CROWDS = {
    '20x05': Shape(2, [0.5], [0.5] * 19),
    '60x05': Shape(2, [0.5], [0.5] * 59),
    '80x2': Shape(4, [2], [2] * 79),
    '200x05': Shape(2, [0.5], [0.5] * 199),
    '200x20': Shape(10, [20], [20] * 199),
}
# Against plain TCP. Two cables make a path: a round trip of 200 ms, and twice the loss of one.
PATHS = {
    'lossy': Shape(50, [100], [100], cable={'delay': 50, 'loss': 0.5}, goals={'tcp': 1.2}),
    'unruly': Shape(3, [20], [20], cable=SHAPES['rough'].cable),
}


def draw_uplink(dice: random.Random) -> float:
    return float('%.2g' % math.exp(dice.uniform(math.log(0.5), math.log(100))))


def draw(seed: int, one_more_holder: bool = False) -> Shape:
    dice = random.Random(seed)
    members = dice.randint(2, 12)
    holders = dice.randint(1, min(3, members - 1))
    ups = [math.inf]
    while sum(ups) > TOTAL_MBIT:
        ups = [draw_uplink(dice) for _ in range(members)]
    shape = Shape(1, ups[:holders], ups[holders:], serve=dice.random() < 0.5,
                  files=dice.choice([1, 12]), congestion=dice.choice(['cubic', 'bbr']),
                  cable={'delay': 10} if dice.random() < 1 / 3 else {})
    shape.mb = round(IDEAL_S / shape.ideal(), 1)
    if one_more_holder:
        shape.holders.append(draw_uplink(dice))
    return shape


def find(name: str) -> Shape:
    """A name of the tables, a seed, or a seed with "+" for one more holder."""
    if name.rstrip('+').isdigit():
        return draw(int(name.rstrip('+')), name.endswith('+'))
    return {**SHAPES, **CROWDS, **PATHS}[name]
