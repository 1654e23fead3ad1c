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
import shutil
import statistics
import subprocess
import sys
import tempfile
import time

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path.insert(0, os.path.join(os.path.dirname(HERE), 'system/lib'))
import goals  # noqa: E402
from clientlib import Failure, HomeLab, engine_of, make_file, run, wait_for  # noqa: E402
from shelllib import Shell, converse  # noqa: E402

SIZES = [int(word) for word in os.environ.get('BENCH_BYTES', '100000 536870912').split()]
ROUNDS = int(os.environ.get('BENCH_ROUNDS', 5))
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


def croc(path: str) -> float:
    with tempfile.TemporaryDirectory(prefix='p2p-test.') as home:
        environment = {'HOME': home, 'PATH': os.environ['PATH']}
        start = time.monotonic()
        with subprocess.Popen(['croc', *RELAY, 'send', '--no-local', path], env=environment,
                              stderr=subprocess.PIPE, text=True) as sender:
            try:
                code = next(line.split()[-1] for line in sender.stderr if 'Code is:' in line)
                with subprocess.Popen(['cat'], stdin=sender.stderr, stdout=subprocess.DEVNULL):
                    status = subprocess.call(['croc', *RELAY, '--yes'], cwd=home,
                                             env=dict(environment, CROC_SECRET=code),
                                             stderr=subprocess.DEVNULL)
                    took = time.monotonic() - start
                    sender.kill()
            finally:
                sender.kill()
        if status != 0:
            raise Failure('croc ends with %d' % status)
        compare(path, home)
        return took


def measure(path: str, has_croc: bool) -> None:
    rounds = [(ours(path), croc(path) if has_croc else 0) for _ in range(ROUNDS)]
    share, join, get = (statistics.median(ends[n] for ends, _ in rounds) for n in range(3))
    size = os.path.getsize(path)
    print('%d bytes: %.2f s (share %.2f, join %.2f, get %.2f)'
          % (size, get, share, join - share, get - join))
    if has_croc:
        rival = statistics.median(took for _, took in rounds)
        print('%d bytes: %.2f s with croc' % (size, rival))
        goals.at_most("the time over croc's for %d bytes" % size, get / rival, 1)


def main() -> None:
    subprocess.run(['ip', 'link', 'set', 'lo', 'up'], check=True)
    with tempfile.TemporaryDirectory(prefix='p2p-test.') as top:
        relay = None
        if shutil.which('croc'):
            relay = subprocess.Popen(['croc', 'relay', '--host', '127.0.0.1'],
                                     env={'HOME': top, 'PATH': os.environ['PATH']},
                                     stdout=subprocess.DEVNULL)
        else:
            print('croc is not installed')
        try:
            for size in SIZES:
                measure(make_file(os.path.join(top, 'film.mkv'), size), relay is not None)
        finally:
            if relay is not None:
                relay.kill()
                relay.wait()
    goals.finish()


if sys.argv[1:] == ['--inside']:
    run(main)
elif shutil.which('ip') and subprocess.call(['unshare', '-rn', 'true']) == 0:
    os.execvp('unshare', ['unshare', '-rn', sys.executable, __file__, '--inside'])
else:
    print('skipped: this needs "ip" and a network namespace')
