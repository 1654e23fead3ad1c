#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""select-checks chooses the long checks for a change, and knows every one of them."""
import re
import subprocess
from pathlib import Path

from clientlib import check, run

TOP = Path(__file__).resolve().parent.parent


def parts(*files: str) -> set[str]:
    output = subprocess.check_output(['sh', TOP / 'tests/select-checks'], text=True,
                                     input=''.join(name + '\n' for name in files))
    return {line.removeprefix('check-') for line in output.split()}


def main() -> None:
    check(parts() == parts('docs/guide.md', 'po/de.po') == set(), 'the manual needs none')
    check(parts('src/tui/ui/ui.c') == {'stress'}, 'the TUI needs only the stress test')
    check(parts('src/nat/quic.c') == {'full-network', 'timing'}, 'a folder selects its parts')
    check(parts('src/engine/local/disk/disk.c') >= {'disks', 'tsan'}, 'also from two lists')
    check('guests' in parts('src/p2ptui.c'), 'a file at the top of src')
    for test, part in (('system/storage/crash_keep', 'full-crashes'), ('chaos/chaos', 'chaos'),
                       ('system/versions/revert', 'full-files'),
                       ('system/follow/sixty_days', 'status')):
        check(part in parts('tests/%s.py' % test), '%s selects the part that runs it' % test)

    makefile = (TOP / 'Makefile.am').read_text().replace('\\\n', ' ')
    lists = ' '.join(re.findall(r'^(?:compiling|waiting|timed)_parts = (.*)', makefile, re.M))
    files = [str(path.relative_to(TOP)) for pattern in ('src/**/module.am', 'tests/**/*.py')
             for path in TOP.glob(pattern)]
    difference = parts(*files) ^ set(re.findall(r'check-(\S+)', lists))
    check(not difference, 'it selects exactly the parts of check-long: %s' % difference)


run(main)
