#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""bench_search.py [FILES]: `search` among a million files whose lists are here, beside
`find -iname` over the same names. They are shared as 100 folders, and then as one.

Times run from the start of the command on a terminal, and are medians of three runs.
The files are hard links, so they take no room. Every fourth directory has Cyrillic names.
"""
import fcntl
import os
import pty
import re
import select
import statistics
import struct
import subprocess
import sys
import termios
import time

import goals
from clientlib import Client, Failure, Lab, check, make_file, run
from rivals import cpu_of, memory, reset_peak
from shelllib import Shell

FILES = int(sys.argv[1]) if len(sys.argv) > 1 else 1000000
FOLDERS, PER_DIRECTORY = 100, 1000
RESULTS_MAX = 100000
LIMIT = 900
POOL_IDLE = 22  # seconds until the lists that a start has read leave the memory
CONTROL = re.compile(rb'\x1b(\[[0-9;?]*[A-Za-z]|\(B|\][^\x07]*\x07)')


def make_tree(lab: Lab) -> str:
    top = lab.path('archive')
    for first in range(0, FILES, PER_DIRECTORY):
        number = first // PER_DIRECTORY
        directory = '%s/album%02d/day%04d' % (top, first * FOLDERS // FILES, number)
        os.makedirs(directory)
        source = make_file(lab.path('source%d' % number), 9, number)
        stem = 'Фото' if number % 4 == 3 else 'IMG'
        for n in range(first, min(first + PER_DIRECTORY, FILES)):
            os.link(source, '%s/%s_%07d.jpg' % (directory, stem, n))
    return top


class Terminal:
    def __init__(self, shell: Shell, *words: str) -> None:
        self.master, terminal = pty.openpty()
        fcntl.ioctl(terminal, termios.TIOCSWINSZ, struct.pack('4H', 36, 120, 0, 0))
        self.process = subprocess.Popen(
            shell.program + list(words), env={**shell.environment, 'TERM': 'xterm'},
            stdin=terminal, stdout=terminal, stderr=terminal, start_new_session=True)
        os.close(terminal)

    def read(self) -> bytes:
        if not select.select([self.master], [], [], LIMIT)[0]:
            raise Failure('the terminal stays silent')
        try:
            return os.read(self.master, 1 << 16)
        except OSError:  # the program has closed the terminal
            return b''

    def wait(self, text: bytes) -> bytes:
        seen = b''
        while text not in CONTROL.sub(b'', seen):
            more = self.read()
            if not more:
                raise Failure('%r is not in %r' % (text, seen[-500:]))
            seen += more
        return seen

    def close(self) -> None:
        os.close(self.master)
        self.process.kill()
        self.process.wait()


def search(shell: Shell, text: str, count: int) -> tuple[float, float]:
    """Seconds to the first result, and to the end."""
    began = time.monotonic()
    terminal = Terminal(shell, 'search', '--inside', text)
    seen = terminal.wait(b'.jpg')
    first = time.monotonic() - began
    seen += b''.join(iter(terminal.read, b''))
    took = time.monotonic() - began
    terminal.close()
    if (seen.count(b'.jpg'), b'limit' in seen) != (min(count, RESULTS_MAX), count > RESULTS_MAX):
        raise Failure('%d results were expected: %r' % (count, seen[-500:]))
    return first, took


def find(top: str, text: str) -> tuple[int, float]:
    began = time.monotonic()
    lines = subprocess.check_output(['find', top, '-iname', '*%s*' % text],
                                    env={**os.environ, 'LC_ALL': 'C.UTF-8'})
    return lines.count(b'\n'), time.monotonic() - began


def slowest_key(shell: Shell) -> float:
    """Each letter starts a search through all files; the time until the screen shows it."""
    screen, waits = Terminal(shell), []
    screen.wait(b'What is new')
    os.write(screen.master, b':search 777.j\r')
    screen.wait(b'777.jpg')
    os.write(screen.master, b'/')
    for key in b'QZXJQZXJQZXJ':
        began = time.monotonic()
        os.write(screen.master, bytes([key]))
        screen.wait(bytes([key]))
        waits.append(time.monotonic() - began)
        time.sleep(0.1)
    screen.close()
    return max(waits)


def settle(client: Client) -> float:
    """Its memory, once it has been idle for three seconds."""
    before = -1.0
    while cpu_of(client.process) - before > 0.05:
        before = cpu_of(client.process)
        time.sleep(3)
    return memory(client.process, 'VmRSS')


def measure(lab: Lab, name: str, folders: list[str], rivals: dict[str, tuple[int, float]]) -> None:
    client, shell = lab.member(name, name + 's'), Shell(lab, name)
    for folder in folders:
        client.do('share %s %ss' % (folder, name), LIMIT)
    client.stop()
    client.start()
    client.do('ls %ss' % name, LIMIT)
    settle(client)
    time.sleep(POOL_IDLE)
    before = settle(client)
    reset_peak(client.process)
    print('%d files in %d folders' % (FILES, len(folders)))
    for text, (count, rival) in rivals.items():
        cpu = cpu_of(client.process)
        runs = [search(shell, text, count) for _ in range(3)]
        first, took = (statistics.median(column) for column in zip(*runs))
        print('%-10s %7d fit: first %.3f s, all %.3f s, engine CPU %.3f s; find -iname %.3f s'
              % (text, count, first, took, (cpu_of(client.process) - cpu) / 3, rival))
        if count > 1:
            goals.at_most('seconds to the first result', first, 0.3)
        goals.at_most('seconds to all results', took, 2)
    goals.at_most('seconds of the slowest key', slowest_key(shell), 0.1)
    peak, after = memory(client.process, 'VmHWM'), settle(client)
    print('memory of the engine: %.0f MB before, %.0f at most, %.0f after' % (before, peak, after))
    goals.at_most('MB that are not given back', after - before, 10)
    shell.expect(0, 'quit')  # after a screen, a signal would start another engine
    client.process.wait(LIMIT)


def main() -> None:
    with Lab() as lab:
        top = make_tree(lab)
        rivals = {text: find(top, text) for text in ('777.JPG', '%07d' % (FILES - 1), '.jpg')}
        check(rivals['.jpg'][0] == FILES, 'all files are there')
        measure(lab, 'album', sorted(entry.path for entry in os.scandir(top)), rivals)
        measure(lab, 'whole', [top], rivals)
    goals.finish()


run(main)
