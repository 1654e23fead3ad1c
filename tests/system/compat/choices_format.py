#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Release 0.7 opens a profile with one limit for each scope, and refuses one that has used a
pause, several limits in a scope, or a selection that it would ignore."""
import shutil

from clientlib import DEADLINE, Lab, check, run
from placelib import fill, tree
from releaselib import RELEASE_0_7, release_build

OLD_USES = ('limit up 1M --hours 8-18', 'limit up 2M --hours 9-17', 'limit down 3M club',
            'resume --all', "download_file club top --only '*.jpg' --exclude ''", 'follow club')
NEW_USES = ('pause --all', 'limit down paused --hours 1-2', 'limit up 1M --hours 20-22',
            'download_file club top --exclude b', 'follow club --exclude b', 'follow club --only b')


def main() -> None:
    old = release_build(RELEASE_0_7)
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        anna.do('upload_file %s club' % fill(lab.path('top'), {'a.jpg': 1, 'b': 2}))
        for line in OLD_USES:
            bob.do(line)
        bob.stop()
        saved = shutil.copytree(bob.state, lab.path('saved'))
        for line in NEW_USES:
            bob.build = None
            bob.start()
            bob.do(line)
            bob.stop()
            before = tree(bob.state)
            bob.build = old
            bob.start()
            said = bob.process.communicate(timeout=DEADLINE)[0].decode() + bob.log()[-400:]
            check('by a newer version' in said and tree(bob.state) == before,
                  '0.7 refuses it unchanged after ' + line)
            shutil.rmtree(bob.state)
            shutil.copytree(saved, bob.state)
        bob.start()
        check({row['rate'] >> 20 for row in bob.do('limits')} == {2, 3} and bob.do('follows'),
              '0.7 opens the other profile')


run(main)
