#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The answers of `limit` agree with a model of the day, over seeded random commands.
P2P_TEST_SEED changes the commands."""
import os
import random
import re
import shlex
from collections import Counter
from typing import NamedTuple, Optional

from clientlib import Client, Lab, check, make_file, run
from statuslib import shell

STEPS = 150
FILE = "anna's notes"
# The words that choose a scope, and its name in an answer.
SCOPES = {(): 'all', ('club',): 'club', ('club', FILE): FILE, ('--user', 'bob'): 'bob'}
# What is typed and what is shown, strictest first.
RATES = {'paused': 'paused', '100K': '100 KiB/s', '500K': '500 KiB/s', '2M': '2.0 MiB/s',
         'none': 'none'}
STAYS = re.compile(r"A stricter limit for (.*?) stays: (.*?); (?:'([^']*)'|\( (.*?) \)) removes it")


class Limit(NamedTuple):
    direction: str
    scope: tuple[str, ...]
    rate: str
    hours: Optional[tuple[int, int]]

    def day(self) -> set[int]:
        start, end = self.hours or (0, 24)
        return {hour % 24 for hour in range(start, end if end > start else end + 24)}

    def shown(self) -> str:
        return RATES[self.rate] + (', %02d:00-%02d:00' % self.hours if self.hours else '')

    def line(self) -> str:
        return shlex.join(['limit', self.direction, self.rate, *self.scope,
                           *(['--hours', '%d-%d' % self.hours] if self.hours else [])])


def is_replaced(old: Limit, new: Limit) -> bool:
    if (old.direction, old.scope) != (new.direction, new.scope):
        return False
    if new.hours:
        return bool(old.hours and old.day() & new.day())
    return new.rate == 'none' or not old.hours


def stricter_in_hour(limits: set[Limit], asked: Limit, hour: int) -> set[Limit]:
    order = list(RATES)
    return {limit for limit in limits
            if limit.direction == asked.direction and hour in limit.day()
            and limit.scope == asked.scope[:len(limit.scope)]
            and order.index(limit.rate) < order.index(asked.rate)}


def listed(client: Client) -> Counter:
    return Counter((row['direction'], row['user'] or row['name'] or row['group'] or 'all',
                    row['hours']) for row in client.do('limits'))


def play(client: Client, limits: set[Limit], asked: Limit, line: str) -> dict[Limit, str]:
    """Runs the line, and applies it to the model. Returns the advice for each stricter limit."""
    done = shell(client, 'p2ptui ' + line)
    answer = ' '.join((done.stdout + done.stderr).split())
    replaced = {old for old in limits if is_replaced(old, asked)} - {asked}
    limits -= replaced
    limits |= {asked} if asked.rate != 'none' else set()
    stricter = set().union(*(stricter_in_hour(limits, asked, hour) for hour in asked.day()))
    said = {(scope, speed): plain or quoted
            for scope, speed, plain, quoted in STAYS.findall(answer)}
    gone = re.search(r'\(replaces (.*?)\)', answer)
    check(done.returncode == 0
          and 'limit for %s: %s' % (SCOPES[asked.scope], asked.shown()) in answer
          and set(gone[1].split('; ') if gone else []) == {old.shown() for old in replaced}
          and set(said) == {(SCOPES[limit.scope], limit.shown()) for limit in stricter},
          '%s: %s' % (line, answer))
    check(listed(client) == Counter(
        (limit.direction, SCOPES[limit.scope], limit.hours and '%02d:00-%02d:00' % limit.hours)
        for limit in limits), 'the limits are those of the model')
    return {limit: said[SCOPES[limit.scope], limit.shown()] for limit in stricter}


def main() -> None:
    dice = random.Random(int(os.environ.get('P2P_TEST_SEED', 1)))
    limits: set[Limit] = set()
    followed = 0
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        lab.member('bob', 'club', anna)
        anna.do('upload_file "%s" club' % make_file(os.path.join(anna.home, FILE), 100))
        for _ in range(STEPS):
            start = dice.randrange(24)
            hours = (start, (start + dice.randrange(1, 12)) % 24) if dice.random() < 0.7 else None
            asked = Limit(dice.choice(['up', 'down']), dice.choice(list(SCOPES)),
                          dice.choice(list(RATES)), hours)
            advice = play(anna, limits, asked, asked.line())
            if advice and dice.random() < 0.4:
                limit = dice.choice(sorted(advice, key=str))
                play(anna, limits, limit._replace(rate='none'), advice[limit])
                followed += 1
        check(followed > 10, '%d advised commands have removed their limit' % followed)
        anna.do('pause --all')
        check('resume --all' in shell(anna, 'p2ptui limit up 5M').stderr, 'a pause is named too')


run(main)
