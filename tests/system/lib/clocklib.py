# SPDX-License-Identifier: MIT
"""For tests of the three days after which a followed item is a problem."""
import contextlib
import time
from typing import Iterator

from clientlib import Client, wait_for
from statuslib import entries, jump


@contextlib.contextmanager
def paused_hours(member: Client, direction: str) -> Iterator[None]:
    """A paused limit whose hours include the present. Its end removes the other limits for all."""
    hour = time.localtime().tm_hour
    member.do('limit %s paused --hours %d-%d' % (direction, (hour - 2) % 24, (hour + 2) % 24))
    yield
    member.do('limit %s none' % direction)


def pass_hours(member: Client, hours: float) -> None:
    """The engine first sees the state in which the time passes. An earlier jump may have timed
    out its connection to the tracker, and that must not become the problem."""
    wait_for(lambda: not entries(member, 'no_tracker'), 'the tracker')
    jump(member, hours)


def wait_behind(member: Client, count: int = 1) -> None:
    wait_for(lambda: sum(rule['pending'] for rule in member.do('follows')) >= count,
             member.name + ' to know that an item is behind')


def wait_piece(member: Client, name: str) -> None:
    def count() -> int:
        return int((member.transfer(name) or {}).get('have', 0))

    before = count()
    wait_for(lambda: count() > before, 'a piece of ' + name)
