# SPDX-License-Identifier: MIT
"""Backtraces of processes that have crashed or hang."""
import os
import re
import shutil
import subprocess

from clientlib import DEADLINE

# The lines that tests/lib/crashtrace.c writes.
HEAD = re.compile(r'^crash of (\S+) ', re.M)
FRAME = re.compile(r'^(.*)\(\+(0x[0-9a-f]+)\) ?\[0x[0-9a-f]+\]$', re.M)


def symbolize(text: str) -> str:
    """Replaces the offsets in a crash report with functions, and lines if they are known."""
    head = HEAD.search(text)
    if not head or not shutil.which('addr2line'):
        return text

    def describe(frame: re.Match[str]) -> str:
        # The program itself is listed by its argv[0], which helpers change.
        module = frame[1] if os.path.isabs(frame[1]) and '.so' in frame[1] else head[1]
        call = int(frame[2], 16) - 1  # a frame holds the address after its call
        place = subprocess.run(['addr2line', '-fip', '-e', module, hex(call)],
                               capture_output=True, text=True).stdout
        return '    %s (%s+%s)' % (place.strip(), os.path.basename(module), frame[2])
    return FRAME.sub(describe, text)


def of_all_threads(pid: int) -> str:
    if not shutil.which('gdb'):
        return 'gdb is not installed'
    return subprocess.run(
        ['gdb', '-nx', '-batch', '-iex', 'set debuginfod enabled off', '-p', str(pid),
         '-ex', 'thread apply all backtrace'],
        stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
        text=True, errors='replace', timeout=DEADLINE).stdout
