# SPDX-License-Identifier: MIT
"""An album that its author changes, for the tests of --keep."""
import os
import shutil
from pathlib import Path

from clientlib import Client, Lab, wait_for
from placelib import tree
from revertlib import write


class Album:
    """Anna's folder, with enough other files that no change is a mass change."""

    def __init__(self, lab: Lab, anna: Client, *names: str) -> None:
        self.path, self.anna, self.seed = lab.path('album'), anna, 0
        self.first = self.change(add=[*names, *('%d.jpg' % n for n in range(20))])

    def change(self, delete=(), add=()) -> str:
        for name in delete:
            path = os.path.join(self.path, name)
            (shutil.rmtree if os.path.isdir(path) else os.unlink)(path)
        for name in add:
            self.seed += 1
            Path(self.path, name).parent.mkdir(parents=True, exist_ok=True)
            write(self.path, name, self.seed)
        return self.anna.do('upload_file %s club' % self.path)[0]['hash']

    def extra(self, copy: str) -> dict:
        """What an up-to-date copy has beyond the original."""
        original, found = tree(self.path), tree(copy)
        assert original.items() <= found.items(), (original, found)
        return {path: found[path] for path in found if path not in original}


def get(member: Client, options: str = '') -> str:
    return member.do('download_file club album ' + options)[0]['path']


def arrives(member: Client, version: str) -> None:
    wait_for(lambda: (version, 'sharing') in [(row['hash'], row['state'])
                                              for row in member.do('show_downloads')], 'the update')


def trashed(member: Client) -> set:
    return {row['path'].split('/album/')[1] for row in member.do('trash')}
