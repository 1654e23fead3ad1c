# SPDX-License-Identifier: MIT
"""Actors that stop, kill and freeze servers, fill disks, and take rights away."""
import errno
import os
import random
import tempfile
from signal import SIGCONT, SIGKILL, SIGSTOP, SIGTERM
from typing import Callable

from computers import Computer, Host
from sandbox import SMALL_DISKS, send_signal
from verdict import count, counts, log
from world import World


def freeze(world: World, dice: random.Random, host: Host, *seconds: float) -> None:
    if pid := host.server_pid():
        log('%s[%d] is frozen' % (host.name, pid))
        send_signal(pid, SIGSTOP)
        world.pause(dice, *seconds)
        send_signal(pid, SIGCONT)
        count('freezes')


def kill_engine(world: World, dice: random.Random, computer: Computer) -> None:
    computer.check_responsive()  # the kill must not hide a hang
    if computer.stop(SIGKILL):
        count('kills')


def terminate_engine(world: World, dice: random.Random, computer: Computer) -> None:
    computer.stop(SIGTERM)


def quit_engine(world: World, dice: random.Random, computer: Computer) -> None:
    """Until it returns, a shell or a TUI may start an engine in the background."""
    with computer.lock:
        computer.quit()
        world.pause(dice, 0, 3)


def freeze_engine(world: World, dice: random.Random, computer: Computer) -> None:
    freeze(world, dice, computer, 2, 6)


def stop_tracker(world: World, dice: random.Random, computer: Computer) -> None:
    with world.tracker.lock:
        world.tracker.stop(dice.choice([SIGKILL, SIGTERM]))
        world.pause(dice, 0, 2, 12)


def log_out(world: World, dice: random.Random, computer: Computer) -> None:
    computer.run('logout')
    world.pause(dice, 0, 1)
    computer.run('login ' + computer.account)


def change_account(world: World, dice: random.Random, computer: Computer) -> None:
    computer.run('logout')
    if computer.run('register user%d' % dice.randrange(10 ** 6)).status == 0:
        count('other accounts')
    world.pause(dice, 0, 2)


def end_membership(world: World, dice: random.Random, computer: Computer) -> None:
    member = dice.choice([world.bob, world.cat])
    if dice.random() < 0.5:
        member.run('leave lab')
    else:
        world.ann.run('remove_member lab ' + member.account)
    world.pause(dice, 1)
    world.recover(member)


def make_reader(world: World, dice: random.Random, computer: Computer) -> None:
    member = dice.choice(['bob', 'cat'])
    world.ann.run('set_role lab %s reader' % member)
    world.pause(dice, 2)
    world.ann.run('set_role lab %s member' % member)


def replace_group(world: World, dice: random.Random, computer: Computer) -> None:
    world.ann.run('delete_group club')
    world.ann.run('create_group club')
    world.bob.run('join_group club')
    world.ann.run('accept club bob')


def fill_disk(world: World, dice: random.Random, computer: Computer) -> None:
    disk = dice.choices(list(SMALL_DISKS), [2, 1])[0]
    spared = dice.choice([0, 0, 40000, 1500000])
    with tempfile.TemporaryFile(dir=disk) as ballast:
        space = os.statvfs(disk)
        size = max(1, space.f_bavail * space.f_frsize - spared)
        try:
            os.posix_fallocate(ballast.fileno(), 0, size)
        except OSError as error:
            if error.errno != errno.ENOSPC:
                raise
            return  # an engine has written meanwhile
        log('%s has %d bytes free' % (disk, spared))
        count('full disks')
        world.pause(dice, 3, 10)


Fault = Callable[[World, random.Random, Computer], None]
FAULTS: list[Fault] = (
    [kill_engine, terminate_engine, quit_engine, stop_tracker, log_out, end_membership,
     fill_disk] * 2 + [freeze_engine, change_account, make_reader, replace_group])
# Even a short run has these. They come first, until their counters show them.
REQUIRED_FAULTS: dict[str, Fault] = {'full disks': fill_disk, 'kills': kill_engine}


def cause_fault(world: World, dice: random.Random) -> None:
    world.pause(dice, 2, 5, 8)
    if world.is_over.is_set():
        return
    missing = [fault for counter, fault in REQUIRED_FAULTS.items() if not counts[counter]]
    fault = dice.choice(missing or FAULTS)
    computer = dice.choice(world.targets + [world.ann])
    log('fault: %s, %s' % (fault.__name__, computer.name))
    count('faults')
    fault(world, dice, computer)
    world.recover(computer)


def stall_tracker(world: World, dice: random.Random) -> None:
    world.pause(dice, 2, 5, 9)
    freeze(world, dice, world.tracker, 0.3, 1, 4)


def restart_servers(world: World, dice: random.Random) -> None:
    """A TUI can end its engine too."""
    world.pause(dice, 1)
    for host in world.hosts:
        if host.lock.acquire(blocking=False):  # otherwise a fault keeps it down
            try:
                host.keep_running()
            finally:
                host.lock.release()
