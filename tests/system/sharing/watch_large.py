#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A watch on a large folder reads only changed directories, with the result of a whole scan."""
import itertools
import os
import shutil

from clientlib import Lab, check, run, wait_for
from placelib import fill, tree
from publishlib import contents, version, wait_listed

UNTIDY = {'rest/.DS_Store': 1, 'rest/a:b': 2, 'rest/Case': 3, 'rest/case': 4, 'rest.txt': 5,
          'rest-2/a': 6, 'odd?/deep/a': 7, 'linked/a': 8, 'emptied/deep/a': 9, 'gone/deep/a': 10,
          'old/deep/a': 11, 'tools/run': 12, 'pair/name': 13, 'twin/a': 14, 'filled/a': 15,
          'rest/.git/a': 16, 'rest/.git/.b': 17, 'edited/deep/a': 70000, 'rest/film': 8 << 20}


def add(top):
    os.chmod(top + '/tools/run', 0o755)
    fill(top, {'pair/NAME': 1, 'TWIN/a': 2, 'edited/deep/a': 80000, 'odd?/deep/b': 4,
               'filled/empty/a': 5, 'fresh/deep/a': 6})


def remove(top):
    os.remove(top + '/emptied/deep/a')
    shutil.rmtree(top + '/gone')
    os.rename(top + '/old', top + '/new')


def report(client):
    info = client.ask('info club top').get('result', {})
    return info.get('left_out'), info.get('hidden_names')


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
        numbers, first = itertools.count(), report(anna)
        check('rest/.DS_Store' in str(first[0]) and first[1] == '2', 'the report of a whole scan')

        def publish():
            name = 'mark-%d' % next(numbers)
            fill(top, {name: 1})
            wait_listed(bob, 'top', name)

        def has_silent_change():
            return contents(bob, 'top')['linked/a'] == os.path.getsize(top + '/linked/a')

        def skips_a_directory():
            with open(lab.path('outside'), 'ab') as f:  # no event tells of this
                f.write(b'x')
            publish()
            return not has_silent_change()

        wait_for(skips_a_directory, 'a partial scan; the first is whole')
        leaves = '%s/pieces/%s.leaves' % (anna.state, version(bob, 'top'))
        wait_for(lambda: os.path.exists(leaves), 'the leaves of that version')
        check(os.stat(leaves).st_blocks <= 8, 'those of unchanged files are not written again')
        wait_for(lambda: report(anna) == first, 'the same report of left-out and hidden names')
        anna.do('wait club top --copies 1')
        wait_for(has_silent_change, 'the whole scan of a command')
        wait_for(skips_a_directory, 'a partial scan')
        remove(top)
        wait_listed(bob, 'top', 'new/deep/a')
        check(not has_silent_change(), 'files that events name may be missing in a partial scan')
        os.utime(top + '/linked/a')

        add(top)
        for _ in range(2):  # the first may come with only a part of the changes
            publish()
        before = version(bob, 'top')
        anna.do('upload_file %s club' % top)
        check(version(anna, 'top') == before, 'a whole scan finds nothing more')
        os.remove(top + '/rest/.DS_Store')
        row, = bob.do('download_file club top %s/' % bob.home)
        check(tree(row['path']) == tree(top), 'the copy')


run(main)
