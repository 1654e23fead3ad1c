# SPDX-License-Identifier: MIT
"""A pseudo-terminal for one command, with a user who gives one answer to every question.

The wording of a question may change, so it is not recognized by its text. An answer is always typed
ahead, and the command has asked when that answer is gone."""
import fcntl
import os
import re
import select
import termios
from typing import Any

MOST_ANSWERS = 4  # then the user presses Ctrl-C
STYLES = re.compile(r'\x1b\[[0-9;?]*[A-Za-z]')


def is_readable(descriptor: int) -> bool:
    """Unlike FIONREAD, this first lets the kernel pass on what was written."""
    return bool(select.select([descriptor], [], [], 0)[0])


class Terminal:
    def __init__(self, answer: str) -> None:
        self.master, self.slave = os.openpty()
        self.answer = answer.encode() + b'\n'
        self.questions = 0
        self.shown = b''
        self.type(self.answer)

    def close(self) -> None:
        os.close(self.master)
        os.close(self.slave)

    def streams(self) -> dict[str, Any]:
        """For Popen: the command runs in the foreground, and this is its /dev/tty."""
        return {'stdin': self.slave, 'stdout': self.slave, 'stderr': self.slave,
                'start_new_session': True,
                'preexec_fn': lambda: fcntl.ioctl(0, termios.TIOCSCTTY, 0)}

    def type(self, keys: bytes) -> None:
        os.write(self.master, keys)
        is_readable(self.slave)

    def attend(self) -> bool:
        """Reads and answers. Returns whether that may have woken the command."""
        length = len(self.shown)
        while is_readable(self.master):
            self.shown += os.read(self.master, 65536)
        if self.questions > MOST_ANSWERS or is_readable(self.slave):
            return len(self.shown) > length
        self.questions += 1
        self.type(b'\x03' if self.questions > MOST_ANSWERS else self.answer)
        return True

    def text(self) -> str:
        return ' '.join(STYLES.sub('', self.shown.decode(errors='replace')).split())
