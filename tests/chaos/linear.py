# SPDX-License-Identifier: MIT
"""Is what clients saw of one name in a group linearizable: could each call have
had its effect at one moment between question and answer?

The name is free (None) or has a value, and no value is published twice.
"""
import collections
import math

# All attempts with one operation id are one Call.
Call = collections.namedtuple("Call", "start end kind value")

NEVER = object()

# What the name has after a call with the value v that found it with `now`.
STEPS = {
    "read": lambda now, v: now if now == v else NEVER,
    "published": lambda now, v: v if now is None else NEVER,
    "not published": lambda now, v: NEVER if now in (None, v) else now,
    "withdrawn": lambda now, v: None if now == v else NEVER,
    "not withdrawn": lambda now, v: NEVER if now == v else now,
}


def settle(calls):
    """An attempt that was given up ("unanswered") may still arrive after its
    repetition was refused. Only what was read can be withdrawn then, and a
    history ends with a read, so it has had an effect just if it was read."""
    seen = {c.value for c in calls if c.kind == "read"}
    return [c._replace(kind="published", end=math.inf) if c.kind == "unanswered" else c
            for c in calls if c.kind != "unanswered" or c.value in seen]


def after(worlds, running, ended):
    """The worlds in which `ended` has happened. A world is the name's value and
    those running calls that have had their effect."""
    todo, seen, found = list(worlds), set(worlds), set()
    while todo:
        now, done = todo.pop()
        if ended in done:
            found.add((now, done - {ended}))
            continue
        for call in running - done:
            world = STEPS[call.kind](now, call.value), done | {call}
            if world[0] is not NEVER and world not in seen:
                seen.add(world)
                todo.append(world)
    return found


def violation(calls):
    """The first call whose answer no order explains, or None."""
    calls = settle(calls)
    events = [(c.start, False, c) for c in calls] + [(c.end, True, c) for c in calls]
    worlds, running = {(None, frozenset())}, set()
    for _, is_end, call in sorted(events, key=lambda e: e[:2]):
        if not is_end:
            running.add(call)
        elif worlds := after(worlds, running, call):
            running.remove(call)
        else:
            return call
    return None


def forgeries(calls):
    """A good history spoiled in three ways, by name."""
    calls = sorted(calls, key=lambda c: c.end)
    gone = next(c for c in calls if c.kind == "withdrawn")
    read = next(c for c in calls if c.kind == "read" and c.start > gone.end)
    last = calls[-1]

    def then(*steps):
        steps = [("withdrawn", last.value)] * (last.value is not None) + list(steps)
        return calls + [Call(last.end + 2 * n, last.end + 2 * n + 1, *step)
                        for n, step in enumerate(steps, 1)]

    assert violation(then(("published", "x"), ("read", "x"))) is None
    return {
        "stale read": [c._replace(value=gone.value) if c is read else c for c in calls],
        "lost write": then(("published", "x"), ("read", None)),
        "double effect": then(("published", "x"), ("withdrawn", "x"), ("read", "x")),
    }


def test():
    """Histories made by hand: one that is right, and one call that spoils it."""
    put, take = (0, 1, "published", "a"), (2, 3, "withdrawn", "a")
    slow = 0, 9, "published", "a"
    for good, bad in [
            ([put, take, (2, 5, "read", "a")], (4, 6, "read", "a")),
            ([put, (0, 3, "read", None)], (2, 4, "read", None)),
            ([slow, (1, 2, "read", None), (3, 4, "read", "a")], (5, 6, "read", None)),
            ([slow, take], (10, 11, "read", "a")),
            ([put, (0, 2, "not published", "b")], (0, 3, "published", "c")),
            ([put, take, (2, 4, "not withdrawn", "a")], (2, 5, "withdrawn", "a")),
            ([put], (2, 3, "not withdrawn", "a")),
            ([put, take], (4, 5, "not published", "b")),
            ([put, (0, 2, "not published", "b"), take], (4, 5, "read", "b")),
            ([(0, 3, "unanswered", "a"), (1, 2, "read", "a")], (0, 3, "not published", "a")),
            ([put, (0, 2, "unanswered", "b"), take, (4, 5, "read", "b")], (6, 7, "read", None))]:
        good, bad = [Call(*c) for c in good], Call(*bad)
        assert violation(good) is None, good
        assert violation(good + [bad]) == bad, (good, bad)
