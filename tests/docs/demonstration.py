#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The demonstrations of quickstart, with and without a terminal. None leaves anything behind."""
import contextlib
import os
import re
import shlex
import subprocess
import sys
import time
from pathlib import Path

TOP = os.path.abspath(os.environ.get('srcdir', '.'))
sys.path.insert(0, os.path.join(TOP, 'tests/tui'))
from screenlib import Stage, require_tmux, terminal_type  # noqa: E402
from clientlib import BUILD, DEADLINE, HomeLab, check, check_time, run, wait_for  # noqa: E402

DEMO = ['sh', TOP + '/build-aux/demo', os.path.abspath(BUILD)]
BUILD_LINES = 6  # that a first ./quickstart prints before


def leftovers():
    found = os.listdir(os.environ['TMPDIR'])
    for process in Path('/proc').glob('[0-9]*/cwd'):
        with contextlib.suppress(OSError):
            if os.readlink(process).startswith(os.environ['TMPDIR']):
                found.append(process)
    return found


def in_text(*words):
    done = subprocess.run(DEMO + list(words), stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True, timeout=5 * DEADLINE)
    print(done.stdout)
    check(done.returncode == 0 and not leftovers(), 'it ends well, and leaves nothing')
    original, copy = re.findall(r'SHA-256 .* (\w{64})', done.stdout)
    check(original == copy, 'the two hashes are equal')
    return done.stdout


def check_story(said):
    killed, leader = re.search(
        r'(?s)Tracker (\d), the leader, is killed.*Tracker (\d) takes.* \d+ ms', said).groups()
    check(killed != leader, 'another tracker takes over')
    check(sorted(re.findall(r'(\w+) [1-9]\d*%', said)) == ['alice', 'carol', 'dave'],
          'three holders have sent')
    check('./quickstart install' in said, 'the next step is named')


class Terminal:
    def __init__(self, stage):
        self.stage = stage
        self.pane = stage.tmux(
            'new-session', '-d', '-P', '-F', '#{pane_id}', '-x', '80', '-y', '24', 'sh', '-c',
            'TERM=%s %s; echo status $?; cat' % (terminal_type(), shlex.join(DEMO))).strip()
        self.press(None, 'Press Enter')
        self.press('Enter', 'Groups', 'Files', 'Pieces', 'Peers', 'holiday.bin')

    def text(self):
        return self.stage.tmux('capture-pane', '-p', '-t', self.pane)

    def press(self, key, *patterns):
        def is_shown():
            time.sleep(0.2)
            text = self.text()
            return all(re.search(one, text, re.S) for one in patterns)
        if key:
            self.stage.tmux('send-keys', '-t', self.pane, key)
        try:
            wait_for(is_shown, str(patterns))
        finally:
            print(self.text())


def on_terminal(stage):
    terminal = Terminal(stage)
    terminal.press('4', 'leader', 'follower')
    terminal.press(None, 'leader', 'follower.*follower', 'is back')
    terminal.press('1', 'Files')
    terminal.press('r', 'It is me, erin')
    terminal.press('u', 'erin joined')
    terminal.press('q', r'status \d')
    check('status 0' in terminal.text() and not leftovers(), 'q ends all of it')
    check_story(terminal.text())

    stage.tmux('kill-pane', '-t', Terminal(stage).pane)
    wait_for(lambda: not leftovers(), 'all to end with a closed terminal')


def main():
    require_tmux()
    with HomeLab() as lab:
        os.environ['TMPDIR'] = os.path.realpath(lab.path('t m p'))
        os.mkdir(os.environ['TMPDIR'])
        began = time.monotonic()
        said = in_text()
        check_time(time.monotonic() - began, 30, 'the story')
        check_story(said)
        check(len(said.splitlines()) + BUILD_LINES <= 25, 'it fits on a screen')
        check('no majority' in in_text('cluster', '16'), 'one tracker of three changes nothing')
        with Stage(lab) as stage:
            on_terminal(stage)


run(main)
