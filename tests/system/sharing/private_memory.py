#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What the profile remembers about private files outlasts renames and damage."""
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, run
from placelib import fill
from publishlib import contents


def make(lab: Lab, paths: str, patterns: dict[str, str]) -> Path:
    top = Path(fill(lab.path('top'), dict.fromkeys(paths.split(), 9)))
    for directory, line in patterns.items():
        (top / directory / '.p2pignore').write_text(line + '\n')
    return top


def share(client: Client, top: Path) -> set[str]:
    client.do('upload_file %s club' % top)
    return {path for path in contents(client, top.name) if not path.endswith('.p2pignore')}


def rearranged(lab: Lab, anna: Client, bob: Client) -> None:
    top = make(lab, '2024/a 2024/b.raw', {'': '*.raw'})
    share(anna, top)
    (top / '.p2pignore').unlink()
    (top / '2024').rename(top / 'italy')
    anna.do('upload_file %s club --as again' % top)
    check(contents(anna, 'again').keys() == {'italy/a'}, 'no former path is left, but the files')


run(lambda: run_parts(rearranged))
