# SPDX-License-Identifier: MIT
"""Actors that send commands: one at a time from a shell, or in bursts from scripts."""
import random
from signal import SIGHUP, SIGINT, SIGKILL, SIGTERM

from commands import random_command
from verdict import count
from world import World

SCRIPTS_AT_ONCE = 3


def run_command(world: World, dice: random.Random) -> None:
    computer = dice.choice(world.targets)
    timeout = dice.choice([1, 2, 4])
    options = ['--timeout=%d' % timeout] + (['--json'] if dice.random() < 0.8 else [])
    is_interrupted = dice.random() < 0.25
    delay = dice.choice([0.1, 0.3, 0.6, 1.2, 2])
    signal = dice.choice([SIGINT, SIGINT, SIGINT, SIGKILL, SIGTERM, SIGHUP])

    shell = computer.start(random_command(dice, computer), *options)
    if is_interrupted and not shell.has_ended(delay):
        shell.send_signal(signal)
    count('commands')
    if computer.finish(shell, timeout).status == 0:
        count('successful shell commands')


def run_scripts(world: World, dice: random.Random) -> None:
    """They stay attached to one engine, and most of their commands name the same item."""
    computer = dice.choice(world.targets)
    item = dice.choice(['photos', 'photos', 'log.csv', 'film.bin', 'x'])
    scripts = []
    for _ in range(SCRIPTS_AT_ONCE):
        candidates = [random_command(dice, computer) for _ in range(45)]
        commands = [command for command in candidates if dice.random() < 0.2 or item in command]
        scripts.append((computer.start_script(commands, '--timeout=1'), len(commands)))
    for script, length in scripts:
        signal = dice.choice([SIGINT, SIGKILL, SIGTERM])
        if not script.has_ended(dice.choice([2, 8, 15])):
            script.send_signal(signal)
        answers = computer.finish(script, length).answers()
        count('commands', len(answers))
        count('successful script commands', sum(bool(answer.get('ok')) for answer in answers))
