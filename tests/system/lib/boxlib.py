# SPDX-License-Identifier: MIT
"""For tests of an always-on member: the manual's blocks, and the processes of a profile."""
import os
import re
import socket
import struct
from pathlib import Path
from typing import Optional

TOP = Path(os.environ.get('srcdir', '.')).resolve()


def blocks(page: str, language: str = '') -> list[str]:
    text = (TOP / 'docs' / page).read_text(encoding='utf-8')
    return [block for kind, block in re.findall(r'^```(\w*)\n(.*?)^```', text, re.M | re.S)
            if kind == language]


def example(name: str) -> str:
    return (TOP / 'examples' / name).read_text(encoding='utf-8')


def prompts(block: str) -> list[tuple[str, str]]:
    """Who types each line, and what."""
    return [(who, line) for who, line in (one.split('$ ', 1) for one in block.splitlines())]


def children(pid: int) -> list[int]:
    """Also those that have ended and are not reaped."""
    found = []
    for stat in Path('/proc').glob('[0-9]*/stat'):
        try:
            if int(stat.read_text(errors='replace').rsplit(')', 1)[1].split()[1]) == pid:
                found.append(int(stat.parent.name))
        except OSError:
            pass
    return found


def tracker_of(state: str) -> Optional[int]:
    """The process of the tracker that this profile hosts."""
    directory = os.open(state, os.O_PATH)
    with socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET) as line:
        try:
            line.connect('/proc/self/fd/%d/tracker/bulletin' % directory)
        except OSError:
            return None
        finally:
            os.close(directory)
        return struct.unpack('3i', line.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 12))[0]
