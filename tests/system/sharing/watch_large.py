#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A watch on a large folder reads only changed directories, with the result of a whole scan."""
import itertools
import os
import shutil

from clientlib import Lab, check, run, wait_for
from placelib import fill
from publishlib import check_download, contents, version, wait_listed

UNTIDY = {'rest/.DS_Store': 1, 'rest/a:b': 2, 'rest/Case': 3, 'rest/case': 4, 'rest.txt': 5,
          'rest-2/a': 6, 'odd?/deep/a': 7, 'linked/a': 8, 'emptied/deep/a': 9, 'gone/deep/a': 10,
          'old/deep/a': 11, 'tools/run': 12, 'pair/name': 13, 'twin/a': 14, 'from/a': 15,
          'to/b': 16, 'edited/deep/a': 70000, 'kind/a': 17, 'filled/a': 18,
          'rest/film': 8 << 20}


def change_all(top):
    os.remove(top + '/emptied/deep/a')
    shutil.rmtree(top + '/gone')
    shutil.rmtree(top + '/kind')
    os.rename(top + '/old', top + '/new')
    os.rename(top + '/from/a', top + '/to/a')
    os.chmod(top + '/tools/run', 0o755)
    fill(top, {'pair/NAME': 1, 'TWIN/a': 2, 'edited/deep/a': 80000, 'kind': 3, 'odd?/deep/b': 4,
               'filled/empty/a': 5, 'fresh/deep/a': 6})


def main():
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        top = fill(lab.path('top'), {'many/%d' % i: 0 for i in range(1000)} | UNTIDY)
        os.mkdir(top + '/rest/empty')
        os.mkdir(top + '/filled/empty')
        os.symlink('../rest.txt', top + '/rest/link')
        os.link(top + '/linked/a', lab.path('outside'))
        anna.do('upload_file %s club --watch' % top)
        numbers = itertools.count()

        def publish():
            name = 'mark-%d' % next(numbers)
            fill(top, {name: 1})
            return wait_listed(bob, 'top', name)

        def misses_a_silent_change():
            with open(lab.path('outside'), 'ab') as f:  # no event tells of this
                f.write(b'x')
            return publish()['linked/a'] < os.path.getsize(top + '/linked/a')

        wait_for(misses_a_silent_change, 'a scan that skips a directory; the first is whole')
        check('rest/.DS_Store' in str(anna.do('info club top')), 'what it left out is still named')
        leaves = '%s/pieces/%s.leaves' % (anna.state, version(bob, 'top'))
        wait_for(lambda: os.path.exists(leaves), 'the leaves of that version')
        check(os.stat(leaves).st_blocks <= 8, 'those of unchanged files are not written again')
        anna.do('wait club top --copies 1')
        wait_for(lambda: contents(bob, 'top')['linked/a'] == os.path.getsize(top + '/linked/a'),
                 'a whole scan to find the change')

        change_all(top)
        publish()
        before = version(bob, 'top')
        anna.do('upload_file %s club' % top)
        check(version(anna, 'top') == before, 'a whole scan finds nothing more')
        os.remove(top + '/rest/.DS_Store')
        check_download(bob, top)


run(main)
