# SPDX-License-Identifier: MIT
"""What the tests of unpublished changes share."""
import contextlib
import os
import subprocess
import threading
from concurrent.futures import ThreadPoolExecutor
from typing import Callable, Iterator

from clientlib import BUILD, DEADLINE, Client, Lab


@contextlib.contextmanager
def growing(path: str, stays_open: bool = True) -> Iterator[None]:
    """A file that never rests, and counts as in use from the start."""
    is_over = threading.Event()

    def append() -> None:
        with contextlib.nullcontext(log) if stays_open else open(path, 'ab') as f:
            f.write(b'x')

    def write() -> None:
        while not is_over.wait(0.05):
            append()
    with open(path, 'ab', buffering=0) as log, ThreadPoolExecutor(1) as pool:
        for _ in range(4):  # RESTLESS_WRITES of treewatch.c
            append()
        writer = pool.submit(write)
        try:
            yield
        finally:
            is_over.set()
        writer.result()


def command(lab: Lab, client: Client, line: str) -> subprocess.CompletedProcess:
    """With -c, as text. It starts an engine if the client is stopped."""
    return subprocess.run(
        [os.path.join(BUILD, 'p2ptui'), '--config', lab.config, '--state-dir', client.state,
         '-l', '127.0.0.1:0', '-c', line],
        capture_output=True, text=True, timeout=DEADLINE, env=dict(os.environ, LC_ALL='C'))


def run_parts(*parts: Callable[[Lab, Client, Client], None]) -> None:
    """Side by side, since each version waits for two quiet seconds."""
    def in_lab(part: Callable[[Lab, Client, Client], None]) -> None:
        with Lab() as lab:
            anna = lab.member('anna', 'club')
            part(lab, anna, lab.member('bob', 'club', anna))
    with ThreadPoolExecutor(len(parts)) as pool:
        list(pool.map(in_lab, parts))
