# SPDX-License-Identifier: MIT
"""Which actors run together. Each has a thread, in which it repeats one step."""
import random
from typing import Callable, NamedTuple

import edits
import faults
import guests
import shells
import tui
from world import World


class Actor(NamedTuple):
    step: Callable[[World, random.Random], None]
    goals: list[str]  # counters; a run goes on until none is zero


SHELL = Actor(shells.run_command, ['successful shell commands'])
SCRIPTS = Actor(shells.run_scripts, ['successful script commands'])
TUI = Actor(tui.press_any_keys, ['TUI inputs', 'TUI clicks'])
TREE_TUI = Actor(tui.browse_tree, TUI.goals)
GUEST = Actor(guests.visit_link, ['successful guest requests'])
EDITS = Actor(edits.edit_item, ['edits'])
TREE_EDITS = Actor(edits.rearrange_served_tree, ['edits'])
FAULTS = Actor(faults.cause_fault, list(faults.REQUIRED_FAULTS))
TRACKER_STALLS = Actor(faults.stall_tracker, ['freezes'])
RESTARTS = Actor(faults.restart_servers, [])


class Mix(NamedTuple):
    actors: list[Actor]
    has_slow_disks: bool = True
    uses_all_computers: bool = True  # or only those of ann and bob


MIXES = {
    'all': Mix([SHELL, SHELL, SCRIPTS, TUI, GUEST, GUEST, EDITS, FAULTS]),
    'scripts': Mix([SCRIPTS, SCRIPTS, SCRIPTS, GUEST, GUEST, EDITS, FAULTS, TRACKER_STALLS]),
    'steady': Mix([SCRIPTS, SCRIPTS, GUEST, GUEST, EDITS], uses_all_computers=False),
    'tui': Mix([TUI, TUI, SHELL, EDITS, FAULTS]),
    'keys': Mix([TUI, TUI, TUI, EDITS]),
    'tree': Mix([TREE_TUI, TREE_TUI, TREE_EDITS], has_slow_disks=False),
}
# An odd number, since odd seeds have a slow network.
ROTATION = ['all', 'scripts', 'tui', 'all', 'tree', 'scripts', 'keys', 'all', 'steady']


def mix_of(seed: int) -> str:
    return ROTATION[seed % len(ROTATION)]
