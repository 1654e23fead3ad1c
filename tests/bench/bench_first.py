#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""README's first job from new profiles, beside croc with a relay that runs already.

The clock runs from the sender's command until the friend's has ended; questions
are answered at once. All is on the loopback of a network namespace of its own,
so croc cannot reach its public relay.

Environment:
  BENCH_BYTES   sizes of the file (default "100000 536870912")
  BENCH_ROUNDS  interleaved rounds of each (5)
"""
import filecmp
import os
import re
import secrets
import shutil
import statistics
import subprocess
import sys
import tempfile
import threading
import time
from typing import Optional

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path.insert(0, os.path.join(os.path.dirname(HERE), 'system/lib'))
import goals  # noqa: E402
from clientlib import DEADLINE, Failure, HomeLab, engine_of, make_file, run, wait_for  # noqa: E402
from shelllib import Shell, converse  # noqa: E402

SIZES = [int(word) for word in os.environ.get('BENCH_BYTES', '100000 536870912').split()]
ROUNDS = int(os.environ.get('BENCH_ROUNDS', 5))
LARGE = 100 << 20  # below it the time is mostly that of making two accounts
RELAY = ['--relay', '127.0.0.1:9009', '--relay6', '', '--disable-clipboard', '--ignore-stdin']


def compare(path: str, home: str) -> None:
    if not filecmp.cmp(path, os.path.join(home, os.path.basename(path)), shallow=False):
        raise Failure('the copy differs')


def typed(shell: Shell, *words: str) -> str:
    status, said = converse(shell.program + list(words), shell.home, shell.environment, {})
    if status != 0:
        raise Failure(said)
    return said


def ours(path: str) -> list[float]:
    """Seconds until share, join and get have ended."""
    with HomeLab() as lab:
        ann, bob = Shell(lab, 'ann'), Shell(lab, 'bob')
        try:
            start = time.monotonic()
            line = re.findall(r'p2p:\S+', typed(ann, 'share', path))[0]
            ends = [time.monotonic() - start]
            for words in ('join', line), ('get', os.path.basename(path)):
                typed(bob, *words)
                ends.append(time.monotonic() - start)
            compare(path, bob.home)
            return ends
        finally:
            for shell in bob, ann:
                shell.run('quit')
            lab.operate(ann, 'stop')
            wait_for(lambda: not engine_of(ann.state) and not engine_of(bob.state), 'the end')


class Croc:
    def __init__(self, top: str) -> None:
        self.environment = {'HOME': top, 'PATH': os.environ['PATH']}
        self.has_sender = threading.Event()
        self.relay = subprocess.Popen(['croc', '--debug', 'relay'], env=self.environment,
                                      stderr=subprocess.PIPE)
        threading.Thread(target=self.read_log, daemon=True).start()

    def read_log(self) -> None:
        for line in self.relay.stderr or ():
            if line.rstrip().endswith(b' has 1'):
                self.has_sender.set()

    def send(self, path: str, *options: str) -> float:
        environment = dict(self.environment, CROC_SECRET=secrets.token_hex(8))
        self.has_sender.clear()
        with tempfile.TemporaryDirectory(prefix='p2p-test.') as home:
            start = time.monotonic()
            sender = subprocess.Popen(['croc', *RELAY, *options, 'send', '--no-local', path],
                                      env=environment, stderr=subprocess.DEVNULL)
            try:
                if not self.has_sender.wait(DEADLINE):  # a receiver who comes first may fail
                    raise Failure('croc does not reach its relay')
                subprocess.run(['croc', *RELAY, '--yes'], cwd=home, env=environment, check=True,
                               stderr=subprocess.DEVNULL)
                took = time.monotonic() - start
            finally:
                sender.kill()
                sender.wait()
            compare(path, home)
        return took


def measure(path: str, croc: Optional[Croc]) -> None:
    rounds = [(ours(path), croc.send(path) if croc else 0) for _ in range(ROUNDS)]
    share, join, get = (statistics.median(ends[n] for ends, _ in rounds) for n in range(3))
    size = os.path.getsize(path)
    print('%d bytes: %.2f s (share %.2f, join %.2f, get %.2f)'
          % (size, get, share, join - share, get - join))
    if croc:
        rival = statistics.median(took for _, took in rounds)
        plain = statistics.median(croc.send(path, '--no-compress') for _ in range(ROUNDS))
        print('%d bytes: %.2f s with croc, %.2f s without its compression' % (size, rival, plain))
        if size >= LARGE:
            goals.at_most("the time over croc's for %d bytes" % size, get / rival, 1)


def main() -> None:
    subprocess.run(['ip', 'link', 'set', 'lo', 'up'], check=True)
    with tempfile.TemporaryDirectory(prefix='p2p-test.') as top:
        croc = Croc(top) if shutil.which('croc') else None
        if not croc:
            print('croc is not installed')
        try:
            for size in SIZES:
                measure(make_file(os.path.join(top, 'film.mkv'), size), croc)
        finally:
            if croc:
                croc.relay.kill()
                croc.relay.wait()
    goals.finish()


if sys.argv[1:] == ['--inside']:
    run(main)
elif shutil.which('ip') and subprocess.call(['unshare', '-rn', 'true']) == 0:
    os.execvp('unshare', ['unshare', '-rn', sys.executable, __file__, '--inside'])
else:
    print('skipped: this needs "ip" and a network namespace')
