#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A place that was typed with ".." outlives the directory in which it was typed, also if release
0.4 has stored it."""
import os

from clientlib import BUILD, Client, Lab, check, run, wait_for
from placelib import fill, tree
from releaselib import RELEASE_0_4, release_build


def story(build: str) -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna, build=build)
        for name in 'scratch', 'Pictures', 'disk/inner':
            os.makedirs(lab.path(name))
        os.symlink('disk/inner', lab.path('left'))
        os.symlink('disk', lab.path('kept'))
        up = lab.path('scratch', '..')

        def publish(size: int) -> None:
            anna.do('upload_file %s club' % fill(lab.path('a/photos'), {'same': 1, 'new': size}))
            wait_for(lambda: tree(lab.path('Pictures/photos')) == tree(lab.path('a/photos'))
                     and bob.do('info photos')['state'] == 'sharing', 'version %d' % size)

        anna.do('upload_file %s club' % fill(lab.path('a/photos'), {'same': 1}))
        bob.do('follow club photos --into %s/Pictures' % up)
        publish(1)
        publish(2)
        bob.do('get club photos %s/../one/' % lab.path('left'))
        bob.do('get club photos %s/kept/two/' % up)
        begin_update(lab, anna, bob, up)
        bob.stop()
        os.rmdir(lab.path('scratch'))
        bob.build = None
        bob.start()
        anna.do('limit up none')
        places = ['Pictures/photos', 'disk/one/photos', 'films', 'kept/two/photos']
        bob.do('get club films %s/' % lab.dir)
        check(tree(lab.path('films')) == tree(lab.path('a/films')), 'an unfinished update goes on')
        publish(3)
        bob.do('get club photos %s/../one/' % lab.path('left'))
        check(sorted(row['path'] for row in bob.do('downloads --all'))
              == [lab.path(place) for place in places], 'only a link that ".." leaves is resolved')
        bob.do('verify photos --at %s/kept/two/photos' % up)
        check(sum(row['path'] == lab.path('Pictures/photos/new') for row in bob.do('trash')) == 2,
              'the trash has the files of before and after under one path')
        check(not os.path.exists(lab.path('scratch')), 'the directory is not made again')


def begin_update(lab: Lab, anna: Client, bob: Client, up: str) -> None:
    anna.do('upload_file %s club' % fill(lab.path('a/films'), {'one': 1}))
    bob.do('get club films %s/' % up)
    anna.do('upload_file %s club' % fill(lab.path('a/films'), {'one': 8 << 20}))
    anna.do('limit up 20K')
    bob.do('follow club films')
    wait_for(lambda: bob.do('info films')['state'] == 'loading', 'the update')
    bob.do('unfollow club films')


def main() -> None:
    story(BUILD)
    story(release_build(RELEASE_0_4))


run(main)
