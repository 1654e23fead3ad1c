# SPDX-License-Identifier: MIT
"""An actor that opens a TUI, and sends it keys, clicks and resizes faster than it draws."""
import contextlib
import errno
import fcntl
import os
import random
import select
import signal
import struct
import termios
import time

from commands import random_command
from computers import Computer, Process
from verdict import PATIENCE, count, fail_with_hang, log
from world import World

ENTER, ESCAPE, TAB, BACKSPACE = '\r', '\x1b', '\t', '\x7f'
UP, DOWN, RIGHT, LEFT = '\x1b[A', '\x1b[B', '\x1b[C', '\x1b[D'
PAGE_UP, PAGE_DOWN, BACK_TAB = '\x1b[5~', '\x1b[6~', '\x1b[Z'
ALTERNATE_SCREEN = b'\x1b[?1049h'

ALL_KEYS = (
    [ENTER, DOWN] * 14 + [ESCAPE] * 8 + [UP, TAB] * 6 + [RIGHT, '1'] * 5 + [LEFT] * 4
    + list('ddddDFFSVVWpxxuvBEOzzgG *<>I/!2345t+-abmyyné')
    + [BACKSPACE, PAGE_UP, PAGE_DOWN, BACK_TAB,
       '/x', '/jpg\r', ':search jpg\r', ':news\r', ':use lab\r'])
# For walking and searching the tree of a served directory.
TREE_KEYS = (
    [ENTER] * 12 + [DOWN] * 10 + [ESCAPE, UP, RIGHT] * 6 + [LEFT] * 3
    + list('dd  gGg*uz<>IFWDBxpn1f')
    + [TAB, BACKSPACE, '/a\r', '/jpg\r', '/a/b', ':use lab\r', ':find 2.jpg\r'])
INPUTS_PER_JOURNAL_LINE = 40


class Closed(Exception):
    """The TUI has ended, as it does after `quit` on its computer."""


class Session:
    def __init__(self, computer: Computer) -> None:
        self.computer = computer
        self.terminal, device = os.openpty()
        os.set_blocking(self.terminal, False)
        self.set_size(24, 80)
        self.process = Process(computer, 'TUI', ['setsid', '--ctty', *computer.words],
                               terminal=device)
        os.close(device)
        self.inputs: list[str] = []  # since the last line in the journal

    def set_size(self, rows: int, columns: int) -> None:
        fcntl.ioctl(self.terminal, termios.TIOCSWINSZ, struct.pack('4H', rows, columns, 0, 0))

    def read(self, seconds: float) -> bytes:
        if not select.select([self.terminal], [], [], seconds)[0]:
            return b''
        try:
            return os.read(self.terminal, 1 << 16)
        except BlockingIOError:
            return b''
        except OSError as error:
            if error.errno != errno.EIO:
                raise
            raise Closed from error

    def discard_output(self, seconds: float) -> None:
        end = time.monotonic() + seconds
        self.read(0)
        while (left := end - time.monotonic()) > 0:
            self.read(left)

    def check_deadline(self, deadline: float, what: str) -> None:
        if time.monotonic() > deadline:
            fail_with_hang('the TUI %s %s' % (self.process.name, what),
                           self.process.child.pid, self.computer.server_pid())

    def wait_for_screen(self) -> None:
        deadline = time.monotonic() + PATIENCE
        output = b''
        while ALTERNATE_SCREEN not in output:
            self.check_deadline(deadline, 'draws nothing')
            output += self.read(1)

    def type(self, text: str) -> None:
        deadline = time.monotonic() + PATIENCE
        data = text.encode()
        while data:
            self.check_deadline(deadline, 'reads no keys')
            try:
                data = data[os.write(self.terminal, data):]
            except BlockingIOError:
                self.discard_output(0.05)

    def log_inputs(self) -> None:
        log('%s got %s' % (self.process.name, ' '.join(self.inputs)))
        self.inputs.clear()

    def send_random_input(self, dice: random.Random, keys: list[str]) -> None:
        kind = dice.choices(['key', 'click', 'resize', 'escapes', 'command'], [84, 11, 3, 1, 1])[0]
        text = ''
        if kind == 'resize':
            size = dice.choice([(24, 80), (24, 80), (40, 130), (55, 200),
                                (dice.randint(1, 30), dice.randint(1, 90))])
            self.inputs.append('resize(%d,%d)' % size)
            self.set_size(*size)
        elif kind == 'click':
            place = (dice.randint(1, 80), dice.randint(1, 24))
            self.inputs.append('click(%d,%d)' % place)
            text = '\x1b[<0;%d;%dM' % place + '\x1b[<0;%d;%dm' % place
        else:
            text = {'key': dice.choice(keys), 'escapes': 2 * ESCAPE}.get(kind) \
                or ':' + random_command(dice, self.computer) + ENTER
            self.inputs.append(repr(text))
        self.type(text)
        count('TUI %ss' % ('click' if kind == 'click' else 'input'))
        if len(self.inputs) == INPUTS_PER_JOURNAL_LINE:
            self.log_inputs()
        # Without a pause, Escape would begin a sequence with the next key.
        self.discard_output(0.1 if text == ESCAPE else dice.choice([0, 0, 0.05]))

    def close(self, is_terminated: bool) -> None:
        """Otherwise it only loses its terminal."""
        self.log_inputs()
        if is_terminated:
            self.process.send_signal(signal.SIGTERM)
            with contextlib.suppress(Closed):
                self.discard_output(0.3)
        os.close(self.terminal)
        self.process.finish()


def use_tui(world: World, dice: random.Random, keys: list[str]) -> None:
    session = Session(dice.choice(world.targets))
    seconds = dice.choice([20, 50])
    is_terminated = dice.random() < 0.6
    with contextlib.suppress(Closed):
        session.wait_for_screen()
        end = time.monotonic() + seconds
        while time.monotonic() < end and not world.is_over.is_set():
            session.send_random_input(dice, keys)
    session.close(is_terminated)


def press_any_keys(world: World, dice: random.Random) -> None:
    use_tui(world, dice, ALL_KEYS)


def browse_tree(world: World, dice: random.Random) -> None:
    use_tui(world, dice, TREE_KEYS)
