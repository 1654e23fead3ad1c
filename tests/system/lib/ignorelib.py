# SPDX-License-Identifier: MIT
"""A folder with ignore patterns, and what its group gets of it."""
import contextlib
import os
import re
import signal
from pathlib import Path
from typing import Iterator

from clientlib import DEADLINE, Client, Failure, check, freeze, wait_for
from placelib import fill, listed
from publishlib import contents
from statuslib import entries

MODES = 'upload_file %s club', 'upload_file %s club --watch', 'serve %s club'
PATIENCE = int(os.environ.get('P2P_TEST_PATIENCE', DEADLINE))  # seconds


class Folder:
    """A folder that is published by one of the MODES."""

    def __init__(self, client: Client, mode: str, paths: str, patterns: str = '') -> None:
        self.client, self.mode, self.steps = client, mode, 0
        self.top = Path(client.lab.path('top'))
        self.add(paths)
        self.ignore(patterns)

    def add(self, paths: str) -> None:
        fill(str(self.top), dict.fromkeys(paths.split(), 9))

    def ignore(self, lines: str, directory: str = '') -> None:
        with (self.top / directory / '.p2pignore').open('a') as file:
            file.write(lines + '\n')

    def move(self, old: str, new: str) -> None:
        (self.top / old).rename(self.top / new)

    @contextlib.contextmanager
    def unseen(self) -> Iterator[None]:
        """The changes in this block reach the client all at once."""
        freeze(self.client.process)
        try:
            yield
        finally:
            self.client.process.send_signal(signal.SIGCONT)

    def paths(self) -> set[str]:
        names = (contents(self.client, 'top') if 'upload' in self.mode
                 else [name.replace('--', '/') for name in listed(self.client)])
        return {name for name in names if not name.endswith('.p2pignore')}

    def expect(self, paths: str, what: str) -> None:
        """A new file shows that the changes so far have been scanned."""
        self.steps += 1
        self.add('step%d' % self.steps)
        if self.steps == 1 or self.mode == MODES[0]:
            reply = self.client.ask(self.mode % self.top)
            causes = '.p2pignore cannot be used|now a link out of|private now'
            check(reply['ok'] or re.search(causes, reply['error']['message']),
                  'only a frozen directory or lost content makes share fail')
        wanted = {*paths.split(), *('step%d' % (n + 1) for n in range(self.steps))}
        try:
            wait_for(lambda: self.paths() == wanted, what, PATIENCE)
        except Failure as failure:
            raise Failure('%s: %s; wrong: %s'
                          % (self.mode, what, sorted(self.paths() ^ wanted))) from failure

    def advice(self, cause: str) -> list[str]:
        """The lines that status quotes."""
        entry = wait_for(lambda: entries(self.client, 'unpublished', cause), cause)[0]
        check(entry['problem'] == (cause != 'moved_private'), 'the weight of ' + cause)
        return re.findall("'([^']+)'", entry['message'])

    def expect_no_advice(self, cause: str) -> None:
        wait_for(lambda: not entries(self.client, 'unpublished', cause), cause + ' to end')
