# SPDX-License-Identifier: MIT
"""Places that are typed with "..", for compat/parent_paths.py and the maker of its sample."""
import os

from clientlib import Client, Lab, wait_for
from placelib import fill, tree


def publish(lab: Lab, author: Client, follower: Client, size: int) -> None:
    author.do('upload_file %s club' % fill(lab.path('a/photos'), {'same': 1, 'new': size}))
    wait_for(lambda: tree(lab.path('Pictures/photos')) == tree(lab.path('a/photos'))
             and follower.do('info photos')['state'] == 'sharing', 'version %d' % size)


def use_parents(lab: Lab, author: Client, follower: Client) -> None:
    """A rule, its trash, two backups and an unfinished update, mostly by way of scratch/."""
    for name in 'scratch', 'Pictures', 'disk/inner':
        os.makedirs(lab.path(name))
    os.symlink('disk/inner', lab.path('left'))
    os.symlink('disk', lab.path('kept'))
    up = lab.path('scratch', '..')
    author.do('upload_file %s club' % fill(lab.path('a/photos'), {'same': 1}))
    follower.do('follow club photos --into %s/Pictures' % up)
    for size in 1, 2:
        publish(lab, author, follower, size)
    follower.do('get club photos %s/../one/' % lab.path('left'))
    follower.do('get club photos %s/kept/two/' % up)
    author.do('upload_file %s club' % fill(lab.path('a/films'), {'one': 1}))
    follower.do('get club films %s/' % up)
    author.do('upload_file %s club' % fill(lab.path('a/films'), {'one': 8 << 20}))
    author.do('limit up 20K')
    follower.do('follow club films')
    wait_for(lambda: follower.do('info films')['state'] == 'loading', 'the update')
    follower.do('unfollow club films')
