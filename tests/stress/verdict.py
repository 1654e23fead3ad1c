# SPDX-License-Identifier: MIT
"""The journal of a run, its counters, and what makes it fail."""
import collections
import os
import re
import threading
import time
import traceback
from pathlib import Path
from typing import Callable, NoReturn

import backtraces
from clientlib import Failure, is_running
from sandbox import REPORTS

# Seconds after which a process counts as hung.
PATIENCE = int(os.environ.get('P2P_TEST_PATIENCE', 300))
JOURNAL_LINES = 50
LINE_LENGTH = 600
# The leak checker writes this if the test kills its process at that moment.
INTERRUPTED_LEAK_CHECK = re.compile(r'^==\d+==Unable to get registers from thread \d+\.$', re.M)

began = time.monotonic()
journal: list[str] = []
counts: collections.Counter[str] = collections.Counter()
failures: list[str] = []
lock = threading.Lock()
debugger_lock = threading.Lock()


def log(text: str) -> None:
    """Lines about a process have its pid in brackets."""
    line = '%7.2f %s' % (time.monotonic() - began, text)
    with lock:
        journal.append(line)
        if os.environ.get('VERBOSE'):
            print(line)


def count(what: str, number: int = 1) -> None:
    with lock:
        counts[what] += number


def start_thread(function: Callable[..., None], *arguments: object) -> threading.Thread:
    """Any exception in the thread fails the run."""
    def guarded() -> None:
        try:
            function(*arguments)
        except Failure as failure:
            failures.append(str(failure))
        except BaseException:
            failures.append('an exception in the test:\n' + traceback.format_exc())
    thread = threading.Thread(target=guarded, daemon=True)
    thread.start()
    return thread


def wait_until(condition: Callable[[], object], seconds: float = PATIENCE) -> bool:
    end = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > end:
            return False
        time.sleep(0.05)
    return True


def fail_with_hang(what: str, *pids: int | None) -> NoReturn:
    log('hang: ' + what)
    with debugger_lock:
        raise Failure('hang: ' + what + ''.join(
            '\n--- threads of process [%d] ---\n%s' % (pid, backtraces.of_all_threads(pid))
            for pid in dict.fromkeys(pids) if pid))


def reports() -> list[Path]:
    """Of the sanitizers and of crashtrace.c. Each is named KIND.PID."""
    return [path for path in sorted(Path(REPORTS).glob('[!.]*'))
            if INTERRUPTED_LEAK_CHECK.sub('', path.read_text(errors='replace')).strip()]


def has_failed() -> bool:
    return bool(failures or reports())


def print_journal(lines: list[str], title: str) -> None:
    if lines:
        print('--- %s ---' % title)
    for line in lines:
        print(line if len(line) <= LINE_LENGTH
              else line[:LINE_LENGTH // 3] + ' ... ' + line[-2 * LINE_LENGTH // 3:])


def print_failure() -> None:
    """The actors still run, so this leaves out most of what has happened since."""
    lines = list(journal)
    paths = reports()
    pids = {int(path.suffix[1:]) for path in paths}
    wait_until(lambda: not any(map(is_running, pids)))  # their reports are then complete
    time.sleep(0.5)  # for a TUI's last keys
    for path in paths:
        print('--- report %s ---' % path.name)
        print(backtraces.symbolize(path.read_text(errors='replace')))
    for failure in list(failures):
        print('FAILED: ' + backtraces.symbolize(failure))
        pids.update(map(int, re.findall(r'\[(\d+)\]', failure.partition('\n')[0])))
    for pid in sorted(pids):
        print_journal([line for line in journal if '[%d]' % pid in line][-8:],
                      'the journal about process %d' % pid)
    print_journal(lines[-JOURNAL_LINES:], 'the end of the journal')
