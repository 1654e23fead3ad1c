# SPDX-License-Identifier: MIT
"""play.py SEED MIX SECONDS: one run. stress.py starts it in new namespaces."""
import os
import random
import socket
import sys
import time

import final_checks
import sandbox
import verdict
from clientlib import Failure, skip_part, skipped_parts
from computers import SLOW_DISK_SWITCH
from mixes import MIXES, RESTARTS, Actor, Mix
from world import World


def act(world: World, actor: Actor, dice: random.Random) -> None:
    while not world.is_over.is_set():
        # With a generator for each step, one that the timing has changed does not change the next.
        actor.step(world, random.Random(dice.getrandbits(64)))


def missing_goals(mix: Mix) -> list[str]:
    missing = [goal for actor in mix.actors for goal in actor.goals if not verdict.counts[goal]]
    if mix.has_slow_disks and SLOW_DISK_SWITCH.stat().st_size == 0:
        missing.append('disk delays')
    return missing


def run_actors(world: World, dice: random.Random, mix: Mix, seconds: int) -> None:
    if mix.uses_all_computers:
        world.targets = world.computers + [dice.choice(world.computers)] * 4
    else:
        world.targets = [world.ann, world.bob]
    if mix.has_slow_disks:
        SLOW_DISK_SWITCH.touch()
    threads = [verdict.start_thread(act, world, actor, random.Random(dice.getrandbits(64)))
               for actor in mix.actors + [RESTARTS]]
    time.sleep(seconds)
    # Longer than an actor waits for a process that hangs.
    if not verdict.wait_until(lambda: not missing_goals(mix), 2 * verdict.PATIENCE):
        raise Failure('the run had no ' + ', no '.join(missing_goals(mix)))
    world.is_over.set()
    for thread in threads:
        thread.join()
    if mix.has_slow_disks:
        verdict.count('disk delays', SLOW_DISK_SWITCH.stat().st_size)
        SLOW_DISK_SWITCH.unlink()


def play(seed: int, mix: Mix, seconds: int) -> None:
    dice = random.Random(seed)
    world = World()
    world.set_up(dice)
    verdict.log('the actors begin')
    run_actors(world, dice, mix, seconds)
    verdict.log('the actors have stopped')
    final_checks.check_all(world, dice)


def main() -> int:
    seed, mix, seconds = int(sys.argv[1]), sys.argv[2], int(sys.argv[3])
    print('seed %d, mix %s, %d seconds' % (seed, mix, seconds))
    if seed % 2 and not sandbox.throttle_loopback():
        skip_part('tc cannot slow the loopback down')
    sandbox.enter()
    socket.setdefaulttimeout(verdict.PATIENCE)  # a hung server's backlog fills up

    run = verdict.start_thread(play, seed, MIXES[mix], seconds)
    while run.is_alive() and not verdict.has_failed():
        run.join(0.2)
    has_failed = verdict.has_failed()
    if has_failed:
        verdict.print_failure()
    print('after %d seconds: %s' % (time.monotonic() - verdict.began, ', '.join(
        '%d %s' % (number, what) for what, number in sorted(verdict.counts.copy().items()))))
    if has_failed:
        return 1
    return 77 if skipped_parts else 0


os._exit(main())  # after a failure, the actors still run
